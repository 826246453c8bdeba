package serviceregistry

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/setup"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/payment"
)

func firstRun() care.Service { return Checklist(nil) }

// Checklist connects the set-up checklist to the services whose records it counts, and to a node.
func Checklist(installation func(protocol.Reader) (setup.Installation, error)) care.Service {
	codeTypes := map[protocol.Kind]payment.CodeType{
		care.KindOrganisation: payment.CodeInstitution,
		care.KindStaff:        payment.CodeStaff,
		chart.KindMedicine:    payment.CodeMedicine,
	}
	insurance := setup.Insurance{
		Connected: func(r protocol.Reader) (bool, error) {
			s, err := care.ReadOrNone(r, payment.SettingsKind, payment.SettingsRef.ID)
			return s.National, err
		},
		Coded: func(r protocol.Reader, of protocol.Ref) (bool, error) {
			code, err := payment.NationalCode(r, codeTypes[of.Kind], string(of.ID))
			return code != "", err
		},
	}
	return setup.New(setup.Sources{
		Indexes: setup.Indexes{
			Sessions:              appointment.AllSessions,
			Allotments:            appointment.AllAllotments,
			Agreements:            consult.AllAgreements,
			SettledClaims:         payment.ClaimsBySettled,
			SigningKeysByState:    signature.KeysByState,
			MedicineDraftsByState: medicine.DraftsByState,
			StockByPlace:          prescription.StockByPlace,
		},
		Insurance:        insurance,
		BuiltInLeaflet:   medicine.BuiltInLeaflet,
		ReviewedLectures: lecture.CountReviewed,
		ReviewedArticles: advice.CountReviewed,
		Installation:     installation,
	})
}
