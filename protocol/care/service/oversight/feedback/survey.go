package feedback

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
)

// KindSurvey is the kind of what people said of visits.
const KindSurvey protocol.Kind = "visit-survey"

// Survey is what somebody said of one visit. ID: that of the visit's note.
type Survey struct {
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"`
	Doctor care.ID       `json:"doctor"`
	At     time.Time     `json:"at"` // of the visit
	Whole  string        `json:"whole,omitempty"`
	Clear  string        `json:"clear,omitempty"`
	Wait   string        `json:"wait,omitempty"`
	Done   time.Time     `json:"done,omitzero"` // of the last answer
	Rest   protocol.Rest `json:",unknown"`
}

var (
	SurveyKind = care.Declare[Survey](KindSurvey, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Subject: "person", Decider: care.Supervisor})
	SurveysByPerson = SurveyKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllSurveys      = SurveyKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Answers are the same three for every question: the best first.
const (
	good = "good"
	fair = "fair"
	poor = "poor"
)

// question is one of them. Its words are for people who read slowly.
type question struct {
	name, asks string
	of         func(*Survey) *string
	answers    [3]string // good, fair, poor
}

var questions = []question{
	{"whole", "这次看病，您满意吗？", func(s *Survey) *string { return &s.Whole }, [3]string{"满意", "还行", "不满意"}},
	{"clear", "医生说的，您听明白了吗？", func(s *Survey) *string { return &s.Clear }, [3]string{"都明白", "有的不明白", "没听明白"}},
	{"wait", "等的时间长不长？", func(s *Survey) *string { return &s.Wait }, [3]string{"不长", "有点长", "太长了"}},
}

// next is the first question that has no answer; nil when all have.
func (s *Survey) next() *question {
	for i := range questions {
		if *questions[i].of(s) == "" {
			return &questions[i]
		}
	}
	return nil
}

func find(r protocol.Reader, id care.ID) (Survey, error) {
	s, _, err := care.Read(r, SurveyKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("not-found", "没有找到这次看病").Offer("/feedback")
	}
	return s, err
}

// Visit is the input of feedback.ask: a visit that is over.
type Visit struct {
	Note   care.ID       `json:"note"`
	Person care.ID       `json:"person"`
	Site   protocol.Site `json:"site"`
	Doctor care.ID       `json:"doctor"`
	At     time.Time     `json:"at"`
}

func open() care.Action {
	return care.Do(care.Action{
		Name: "feedback.open", Title: "请居民评价一次就诊", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Visit) error {
		if there, err := care.Exists(d, SurveyKind.Ref(in.Note)); there || err != nil {
			return err
		}
		return care.Put(d, SurveyKind, in.Note, &Survey{Person: in.Person, Site: in.Site, Doctor: in.Doctor, At: in.At})
	})
}

// Reply is one answer.
type Reply struct {
	Survey   care.ID `json:"survey"`
	Question string  `json:"question"`
	Answer   string  `json:"answer"`
}

// answer writes down a touch. Somebody who goes away in the middle has said something all the same.
func answer() care.Action {
	return care.Do(care.Action{
		Name: "feedback.answer", Title: "评价看病", Roles: []care.Role{care.Resident}, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Reply) error {
		s, err := find(d, in.Survey)
		if err != nil {
			return err
		}
		if err := d.Own(s.Person); err != nil {
			return err
		}
		for i := range questions {
			if questions[i].name == in.Question && (in.Answer == good || in.Answer == fair || in.Answer == poor) {
				*questions[i].of(&s), s.Done = in.Answer, d.Now()
				_, err := care.Write(d, SurveyKind, protocol.Draft{Ref: SurveyKind.Ref(in.Survey)}, &s)
				return err
			}
		}
		return protocol.Refuse("answer-unknown", "请按屏幕上的一个按钮")
	})
}

// asks has people asked once a doctor wrote their visit down. The place where that was does it, and nobody twice.
func asks() care.Reaction {
	on := []protocol.ActionName{"record.write", "consult.close", "correction.withdraw"} // the last begins with a moved note
	return care.Reaction{Name: "feedback-asks", Place: care.Everywhere, On: on, Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if c.Site != r.Site() || len(c.Writes) == 0 {
			return nil, nil
		}
		note, err := care.ReadOrNone(r, chart.VisitNoteKind, c.About().ID) // an online case shares its note's ID
		if err != nil {
			return nil, err
		}
		if withdrawn := care.Retracts(&c, chart.VisitNoteKind.Ref(c.About().ID)); withdrawn || note.Person == "" {
			return nil, nil
		}
		raw, err := protocol.Encode(&Visit{Note: c.About().ID, Person: note.Person, Site: note.Site, Doctor: note.By, At: note.At})
		return []care.Request{{Actor: care.Machine("feedback"), Name: "feedback.open", Input: raw}}, err
	}}
}

// asksAboutExpert has a teleconsultation rated once its patient is told of the opinion. The survey has the case's ID.
func asksAboutExpert() care.Reaction {
	reaction := care.Reaction{
		Name:   "feedback-teleconsult",
		Place:  care.Everywhere,
		On:     []protocol.ActionName{"signature.sign"},
		Unread: true,
	}
	reaction.Do = func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		for i := 0; i < len(c.Writes) && c.Site == r.Site(); i++ {
			ref := c.Writes[i].Ref
			id, advised := strings.CutSuffix(string(ref.ID), ".advised")
			if ref.Kind != care.KindNotice || !advised {
				continue
			}
			online, err := care.ReadOrNone(r, consultation.CaseKind, care.ID(id))
			if err != nil {
				return nil, err
			}
			if online.Person == "" {
				continue
			}
			visit := Visit{Note: care.ID(id), Person: online.Person, Site: protocol.County, Doctor: online.Doctor, At: online.At}
			raw, err := protocol.Encode(&visit)
			return []care.Request{{Actor: care.Machine("feedback"), Name: "feedback.open", Input: raw}}, err
		}
		return nil, nil
	}
	return reaction
}
