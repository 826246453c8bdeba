package consult

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
)

func renewalType() caseType {
	return caseType{
		Title: "复诊续方", Price: "revisit", Request: "/consult/renew", Diagnoses: true,
		MayNote: needEligible, MayComplete: needEligible, Conditions: eligibleConditions, Panel: renewalPanel,
	}
}

func renewals(chart Chart) care.Service {
	return care.Service{
		Kinds: []care.Kind{
			consultation.EligibilityKind.Kind(),
			documentreference.HospitalDocumentKind.Kind(),
		},
		Actions: []care.Action{renewAction(chart), addEvidenceAction(chart), eligibilityAction(chart), receiveDocumentAction()},
		Views:   []care.View{renewalStartView(chart), renewView(chart), evidenceView(chart), sentView()},
		Pages: []care.Page{{
			Path: "/consult/renewal", Channels: "kiosk", View: "consult.renewal", Template: "consult/renewal", Title: "复诊续方",
			NamesPatient: true, Restart: care.SamePage,
			Entry: &care.Entry{
				Icon: "pill", Label: "复诊续方", Detail: "慢性病复诊、续开常用药", Order: 81, Item: string(consultation.Renewal),
				Roles: []care.Role{care.Visitor, care.Resident},
			},
		}, {
			Path: "/consult/renew/{doctor}", Channels: "kiosk", View: "consult.renew-form", Template: "consult/renew",
			Title: "复诊续方", Back: "/consult/doctors/" + string(consultation.Renewal), NamesPatient: true, Restart: "/consult/renewal",
		}, {
			Path: "/consult/sent/{case}", Channels: "kiosk", View: "consult.sent", Template: "consult/sent", Title: "网上问诊",
		}, {
			Path: "/consult/evidence/{case}", Channels: "kiosk,desk,portal", View: "consult.evidence",
			Template: "consult/evidence", Title: "首诊资料",
		}},
	}
}

const labelRenewal = "什么病，想续什么药，最近怎么样"

// Renew is the input of consult.renew.
type Renew struct {
	Opening
	Evidence
	Text      string    `json:"text,omitempty"`
	Allergies string    `json:"allergies,omitempty"`
	Readings  []care.ID `json:"readings,omitempty"`
	Medicines []care.ID `json:"medicines,omitempty"` // entries of the medication list
	Feeling   string    `json:"feeling,omitempty"`   // a key of feelings
	Place     care.ID   `json:"place,omitempty"`     // the organisation at which to collect, or "later"
	Days      int       `json:"days,omitzero"`       // one of supplyDays; zero: as last time
}

var feelings = map[string]string{"usual": "和平时一样", "unwell": "有些不舒服"}

// Check implements care.Checked.
func (in Renew) Check() error {
	if in.Feeling != "" && feelings[in.Feeling] == "" {
		return protocol.Refuse("feeling-unknown", "请选一下最近身体怎么样").OnField("feeling")
	}
	if in.Days != 0 && !slices.Contains(supplyDays, in.Days) {
		return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择").OnField("days")
	}
	if len(in.Medicines) == 0 {
		return Ask{Text: in.Text, Allergies: in.Allergies, Voice: in.Voice}.Check()
	}
	if err := limitText("text", in.Text); err != nil {
		return err
	}
	return limitText("allergies", in.Allergies)
}

