package conflict

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// OnePage sets the heads of one record side by side.
type OnePage struct {
	Task   care.ID
	Words  string
	Site   string // the station that a check is about
	Sides  []Side // none: the task asks for a check, not for a choice
	Fields []Line
	Done   bool

	Record string // the name of its kind
	Person string // whose it is
	Seen   string // names the heads shown, which alone a decision covers
}

// Side is one head.
type Side struct {
	Rev, Site, When string
	Place           string // the name of the site
	Author          string // the member of staff, if known
}

// Line is one field, with its text on every side.
type Line struct {
	Name   string
	Texts  []string
	Differ bool
	Label  string // empty: the page leaves it out
	Coded  bool   // its texts are our words for codes, which have translations
}

type oneInput struct {
	ID care.ID `json:"id"`
}

func one() care.View {
	return care.Show(care.View{Name: "conflict.one", Reads: 5, Roles: deciders, Purpose: care.ForOperations, Personal: true},
		func(l *care.Look, in oneInput) (OnePage, error) {
			task, _, err := care.Read(l, care.TaskKind, in.ID)
			if err == nil {
				err = mayDecide(l, l.Actor, &task)
			}
			if err != nil {
				return OnePage{}, err
			}
			if isReview(&task) {
				l.Saw("", 1)
				return OnePage{Task: in.ID, Words: task.Words, Site: care.SiteLabel(l, task.Site), Done: task.State != "open"}, nil
			}
			rec, err := l.Get(task.About)
			if err != nil {
				return OnePage{}, err
			}
			l.Saw(task.Person, 1)
			page := OnePage{Task: in.ID, Words: task.Words, Done: task.State != "open"}
			page.Seen = mark(rec.Ref, rec.Revs())
			if page.Sides, _, err = sidesOf(l, &rec); err != nil {
				return OnePage{}, err
			}
			page.Record = kindLabel(rec.Ref.Kind)
			if page.Person, err = nameOf(l, task.Person); err != nil {
				return OnePage{}, err
			}
			page.Fields, err = compare(l, &rec, care.Clearance(l.Actor.Role))
			return page, err
		})
}

// nameOf is a patient's name, for a decider who is cleared for it.
func nameOf(l *care.Look, person care.ID) (string, error) {
	if field, _ := care.FieldOf(care.KindResident, "name"); person == "" || field.Level > care.Clearance(l.Actor.Role) {
		return "", nil
	}
	p, err := care.ReadOrNone(l, care.ResidentKind, person)
	return p.Name, err
}

// compare sets what the heads say side by side. Who is not cleared for a field still
// learns that it differs. An ID number is masked for everybody.
func compare(r protocol.Reader, rec *protocol.Record, cleared care.Level) ([]Line, error) {
	var out []Line
	plain := make([]map[string]string, len(rec.Heads))
	for i := range rec.Heads {
		all, err := care.Tell(rec.Ref.Kind, rec.Heads[i].Value, care.Clearance(care.System))
		if err != nil {
			return nil, err
		}
		plain[i] = map[string]string{}
		shown, _ := care.Tell(rec.Ref.Kind, rec.Heads[i].Value, cleared)
		masked, _ := care.Tell(rec.Ref.Kind, rec.Heads[i].Value, 0)
		for n, f := range shown {
			if field, _ := care.FieldOf(rec.Ref.Kind, f.Path); field.Shown == "document" {
				f = masked[n]
			}
			at := slices.IndexFunc(out, func(l Line) bool { return l.Name == f.Path })
			if at < 0 {
				at, out = len(out), append(out, Line{Name: f.Path, Texts: make([]string, len(rec.Heads))})
			}
			text := display(r, f, cleared) + doseUnit(r, shown[n:])
			out[at].Coded = out[at].Coded || text != f.Text
			out[at].Texts[i] = strings.TrimPrefix(out[at].Texts[i]+" "+text, " ")
			plain[i][f.Path] += all[n].Text + "\x00"
		}
	}
	for n := range out {
		out[n].Label = fieldLabel(rec.Ref.Kind, out[n].Name)
		for i := range out[n].Texts {
			out[n].Differ = out[n].Differ || plain[i][out[n].Name] != plain[0][out[n].Name]
			out[n].Texts[i] = cmp.Or(out[n].Texts[i], "—")
		}
	}
	sorting.SortFunc(out, func(a, b Line) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

func pages() []care.Page {
	return []care.Page{
		{Path: "/conflict/{id}", Channels: "desk,portal", View: "conflict.one", Template: "conflict/one", Title: "数据冲突处理", Back: "/"},
	}
}
