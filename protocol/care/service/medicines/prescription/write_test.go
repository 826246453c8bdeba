package prescription_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-json-experiment/json/jsontext"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	. "xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	. "xiangyi/protocol/care/service/medicines/prescription/internal/rxtest"
)

// orderForm is the order form that the visit page shows to Doctor.
func orderForm(v *Village, person, note care.ID) OrderForm {
	v.T.Helper()
	return caretest.Show[OrderForm](v.V01, Doctor, ViewOrderForm, OrderFormInput{Person: person, Note: note})
}

// rowValue is what a field of one of the form's rows holds.
func rowValue(row []screen.Field, name string) string {
	return row[slices.IndexFunc(row, func(f screen.Field) bool { return strings.HasSuffix(f.Name, "."+name) })].Value
}

func TestItComesFromTheDoctorsOwnNoteWithItsDiagnosis(t *testing.T) {
	v := NewVillage(t)
	from := func(note care.ID) Composed { return NewOrder(v.V01, note, FaceToFace, Metformin()) }
	note := v.Note()
	v.V01.Refused("not-author", Colleague, ActCompose, from(note))
	v.V01.Refused("role", care.Machine("helper"), ActCompose, from(note))
	v.V01.Refused("no-note", Doctor, ActCompose, from("n9"))
	empty := v.V01.Do(Doctor, "people.note", chart.Note{Person: Granny}).About.ID
	v.V01.Refused("no-diagnosis", Doctor, ActCompose, from(empty))
	id := v.Prescribe(note, Metformin())
	v.V01.Look(func(r protocol.Reader) error {
		p, _, err := rx.Find(r, id)
		if p.Diagnosis != "2型糖尿病" || p.Code != "E11.9" || p.Age != "71 岁" || p.By != Doctor.ID {
			t.Errorf("it says %+v", p)
		}
		return err
	})
	v.Advance(4 * Day)
	v.V01.Refused("note-old", Doctor, ActCompose, from(note))
}

func TestALineIsWhatTheDoctorWrites(t *testing.T) {
	v := NewVillage(t)
	note := v.Note()
	for field, spoil := range map[string]func(*Entry){
		"dose":     func(e *Entry) { e.Dose = "" },
		"route":    func(e *Entry) { e.Route = "77" },
		"often":    func(e *Entry) { e.Often = "" },
		"days":     func(e *Entry) { e.Days = 0 },
		"quantity": func(e *Entry) { e.Quantity = "2" },
		"medicine": func(e *Entry) { e.Medicine = "none" },
	} {
		line := Metformin()
		spoil(&line)
		_, err := v.V01.Try(Doctor, ActCompose, NewOrder(v.V01, note, FaceToFace, line))
		if no, refused := protocol.AsRefusal(err); !refused || no.Field != "rx.1."+field {
			t.Errorf("without %s: %v", field, err)
		}
	}
	id := v.Prescribe(note, Metformin())
	v.V01.Refused("not-prescriber", Colleague, ActCompose, ChangedOrder(v.V01, id, Metformin()))
	v.V01.Refused("line-twice", Doctor, ActCompose, ChangedOrder(v.V01, id, Metformin(), Metformin()))
	page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	if len(page.Rows) != 1 || page.Rows[0].Packs != 1 || page.Fee != "3.80" { // 14 of 20 pieces
		t.Errorf("it says %+v", page.Rows)
	}
	amoxicillin := OralLine("amoxicillin", "0.5", "tid", 5)
	v.V01.Refused("test-missing", Doctor, ActCompose, ChangedOrder(v.V01, id, Metformin(), WithTest(amoxicillin, "positive")))
	v.Revise(v.V01, id, Metformin(), amoxicillin)
	if row := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id}).Rows[1]; row.Test != rx.TestBefore {
		t.Errorf("a medicine that needs a skin test is written with %q", row.Test)
	}
}

// five medicines, and no sixth.
func TestASixthMedicineIsRefused(t *testing.T) {
	v := NewVillage(t)
	var lines []Entry
	for _, m := range []care.ID{"metformin", "amlodipine", "loratadine", "omeprazole", "vitamin-c"} {
		lines = append(lines, OralLine(m, Catalogue[m].Each, "qd", 7))
	}
	id := v.Prescribe(v.Note(), lines...)
	v.V01.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
	six := ChangedOrder(v.V01, id, lines...)
	six.Order.Bag1 = Bag{Route: rx.Intramuscular, Often: "qd", Days: 1, Line1: BagLine{Medicine: v.V01.MedicineLabel("ampoule"), Dose: "10"}}
	v.V01.Refused("lines-most", Doctor, ActCompose, six)
	six.Order.Line1 = Entry{}
	v.V01.Do(Doctor, ActCompose, six)
}

