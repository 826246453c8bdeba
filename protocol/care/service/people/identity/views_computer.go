package identity

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// SignInDeed is what a computer's key signs for at the door.
const SignInDeed protocol.ActionName = "identity.signin"

// ComputerPage is where staff choose the PIN of the computer before which they sit.
type ComputerPage struct {
	Holder    care.ID
	Login     string
	Known     string // the computers that count, as browsers name them
	Fields    []screen.Field
	Name      screen.Field
	Next      string // here again, for the browser to learn that its key counts
	Back      string
	Computers []ComputerRow
}

// ComputerRow is one of them.
type ComputerRow struct {
	ID, Name string
	Since    string
}

func computerForm() care.View {
	return care.Show(care.View{
		Name: "identity.computer-form", Reads: 5, Roles: care.Staff, Purpose: care.ForIdentity,
	}, func(l *care.Look, in Return) (ComputerPage, error) {
		s, _, err := care.Read(l, care.StaffKind, l.Actor.ID)
		if err != nil {
			return ComputerPage{}, err
		}
		_, c, err := account(l, l.Actor.ID)
		out := ComputerPage{Holder: l.Actor.ID, Login: s.Login, Next: in.to("/identity/computer"), Fields: []screen.Field{
			{Name: "one", Label: "6 位数字", Hint: "不要用生日、电话、连号或一样的数字", Type: "password", Numpad: true, Width: 8, MaxLength: 6, Autocomplete: "new-password"},
			{Name: "two", Label: "再输入一次", Type: "password", Numpad: true, Width: 8, MaxLength: 6, Autocomplete: "new-password"}},
			Name: screen.Field{Name: "name", Label: "电脑名称", Hint: "比如：诊室、药房", Optional: true, Width: 14, MaxLength: 30}}
		if in.Back != "" {
			out.Back = screen.SafeBack(in.Back)
		}
		var known []string
		for _, o := range c.Factor.computers() {
			known = append(known, o.id())
			out.Computers = append(out.Computers, ComputerRow{o.id(), o.Name, o.Since.In(care.Zone).Format("2006-01-02")})
		}
		out.Known = strings.Join(known, " ")
		return out, err
	})
}
