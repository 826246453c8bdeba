package payment

import (
	"cmp"
	"slices"

	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
)

// describeBill adds what only an insurer is told: payer, lines, visit and diagnoses.
func (c *channel) describeBill(r protocol.Reader, p *billing.Payment, o *provider.Order) error {
	v, err := c.books.Invoice(r, p.Order)
	if err != nil {
		return err
	}
	return c.describeOrder(r, p, v, o)
}

func (c *channel) describeOrder(r protocol.Reader, p *billing.Payment, v *billing.Invoice, o *provider.Order) error {
	if err := service.MaySend(r, p); err != nil {
		return err
	}
	person, _, err := care.Read(r, care.ResidentKind, p.Person)
	if err != nil {
		return err
	}
	o.Payer = provider.Payer{Name: person.Name, IDNumber: person.Document.Number}
	terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, p.Order)
	if err != nil {
		return err
	}
	for _, item := range v.Items {
		code, err := service.ItemCode(r, item)
		if err != nil {
			return err
		}
		use := herbUse(item, v.Items)
		if item.Quantity+item.Pieces > 0 {
			o.Items = append(o.Items, provider.Item{
				Code: item.Code, NationalCode: code, Name: item.Name, Fen: int64(item.Fen),
				Quantity: int64(item.Quantity), Pieces: int64(item.Pieces), PerPack: int64(item.PerPack),
				HerbUse: use, Indicated: use == provider.HerbInFormula || slices.Contains(terms.Indicated, item.Code),
			})
		}
	}
	e := &o.Encounter
	note, err := visitOf(r, v.Visit)
	if err != nil {
		return err
	}
	station, _, err := care.OrganisationAt(r, note.Site)
	if err != nil {
		return err
	}
	if e.InstitutionCode, e.InstitutionName, err = institutionOf(r, cmp.Or(v.Payee, station)); err != nil || note.By == "" {
		return err
	}
	e.ID, e.At, o.Diagnoses = string(billing.PaymentNumber(r, "V", v.Visit)), note.At, diagnosesOf(&note)
	cover := terms.Cover
	if !p.Direct { // the national interface takes it from the terms
		if cover, err = service.CoverOf(r, c.Roster, v, p); err != nil {
			return err
		}
		e.CoverCode, e.CoverName = cover.Code, cover.Name
	}
	inError, err := chart.CodesInError(r, c.Roster, v.Visit)
	if err != nil {
		return err
	}
	for _, i := range slices.Backward(inError) {
		o.Diagnoses = slices.Delete(o.Diagnoses, i, i+1)
	}
	o.Diagnoses = inClaim(o.Diagnoses, cover)
	if err := mapDiagnoses(r, o); err != nil {
		return err
	}
	e.DoctorCode, e.DoctorName, err = practitionerOf(r, note.By)
	return err
}

func inClaim(valid []provider.Diagnosis, cover billing.ChronicCover) (sent []provider.Diagnosis) {
	for n, d := range valid {
		if service.InClaim(n, d.Code, cover) {
			sent = append(sent, d)
		}
	}
	return sent
}

// herbUse counts a herb as part of a formula if the bill has another. That meets the restriction on herbs, which is
// that the fund does not pay for them alone.
func herbUse(item billing.ChargeItem, bill []billing.ChargeItem) provider.HerbUse {
	another := func(other billing.ChargeItem) bool { return other.Type == billing.LineHerb && other.Code != item.Code }
	switch {
	case item.Type != billing.LineHerb:
		return ""
	case slices.ContainsFunc(bill, another):
		return provider.HerbInFormula
	}
	return provider.HerbAlone
}

// visitOf gives the zero value for a note that is missing or was entered in error.
func visitOf(r protocol.Reader, id care.ID) (chart.Note, error) {
	if id == "" {
		return chart.Note{}, nil
	}
	return care.ReadOrNone(r, chart.VisitNoteKind, id)
}

func institutionOf(r protocol.Reader, id care.ID) (code, name string, err error) {
	if !id.Valid() {
		return "", "", nil
	}
	o, err := care.ReadOrNone(r, care.OrganisationKind, id)
	if err != nil {
		return "", "", err
	}
	code, err = service.NationalCode(r, service.CodeInstitution, string(id))
	return code, o.Name, err
}

func practitionerOf(r protocol.Reader, id care.ID) (code, name string, err error) {
	if !id.Valid() {
		return "", "", nil
	}
	s, err := care.ReadOrNone(r, care.StaffKind, id)
	if err != nil {
		return "", "", err
	}
	code, err = service.NationalCode(r, service.CodeStaff, string(id))
	return code, s.Name, err
}

// diagnosesOf pairs a note's codes with its names. If they do not pair up, each code gets the whole text,
// unless that names a protected condition, which may be one that is not billed.
func diagnosesOf(note *chart.Note) (out []provider.Diagnosis) {
	coded := slices.DeleteFunc(diagnosis.Split(note.Diagnosis, note.Code), func(e diagnosis.Entry) bool { return e.Code == "" })
	paired := !slices.ContainsFunc(coded, func(e diagnosis.Entry) bool { return !mayName(e.Name, e.Code) })
	for _, e := range coded {
		d := provider.Diagnosis{Code: e.Code, Name: cmp.Or(care.Nameable(note.Diagnosis), e.Code)}
		if paired {
			d.Name = e.Name
		}
		out = append(out, d)
	}
	return out
}

// mayName allows a protected name only if it names a single condition, which is that of the code.
func mayName(name, code string) bool {
	if care.Nameable(name) != "" {
		return true
	}
	terms := clinical.ProtectedTerms(name, false)
	return len(terms) == 1 && clinical.CodeDiscloses(code, terms[0])
}
