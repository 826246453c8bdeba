package hospital

// heardCharge acknowledges a charge or refund. The simulator keeps no accounts; /messages lists what it heard.
func (h *Hospital) heardCharge(m *message) ([]segment, error) {
	if m.find("FT1").get(11, 1) == "" {
		return nil, missing("FT1^1^11")
	}
	return nil, nil
}

func (h *Hospital) heardReferral(m *message) ([]segment, error) {
	if m.find("RF1").get(6, 1) == "" {
		return nil, missing("RF1^1^6")
	}
	return nil, nil
}
