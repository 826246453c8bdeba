package lecture

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
)

// preference is a resident's choice about personalised recommendations (PIPL art. 24). ID: the person's.
type preference struct {
	OptOut bool          `json:"optOut"`
	Rest   protocol.Rest `json:",unknown"`
}

var preferenceKind = care.Declare[preference](kindPreference, protocol.ClassPersonal, protocol.RetainOperational,
	care.Kind{Edits: care.EditedWhole, Merge: mergePreferences, Decider: care.Supervisor, Stands: true})

// mergePreferences lets the opt-out win.
func mergePreferences(a, b protocol.Value) (protocol.Value, bool) {
	var p preference
	if err := protocol.Decode(a, &p); err != nil || p.OptOut {
		return a, err == nil
	}
	return b, true
}

// optedOut reads every head of every record that the person has.
func optedOut(r protocol.Reader, person care.ID) (bool, error) {
	ids, err := care.Names(r, person)
	for _, id := range ids {
		rec, err := r.Get(preferenceKind.Ref(id))
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return true, err
		}
		for i := range rec.Heads {
			var p preference
			if err := rec.Heads[i].Decode(&p); err != nil || p.OptOut {
				return true, err
			}
		}
	}
	return false, err
}

type preferenceForm struct {
	OptOut bool `json:"optOut"`
}

func personalise() care.Action {
	a := action("lecture.personalise", "设置讲座推荐", care.Everywhere, residents)
	a.Purpose = care.ForRights
	return care.Do(a, func(d *care.Deed, in preferenceForm) error {
		ids, err := care.Names(d, care.Self(d.Actor))
		for i := 0; i < len(ids) && err == nil; i++ {
			draft := protocol.Draft{Ref: preferenceKind.Ref(ids[i]), Subject: ids[i]}
			_, err = care.Write(d, preferenceKind, draft, &preference{OptOut: in.OptOut})
		}
		return err
	})
}

// recommender matches lectures' keywords against patient summaries, which leave out specially protected records.
// It stores no profile.
type recommender struct{ sources []care.PatientSummary }

const lookBack = 180 * 24 * time.Hour

type recommendation struct {
	ID      care.ID
	Title   string
	Keyword string // empty: not personalised
	Record  string // title of the record that matched
	At      time.Time
}

// recommend lists matching lectures, the one for the newest record first. It reads no record without consent.
func (rec recommender) recommend(r protocol.Reader, person care.ID) (out []recommendation, err error) {
	if off, err := optedOut(r, person); off || err != nil {
		return nil, err
	}
	if ok, err := care.Consented(r, person, care.ConsentHealth); !ok || err != nil {
		return nil, err
	}
	var history []care.Told
	for _, source := range rec.sources {
		told, err := source(care.WithoutProtected(r), person)
		if err != nil {
			return nil, err
		}
		history = append(history, told...)
	}
	history = slices.DeleteFunc(history, func(t care.Told) bool { return r.Now().Sub(t.At) > lookBack })
	sorting.SortStableFunc(history, func(a, b care.Told) int { return b.At.Compare(a.At) })
	lectures, err := care.All(r, lectureKind, publishedQuery())
	for _, told := range history {
		text := findings(told)
		lectures = slices.DeleteFunc(lectures, func(l care.Found[Lecture]) bool {
			c := &l.Value.Content
			i := slices.IndexFunc(c.Keywords, func(k string) bool { return mentions(text, k) })
			if i >= 0 {
				out = append(out, recommendation{l.Ref.ID, c.Title, c.Keywords[i], told.Title, told.At})
			}
			return i >= 0
		})
	}
	return out, err
}

// findings is a record's title, its diagnosis or conclusion, and its abnormal values worded as 血糖偏高.
func findings(t care.Told) string {
	parts := []string{t.Title, t.Words}
	for _, line := range t.Lines {
		name, _, _ := strings.Cut(line.Name, "||")
		if at := strings.IndexAny(name, "(（"); at > 0 {
			name = strings.TrimSpace(name[:at])
		}
		if strings.Contains(line.Note, "高") {
			parts = append(parts, name+"偏高")
		} else if strings.Contains(line.Note, "低") {
			parts = append(parts, name+"偏低")
		}
	}
	return clinical.FoldText(strings.Join(parts, "。"))
}

// mentions reports whether folded text attributes the keyword to the patient: not 否认高血压, nor 父亲有高血压.
func mentions(text, keyword string) bool {
	if !strings.Contains(text, clinical.FoldText(keyword)) {
		return false
	}
	v, err := clinical.ParseVocabulary("keyword | " + keyword) // keywords hold only letters and digits
	return err == nil && slices.ContainsFunc(v.Find(text), func(m clinical.Mention) bool { return !m.Negated && !m.Family })
}

type recommendedPage struct {
	OptOut, Personal bool
	List             paged[recommendation]
}

func (rec recommender) view() care.View {
	v := care.View{Name: "lecture.recommended", Roles: residents, Purpose: care.ForCare, Personal: true}
	return care.Show(v, func(l *care.Look, in pageInput) (out recommendedPage, err error) {
		me := care.Self(l.Actor)
		l.Saw(me, 1)
		if out.OptOut, err = optedOut(l, me); err != nil {
			return out, err
		}
		list, err := rec.recommend(l, me)
		if out.Personal = len(list) > 0; !out.Personal && err == nil {
			var newest []care.Found[Lecture]
			newest, err = care.All(l, lectureKind, publishedQuery())
			for i := range newest {
				list = append(list, recommendation{ID: newest[i].Ref.ID, Title: newest[i].Value.Content.Title})
			}
		}
		out.List = window(list, 3, in.Page, "/lecture/recommended")
		return out, err
	})
}
