package administration

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// ActSkinTest is the action that records a skin test's reading.
const ActSkinTest protocol.ActionName = "prescription.skin-test"

const (
	// SkinTestValidity is how long a negative result lasts without a dose. It is common practice for penicillins, and
	// not checked against a source.
	SkinTestValidity = 72 * time.Hour
	clockTolerance   = 5 * time.Minute // between a typed time and the site's clock
	MaxRemark        = 200             // characters
	maxStaffName     = 30
)

const positiveWords = "皮试阳性，请决定是否换药"

// SkinResults are the choices of a reading.
var SkinResults = []care.Coded{
	{Code: chart.SkinNegative, Label: "皮试阴性"},
	{Code: chart.SkinPositive, Label: "皮试阳性"},
	{Code: chart.SkinDoubtful, Label: "皮试可疑，须重做"},
}

// SkinReading is the input of prescription.skin-test.
type SkinReading struct {
	Prescription care.ID   `json:"prescription"`
	Medicine     care.ID   `json:"medicine"`
	Result       string    `json:"result"`
	Read         time.Time `json:"read,omitzero"`    // zero: now
	Reader       string    `json:"reader,omitempty"` // empty: the actor
	Batch        string    `json:"batch,omitempty"`
	Findings     string    `json:"findings,omitempty"`
}

// Check implements care.Checked.
func (in SkinReading) Check() error {
	switch {
	case care.CodedLabel(SkinResults, in.Result) == "":
		return protocol.Refuse("result-missing", "请选择皮试结果").OnField("result")
	case len([]rune(in.Reader)) > maxStaffName:
		return forms.TooLong("reader", maxStaffName)
	case len([]rune(in.Batch)) > stock.MaxBatchLength:
		return forms.TooLong("batch", stock.MaxBatchLength)
	case len([]rune(in.Findings)) > MaxRemark:
		return forms.TooLong("findings", MaxRemark)
	}
	return nil
}

// recordSkinTest accepts a prescription in any state, and a positive result without consent, since an allergy must never
// go unrecorded.
func recordSkinTest() care.Action {
	return care.Do(forms.ClinicalAction(ActSkinTest, "录皮试结果", care.CareTeam...), func(d *care.Deed, in SkinReading) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := needNotRefiled(d, &c); err != nil {
			return err
		}
		if in.Result != chart.SkinPositive {
			if err := care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth); err != nil {
				return err
			}
			if err := care.NeedOpening(d, d.Actor, care.StrictestHead(&c.Rec)); err != nil {
				return err
			}
		}
		t, err := newSkinTest(d, &c, &in)
		if err != nil {
			return err
		}
		ref := chart.SkinTestKind.Ref(d.NewID())
		if _, err := care.Write(d, chart.SkinTestKind, protocol.Draft{Ref: ref, Subject: c.Person}, &t); err != nil {
			return err
		}
		if t.Result != chart.SkinPositive {
			return nil
		}
		others, err := safety.PendingCases(d, c.Person, c.ID)
		if err != nil {
			return err
		}
		for _, each := range append(others, c) {
			if err := stopLine(d, &each, t.Medicine); err != nil {
				return err
			}
		}
		return returnToPrescriber(d, &c, ref, positiveWords)
	})
}

// needNotRefiled refuses a form that stayed open while its visit was moved to another patient.
func needNotRefiled(r protocol.Reader, c *rx.Case) error {
	t, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(chart.VisitNoteKind.Ref(c.Note)).ID)
	if err != nil {
		return err
	}
	if t.Refiled {
		return protocol.Refuse("visit-refiled", "这次就诊已改到另一位居民名下，皮试结果没有保存。请在那位居民的就诊里重新录入")
	}
	return nil
}

func newSkinTest(d *care.Deed, c *rx.Case, in *SkinReading) (t chart.SkinTest, err error) {
	i := rx.LineIndex(&c.Prescription, in.Medicine)
	if i < 0 {
		return t, noSuchLine()
	}
	f, err := rx.ReadSupply(d, c)
	if err != nil {
		return t, err
	}
	if !f.Balance.Lines[i].NeedsSkinTest() && c.Lines[i].Test == "" {
		return t, protocol.Refuse("no-skin-test", "这种药不用做皮试。发现过敏请写在病历的过敏史里")
	}
	t = chart.SkinTest{
		Person: c.Person, Prescription: c.ID, Medicine: in.Medicine, Name: c.Lines[i].Name, Result: in.Result,
		Read: cmp.Or(in.Read, d.Now()), Reader: strings.TrimSpace(in.Reader), Batch: strings.TrimSpace(in.Batch),
		Findings: strings.TrimSpace(in.Findings), By: d.Actor.ID, Site: d.Site(), At: d.Now(),
	}
	if age := d.Now().Sub(t.Read); age < -clockTolerance || age > SkinTestValidity && t.Result != chart.SkinPositive {
		return t, protocol.Refuse("read-wrong", "判读时间不能晚于现在；超过 72 小时的皮试须重做").OnField("read")
	}
	if f.Holds[i] == rx.HoldPositive && t.Result != chart.SkinPositive {
		return t, protocol.Refuse("skin-test-positive", "已记录皮试阳性。如果录错了，请先作废那条记录")
	}
	if t.Reader == "" {
		t.Reader, err = forms.StaffName(d, d.Actor.ID)
	}
	return t, err
}

func noSuchLine() error {
	return protocol.Refuse("no-line", "处方上没有这种药，请重新打开页面")
}

// stopLine follows a positive test. The hold alone stops the line at this site. Another site may have only the
// dispensing sheet, so a prescription that it could dispense is cancelled, as is one with nothing left.
func stopLine(d *care.Deed, c *rx.Case, medicine care.ID) error {
	i := rx.LineIndex(&c.Prescription, medicine)
	if i < 0 || c.State == medicationrequest.Handed || c.State == medicationrequest.Void {
		return nil
	}
	holds, err := rx.ReadHolds(d, c)
	if err != nil {
		return err
	}
	holds[i] = rx.HoldPositive
	remains := slices.ContainsFunc(rx.ShareInGroups(c.Lines, holds), func(h rx.Hold) bool { return h != rx.HoldPositive })
	here, err := dispensedOnlyHere(d, c)
	if err != nil || here && (remains || !safety.AwaitsHandout(c)) {
		return err
	}
	return rx.Cancel(d, c, "皮试阳性")
}

// dispensedOnlyHere reports whether this site holds the right to dispense, or will be granted it.
func dispensedOnlyHere(r protocol.Reader, c *rx.Case) (bool, error) {
	if c.Review.Code == "" {
		return c.Site == r.Site() && (c.Site != protocol.County || !safety.AwaitsHandout(c)), nil
	}
	right, _, err := rx.RightOf(r, c.Review.Code)
	if _, missing := protocol.AsRefusal(err); missing {
		return false, nil
	}
	return right.Holder == r.Site(), err
}

// NeedNoStoppedLine keeps a doctor from signing a line whose test was positive.
func NeedNoStoppedLine(r protocol.Reader, c *rx.Case) error {
	holds, err := rx.ReadHolds(r, c)
	if i := slices.Index(holds, rx.HoldPositive); i >= 0 {
		return protocol.Refuse("skin-test-positive", "皮试阳性，请先从处方上删去%s", c.Lines[i].Name)
	}
	return err
}