func TestNothingIsSignedThatLawWantsOtherwise(t *testing.T) {
	v := NewVillage(t)
	for _, c := range []struct {
		code  protocol.Code
		who   care.ID
		lines []Entry
		terms chart.PrescriptionTerms
	}{
		{"no-lines", Granny, nil, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"allergies-unasked", Granny, []Entry{OralLine("metformin", "0.5", "bid", 7)}, chart.PrescriptionTerms{Where: Here, Valid: 1}},
		{"online", Granny, []Entry{OralLine("estazolam", "1", "hs", 3)}, chart.PrescriptionTerms{Where: Online, Asked: true, Valid: 1}},
		{"special-paper", Granny, []Entry{OralLine("morphine", "5", "bid", 3)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"guardian-missing", Boy, []Entry{OralLine("loratadine", "2.5", "qd", 3)}, chart.PrescriptionTerms{Where: Online, Asked: true, Valid: 1}},
		{"children-doctor", Boy, []Entry{OralLine("loratadine", "2.5", "qd", 3)}, chart.PrescriptionTerms{Where: Online, Asked: true, Valid: 1, Guardian: "石父"}},
		{"children-doctor", Boy, []Entry{OralLine("loratadine", "2.5", "qd", 3)}, chart.PrescriptionTerms{Where: Online, Asked: true, Valid: 1, Guardian: "石父", With: "y01"}}, // a pharmacist is none
		{"reason-missing", Granny, []Entry{OralLine("loratadine", "10", "qd", 8)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"reason-missing", Granny, []Entry{OralLine("metformin", "0.5", "bid", 4)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1, Urgent: true}},
		{"reason-missing", Granny, []Entry{WithTest(OralLine("amoxicillin", "0.5", "tid", 5), "negative")}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},      // she is allergic
		{"", Granny, []Entry{OralLine("metformin", "0.5", "bid", 7)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"", Granny, []Entry{OralLine("estazolam", "1", "hs", 7)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"", Boy, []Entry{OralLine("loratadine", "2.5", "qd", 3)}, chart.PrescriptionTerms{Where: Here, Asked: true, Valid: 1}},
		{"", Boy, []Entry{OralLine("loratadine", "2.5", "qd", 3)}, chart.PrescriptionTerms{Where: Online, Asked: true, Valid: 1, Guardian: "石父", With: Paediatric.ID}},
	} {
		// The form itself refuses what is incomplete. The rest is refused at the signature.
		saved, err := v.V01.Try(Doctor, ActCompose, NewOrder(v.V01, NoteAt(v.V01, Doctor, c.who), c.terms, c.lines...))
		if err == nil {
			_, err = v.V01.Try(Doctor, "people.sign", SignInput{ID: saved.About.ID, As: AsPrescriber})
		}
		no, refused := protocol.AsRefusal(err)
		if refused && no.Code != c.code || !refused && (err != nil || c.code != "") {
			t.Errorf("%+v on %+v: %v, want %q", c.lines, c.terms, err, c.code)
		}
	}
	long := FaceToFace
	long.Valid = 4
	v.V01.Refused("valid-wrong", Doctor, ActCompose, NewOrder(v.V01, v.Note(), long, Metformin()))
	v.V01.Refused("valid-wrong", Doctor, "prescription.settle", Settled{Prescription: v.Prescribe(v.Note(), Metformin()), PrescriptionTerms: long})
}

// The order form saves only complete prescriptions, but a stored draft can lack its lines or its terms.
func TestAnIncompleteDraftOpensInTheOrderFormAndIsNotSigned(t *testing.T) {
	const line = `,"lines":[{"medicine":"metformin","dose":0.5,"route":"1","often":"bid","days":7,` +
		`"name":"盐酸二甲双胍片","strength":"0.5g","unit":"g","packs":1,"fen":380}]`
	for code, tc := range map[protocol.Code]struct{ stored, dose string }{
		"no-lines":          {"", ""},
		"where-missing":     {line, "0.5"},
		"allergies-unasked": {line + `,"where":"here","valid":1`, "0.5"},
	} {
		t.Run(string(code), func(t *testing.T) {
			v := NewVillage(t)
			note := v.Note()
			stored := jsontext.Value(fmt.Sprintf(
				`{"person":%q,"site":"v01","by":%q,"note":%q,"at":%q,"age":"71 岁","diagnosis":"2型糖尿病"%s}`,
				Granny, Doctor.ID, note, v.Now().Format(time.RFC3339), tc.stored))
			v.V01.Seed(chart.PrescriptionKind.Ref("half"), Granny, &stored)
			v.V01.Refused(code, Doctor, "people.sign", SignInput{ID: "half", As: AsPrescriber})

			form := orderForm(v, Granny, note)
			if form.ID != "half" || rowValue(form.Lines[0], "dose") != tc.dose {
				t.Fatalf("the form is on %q, with %+v", form.ID, form.Lines[0])
			}
			in := NewOrder(v.V01, note, FaceToFace, Metformin())
			in.Prescription, in.Revision = form.ID, form.Revision
			v.V01.Do(Doctor, ActCompose, in)
			v.V01.Do(Doctor, "people.sign", SignInput{ID: "half", As: AsPrescriber})
		})
	}
}

// what goes over a limit has a reason, and its doctor signs it twice.
func TestWhatGoesOverALimitIsSignedTwice(t *testing.T) {
	v := NewVillage(t)
	id := v.PrescribeOn(Because("慢性病，病情稳定"), v.Note(), OralLine("metformin", "0.5", "bid", 28))
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsPrescriber})
	if s := v.State(v.V01, id); s != medicationrequest.Second {
		t.Errorf("after one signature it is %q", s)
	}
	v.Settle()
	v.County.Refused("not-waiting", Pharmacist, "people.sign", SignInput{ID: id, As: AsReviewer})
	v.V01.Refused("not-prescriber", Colleague, "people.sign", SignInput{ID: id, As: AsOver})
	v.V01.Do(Doctor, "people.sign", SignInput{ID: id, As: AsOver})
	if s := v.State(v.V01, id); s != medicationrequest.Sent {
		t.Errorf("after the second it is %q", s)
	}
	v.V01.Refused("no-second", Doctor, "people.sign", SignInput{ID: id, As: AsOver})
}

// an earlier prescription is renewed by hand, line by line, and only the same person's.
func TestAnEarlierLineStandsInTheFormAndNotOnThePrescription(t *testing.T) {
	v := Clinic(t)
	earlier, _ := v.Approved(Metformin())
	v.V01.Do(Doctor, counter.ActCheckout, Pay(earlier, "cash"))
	v.Advance(2 * Day)
	form := orderForm(v, Granny, v.Note())
	if len(form.Renew) != 1 || form.Renew[0].Dose != "0.5" || form.Renew[0].Days != 7 || form.Renew[0].Requested {
		t.Fatalf("the form offers %+v", form.Renew)
	}
	if dose := rowValue(form.Lines[0], "dose"); dose != "" {
		t.Errorf("the dose of a new line is written by the program: %q", dose)
	}
	if len(form.Saved) != 0 {
		t.Errorf("looking wrote %+v", form.Saved)
	}
	other := NewOrder(v.V01, NoteAt(v.V01, Doctor, Boy), FaceToFace)
	other.Order.Renew = []string{form.Renew[0].Key}
	v.V01.Refused("not-renewable", Doctor, ActCompose, other)
}

func TestAnAgeIsSaidAsADoseNeedsIt(t *testing.T) {
	at := time.Date(2030, 1, 7, 8, 0, 0, 0, care.Zone)
	for birth, want := range map[string]string{"2030-01-07": "0 天", "2029-12-10": "28 天", "2029-12-07": "1 个月", "2027-02-07": "35 个月", "2027-01-07": "3 岁", "1958-03-02": "71 岁", "": "", "2031-01-01": ""} {
		if got := parts.AgeText(birth, at); got != want {
			t.Errorf("born %q: %q, want %q", birth, got, want)
		}
	}
}

func TestPacksLastForTheDays(t *testing.T) {
	m := chart.Medicine{Each: "0.25", Pack: 24}
	for _, c := range []struct {
		dose  protocol.Decimal
		often string
		days  int
		want  int
	}{{"0.5", "tid", 4, 1}, {"0.5", "tid", 5, 2}, {"0.25", "qod", 7, 1}, {"0.1", "qid", 15, 1}, {"0.5", "st", 1, 1}, {"", "tid", 5, 0}} {
		if got, _ := rx.PacksFor(&m, &chart.Dosage{Dose: c.dose, Often: c.often, Days: c.days}); got != c.want {
			t.Errorf("%+v: %d packs", c, got)
		}
	}
}

func TestADraftCanOnlyBeCancelledAfterADeath(t *testing.T) {
	v := NewVillage(t)
	id := v.DraftAt(v.V01, Doctor, Granny, OralLine("metformin", "0.5", "bid", 7))
	v.V01.Seed(care.ResidentKind.Ref(Granny), Granny, &care.Person{Name: "石大妹", Home: "v01", Died: rx.DayOf(v.Now())})
	page := caretest.Show[SheetPage](v.V01, Doctor, "prescription.sheet", forms.PrescriptionInput{Prescription: id})
	if page.Edit != nil || page.Sign != "" || !page.Cancel || page.Next == nil {
		t.Errorf("the sheet has edit %t, sign %q, cancel %t, notice %v", page.Edit != nil, page.Sign, page.Cancel, page.Next)
	}
	v.V01.Refused("deceased", Doctor, ActCompose, ChangedOrder(v.V01, id, Metformin(), OralLine("loratadine", "10", "qd", 3)))
	v.V01.Do(Doctor, "prescription.cancel", forms.Reason{Prescription: id, Why: "患者已故"})
}
