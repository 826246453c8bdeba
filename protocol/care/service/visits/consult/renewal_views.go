package consult

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
)

// renewalStart is the first page of a renewal. It shows one in progress, else the form for the proposed doctor,
// else the doctors.
type renewalStart struct {
	renewPage
	DoctorsPage
	Open       []CaseRow
	Conditions []care.Coded
}

func renewalStartView(chart Chart) care.View {
	v := careView("consult.renewal", care.Everywhere, resident)
	return care.Show(v, func(l *care.Look, in typedInput) (p renewalStart, err error) {
		p.Conditions = renewalConditions
		if err := care.NeedItem(l, string(consultation.Renewal)); err != nil {
			return p, err
		}
		cases, err := casesOf(l, care.Self(l.Actor))
		if err != nil {
			return p, err
		}
		l.Saw(care.Self(l.Actor), len(cases))
		open := slices.DeleteFunc(slices.Clone(cases), func(c *consultation.Case) bool {
			return c.Type != consultation.Renewal || c.State == consultation.Closed
		})
		if len(open) > 0 { // a case can stay open after its medicines were collected
			collected, err := collectedNotes(care.Unmasked(l), care.Self(l.Actor), open[len(open)-1].At)
			if err != nil {
				return p, err
			}
			open = slices.DeleteFunc(open, func(c *consultation.Case) bool { return slices.Contains(collected, c.ID) })
		}
		if len(open) > 0 {
			p.Open, err = caseRows(l, open)
			return p, err
		}
		if p.DoctorsPage, err = doctorsPage(l, doctorsInput{Type: consultation.Renewal}); err != nil {
			return p, err
		}
		if doctor := proposedDoctor(p.Doctors); doctor != "" {
			p.renewPage, err = renewForm(l, chart, requestInput{typedInput: in, Doctor: string(doctor)})
		}
		return p, err
	})
}

// collectedNotes lists the visits whose medicines were handed out since a time, and not taken back.
func collectedNotes(r protocol.Reader, person care.ID, since time.Time) (notes []care.ID, _ error) {
	handouts, err := care.All(r, medicationdispense.HandoutKind, medicationdispense.HandoutsByPerson.For(person).Since(since))
	if err != nil {
		return nil, err
	}
	for _, h := range handouts {
		prescribed, err := care.ReadOrNone(r, chart.PrescriptionKind, h.Value.Prescription)
		if err != nil {
			return nil, err
		}
		if h.Value.Back.IsZero() {
			notes = append(notes, prescribed.Note)
		}
	}
	return notes, nil
}

// evidenceForm is the fields of Evidence.
type evidenceForm struct {
	Documents screen.Choices
	PhotoType screen.Field

	candidates []candidate
}

// candidate is an unprotected document among the options.
type candidate struct {
	option int
	*documentreference.HospitalDocument
}

// preselect ticks the documents that name a condition which may be renewed online, or else the newest one. It reports
// whether it ticked any. The doctor still decides whether they prove a first visit.
func (f *evidenceForm) preselect() bool {
	chosen := slices.DeleteFunc(slices.Clone(f.candidates), func(c candidate) bool { return !namesListedCondition(c.HospitalDocument) })
	if len(chosen) == 0 && len(f.candidates) > 0 {
		chosen = []candidate{slices.MaxFunc(f.candidates, func(a, b candidate) int { return a.At.Compare(b.At) })}
	}
	for _, c := range chosen[:min(len(chosen), maxAttached)] {
		f.Documents.Options[c.option].Checked = true
	}
	return len(chosen) > 0
}

func namesListedCondition(d *documentreference.HospitalDocument) bool {
	return slices.ContainsFunc(renewalConditions, d.Names)
}

// Proves reports whether the exhibit is a readable document that names a condition which may be renewed online.
func (x Exhibit) Proves() bool {
	return x.Absent == "" && x.Document != nil && namesListedCondition(x.Document)
}

const (
	documentsOffered  = 6
	documentsSearched = 100 // of each kind
)

// offerEvidence lists the newest unattached record of each type and diagnosis, so that many recent visits do not
// hide an old discharge summary.
func offerEvidence(l *care.Look, person care.ID, attached []Exhibit) (*evidenceForm, error) {
	f := &evidenceForm{
		Documents: screen.Choices{Name: "documents", Legend: "以前看这个病的病历", Hint: "这里没有的，请在下面拍照", Many: true},
		PhotoType: screen.Field{Name: "photoType", Label: "拍的是哪种病历", Type: "select"},
	}
	for _, t := range documentTypes {
		f.PhotoType.Options = append(f.PhotoType.Options, screen.Option{Value: t.Code, Label: t.Label})
	}
	conditions, err := chart.SummaryOf(l, person, summary.Condition)
	if err != nil {
		return nil, err
	}
	for _, kind := range []protocol.Kind{documentreference.KindHospitalDocument, chart.KindVisitNote} {
		q := care.ByPerson(kind).For(person).NewestFirst()
		found, _, err := care.First(l, care.As[struct{}](kind), q, documentsSearched) // only recent ones are offered
		if err != nil {
			return nil, err
		}
		seen := map[string]bool{}
		for i := 0; i < len(found) && len(seen) < documentsOffered; i++ {
			ref := found[i].Ref
			doc, err := visitDocument(l, ref)
			if err != nil && !isRefusal(err) {
				return nil, err
			}
			doc = doc.Standing(&conditions, ref)
			if doc == nil || seen[doc.Type+doc.Diagnosis] || slices.ContainsFunc(attached, func(x Exhibit) bool { return x.About == ref }) {
				continue
			}
			seen[doc.Type+doc.Diagnosis] = true
			note := doc.At.In(care.Zone).Format(time.DateOnly) + " " + doc.Issuer
			option := screen.Option{Value: string(kind) + "/" + string(ref.ID), Label: documentTitle(doc.Type), Note: note}
			if !care.Protected(found[i].Head()) { // bystanders see the kiosk
				option.Note += " " + doc.Diagnosis
				f.candidates = append(f.candidates, candidate{len(f.Documents.Options), doc})
			}
			f.Documents.Options = append(f.Documents.Options, option)
		}
	}
	return f, nil
}

