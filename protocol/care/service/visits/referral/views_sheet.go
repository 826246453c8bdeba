package referral

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/noteplan"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// Sheet is a referral for staff. Printed, it is the letter that the patient carries.
type Sheet struct {
	*Progress
	Patient     string
	Booking     Booking
	CasePath    string
	Documents   []Document
	Remarks     []RemarkRow
	Slot        *screen.Field // the forms that the viewer may use
	Summary     []screen.Field
	MayRemark   bool
	MayDecline  bool
	MayWithdraw bool
	Papers      []screen.Button
	Printed     *screen.Notice // the latest job at the station's printer
	Prompts     []screen.Prompt
	Orders      any         // the body of the summary's order form
	Adoption    []care.Line // of its lines
	AdoptPath   string
	DecidePath  string

	denied error // why a party sees no clinical text; they can still decline or withdraw
}

// Allergies is the letter's allergy history if it asserts an allergy. The page shows the patient summary instead.
func (s Sheet) Allergies() string {
	for _, doc := range s.Documents {
		for _, line := range doc.Lines {
			if line.Label == labelAllergies && prose.Allergens(withoutRemarks(line.Value)).Allergic == clinical.Yes {
				return line.Value
			}
		}
	}
	return ""
}

// Document is the letter or the summary.
type Document struct {
	Title     string
	Lines     []care.Line
	Withheld  *protocol.Refusal
	Signature string
}

// RemarkRow is a Remark with its author.
type RemarkRow struct {
	Remark
	Author string
	Unsent bool
}

// Text is the text field of one of the forms.
func (Sheet) Text(form, label string) screen.Field {
	return screen.Field{Name: "text", Apart: "-" + form, Label: label}
}

func addDocument[T document](l *care.Look, s *Sheet, title string, c care.Collection[T]) error {
	doc := Document{Title: title}
	v, _, err := care.Read(l, c, s.ID)
	if refusal, ok := protocol.AsRefusal(cmp.Or(s.denied, err)); ok {
		doc.Withheld, err = refusal, nil
	} else {
		doc.Lines = v.lines()
	}
	if letter, isLetter := any(&v).(*Letter); isLetter && doc.Withheld == nil && err == nil && s.State != Draft {
		doc.Lines, err = letter.currentLines(l, doc.Lines)
	}
	if path := "/signature/of/" + string(c.Kind().Kind) + "/" + string(s.ID); l.MayOpen(path) {
		doc.Signature = path
	}
	s.Documents = append(s.Documents, doc)
	return err
}

type sheetInput struct {
	ByReferral
	Note care.ID `json:"note,omitempty"` // the visit that was signed with the letter, whose fee may still be open
}

func (ports Ports) sheetView() care.View {
	return care.Show(view("referral.sheet", staff), func(l *care.Look, in sheetInput) (s Sheet, err error) {
		p, readErr := load(l, in.Referral)
		who, err := partyOf(l, l.Actor)
		if err := cmp.Or(readErr, err); err != nil {
			return s, err
		}
		if p.State == Draft && p.By != who.ID || who.Role == care.Scheduler && !who.receives(p) {
			return s, notParty()
		}
		denied := l.NeedConsent(p.Person, care.ConsentHealth)
		if _, refused := protocol.AsRefusal(denied); denied != nil && (!refused || !who.receives(p) && !who.refers(p)) {
			return s, denied
		}
		l.Saw(p.Person, 1)
		patient, readErr := care.ReadOrNone(l, care.ResidentKind, p.Person)
		s = Sheet{Progress: p, Patient: patient.Name, denied: denied}
		if p.Case != "" && (who.refers(p) || who.Role == care.Supervisor) {
			s.CasePath = "/consult/case/" + string(p.Case)
		}
		if s.Booking, err = ports.booking(l, p); err == nil && p.State == Returned {
			err = addDocument(l, &s, "回转小结", SummaryKind)
		}
		err = cmp.Or(readErr, err, addDocument(l, &s, "转诊单", LetterKind), s.addRemarks(l), s.addForms(l, ports, who))
		if err != nil {
			return s, err
		}
		if denied == nil && slices.Contains(care.Clinicians, who.Role) {
			if s.Prompts, err = chart.SummaryPrompts(l, p.Person, p.Path()); err != nil {
				return s, err
			}
		}
		if err := s.addAdoption(l); err != nil {
			return s, err
		}
		err = s.addPrinting(l, who)
		if visit := "/visit/note/" + string(in.Note); in.Note.Valid() && l.MayOpen(visit) {
			s.Papers = append(s.Papers, screen.Button{Label: "回到本次接诊", Href: visit})
		}
		return s, err
	})
}

