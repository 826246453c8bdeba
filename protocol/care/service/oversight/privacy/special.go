package privacy

import (
	"iter"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

// Reason is the input of privacy.open-special.
type Reason struct {
	Person care.ID `json:"person"`
	Why    string  `json:"why"`
}

// Subject implements care.Subjected.
func (in Reason) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Reason) Check() error { return care.CheckReason(in.Why, "why") }

// keep writes the reason down, for as long as it counts.
func (in Reason) keep(d *care.Deed, kind protocol.Kind, lasts time.Duration) error {
	reason := care.Reason{
		Person: in.Person,
		By:     d.Actor.ID,
		Role:   d.Actor.Role,
		Why:    strings.TrimSpace(in.Why),
		At:     d.Now(),
		Until:  d.Now().Add(lasts),
	}
	draft := protocol.Draft{Ref: protocol.Ref{Kind: kind, ID: d.NewID()}, Subject: in.Person}
	_, err := care.Write(d, care.As[care.Reason](kind), draft, &reason)
	return err
}

// tieFor is how long a clinician's word counts.
const tieFor = 24 * time.Hour

// tie has a clinician say why they look at somebody whom nobody sent to them.
func tie() care.Action {
	return care.Do(care.Action{Name: "privacy.tie", Title: "写明为什么看一位居民的资料", Roles: care.Clinicians, Purpose: care.ForCare,
		Lane: protocol.Clinical, Place: care.InCounty, Assured: 2}, func(d *care.Deed, in Reason) error {
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		return in.keep(d, care.KindTie, tieFor)
	})
}

func tieForm() care.View {
	return care.Show(care.View{Name: "privacy.tie-form", Roles: care.Clinicians, Purpose: care.ForCare, Place: care.InCounty, Personal: true},
		func(l *care.Look, in care.AboutPerson) (AskPage, error) {
			of, err := called(l, in.Person)
			return AskPage{Of: of, Title: "填写调阅原因", Action: "/do/privacy.tie", Submit: screen.Button{Label: "登记并调阅一天", Icon: "eye", Look: screen.Primary},
				Hidden: []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: "/identity/person/" + string(in.Person)}},
				Words:  &screen.Field{Name: "why", Label: "原因", Hint: "例如：同事请我看看；处理危急值。本人能看到您写的话", MaxLength: 200}}, err
		})
}

// called tells whose record it is about, so that nobody writes a reason for another: without the whole name, which comes after it.
func called(l *care.Look, person care.ID) (string, error) {
	p, err := care.ReadOrNone(l, care.ResidentKind, person)
	l.Offers(person)
	return mask.Call(p.Name), err
}

// openSpecial asks again before somebody's records of a special disease are seen. Who looks through the
// list of openings asks what a reason was worth.
// A stated reason or an open alarm is not enough: it takes a care relationship, a taken task, or emergency access.
func openSpecial(roster []care.Service) care.Action {
	return care.Do(care.Action{Name: "privacy.open-special", Title: "打开受特别保护的资料", Roles: care.CareTeam, Purpose: care.ForCare,
		Lane: protocol.Clinical, Assured: 2}, func(d *care.Deed, in Reason) error {
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		if err := needAttendingOrTaker(d, roster, in.Person); err != nil {
			return err
		}
		return in.keep(d, care.KindOpening, care.OpeningValidity)
	})
}

type openingInput struct {
	care.AboutPerson
	Back string `json:"back,omitzero"` // the page to return to
}

func (in openingInput) next() string {
	if in.Back == "" {
		return "/report/person/" + string(in.Person)
	}
	return screen.SafeBack(in.Back)
}

func specialForm() care.View {
	return care.Show(care.View{Name: "privacy.special-form", Roles: care.CareTeam, Purpose: care.ForCare, Personal: true},
		func(l *care.Look, in openingInput) (AskPage, error) {
			of, err := called(l, in.Person)
			return AskPage{Of: of, Title: "打开受特别保护的资料", Action: "/do/privacy.open-special", Submit: screen.Button{Label: "打开一小时", Icon: "eye", Look: screen.Primary},
				Hidden: []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: in.next()}},
				Words:  &screen.Field{Name: "why", Label: "调阅原因", Hint: "例如：复诊；会诊。每次打开都有记录，会有人核查", MaxLength: 200}}, err
		})
}

// openings is for who checks them. It names people by their numbers.
func openings() care.View {
	return care.Show(care.View{Name: "privacy.openings", Roles: care.Roles(care.Supervisor, care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Personal: true, Reads: 4},
		func(l *care.Look, in list.Query) (TablePage, error) {
			// An opening is read as a RecordReason without About, so that both kinds make one list.
			opened := care.Each(l, care.As[care.RecordReason](care.KindOpening), care.AllOpenings.NewestFirst())
			stated := care.Each(l, care.TieKind, care.AllTies.NewestFirst())
			t, err := list.List[list.Values]{
				Title:   "敏感档案访问",
				Empty:   "暂无打开记录",
				Hint:    "艾滋病、性病、精神疾病、结核病等资料，打开前要写明原因",
				Path:    "/privacy/openings",
				History: true,
				Person:  (*list.Values).Patient,
				Columns: list.Headed([]screen.Column{
					{Label: "时间"}, {Label: "调阅人"}, {Label: "居民编号"}, {Label: "原因"},
				}),
				Rows: list.Mapped(inTimeOrder(opened, stated), openingRow(l)),
			}.Show(l, in)
			return TablePage{Table: t}, err
		})
}

func openingRow(l *care.Look) func(care.Found[care.RecordReason]) (list.Values, error) {
	return func(f care.Found[care.RecordReason]) (list.Values, error) {
		o := &f.Value
		why := screen.Cell{Text: o.Why, Recorded: true}
		switch {
		case o.About != "":
			why.Note = "只打开一份记录"
		case f.Ref.Kind == care.KindTie:
			why.Note = "没有约过"
		}
		who := screen.Cell{Text: care.StaffLabel(l, o.By), Note: care.RoleLabel(o.Role)}
		return list.Row(o.Person, []screen.Cell{{Text: screen.Stamp(o.At)}, who, {Text: string(o.Person)}, why}), nil
	}
}

// inTimeOrder merges two scans that each run newest first.
func inTimeOrder[T any](a, b iter.Seq2[care.Found[T], error]) iter.Seq2[care.Found[T], error] {
	return func(yield func(care.Found[T], error) bool) {
		next, stop := iter.Pull2(b)
		defer stop()
		other, otherErr, more := next()
		for f, err := range a {
			for ; more && (otherErr != nil || other.Indexed.After(f.Indexed)); other, otherErr, more = next() {
				if !yield(other, otherErr) {
					return
				}
			}
			if !yield(f, err) {
				return
			}
		}
		for more && yield(other, otherErr) {
			other, otherErr, more = next()
		}
	}
}
