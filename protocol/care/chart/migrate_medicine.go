package chart

// Migrate drops a stale price a kilogram. Up to 0.3, a correction of a herb's price changed Fen and left PerKg as it was.
func (m *Medicine) Migrate() {
	if m.PerKg/gramsPerKg != m.Fen {
		m.PerKg = 0
	}
}
