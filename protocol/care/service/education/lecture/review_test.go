package lecture

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestOnlyWhatAColleagueReviewedIsPublished(t *testing.T) {
	h := newHall(t)
	watch := func() watchPage {
		h.Settle()
		return caretest.Show[watchPage](h.station, visitor, "lecture.watch", Named{h.salt})
	}
	offered := func(segment string) (ok bool) {
		h.county.Look(func(r protocol.Reader) (err error) { ok, err = Offered(r, segment); return err })
		return ok
	}
	form := saltForm()
	form.Lecture, form.Title = h.salt, "新版"
	h.county.Refused("stale", author, "lecture.save", form)
	form.Edit = h.current(h.salt).Edit
	seen := h.current(h.draft(form, 100))
	h.county.Refused("stale", reviewer, "lecture.publish", seen) // not submitted
	h.county.Do(author, "lecture.submit", seen)
	h.county.Refused("own-draft", author, "lecture.publish", seen)
	h.county.Do(author, Attach, Upload{Lecture: h.salt, Captions: testCaptions})
	h.county.Do(author, "lecture.submit", h.current(h.salt))
	h.county.Refused("stale", reviewer, "lecture.publish", seen) // changed since
	h.county.Do(reviewer, "lecture.return", h.current(h.salt))
	equal(t, "title during review", watch().Content.Title, "少吃盐")
	equal(t, "draft offered to stations", offered("新版"), false)

	h.approve(h.salt)
	equal(t, "new version", fmt.Sprint(watch().Content.Title, watch().Version, watch().Reviewer), "新版2q01")
	equal(t, "offered", offered("新版") && !offered("少吃盐"), true)

	h.county.Do(author, "lecture.withdraw", h.current(h.salt))
	h.Settle()
	h.station.ShowRefused("not-found", visitor, MediaView, Named{h.salt})
	equal(t, "withdrawn video offered", offered("新版"), false)
}

func TestSubmitNeedsMatchingLabelledMedia(t *testing.T) {
	h, form := newHall(t), saltForm()
	form.Generated = true
	video := Video{Segments: []string{"a"}, Size: 1, Seconds: 30}
	for code, upload := range map[protocol.Code]Upload{
		"no-video":          {Captions: testCaptions},
		"no-captions":       {Video: video},
		"captions-mismatch": {Video: video, Captions: "WEBVTT\n\n05:00.000 --> 05:04.000\n盐\n"},
		"no-aigc-label":     {Video: video, Captions: testCaptions},
	} {
		upload.Lecture = h.county.Do(author, "lecture.save", form).About.ID
		h.county.Do(author, Attach, upload)
		h.county.Refused(code, author, "lecture.submit", h.current(upload.Lecture))
	}
}

func TestDraftErrorsNameTheirField(t *testing.T) {
	for field, spoil := range map[string]func(*draftForm){
		"title":      func(f *draftForm) { f.Title = "　" },
		"source":     func(f *draftForm) { f.Source = strings.Repeat("长", 201) },
		"category":   func(f *draftForm) { f.Category = "news" },
		"keywords":   func(f *draftForm) { f.Keywords = "病" },
		"q1.answer":  func(f *draftForm) { f.Q1.Answer = 3 },
		"q3.options": func(f *draftForm) { f.Q3.Text = "只有题干" },
	} {
		form := saltForm()
		spoil(&form)
		_, err := form.content()
		if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Field != field {
			t.Errorf("%s: %v", field, err)
		}
	}
}

func TestCachePlanSharesTheBudgetAmongCategories(t *testing.T) {
	h := newHall(t)
	for _, l := range []struct {
		title, category string
		size            int64
	}{{"old", "care", 100}, {"new", "care", 100}, {"large", "exams", 900}} {
		form := saltForm()
		form.Title, form.Category = l.title, l.category
		h.approve(h.draft(form, l.size))
	}
	for budget, want := range map[int64]string{0: "[] 4", 299: "[new 少吃盐] 2", 1200: "[large new 少吃盐 old] 0"} {
		h.station.Look(func(r protocol.Reader) error {
			segments, omitted, err := CachePlan(r, budget)
			equal(t, "plan", fmt.Sprint(segments, omitted), want)
			return err
		})
	}
}
