package screening

import "xiangyi/protocol/care"

func init() {
	care.Extend(care.Extension{Kinds: []care.Kind{ScreeningKind.Kind()}, Admit: needOwnEnquiries, Answered: askNext})
}