type renewPage struct {
	RequestForm
	Medicines       []UsualMedicine
	Repeat          string // warns of a possible repeat that no mark on Medicines shows
	Text, Allergies screen.Field
	Evidence        *evidenceForm
	Documented      bool // a document is ticked, so its step is skipped
	Readings        []*parts.Excerpt
	Places          []care.Found[care.Organisation]
	Place           care.ID // proposed
}

func renewView(chart Chart) care.View {
	return care.Show(careView("consult.renew-form", care.Everywhere, resident), func(l *care.Look, in requestInput) (renewPage, error) {
		return renewForm(l, chart, in)
	})
}

func renewForm(l *care.Look, chart Chart, in requestInput) (p renewPage, err error) {
	if p.RequestForm, err = requestForm(l, consultation.Renewal, in); err != nil {
		return p, err
	}
	p.Text = screen.Field{Name: "text", Label: labelRenewal, Type: "textarea"}
	p.Allergies = screen.Field{Name: "allergies", Label: labelAllergies, Optional: true}
	if p.Medicines, err = usualMedicines(l, p.Person); err != nil {
		return p, err
	}
	rivals, err := rivalRenewals(l, (&consultation.Case{Person: p.Person, At: l.Now()}))
	if err != nil {
		return p, err
	}
	for i, m := range p.Medicines {
		p.Medicines[i].Renewed = slices.ContainsFunc(rivals, medicineNames{m.Name}.overlap)
	}
	for _, names := range rivals {
		if names == nil || len(p.Medicines) == 0 { // one of the two is in free words, so repeatWarning is sure to follow
			p.Repeat = repeatOnForm
		}
	}
	p.Text.Optional = len(p.Medicines) > 0
	if p.Evidence, err = offerEvidence(l, p.Person, nil); err != nil {
		return p, err
	}
	if err := p.proposePlace(l); err != nil {
		return p, err
	}
	p.Documented = p.Evidence.preselect()
	p.Readings, err = recentReadings(l, chart, p.Person)
	return p, err
}

// EvidencePage shows a renewal's first-visit documents, with the forms to add to them and to decide.
type EvidencePage struct {
	caseForm
	Exhibits  []Exhibit
	Confirmed []care.Coded
	Evidence  *evidenceForm
	Decide    []screen.Choices
	Comment   screen.Field
	Basis     screen.Field
	Objection screen.Field // why the patient is not eligible
}

// offerDecision ticks the conditions that the documents name, for the doctor to confirm or change.
func (p *EvidencePage) offerDecision() {
	p.Basis = screen.Field{Name: "text", Label: "判断依据", Hint: "对方也能看到", Type: "textarea"}
	p.Objection = p.Basis
	p.Objection.Apart = "-objection"
	conditions := screen.Choices{Name: "conditions", Legend: "复诊病种", Hint: "病种表未经临床审定", Many: true}
	var named []string
	for _, condition := range renewalConditions {
		ticked := slices.ContainsFunc(p.Exhibits, func(x Exhibit) bool { return x.Proves() && x.Document.Names(condition) })
		if ticked {
			named = append(named, condition.Label)
		}
		// The suffix keeps the same words untranslated where a doctor wrote them.
		option := screen.Option{Value: condition.Code, Label: condition.Label + "||condition", Checked: ticked}
		conditions.Options = append(conditions.Options, option)
	}
	p.Decide = []screen.Choices{conditions}
	if len(named) > 0 {
		p.Basis.Value = "首诊资料写有明确诊断：" + strings.Join(named, "、")
	}
}

func evidenceView(chart Chart) care.View {
	return care.Show(careView("consult.evidence", care.Everywhere, readers), func(l *care.Look, in ByCase) (p EvidencePage, err error) {
		c, err := viewCase(l, in.Case)
		if p.Case = c; err != nil {
			return p, err
		}
		decision, readErr := care.ReadOrNone(l, consultation.EligibilityKind, c.ID)
		p.Exhibits, err = exhibitsOf(l, c, l.Actor, chart)
		p.Confirmed = listedConditions(decision.Conditions)
		if err := cmp.Or(c.NeedType(consultation.Renewal), readErr, err); err != nil || c.State == consultation.Closed {
			return p, err
		}
		if l.Actor.ID == c.Doctor && c.State == consultation.Active {
			p.offerDecision()
		}
		if p.Decide != nil || l.Actor.Role == care.Resident || l.Actor.Role == care.Doctor {
			p.Comment = screen.Field{Name: "text", Apart: "-comment", Label: "写消息", Optional: true}
			p.Evidence, err = offerEvidence(l, c.Person, p.Exhibits)
		}
		return p, err
	})
}
