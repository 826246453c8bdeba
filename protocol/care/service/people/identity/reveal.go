package identity

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/internal/merge"
)

// KindReveal is the kind of the records that say who saw somebody's whole numbers,
// and why. ID: person.member-of-staff; its history is every time.
const KindReveal protocol.Kind = "reveal"

// Reveal is one time.
type Reveal struct {
	Person care.ID       `json:"person"`
	By     care.ID       `json:"by"`
	Role   care.Role     `json:"role"`
	Why    string        `json:"why"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	RevealKind = care.Declare[Reveal](KindReveal, protocol.ClassPersonal, protocol.RetainAudit,
		care.Kind{Subject: "person", Merge: merge.Latest("at")})
	RevealsByPerson = RevealKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// revealFor is how long the numbers stand on the page of who asked for them.
const revealFor = 2 * time.Minute

// reveals are the reasons that staff may give.
var reveals = []care.Coded{
	{"call", "要打电话联系本人或家属"}, {"check", "核对本人带来的证件"}, {"paper", "填写转诊、医保等单据"}, {"emergency", "急救或报警时要提供"},
}

func revealID(person, by care.ID) care.ID {
	return person + "." + by
}

// revealers may see somebody's whole numbers: those who treat people and those who
// call them about a visit.
var revealers = care.Roles(care.Clinicians, care.Scheduler)

// Glance is the input of identity.reveal.
type Glance struct {
	Person care.ID `json:"person"`
	Why    string  `json:"why"`
}

// Subject implements care.Subjected.
func (in Glance) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Glance) Check() error {
	if care.CodedLabel(reveals, in.Why) == "" {
		return protocol.Refuse("why-missing", "请选择为什么要看完整号码").OnField("why")
	}
	return nil
}

// reveal shows whole numbers on the person's page for a moment. Everywhere else, and
// afterwards, they are masked.
func reveal() care.Action {
	return care.Do(care.Action{
		Name: "identity.reveal", Title: "查看完整号码", Roles: revealers, Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Glance) error {
		if _, _, err := resident(d, in.Person); err != nil {
			return err
		}
		reveal := Reveal{Person: in.Person, By: d.Actor.ID, Role: d.Actor.Role, Why: in.Why, At: d.Now()}
		return care.Put(d, RevealKind, revealID(in.Person, d.Actor.ID), &reveal)
	})
}

// revealed reports whether the looker asked for somebody's numbers a moment ago.
func revealed(l *care.Look, person care.ID) (bool, error) {
	r, _, err := care.Read(l, RevealKind, revealID(person, l.Actor.ID))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	age := l.Now().Sub(r.At)
	return err == nil && age >= 0 && age < revealFor, err
}

// numbers puts the whole numbers into the page, or the question for them.
func (p *RegistrationPage) numbers(l *care.Look, who *care.Person) error {
	if !contains(revealers, l.Actor.Role) || who.Phone == "" && who.Document.Number == "" && who.Address == "" {
		return nil
	}
	open, err := revealed(l, p.ID)
	if err != nil {
		return err
	}
	if !open {
		p.Reveal = &Form{Action: "/do/identity.reveal", Hidden: []screen.Hidden{{Name: "person", Value: string(p.ID)}, {Name: "next", Value: p.Head.Href + registrationTab}},
			Fields: []screen.Field{{Name: "why", Label: "查看完整号码的原因", Type: "select", Width: 20, Hint: "本次查看将记入访问日志，居民本人可查询",
				Options: append([]screen.Option{{Label: "请选择"}}, optionsOf(reveals)...)}},
			Submit: screen.Button{Label: "显示完整号码", Icon: "eye"}}
		return nil
	}
	whole := map[string]string{"出生日期": who.KnownBirth(), "证件号码": who.Document.Number, "手机号": who.Phone, "住址": who.Address}
	whole["户籍地址"], whole["固定电话"] = who.CardAddress, who.Landline
	for i := range p.Facts.Rows {
		if v := whole[p.Facts.Rows[i].Key]; v != "" {
			p.Facts.Rows[i].Value = v
		}
	}
	p.Revealed = &screen.Notice{Kind: screen.Info, Text: "现在显示的是完整号码，已经记录。两分钟后再打开这一页就看不到了。"}
	return nil
}

// Looks tells somebody who saw more of them than care needs every day.
type Looks struct{ Table screen.Table }

func looks() care.View {
	return care.Show(care.View{
		Name: "identity.my-looks", Roles: []care.Role{care.Resident}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, _ struct{}) (Looks, error) {
		person, _, _, err := aboutMe(l)
		if err != nil {
			return Looks{}, err
		}
		out := Looks{screen.Table{Caption: "谁看过我的资料", Columns: []screen.Column{{Label: "时间"}, {Label: "谁"}, {Label: "为什么"}},
			Empty: &screen.Empty{Icon: "eye", Title: "没有人特意看过", Text: "不是给您看病的医生看了，或者有人看了您的完整号码，这里会写明是谁、为什么"}}}
		seen, more, err := care.First(l, RevealKind, RevealsByPerson.For(person).NewestFirst(), rowsShown)
		if err != nil {
			return out, err
		}
		out.Table.Capped = more
		for _, f := range seen { // one record for each who looked, with all that they did
			if err := out.history(l, f.Ref); err != nil {
				return out, err
			}
		}
		opened, more, err := care.First(l, care.EmergencyKind, care.EmergenciesByPerson.For(person).NewestFirst(), rowsShown)
		out.Table.Capped = out.Table.Capped || more
		for i := 0; i < len(opened) && err == nil; i++ {
			e := &opened[i].Value
			err = out.add(l, e.At, e.By, e.Role, care.CodedLabel(emergencies, e.Why))
		}
		if err != nil {
			return out, err
		}
		for _, index := range []protocol.Query{care.TiesByPerson, care.StaffCopiesByPerson} {
			if err := out.reasons(l, index.For(person).NewestFirst()); err != nil {
				return out, err
			}
		}
		if err := out.taskReads(l, person); err != nil {
			return out, err
		}
		if err := out.stations(l, person); err != nil {
			return out, err
		}
		q := care.OutsideRecordsByPerson.For(person).NewestFirst()
		outside, more, err := care.First(l, care.OutsideKind, q, rowsShown)
		out.Table.Capped = out.Table.Capped || more
		for i := range outside {
			o := &outside[i].Value
			out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
				{Text: screen.Stamp(o.At)}, {Text: o.Doctor, Note: o.Title + " " + o.Place}, {Text: o.Why, Recorded: true}}})
		}
		sorting.SortStableFunc(out.Table.Rows, func(a, b screen.Row) int { return strings.Compare(b.Cells[0].Text, a.Cells[0].Text) })
		return out, err
	})
}

func (k *Looks) reasons(l *care.Look, q protocol.Query) error {
	said, more, err := care.First(l, care.As[care.Reason](q.Kind), q, rowsShown)
	if q.Kind == care.KindStaffCopy && errors.Is(err, protocol.ErrNoIndex) {
		return nil // the kind is new to this store, which has none yet
	}
	if err != nil {
		return err
	}
	k.Table.Capped = k.Table.Capped || more
	for _, f := range said {
		if err := k.add(l, f.Value.At, f.Value.By, f.Value.Role, f.Value.Why); err != nil {
			return err
		}
		k.Table.Rows[len(k.Table.Rows)-1].Cells[2].Recorded = true
	}
	return nil
}

func (k *Looks) taskReads(l *care.Look, person care.ID) error {
	for _, list := range care.Contributions[care.TaskReads](l.Roster()) {
		reads, err := list(l, person)
		if err != nil {
			return err
		}
		for _, r := range reads {
			why := "处理和您有关的待办事项"
			if r.Why == string(care.ForAlarm) {
				why = "处理您的急症提示"
			}
			if err := k.add(l, r.At, r.By, r.Role, why); err != nil {
				return err
			}
		}
	}
	return nil
}

func (k *Looks) history(l *care.Look, ref protocol.Ref) error {
	revs, err := l.History(ref)
	last := time.Time{}
	for i := range revs {
		var v Reveal
		if err := revs[i].Decode(&v); err != nil {
			return err
		}
		if v.At.Equal(last) {
			continue // two places' records were brought together
		}
		last = v.At
		if err := k.add(l, v.At, v.By, v.Role, care.CodedLabel(reveals, v.Why)); err != nil {
			return err
		}
	}
	return err
}

func (k *Looks) add(r protocol.Reader, at time.Time, by care.ID, role care.Role, why string) error {
	s, err := care.ReadOrNone(r, care.StaffKind, by)
	k.Table.Rows = append(k.Table.Rows, screen.Row{Cells: []screen.Cell{
		{Text: screen.Stamp(at)}, {Text: s.Name, Note: RoleWord(role)}, {Text: why}}})
	return err
}