func renewAction(chart Chart) care.Action {
	return care.Do(requestAction("consult.renew", "复诊续方"), func(d *care.Deed, in Renew) error {
		c := in.draft(consultation.Renewal)
		readings, badReading := attachRecords(d, c, chart, readingKind, "readings", in.Readings)
		documents, err := in.entries(d, c.Person)
		medicines, badMedicine := medicinesEntry(d, c.Person, in.Medicines)
		if badMedicine == nil {
			badMedicine = needNoRepeat(d, c, medicines.medicineNames())
		}
		_, badPlace := d.Heads(care.OrganisationKind.Ref(in.Place))
		if c.Pickup = in.Place; in.Place == "" || in.Place == chooseLater {
			badPlace = nil
		} else if errors.Is(badPlace, protocol.ErrNotFound) {
			badPlace = protocol.Refuse("no-place", "没有这个取药地点，请重新选").OnField("place")
		}
		c.Urgent = c.Urgent || in.Feeling == "unwell"
		if err := unlessEmergency(d, c, in.Text, cmp.Or(badMedicine, err, badReading, badPlace)); err != nil && c.Cause == "" {
			return err // but a missing document never hides an emergency
		}
		entries := slices.Concat([]Entry{
			{Label: labelRenewal, Text: in.Text},
			medicines,
			daysEntry(in.Days),
			{Label: feelings[in.Feeling], Event: in.Feeling != ""},
			{Label: labelAllergies, Text: in.Allergies, Past: true},
		}, documents, readings)
		if err := startCase(d, c, entries...); err != nil {
			return err
		}
		return in.postFiles(d, chart, c)
	})
}

// nearPlaces are the patient's station, the one where they stand, the doctor's hospital and their usual place.
func nearPlaces(r protocol.Reader, person, doctor, usual care.ID) ([]care.Found[care.Organisation], error) {
	who, err := care.ReadOrNone(r, care.ResidentKind, person)
	if err != nil {
		return nil, err
	}
	hospital, err := care.WorkplaceOf(r, doctor)
	if err != nil {
		return nil, err
	}
	all, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	return slices.DeleteFunc(all, func(o care.Found[care.Organisation]) bool {
		near := o.Value.Site != "" && (o.Value.Site == who.Home || o.Value.Site == r.Site())
		return !near && o.Ref.ID != hospital && o.Ref.ID != usual
	}), err
}

func renewalPanel(l *care.Look, c *consultation.Case) (*Panel, error) {
	decision, err := care.ReadOrNone(l, consultation.EligibilityKind, c.ID)
	if err != nil {
		return nil, err
	}
	p := &Panel{Title: "复诊和处方", Links: []Link{{"首诊资料", "file-text", "/consult/evidence/" + string(c.ID)}}}
	responsible := l.Actor.ID == c.Doctor && c.State == consultation.Active
	_, noNote := l.Heads(chart.VisitNoteKind.Ref(c.ID))
	switch eligible := decision.Allows(c); {
	case !eligible && responsible:
		p.Links[0].Label = "判断是否符合复诊条件"
	case !eligible && c.State != consultation.Closed:
		p.Hint = "医生看过首诊资料，确认符合复诊条件后才能开药。"
	case responsible && noNote != nil:
		p.Links = append(p.Links, Link{"写病历，开处方", "pencil", "/consult/conclude/" + string(c.ID)})
	case responsible:
		p.Links = append(p.Links, Link{"签名或开处方", "pill", "/visit/note/" + string(c.ID)})
	}
	repeat, err := repeatWarning(l, c)
	if err != nil {
		return nil, err
	}
	if repeat != "" {
		p.Warning, p.Hint = repeatMark, repeat
	}
	stopped, err := asksForStopped(l, c)
	if err != nil {
		return nil, err
	}
	if stopped {
		p.Warning = "要续的药里，有的已经停用"
	}
	return p, linkPrescriptions(l, c, p)
}

// linkPrescriptions leads to the case's prescriptions. A patient sees one once the doctor has sent it for review.
func linkPrescriptions(l *care.Look, c *consultation.Case, p *Panel) error {
	found, err := care.All(l, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(c.Person).NewestFirst())
	for _, f := range found {
		if f.Value.Note != c.ID {
			continue
		}
		state, err := reviewState(l, f.Ref.ID)
		switch sheet := "/prescription/sheet/" + string(f.Ref.ID); {
		case err != nil:
			return err
		case l.MayOpen(sheet) && state == "returned":
			p.Links = append(p.Links, Link{"药师退回的处方", "undo-2", sheet})
		case l.MayOpen(sheet):
			p.Links = append(p.Links, Link{"查看处方", "pill", sheet})
		case l.Actor.Role == care.Resident && (state == "sent" || state == "good"):
			p.Links = append(p.Links, Link{"看处方，缴费取药", "pill", "/prescription/read/" + string(f.Ref.ID)})
		}
	}
	return err
}
