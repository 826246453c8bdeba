package advice

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
)

// replyShown is how long a doctor's reply stays on the resident's to-do list.
const replyShown = 3 * 24 * time.Hour

// replyToDos is a care.ToDoList. Bystanders read it, so it names no complaint.
func replyToDos(r protocol.Reader, person care.ID) (out []care.ToDo, err error) {
	recent := InquiriesByPerson.For(person).NewestFirst()
	recent.From = r.Now().AddDate(0, 0, -parts.ToDoDays)
	inquiries, err := care.All(r, InquiryKind, recent)
	if err != nil {
		return nil, err
	}
	for _, f := range inquiries {
		if r.Now().After(f.Value.Answered.Add(replyShown)) {
			continue
		}
		out = append(out, care.ToDo{
			Label:   "看医生的回复",
			Icon:    "message-circle",
			Path:    "/advice/answer/" + string(f.Ref.ID),
			Subject: "健康咨询",
		})
	}
	return out, nil
}
