package status

import (
	"testing"

	"xiangyi/protocol/care/billing"
)

func TestEveryCodeIsWorded(t *testing.T) {
	for c := range codeCount {
		if c.Mark().Text == "" && c.Notice().Title == "" {
			t.Errorf("code %d has no words", c)
		}
		if task := words[c].task; task.button != "" && task.by == Nobody {
			t.Errorf("%s has a button for nobody", c.Mark().Text)
		}
	}
}

func dispensed(lines ...Line) Prescription {
	return Prescription{Stage: Dispensed, Review: Approved, Lines: lines}
}

func TestPrescriptionState(t *testing.T) {
	part := []Line{{Handed: 7, Remaining: 21}}
	for want, p := range map[Code]Prescription{
		ReviewUnsent:        {Stage: InReview, Unsent: true},
		Changed:             {Stage: Approved, Lines: []Line{{Untested: true}, {Changed: true}}},
		ApprovedUntested:    {Stage: Approved, Lines: []Line{{}, {Untested: true}}},
		Alerted:             {Stage: Approved, Alerted: true},
		Dispensed:           dispensed(Line{Handed: 7}),
		PartlyDispensed:     dispensed(Line{Handed: 1, Remaining: 2, ByStaff: true}),
		RemainderDue:        dispensed(part...),
		PartlyReturned:      dispensed(Line{Handed: 7, Returned: 7}, Line{Handed: 1}),
		AllReturned:         dispensed(Line{Handed: 7, Returned: 7}, Line{}),
		DispensedUnsigned:   {Stage: Dispensed, BeforeReview: true, Unsigned: true, Lines: part},
		DispensedUnreviewed: {Stage: Dispensed, Review: InReview, BeforeReview: true, Lines: part},
		DispensedRejected:   {Stage: Dispensed, Review: Rejected, BeforeReview: true},
		DispensedCancelled:  {Stage: Dispensed, Review: Approved, Cancelled: true},
	} {
		if got := p.Code(); got != want {
			t.Errorf("%+v is %s, want %s", p, got.Mark().Text, want.Mark().Text)
		}
	}
}

func TestPickupStep(t *testing.T) {
	for want, p := range map[Code]Pickup{
		ChoosePlace:       {Medicines: 100},
		PayBeforePickup:   {Chosen: true, Moving: true, Medicines: 100},
		PayBeforeShipping: {Chosen: true, Shipped: true, Medicines: 100},
		AwaitParcel:       {Chosen: true, Shipped: true},
		AwaitPlace:        {Chosen: true, Moving: true, Fees: 1000},
		CollectAndPayFees: {Chosen: true, Fees: 1000},
		Approved:          {Chosen: true},
	} {
		if got := p.Code(); got != want {
			t.Errorf("%+v: %s, want %s", p, got.Notice().Title, want.Notice().Title)
		}
	}
}

func TestNextStepAndWhoTakesIt(t *testing.T) {
	debt := []billing.MoneyStep{{State: billing.MoneyOwed, Words: "欠 %s 元", Button: "去收款", Fen: 500}}
	sent, remainder := Prescription{Stage: InReview}, dispensed(Line{Handed: 7, Remaining: 21})
	course := func(due, short bool) []Course {
		return []Course{{ByStaff: true, Dispensed: true, Running: true, Due: due, Short: short}}
	}
	for _, tt := range []struct {
		visit        Visit
		mark, button string
		by           Actor
		alsoOwed     bool
	}{
		{Visit{Orders: []Order{{Prescription: dispensed(Line{Handed: 7})}}}, "已完成", "", Nobody, false},
		{Visit{NoteUnsigned: true, Fees: 1000}, "病历未签名", "签名", Author, false},
		{Visit{Fees: 1000, Treatments: 1}, "未收费", "收费", Counter, false},
		{Visit{Treatments: 1}, "待治疗", "记录治疗", Clinician, false},
		{Visit{Fees: 1000, Orders: []Order{{Prescription: sent}}}, "待药师审核", "", Reviewer, false},
		{Visit{Orders: []Order{{Prescription: sent, MayIssue: true}}}, "待药师审核", "收费发药", Author, false},
		{Visit{Money: debt, Unused: 800}, "未做的治疗待退费", "退费", Counter, true},
		{Visit{Orders: []Order{{}}}, "状态不明", "", Nobody, false},
		{Visit{Money: debt}, "欠", "去收款", Counter, false},
		{Visit{Money: debt, Orders: []Order{{Prescription: remainder}}}, "待发余药", "收费发药", Counter, true},
		{Visit{Courses: course(true, false)}, "给药中", "记录给药", Clinician, false},
		{Visit{Courses: course(true, true)}, "给药中", "收费发药", Counter, false},
		{Visit{Courses: course(false, true)}, "给药中", "", Patient, false},
	} {
		got := tt.visit.Next()
		if got.Mark.Text != tt.mark || got.Button != tt.button || got.By != tt.by || tt.visit.AlsoOwed() != tt.alsoOwed {
			t.Errorf("want %+v, got %+v", tt, got)
		}
	}
}
