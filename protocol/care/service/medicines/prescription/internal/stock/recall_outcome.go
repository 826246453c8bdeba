package stock

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// recallOutcome is what was done about one patient. It stands for all their hand-outs on the list.
type recallOutcome struct {
	Person       care.ID       `json:"person"`
	Prescription care.ID       `json:"prescription"`
	Handout      care.ID       `json:"handout"`
	Medicine     care.ID       `json:"medicine"`
	Batch        string        `json:"batch"`
	Since        int64         `json:"since"` // BatchNote.Since, so that it does not answer a later stop
	Outcome      string        `json:"outcome"`
	Remark       string        `json:"remark,omitempty"`
	By           care.ID       `json:"by"`
	At           time.Time     `json:"at"`
	Rest         protocol.Rest `json:",unknown"`
}

var (
	RecallOutcomeKind = care.Declare[recallOutcome](KindRecallOutcome, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Doctor})
	RecallOutcomesByPerson = RecallOutcomeKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

const outcomeOther = "other"

var recallOutcomes = []care.Coded{
	{Code: "collected", Label: "剩余的药已收回"},
	{Code: "exchanged", Label: "已换成别的批号"},
	{Code: "told", Label: "已联系本人，已停用这批药"},
	{Code: "none-left", Label: "已联系本人，没有剩余"},
	{Code: outcomeOther, Label: "其他，见备注"},
}

type recallEntry struct {
	Task    care.ID `json:"task"`
	Handout care.ID `json:"handout"`
	Outcome string  `json:"outcome"`
	Remark  string  `json:"remark,omitempty"`
}

// Check implements care.Checked.
func (in recallEntry) Check() error {
	switch {
	case care.CodedLabel(recallOutcomes, in.Outcome) == "":
		return protocol.Refuse("outcome-missing", "请选择处理结果").OnField("outcome")
	case in.Outcome == outcomeOther && strings.TrimSpace(in.Remark) == "":
		return protocol.Refuse("reason-missing", "请写明情况和处理").OnField("remark")
	case len([]rune(in.Remark)) > maxRecallRemark:
		return forms.TooLong("remark", maxRecallRemark)
	}
	return nil
}

// ownRecall reads the list of a task for the staff of its place, and for the pharmacists who reach it in the portal.
func ownRecall(r protocol.Reader, who care.Actor, id care.ID) (c *recall, t care.Task, err error) {
	if id.Valid() {
		if t, err = readTask(r, id); err != nil {
			return nil, t, err
		}
	}
	if t.Reason != recallReason {
		return nil, t, protocol.Refuse("not-your-task", "该事项不存在，或不由您的岗位处理")
	}
	if err := needOwnRecall(r, who, &t); err != nil {
		return nil, t, err
	}
	c, err = recallOfTask(r, id, &t)
	return c, t, err
}

func needOwnRecall(r protocol.Reader, who care.Actor, t *care.Task) error {
	employer, err := Employer(r, who.ID)
	if err != nil {
		return err
	}
	inPortal := who.Role == care.Pharmacist && r.Site() == protocol.County
	atItsDesk := r.Site() == t.Site && t.Site != protocol.County
	if employer != t.Organisation && !inPortal && !atItsDesk {
		return notOwnStock()
	}
	return needReach(r, t.Organisation)
}

func recordRecall() care.Action {
	a := forms.ClinicalAction(ActRecordRecall, "记录停售批号的处理结果", rx.CounterRoles...)
	return care.Do(a, func(d *care.Deed, in recallEntry) error {
		c, _, err := ownRecall(d, d.Actor, in.Task)
		if err != nil {
			return err
		}
		patients, err := c.patients(d)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(patients, func(f care.Found[medicationdispense.Handout]) bool { return f.Ref.ID == in.Handout })
		if i < 0 {
			return protocol.Refuse("not-listed", "请选择名单上的患者").OnField("handout")
		}
		h := &patients[i].Value
		draft := protocol.Draft{Ref: RecallOutcomeKind.Ref(d.NewID()), Subject: h.Person}
		_, err = care.Write(d, RecallOutcomeKind, draft, &recallOutcome{
			Person:       h.Person,
			Prescription: h.Prescription,
			Handout:      in.Handout,
			Medicine:     c.shelf.id,
			Batch:        c.Batch,
			Since:        c.Since,
			Outcome:      in.Outcome,
			Remark:       strings.TrimSpace(in.Remark),
			By:           d.Actor.ID,
			At:           d.Now(),
		})
		return err
	})
}
