package consult

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// AgreementTerms is the input of consult.file-agreement. Days are inclusive.
type AgreementTerms struct {
	Station  care.ID `json:"station"`      // the inviting organisation
	Hospital care.ID `json:"organisation"` // the invited one
	Number   string  `json:"number"`
	From     string  `json:"from" form:"day"`
	Until    string  `json:"until" form:"day"`
}

// Agreement is the telemedicine agreement between two institutions. Filing it again replaces it.
type Agreement struct {
	AgreementTerms
	By   care.ID       `json:"by"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var (
	AgreementKind = care.Declare[Agreement](KindAgreement, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor, Stands: true})
	AllAgreements       = AgreementKind.Index(protocol.Index{Name: "all", Time: "at"})
	AgreementsByStation = AgreementKind.Index(protocol.Index{Name: "station", Fields: []string{"station"}, Time: "at"})
)

// Check implements care.Checked.
func (in AgreementTerms) Check() error {
	_, from := time.Parse(time.DateOnly, in.From)
	_, until := time.Parse(time.DateOnly, in.Until)
	if from != nil || until != nil || in.Until < in.From {
		return protocol.Refuse("period-wrong", "请填写协议的起止日期，截止日期不能早于生效日期").OnField("until")
	}
	return needText("number", in.Number)
}

func (in AgreementTerms) holds(now time.Time) bool {
	today := now.In(care.Zone).Format(time.DateOnly)
	return in.From <= today && today <= in.Until
}

func agreementRef(station, hospital care.ID) protocol.Ref {
	return AgreementKind.Ref(station + "." + hospital)
}

func institution(r protocol.Reader, id care.ID) (care.Organisation, error) {
	if !id.Valid() {
		return care.Organisation{}, nil
	}
	return care.ReadOrNone(r, care.OrganisationKind, id)
}

func agreementAction() care.Action {
	a := careAction("consult.file-agreement", "登记会诊协议", care.InCounty, []care.Role{care.Supervisor})
	a.Purpose = care.ForOperations
	return care.Do(a, func(d *care.Deed, in AgreementTerms) error {
		station, readErr := institution(d, in.Station)
		hospital, err := institution(d, in.Hospital)
		if err := cmp.Or(readErr, err); err != nil {
			return err
		}
		if station.Site == "" || hospital.Name == "" || !hospital.IsCampus() || in.Station == in.Hospital {
			return protocol.Refuse("no-such-organisation", "请选择邀请方和受邀方").OnField("station")
		}
		draft := protocol.Draft{Ref: agreementRef(in.Station, in.Hospital), Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, AgreementKind, draft, &Agreement{AgreementTerms: in, By: d.Actor.ID, At: d.Now()})
		return err
	})
}

const noAgreement = "没有有效的会诊协议，请联系县里的质控人员登记"

func needAgreement(r protocol.Reader, station, hospital care.ID) (a Agreement, err error) {
	if ref := agreementRef(station, hospital); ref.ID.Valid() {
		a, err = care.ReadOrNone(r, AgreementKind, ref.ID)
	}
	if err == nil && !a.holds(r.Now()) {
		err = protocol.Refuse("no-agreement", noAgreement)
	}
	return a, err
}

// needCaseAgreement repeats the check in the county: an offline station may not know that the agreement ended.
func needCaseAgreement(r protocol.Reader, c *consultation.Case) error {
	v, err := invitationOf(r, c)
	if err == nil {
		_, err = needAgreement(r, v.Station, c.Organisation)
	}
	return err
}

// invitingStation is the doctor's organisation, if a terminal there offers teleconsultation (C4.a.2).
func invitingStation(r protocol.Reader, doctor care.ID) (id care.ID, o care.Organisation, err error) {
	if id, err = care.WorkplaceOf(r, doctor); err == nil {
		o, err = institution(r, id)
	}
	if err := cmp.Or(err, care.NeedItem(r, string(consultation.Teleconsult))); err != nil {
		return id, o, err
	}
	item, readErr := care.ReadOrNone(r, care.ItemKind, care.ItemRef(string(consultation.Teleconsult)).ID)
	terminals, err := care.All(r, care.TerminalKind, care.TerminalsBySite.Where(string(o.Site)))
	if err = cmp.Or(readErr, err); err == nil && !slices.ContainsFunc(terminals, func(t care.Found[care.Terminal]) bool {
		return t.Value.Offers(string(consultation.Teleconsult), &item)
	}) {
		err = protocol.Refuse("not-enabled", "本站的终端没有开通会诊功能，请联系县里的运维人员")
	}
	return id, o, err
}

// OffersTeleconsult reports whether the viewer is a station's doctor, and their station has teleconsultation.
func OffersTeleconsult(l *care.Look) (bool, error) {
	if !slices.Contains(invitingDoctor, l.Actor.Role) {
		return false, nil
	}
	_, _, err := invitingStation(l, l.Actor.ID)
	if _, refused := protocol.AsRefusal(err); refused {
		return false, nil
	}
	return err == nil, err
}

// selectField is a drop-down list with nothing chosen.
func selectField(name, label string, options ...care.Coded) screen.Field {
	f := screen.Field{Name: name, Label: label, Type: "select", Options: []screen.Option{{Label: "请选择"}}}
	for _, o := range options {
		f.Options = append(f.Options, screen.Option{Value: o.Code, Label: o.Label})
	}
	return f
}

type agreementsPage struct {
	Table  screen.Table
	Fields []screen.Field
}

func agreementsView() care.View {
	v := care.View{Name: "consult.agreements", Place: care.InCounty, Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (p agreementsPage, err error) {
		places, readErr := care.All(l, care.OrganisationKind, care.AllOrganisations)
		var stations, hospitals []care.Coded
		for _, o := range places {
			option := care.Coded{Code: string(o.Ref.ID), Label: o.Value.Name}
			if o.Value.Site != "" {
				stations = append(stations, option)
			}
			if o.Value.IsCampus() {
				hospitals = append(hospitals, option)
			}
		}
		p.Fields = []screen.Field{
			selectField("station", "邀请方", stations...), selectField("organisation", "受邀方", hospitals...),
			{Name: "number", Label: "协议编号"},
			{Name: "from", Label: "生效日期", Type: "date"},
			{Name: "until", Label: "截止日期", Type: "date", Hint: "续签或提前终止，请按新的日期再登记一次"},
		}
		for _, f := range p.Fields {
			p.Table.Columns = append(p.Table.Columns, screen.Column{Label: f.Label})
		}
		found, err := care.All(l, AgreementKind, AllAgreements)
		for i := range found {
			a := &found[i].Value
			until := screen.Cell{Text: a.Until}
			if !a.holds(l.Now()) {
				until.Mark = &screen.Mark{Kind: screen.Warn, Text: "不在有效期内"}
			}
			p.Table.Rows = append(p.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: care.WordOf(stations, string(a.Station))}, {Text: care.WordOf(hospitals, string(a.Hospital))},
				{Text: a.Number}, {Text: a.From}, until,
			}})
		}
		return p, cmp.Or(readErr, err)
	})
}
