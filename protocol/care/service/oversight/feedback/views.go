package feedback

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

type pageInput struct {
	Page int `json:"page,omitzero"`
}

const askedFor = 60 * 24 * time.Hour // nobody remembers for longer how it was

// mine is the visits of the last weeks that somebody has not judged.
func mine() care.View {
	return care.Show(care.View{Name: "feedback.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in pageInput) (screen.Pick, error) {
		out := screen.Pick{Label: "哪一次看病？", Path: "/feedback", Page: in.Page, None: screen.Empty{Icon: "star", Title: "没有要评价的看病", Text: "看完病以后，可以在这里说说满意不满意"}}
		me := care.Self(l.Actor)
		found, err := care.All(l, SurveyKind, SurveysByPerson.For(me).Since(l.Now().Add(-askedFor)).NewestFirst())
		for i := 0; i < len(found) && err == nil; i++ {
			if found[i].Value.next() == nil {
				continue
			}
			var doctor care.StaffMember
			doctor, err = care.ReadOrNone(l, care.StaffKind, found[i].Value.Doctor)
			out.All = append(out.All, screen.Tile{Label: screen.Stamp(found[i].Value.At), Note: doctor.Name, Icon: "stethoscope", Href: "/feedback/visit/" + string(found[i].Ref.ID)})
		}
		l.Saw(me, len(found))
		return out, err
	})
}

// Ask is one question, or thanks.
type Ask struct {
	Title   string
	Step    string
	Answers []screen.Tile
	Unhappy bool // they were not content: somebody should hear why

	Survey  care.ID
	Comment []screen.Field // until one is written
	Flag    string         // the emergency that today's comment sounds like
}

// Frame has the question for a title.
func (p Ask) Frame(c *screen.Chrome) { c.Title = p.Title }

type surveyInput struct {
	Survey care.ID `json:"survey"`
}

// looks are the answers' pictures, for who does not read.
var looks = [3]struct{ code, icon string }{{good, "circle-check"}, {fair, "minus"}, {poor, "circle-x"}}

func ask() care.View {
	return care.Show(care.View{Name: "feedback.ask", Roles: []care.Role{care.Resident}, Purpose: care.ForOperations, Personal: true}, func(l *care.Look, in surveyInput) (Ask, error) {
		s, err := find(l, in.Survey)
		if err == nil {
			err = l.Own(s.Person)
		}
		if err != nil {
			return Ask{}, err
		}
		l.Saw(s.Person, 1)
		q := s.next()
		if q == nil {
			return thanks(l, in.Survey, &s)
		}
		out := Ask{Title: q.asks}
		for i, a := range looks {
			out.Answers = append(out.Answers, screen.Tile{Label: q.answers[i], Icon: a.icon, Action: "/do/feedback.answer", Fields: []screen.Hidden{
				{Name: "survey", Value: string(in.Survey)}, {Name: "question", Value: q.name}, {Name: "answer", Value: a.code}, {Name: "next", Value: "/feedback/visit/" + string(in.Survey)}}})
		}
		return out, nil
	})
}

func thanks(r protocol.Reader, id care.ID, s *Survey) (Ask, error) {
	out := Ask{Title: "谢谢您", Survey: id, Unhappy: s.Whole == poor || s.Clear == poor || s.Wait == poor}
	c, err := commentOn(r, id)
	if c.Words == "" {
		out.Comment = []screen.Field{{Name: "words", Label: "还有别的意见吗？", Type: "textarea", MaxLength: maxComment, Optional: true}}
	} else if r.Now().Sub(c.At) < 24*time.Hour {
		out.Flag = screening.RedFlag(c.Words)
	}
	return out, err
}
