package record

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// end is until when somebody has to do something about a review; zero when nobody has to.
func (v *Review) end() time.Time {
	switch v.State {
	case Drawn:
		return v.At.Add(timeToJudge)
	case Wanting:
		return v.Due
	}
	return time.Time{}
}

// lateReviews asks for a task about each drawn note that nobody read, and each finding that nobody answered.
func lateReviews(r protocol.Reader) (out []care.Request, err error) {
	for _, state := range []string{Drawn, Wanting} {
		found, err := care.All(r, ReviewKind, ReviewsByState.Where(state))
		if err != nil {
			return nil, err
		}
		for i := range found {
			note := found[i].Ref.ID
			if !r.Now().After(found[i].Value.end()) {
				continue
			}
			if gone, err := care.Retracted(r, chart.VisitNoteKind.Ref(note)); err != nil {
				return nil, err
			} else if gone {
				continue
			}
			if told, err := care.Exists(r, care.TaskKind.Ref(lateTask(note, state))); err != nil {
				return nil, err
			} else if !told {
				out = append(out, ask("record.late", &noteInput{note}))
			}
		}
	}
	return out, nil
}

// late gives it to the supervisor.
func late() care.Action {
	return care.Do(care.Action{
		Name: "record.late", Title: "病历抽查超过期限", Roles: []care.Role{care.System}, Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in noteInput) error {
		v, err := review(d, in.Note)
		if err != nil || v.end().IsZero() {
			return err
		}
		t := care.Task{Reason: "note-late", For: care.Supervisor, Site: v.Site, About: ReviewKind.Ref(in.Note), Path: "/record/quality", Words: "抽到的病历两周没有人看，请安排别的科室的医生"}
		if v.State == Wanting {
			t.Words = "病历抽查的问题超过期限没有答复，请联系写病历的医生"
		}
		if v.State == Wanting && v.Site != protocol.County { // the answer closes it, at the author's station
			return t.Open(d, lateTask(in.Note, v.State), protocol.SiteScope(v.Site))
		}
		return t.Open(d, lateTask(in.Note, v.State))
	})
}