func (s *Sheet) addRemarks(l *care.Look) error {
	found, err := care.All(l, RemarkKind, s.remarks())
	for _, f := range found {
		by, err := care.ReadOrNone(l, care.StaffKind, f.Value.By)
		if err != nil {
			return err
		}
		if s.denied != nil || care.NeedOpening(l, l.Actor, f.Head()) != nil {
			f.Value.Text = ""
		}
		s.Remarks = append(s.Remarks, RemarkRow{f.Value, by.Name, unsent(l, &f.Record)})
	}
	return err
}

func (s *Sheet) addForms(l *care.Look, ports Ports, who party) error {
	s.MayRemark = who.refers(s.Progress) && s.State != Draft
	s.MayWithdraw = s.MayRemark && s.open() && !s.Booking.Arrived
	if !who.receives(s.Progress) || !s.open() || l.Site() != protocol.County {
		return nil
	}
	if s.State == Accepted && who.Role == care.CountyDoctor && s.denied == nil {
		draft, err := care.ReadOrNone(l, SummaryKind, s.ID)
		if err != nil {
			return err
		}
		if draft.Day == "" {
			if draft.Findings, err = s.proposeFindings(l); err != nil {
				return err
			}
		}
		draft.Plan = noteplan.Typed(draft.Plan)
		s.Summary = append(draft.fields(), chart.RecheckFields()...)
		if s.Orders, err = handover.Form(l, s.Person, draft.Lines); err != nil {
			return err
		}
	}
	s.MayDecline = !s.Booking.Arrived
	if s.Booking.Stands {
		return nil
	}
	slots, err := ports.Slots(l, s.Department)
	none := screen.Option{Label: "请选择"}
	if s.Urgent {
		none.Label = "不用预约，请马上到医院急诊"
	}
	s.Slot = &screen.Field{Name: "slot", Label: "就诊时间", Type: "select", Options: slices.Insert(slots, 0, none)}
	if len(slots) == 0 {
		s.Slot.Hint = "该科室没有空号，请先加号或收回村站的号源"
	}
	return err
}

// proposeFindings starts a summary from the viewer's latest note since the referral. Without one, it proposes the
// letter's diagnosis, and the day of the appointment once that has come, or today if there is none.
func (s *Sheet) proposeFindings(l *care.Look) (Findings, error) {
	day := func(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }
	q := chart.VisitNotesByPerson.For(s.Person).Since(s.At).NewestFirst()
	for f, err := range care.Each(care.WithoutProtected(l), chart.VisitNoteKind, q) {
		if err != nil {
			return Findings{}, err
		}
		if f.Value.By == l.Actor.ID {
			diagnosis, err := handover.Diagnosis(l, s.Person, f.Ref.ID, &f.Value.NoteText)
			return Findings{Day: day(f.Indexed), Diagnosis: diagnosis}, err
		}
	}
	var out Findings
	switch today, booked := day(l.Now()), day(s.Booking.Start); {
	case !s.Booking.Stands:
		out.Day = today
	case booked <= today:
		out.Day = booked
	}
	letter, _, err := care.Read(l, LetterKind, s.ID)
	if _, protected := protocol.AsRefusal(err); protected {
		return out, nil
	}
	out.Diagnosis = letter.Diagnosis
	return out, err
}

// ReadPage is a referral for its patient.
type ReadPage struct {
	SMS *care.SMSOffer // while the hospital has not answered

	*Progress
	Booking Booking
	Advice  string
}

func (ports Ports) readView() care.View {
	return care.Show(view("referral.read", resident), func(l *care.Look, in ByReferral) (page ReadPage, err error) {
		p, err := load(l, in.Referral)
		if err == nil {
			err = cmp.Or(l.Own(p.Person), l.NeedConsent(p.Person, care.ConsentHealth))
		}
		if page.Progress = p; err != nil {
			return page, err
		}
		l.Saw(p.Person, 1)
		if p.State == Returned {
			s, _, err := care.Read(l, SummaryKind, p.ID)
			page.Advice = s.Plan
			return page, err
		}
		if p.State == Sent {
			if page.SMS, err = l.PromiseSMS(p.residentPath()); err != nil {
				return page, err
			}
		}
		page.Booking, err = ports.booking(l, p)
		return page, err
	})
}
