package medicationlist

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/screen"
)

// recalledFor is for how long a station goes on looking for people who have a recalled medicine at home: some were handed theirs where the line was cut.
const recalledFor = 60 * 24 * time.Hour

// recalls finds whom this station looks after and who takes something that was recalled. They get a message, and the village doctor a task.
func recalls(r protocol.Reader) (out []care.Request, err error) {
	bad, err := care.All(r, chart.MedicineKind, chart.MedicinesByRecalled.Where("true").Since(r.Now().Add(-recalledFor)))
	for i := range bad {
		takes, err := having(r, bad[i].Ref.ID)
		if err != nil {
			return nil, err
		}
		for j := range takes {
			t := &takes[j]
			p, err := care.ReadOrNone(r, care.ResidentKind, t.Value.Person)
			if err != nil {
				return nil, err
			}
			there, err := care.Exists(r, care.NoticeRef(t.Ref, recalled))
			if err != nil {
				return nil, err
			}
			if there || p.Home != r.Site() {
				continue
			}
			in, err := protocol.Encode(Named{t.Ref.ID})
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("taking"), Name: "taking.recall", Input: in})
		}
	}
	return out, err
}

const recalled = "recalled"

// leftoverDays is for how long after a supply should have ended a long-term patient may still have some of it.
const leftoverDays = 180

// having lists the living who use a product.
func having(r protocol.Reader, medicine care.ID) (out []care.Found[chart.MedicationStatement], _ error) {
	found, err := care.All(r, chart.MedicationStatementKind, chart.MedicationStatementsByMedicine.For(medicine).Since(care.Today(r).AddDate(0, 0, -leftoverDays)))
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		used, err := inUse(r, &f)
		if err != nil {
			return nil, err
		}
		dead, err := care.Deceased(r, f.Value.Person)
		if err != nil {
			return nil, err
		}
		if used && !dead {
			out = append(out, f)
		}
	}
	return out, nil
}

// inUse counts a supply without Use only while it lasts, since nobody has said that the patient goes on taking it.
func inUse(r protocol.Reader, f *care.Found[chart.MedicationStatement]) (bool, error) {
	if lasts := !over(r.Now(), &f.Value); lasts || f.Value.Ended != "" || f.Value.Use == "" {
		return lasts, nil
	}
	s, err := chart.SummaryOf(r, f.Value.Person, summary.Medicine)
	if _, refused := protocol.AsRefusal(err); refused {
		return true, nil // a recall also reaches those who have withdrawn consent
	}
	return slices.ContainsFunc(usesIn(&s), func(u use) bool { return u.ID == orderOf(f) }), err
}

// recall tells one person, and opens one task for all of them. The message names no medicine, and has nobody stop by themself.
func recall() care.Action {
	return care.Do(care.Action{Name: "taking.recall", Title: "告诉用着召回药的人", Roles: []care.Role{care.System}, Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.AtStation,
		DespiteClockDoubt: true}, func(d *care.Deed, in Named) error {
		t, err := find(d, in.Taking)
		if err != nil {
			return err
		}
		if err := care.Notify(d, care.Notice{Person: t.Person, About: chart.MedicationStatementKind.Ref(in.Taking), Reason: recalled, Path: "/taking", Text: "您在用的一种药要换，请带上家里的药，尽快到村卫生站找医生。"}); err != nil {
			return err
		}
		return care.Task{Reason: recalled, For: care.Doctor, Site: d.Site(), About: chart.MedicineKind.Ref(t.Medicine), Now: true, Path: "/taking/recall/" + string(t.Medicine),
			Words: "有一种药被召回，村里有人正在用。请联系他们换药"}.Open(d, care.ID(d.Site())+".recall."+t.Medicine)
	})
}

// RecallPage is who has a recalled medicine at home.
type RecallPage struct {
	Name  string
	Table screen.Table
}

// PageTitle names the medicine.
func (p RecallPage) PageTitle() string { return p.Name }

type medicineInput struct {
	Medicine care.ID `json:"medicine"`
	list.Query
}

func recallPage() care.View {
	return care.Show(care.View{Name: "taking.recalled", Roles: []care.Role{care.Doctor}, Purpose: care.ForCare, Place: care.AtStation,
		Personal: true, Shared: true}, func(l *care.Look, in medicineInput) (out RecallPage, _ error) {
		m, found, err := chart.FindMedicine(l, in.Medicine)
		if err != nil {
			return out, err
		}
		var takes []care.Found[chart.MedicationStatement]
		if found {
			out.Name = m.Generic + " " + m.Strength
			if takes, err = having(l, in.Medicine); err != nil {
				return out, err
			}
		}
		row := func(f care.Found[chart.MedicationStatement]) (list.Values, error) {
			t := &f.Value
			p, err := care.ReadOrNone(l, care.ResidentKind, t.Person)
			if care.Nameable(m.Generic) == "" { // the heading would tell everybody's condition
				p.Name = "居民"
			}
			name := screen.Cell{Text: p.Name, Href: "/taking/person/" + string(t.Person)}
			return list.Row(t.Person, []screen.Cell{name, {Text: t.Amount, Note: oftenOf(t)}}), err
		}
		out.Table, err = list.List[list.Values]{
			Title:   "在用患者",
			Empty:   "没有人在用这种药了",
			Path:    "/taking/recall/" + string(in.Medicine),
			Columns: list.Positional([]string{"居民", "用法用量"}),
			Rows:    list.Mapped(list.Of(takes), row),
			Person:  (*list.Values).Patient,
		}.Show(l, in.Query)
		return out, err
	})
}
