package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// DatePath is the address of DatePage, and of its forms, which the desk answers itself.
const DatePath = "/identity/date"

// DatePage asks staff whether the station's date is right.
type DatePage struct {
	Today string // empty: it is confirmed already
	Time  screen.Field
	Back  string
}

// UnreadableDate refuses what is no date with a time.
func UnreadableDate() *protocol.Refusal {
	return protocol.Refuse("date-unreadable", "请按“年-月-日 时:分”填写").OnField("time")
}

// ImpossibleDate refuses a time that the station cannot have now.
func ImpossibleDate() *protocol.Refusal {
	return protocol.Refuse("date-impossible", "这个时间早于本站上次运行的时间，或晚得太多。请核对年、月、日").OnField("time")
}

func dateForm() care.View {
	return care.Show(care.View{
		Name: "identity.date-form", Roles: care.Staff, Purpose: care.ForIdentity, Place: care.AtStation,
	}, func(l *care.Look, in Return) (DatePage, error) {
		page := DatePage{Back: screen.SafeBack(in.Back)}
		if l.Clock().Unconfirmed {
			page.Today = l.Now().In(care.Zone).Format("2006-01-02 15:04")
			page.Time = screen.Field{Name: "time", Label: "不对的话，填写正确的日期和时间", Type: "datetime-local", Width: 20}
		}
		return page, nil
	})
}
