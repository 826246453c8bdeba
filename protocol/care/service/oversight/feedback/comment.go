package feedback

import (
	"cmp"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

const (
	kindComment protocol.Kind = "visit-comment"

	maxComment = 500
)

// comment is the text that goes with a rating. A site takes one for each visit that it knows none of.
type comment struct {
	Survey care.ID       `json:"survey"`
	Words  string        `json:"words"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	commentKind = care.Declare[comment](kindComment, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Decider: care.Supervisor})
	commentsBySurvey = commentKind.Index(protocol.Index{Name: "survey", Fields: []string{"survey"}, Time: "at"})
	allComments      = commentKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func commentOn(r protocol.Reader, survey care.ID) (comment, error) {
	q := commentsBySurvey.For(survey).NewestFirst()
	found, _, err := care.One(r, commentKind, q)
	return found.Value, err
}

type commentInput struct {
	Survey care.ID `json:"survey"`
	Words  string  `json:"words"`
}

func addComment() care.Action {
	return care.Do(care.Action{
		Name: "feedback.comment", Title: "评价留言", Roles: []care.Role{care.Resident},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Asks: care.AsksHealth,
	}, func(d *care.Deed, in commentInput) error {
		s, err := find(d, in.Survey)
		if err != nil {
			return err
		}
		earlier, err := commentOn(d, in.Survey)
		c := comment{Survey: in.Survey, Words: strings.TrimSpace(in.Words), At: d.Now()}
		switch err := cmp.Or(d.Own(s.Person), err); {
		case err != nil:
			return err
		case c.Words == "" || utf8.RuneCountInString(c.Words) > maxComment:
			return protocol.Refuse("words-missing", "请写几句话，最多 %d 字", maxComment).OnField("words")
		case earlier.Words != "":
			return protocol.Refuse("done-already", "已经留过言了，还有话请到“投诉和建议”里说").Offer("/safety/mine")
		}
		id := d.NewID()
		_, err = care.Write(d, commentKind, protocol.Draft{Ref: commentKind.Ref(id), Subject: s.Person}, &c)
		flag := screening.RedFlag(c.Words)
		if err != nil || flag == "" {
			return err
		}
		return care.Task{
			Reason: care.AlarmReason, Person: s.Person, About: care.ResidentKind.Ref(s.Person), Path: care.AlarmPath(s.Person),
			Words: "有居民写的话像是急症，请马上联系本人",
		}.RaiseAlarm(d, "feedback-red-flag-"+id, flag, "") // the doctor who is rated does not read the comment
	})
}

// comments lists them newest first, without their writers.
func comments() care.View {
	return care.Show(care.View{
		Name: "feedback.comments", Roles: []care.Role{care.Supervisor}, Purpose: care.ForOperations, Place: care.InCounty, Personal: true,
	}, func(l *care.Look, in list.Query) (screen.Table, error) {
		type row struct {
			care.Found[comment]
			survey Survey
		}
		q := allComments.NewestFirst()
		ratings := map[string]list.Word{good: "满意", fair: "还行", poor: "不满意"}
		return list.List[row]{
			Title: "评价留言", Empty: "暂无评价留言", Path: "/feedback/comments", History: true,
			Rows: list.From(l, q, func(c care.Found[comment]) (row, bool) { return row{Found: c}, true }),
			Fill: func(c *row) (err error) {
				c.survey, err = care.ReadOrNone(l, SurveyKind, c.Value.Survey)
				return err
			},
			Person: func(c *row) care.ID { return c.Head().Subject },
			Columns: []list.Column[row]{
				{Label: "时间", Value: func(c *row) any { return c.Value.At }},
				{Label: "地点", Value: func(c *row) any { return list.Word(care.SiteLabel(l, c.survey.Site)) }},
				{Label: "医生", Value: func(c *row) any { return care.StaffLabel(l, c.survey.Doctor) }},
				{Label: "满意度", Value: func(c *row) any { return ratings[c.survey.Whole] }},
				{Label: "评价留言", Value: func(c *row) any { return c.Value.Words }},
			},
		}.Show(l, in)
	})
}
