package payment

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// mandates unbinds cards and closes credit lines. Payments and refunds follow the charge of what was cancelled.
var mandates = care.Commitments{
	Kind: KindMandate, Label: "银行卡或信用额度", OfPatient: care.Indexed(MandatesByPerson),
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		m, err := care.ReadOrNone(r, MandateKind, id)
		if m.State != MandateActive || err != nil {
			return nil, err
		}
		end := func(d *care.Deed) error {
			m.State = MandateEnding
			return putMandate(d, &m)
		}
		return &care.Commitment{
			Person: m.Person, Settle: func(care.Ending) care.Settlement { return care.Settlement{Cancel: end} },
		}, nil
	},
}

// tills hands over the cash of a cashier who left before their daily close. Only their site may write the till.
var tills = care.Commitments{
	Kind: billing.KindTill, Label: "未日结笔数", Roles: billing.Cashiers,
	OfStaff: func(r protocol.Reader, e care.Ending) ([]care.ID, error) {
		ids, err := care.IDs(r, billing.TillsByOpen)
		return slices.DeleteFunc(ids, func(id care.ID) bool { return !strings.HasSuffix(string(id), "."+string(e.Subject)) }), err
	},
	Open: func(r protocol.Reader, id care.ID) (*care.Commitment, error) {
		t, err := care.ReadOrNone(r, billing.TillKind, id)
		if t.Entries == 0 || err != nil {
			return nil, err
		}
		return &care.Commitment{Staff: t.By, Path: tillPath, Settle: func(care.Ending) care.Settlement {
			return care.Settlement{To: care.Finance, Words: "收款人已离岗，还有现金没有日结。请清点并接收"}
		}}, nil
	},
}
