package advice

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screening"
	"xiangyi/protocol/care/service/education/advice/knowledge"
	"xiangyi/protocol/triage"
)

// assess asks the urgency engine about a question, with what the person added to their profile. It ignores the
// profile's switch. The question before counts where the two together are graver than each alone, so that a doubt that
// was dispelled is not asked about again.
func (q *Inquiry) assess(d *care.Deed, added []string) (screening.Complaint, triage.Result, error) {
	said := screening.Complaint{Text: q.Text}
	for _, code := range added {
		if sign := knowledge.TraitOf(code).Sign; sign != "" {
			said.Known = append(said.Known, sign)
		}
	}
	r, err := screening.Assess(d, q.Person, &said)
	if err != nil || r.Flag != "" || q.Earlier == "" {
		return said, r, err
	}
	both := said
	both.Text = q.Earlier + "。\n" + q.Text
	together, err := screening.Assess(d, q.Person, &both)
	if err != nil || together.Flag != "" {
		return both, together, err
	}
	if together.Confirm && !r.Confirm {
		if before, err := screening.Assess(d, q.Person, &screening.Complaint{Text: q.Earlier, Known: said.Known}); err != nil || !before.Confirm {
			return both, together, err
		}
	}
	return said, r, nil
}

// onEmergency replaces the answer of an inquiry whose doubt was confirmed.
var onEmergency = screening.OnEmergency{Kind: KindInquiry, Raise: func(d *care.Deed, id care.ID, flag, text string) error {
	q, _, err := care.Read(d, InquiryKind, id)
	if err != nil {
		return err
	}
	q.Flag, q.Chosen, q.Article, q.Version, q.Unfit, q.Related = flag, "", "", 0, "", nil
	if err := care.Put(d, InquiryKind, id, &q); err != nil {
		return err
	}
	handedOver, err := care.Exists(d, care.TaskKind.Ref(taskID(id)))
	if err != nil {
		return err
	}
	if handedOver { // the inquiry's own task is an ordinary one
		return care.AlarmAbout(q.Person, "健康咨询提示可能有急症，请马上联系本人并记录处理结果。").RaiseAlarm(d, d.NewID(), flag, text)
	}
	q.Earlier, q.Text = "", text // the alarm also names the ticked sign
	return q.openTask(d, id)
}}
