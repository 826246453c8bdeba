package advice

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func taskID(inquiry care.ID) care.ID { return "advice-" + inquiry }

// openTask hands an inquiry to the village doctor where the person is or lives, or else to the county's doctors.
func (q *Inquiry) openTask(d *care.Deed, id care.ID) error {
	person, err := care.ReadOrNone(d, care.ResidentKind, q.Person)
	if err != nil {
		return err
	}
	task := care.Task{
		Reason: "advice", For: care.Doctor, Site: d.Site(), About: InquiryKind.Ref(id), Person: q.Person,
		Words: "居民有健康问题想请医生回答。", Path: "/advice/inquiry/" + string(id),
	}
	switch {
	case q.Flag != "":
		task.Reason, task.Words = care.AlarmReason, "健康咨询提示可能有急症，请马上联系本人并记录处理结果。"
		return task.RaiseAlarm(d, taskID(id), q.Flag, strings.TrimSpace(q.Earlier+"\n"+q.Text))
	case q.Distress:
		task.Words = "居民咨询时情绪不安，想和医生谈谈，请尽快联系。"
	}
	if task.Site == protocol.County {
		task.Site = cmp.Or(person.Home, task.Site)
	}
	if task.Site == protocol.County {
		task.For = care.CountyDoctor
		return task.Open(d, taskID(id))
	}
	return task.Open(d, taskID(id), protocol.SiteScope(task.Site))
}

// OneInquiry names an inquiry.
type OneInquiry struct {
	Inquiry care.ID `json:"inquiry"`
}

func noInquiry() error { return protocol.Refuse("no-inquiry", "没有找到这次咨询").Offer("/") }

// read gives an inquiry to its owner, and to a clinician once it was handed to a doctor.
func (in OneInquiry) read(r protocol.Reader, who care.Actor) (Inquiry, error) {
	q, err := care.ReadOrNone(r, InquiryKind, in.Inquiry)
	if err != nil || q.Person == "" {
		return q, cmp.Or(err, noInquiry())
	}
	if who.Role == care.Resident {
		return q, care.NeedConsent(r, who, q.Person, care.ConsentHealth)
	}
	if shared, err := care.Exists(r, care.TaskKind.Ref(taskID(in.Inquiry))); !shared {
		return q, cmp.Or(err, noInquiry())
	}
	return q, nil
}

func escalate(d *care.Deed, in OneInquiry) error {
	q, err := in.read(d, d.Actor)
	if err != nil {
		return err
	}
	return q.openTask(d, in.Inquiry)
}

// Reply is the input of advice.reply.
type Reply struct {
	OneInquiry
	Text string `json:"text"`
}

func reply(d *care.Deed, in Reply) error {
	q, err := in.read(d, d.Actor)
	if err := cmp.Or(err, needText("text", in.Text, maxText)); err != nil {
		return err
	}
	if q.Flag == "" { // an alarm may be closed unread, but a protected question is not answered unread
		rec, err := d.Get(InquiryKind.Ref(in.Inquiry))
		if err != nil {
			return err
		}
		if err := care.NeedOpening(d, d.Actor, rec.Head()); err != nil {
			return err
		}
	}
	if q.Reply != "" {
		return protocol.Refuse("replied", "已经有医生回复了")
	}
	q.Reply, q.By, q.Answered = in.Text, d.Actor.ID, d.Now()
	if err := care.Put(d, InquiryKind, in.Inquiry, &q); err != nil {
		return err
	}
	notice := care.Notice{
		Person: q.Person, About: InquiryKind.Ref(in.Inquiry), Reason: "answered",
		Text: "您的健康咨询有医生回复了，请在“我问过的”里查看。", Path: "/advice/answer/" + string(in.Inquiry),
	}
	if err := care.Notify(d, notice); err != nil {
		return err
	}
	if q.Flag == "" {
		return nil
	}
	return care.DecideTask(d, taskID(in.Inquiry), "handled")
}

// cares gives county doctors a care relationship while a question is addressed to them, so that they can open a
// protected one. That happens only to a resident without a home station.
func cares(r protocol.Reader, who protocol.Actor, person care.ID) (bool, error) {
	if who.Role != care.CountyDoctor {
		return false, nil
	}
	q := care.TasksByPerson.Where(string(person), "open")
	tasks, err := care.All(r, care.TaskKind, q)
	return slices.ContainsFunc(tasks, func(t care.Found[care.Task]) bool {
		return t.Value.About.Kind == KindInquiry && !t.Value.Now && t.Value.For == who.Role
	}), err
}
