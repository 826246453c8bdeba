package lecture

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Score is one viewing, quiz answer or rating. It names no viewer; its ID is a keyed hash that counts each once a site.
type Score struct {
	Edition string        `json:"edition"`
	Lecture care.ID       `json:"lecture"`
	Metric  string        `json:"metric"`
	Value   int           `json:"value"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	ScoreKind = care.Declare[Score](KindScore, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})
	ScoresByMetric = ScoreKind.Index(protocol.Index{Name: "metric", Fields: []string{"edition", "metric"}, Time: "at"})
)

// metric is the mean of an edition's latest scores. Below floor, with at least minCount scores, it needs revision.
type metric struct {
	name, format string
	floor        float64
	minCount     int
	task         string
}

var (
	completion = metric{"completion", "%.0f%%", 40, 10, "有讲座完播率偏低，请修订"}
	quizScore  = metric{"quiz", "%.0f%%", 60, 10, "有讲座答题正确率偏低，请修订"}
	rating     = metric{"rating", "%.1f", 3, 5, "有讲座评分偏低，请修订"}
	metrics    = []metric{completion, quizScore, rating}
)

const scoreWindow = 200

func (m metric) mean(r protocol.Reader, id care.ID, lec *Lecture) (mean float64, n int, err error) {
	// A moving mean.
	found, _, err := care.First(r, ScoreKind, ScoresByMetric.Where(edition(id, lec.Version), m.name).NewestFirst(), scoreWindow)
	sum, length := 0, time.Duration(lec.Content.Video.Seconds)*time.Second
	for i := range found {
		s := &found[i].Value
		if watching := m == completion && s.Value == 0 && r.Now().Sub(s.At) < length; !watching {
			sum, n = sum+s.Value, n+1
		}
	}
	return float64(sum) / float64(max(1, n)), n, err
}

func (m metric) low(mean float64, n int) bool { return n >= m.minCount && mean < m.floor }

type response struct {
	Lecture  care.ID `json:"lecture"`
	Version  int     `json:"version"`
	Seed     string  `json:"seed"` // from the host; stands for a viewer who is not signed in
	Question int     `json:"question"`
	Choice   int     `json:"choice"`
	Finished bool    `json:"finished"`
}

// grader gives a response's value and the question that it answers, if any.
type grader func(c *Content, in response) (value, question int, ok bool)

func scoring(name protocol.ActionName, title string, m metric, grade grader) care.Action {
	return care.Do(action(name, title, care.Everywhere, audience), func(d *care.Deed, in response) error {
		lec, err := findPublished(d, in.Lecture)
		if err != nil {
			return err
		}
		if lec.Version != in.Version {
			return protocol.Refuse("stale", "这个讲座刚换了新版，请重新看一遍")
		}
		value, question, ok := grade(&lec.Content, in)
		if !ok {
			return protocol.Refuse("answer-unknown", "请按屏幕上的一个按钮")
		}
		s := Score{Edition: edition(in.Lecture, lec.Version), Lecture: in.Lecture, Metric: m.name, Value: value, At: d.Now()}
		viewer := cmp.Or(string(d.Actor.ID), "visitor:"+in.Seed)
		id := d.PersonID(string(KindScore), fmt.Sprintf("%s/%s/%s/%d/%s", d.Site(), s.Edition, m.name, question, viewer))
		old, err := care.ReadOrNone(d, ScoreKind, id)
		// The first answer, the fullest viewing and the last rating count.
		if err != nil || old.Metric != "" && (m == quizScore || m == completion && old.Value >= value) {
			return err
		}
		return putIn(d, ScoreKind, id, &s, protocol.SiteScope(d.Site()))
	})
}

func percent(yes bool) int {
	if yes {
		return 100
	}
	return 0
}

func track() care.Action {
	return scoring("lecture.track", "观看讲座", completion, func(_ *Content, in response) (int, int, bool) {
		return percent(in.Finished), 0, true
	})
}

func answer() care.Action {
	return scoring("lecture.answer", "讲座答题", quizScore, func(c *Content, in response) (int, int, bool) {
		if in.Question < 1 || in.Question > len(c.Quiz) {
			return 0, 0, false
		}
		q := c.Quiz[in.Question-1]
		return percent(in.Choice == q.Answer), in.Question, in.Choice >= 1 && in.Choice <= len(q.Options)
	})
}

func rate() care.Action {
	return scoring("lecture.rate", "给讲座打分", rating, func(_ *Content, in response) (int, int, bool) {
		return in.Choice, 0, in.Choice >= 1 && in.Choice <= 5
	})
}

func revisionTask(id care.ID, version int) care.ID { return care.ID("revise-" + edition(id, version)) }

type revisionRequest struct {
	Lecture care.ID `json:"lecture"`
	Version int     `json:"version"`
	Metric  string  `json:"metric"` // empty when staff ask
}

func metricNamed(name string) metric {
	if i := slices.IndexFunc(metrics, func(m metric) bool { return m.name == name }); i >= 0 {
		return metrics[i]
	}
	return metric{task: "有同事建议修订一个讲座"}
}

func requestRevision() care.Action {
	a := action("lecture.request-revision", "发起修订", care.InCounty, care.Roles(editors, system))
	return care.Do(a, func(d *care.Deed, in revisionRequest) error {
		lec, err := findPublished(d, in.Lecture)
		if err != nil {
			return err
		}
		if lec.Version != in.Version {
			return stale()
		}
		return care.Task{
			Reason: "lecture-revision", For: care.Supervisor, Site: d.Site(), About: lectureKind.Ref(in.Lecture),
			Words: metricNamed(in.Metric).task, Path: pathOf("draft", in.Lecture),
		}.Open(d, revisionTask(in.Lecture, lec.Version))
	})
}

// evaluate opens a revision task when a score takes the published version below a floor.
func evaluate() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if len(c.Writes) == 0 {
			return nil, nil
		}
		var s Score
		if err := c.Writes[0].Decode(&s); err != nil {
			return nil, err
		}
		lec, err := care.ReadOrNone(r, lectureKind, s.Lecture)
		if err != nil || lec.State != published || edition(s.Lecture, lec.Version) != s.Edition {
			return nil, err
		}
		if open, err := care.Exists(r, care.TaskKind.Ref(revisionTask(s.Lecture, lec.Version))); open || err != nil {
			return nil, err
		}
		m := metricNamed(s.Metric)
		if mean, n, err := m.mean(r, s.Lecture, &lec); err != nil || !m.low(mean, n) {
			return nil, err
		}
		return request("lecture.request-revision", revisionRequest{s.Lecture, lec.Version, m.name})
	}
	return care.Reaction{Name: "lecture-evaluate", Place: care.InCounty, Do: do,
		On: []protocol.ActionName{"lecture.track", "lecture.answer", "lecture.rate"}}
}
