package consult

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
)

// Explained is the input of a step that needs a reason.
type Explained struct {
	Case care.ID `json:"case"`
	Text string  `json:"text"`
}

// Check implements care.Checked.
func (in Explained) Check() error { return needText("text", in.Text) }

func acceptAction() care.Action {
	a := careAction("consult.accept", "网上接诊", care.InCounty, countyDoctor)
	a.Assured = care.Anew
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Queued)
		if err != nil {
			return err
		}
		_, err = eligibleDoctor(d, c.Doctor)
		if err := cmp.Or(err, care.NeedLiving(d, c.Person), care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth),
			checkRule(d, c, rulesOf(c).MayAccept)); err != nil {
			return err
		}
		other, err := isAboutAnother(d, c)
		if err != nil {
			return err
		}
		if other {
			return c.OtherPatientRefusal()
		}
		c.State, c.Accepted, c.Due = consultation.Active, d.Now(), deadlineOf(c, d.Now())
		return recordEvent(d, c, "医生已实名认证并接诊", "")
	})
}

const otherPatientWords = "生病的不是这位就诊人"

// isAboutAnother reports somebody else's illness. Such a case stays open only for its questions about danger.
func isAboutAnother(d *care.Deed, c *consultation.Case) (bool, error) {
	all, err := allScreenings(care.Unmasked(d), c)
	return slices.ContainsFunc(all, func(s screeningPane) bool { return s.Complaint.Unregistered() }), err
}

func declineAction() care.Action {
	return care.Do(careAction("consult.decline", "退诊", care.InCounty, countyDoctor), func(d *care.Deed, in Explained) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Queued)
		if err != nil {
			return err
		}
		return finishCase(d, c, consultation.Declined, in.Text)
	})
}

type handOverInput struct {
	Explained
	Doctor care.ID `json:"doctor"`
}

func handOverAction() care.Action {
	a := careAction("consult.hand-over", "转交同事", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in handOverInput) error {
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Queued, consultation.Active)
		if err != nil {
			return err
		}
		if noted, err := care.Exists(d, chart.VisitNoteKind.Ref(c.ID)); noted || err != nil {
			return cmp.Or(err, error(protocol.Refuse("note-written", "您已经写了病历，请自己结束这次问诊")))
		}
		if !c.Signed.IsZero() {
			return protocol.Refuse("already-signed", "解读已经签名，请自己结束这次问诊")
		}
		if c.State == consultation.Active && !slices.Contains(c.Members, c.Doctor) {
			c.Members = append(c.Members, c.Doctor)
		}
		if err := assignDoctor(d, c, in.Doctor); err != nil {
			return err
		}
		if err := recordEvent(d, c, "已转交另一位医生", in.Text); err != nil {
			return err
		}
		return notifyOfCase(d, c, "handed-over", "您的问诊已转给另一位医生，不用再缴费。")
	})
}

// assignDoctor puts a paid case in another doctor's queue, keeping its waiting time. The caller saves it.
func assignDoctor(d *care.Deed, c *consultation.Case, doctor care.ID) error {
	p, err := availableDoctor(d, doctor)
	if err != nil {
		return err
	}
	if doctor == c.Doctor || p.Organisation != c.Organisation {
		return protocol.Refuse("not-colleague", "请选择本院的另一位医生").OnField("doctor")
	}
	c.Doctor, c.State, c.Due, c.Answered = doctor, consultation.Queued, deadlineOf(c, d.Now()), time.Time{}
	return nil
}
