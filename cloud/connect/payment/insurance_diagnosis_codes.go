package payment

import (
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	service "xiangyi/protocol/care/service/visits/payment"
)

// mapDiagnoses replaces a note's codes with the insurance edition's. An unmapped one stays as the doctor wrote it:
// the national interface does not send it, and a bridge may map it.
func mapDiagnoses(r protocol.Reader, o *provider.Order) error {
	for i := range o.Diagnoses {
		code, err := service.DiagnosisCode(r, o.Diagnoses[i].Code)
		if err != nil {
			return err
		}
		if code == "" {
			o.UnmappedDiagnosis = true
			continue
		}
		o.Diagnoses[i].Code = code
	}
	return nil
}
