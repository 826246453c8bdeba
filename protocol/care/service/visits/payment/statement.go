package payment

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// BillDays is how far back days are reconciled. Providers keep bills for about three months.
const BillDays = 90

// Totals are the sums of one side of a Statement.
type Totals struct {
	Count int      `json:"count"`
	In    care.Fen `json:"in"`
	Out   care.Fen `json:"out"`
}

// Statement is the outcome of reconciling one provider's bill of one day.
type Statement struct {
	Method      billing.PayMethod `json:"method"`
	Day         string            `json:"day"`
	Books       Totals            `json:"books"`
	Bill        Totals            `json:"bill"`
	Differences int               `json:"differences"`
	Final       bool              `json:"final,omitzero"` // the day was over; otherwise it is reconciled again
	Again       bool              `json:"again,omitzero"` // finance staff asked for another run
	Rest        protocol.Rest     `json:",unknown"`
}

var (
	StatementKind = care.Declare[Statement](KindStatement, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	AllStatements     = StatementKind.Index(protocol.Index{Name: "all", Time: "day"})
	StatementsByAgain = StatementKind.Index(protocol.Index{Name: "again", Fields: []string{"method", "again"}, Time: "day"})
)

// StatementRef names a statement; day is yyyy-mm-dd.
func StatementRef(m billing.PayMethod, day string) protocol.Ref {
	return StatementKind.Ref(care.ID(string(m) + "." + day))
}

// Reconciled is the input of ActStatement.
type Reconciled struct {
	Statement Statement `json:"statement"`
}

func recordStatement(d *care.Deed, in Reconciled) error {
	at := StatementRef(in.Statement.Method, in.Statement.Day)
	return errors.Join(care.Put(d, StatementKind, at.ID, &in.Statement), clearDifference(d, NoBill, at.ID))
}

// BillDay is the input of payment.reconcile.
type BillDay struct {
	Day string `json:"day" form:"day"`
}

// reconcile asks the connector to fetch every provider's bill of a day, even if it has done so before.
func reconcile(d *care.Deed, in BillDay) error {
	day, err := time.ParseInLocation(time.DateOnly, in.Day, care.Zone)
	if err != nil || day.After(d.Now()) || day.AddDate(0, 0, BillDays).Before(d.Now()) {
		return protocol.Refuse("bad-day", "请填写最近 90 天里的一天").OnField("day")
	}
	settings, err := care.ReadOrNone(d, SettingsKind, SettingsRef.ID)
	if settings.National {
		settings.Methods = append(settings.Methods, NationalInsurance)
	}
	if err == nil && len(settings.Methods) == 0 {
		return protocol.Refuse("method-off", "没有开通线上支付，不用和渠道对账")
	}
	for _, m := range settings.Methods {
		s, readErr := care.ReadOrNone(d, StatementKind, StatementRef(m, in.Day).ID)
		s.Method, s.Day, s.Again = m, in.Day, true
		err = errors.Join(err, readErr, care.Put(d, StatementKind, StatementRef(m, in.Day).ID, &s))
	}
	return err
}
