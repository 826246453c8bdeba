package advice

import (
	"cmp"
	"slices"

	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// warning is the warning sign that the question describes, in the articles as they stand now, or nil. A sign that
// needs a doctor in one group needs one in the others.
func (q *Inquiry) warning(lib *library) *knowledge.Warning {
	var answer *knowledge.Article
	if p := lib.byID[cmp.Or(q.Article, q.Unfit)]; p.visible() {
		answer = &p.Article
	}
	if q.Flag != "" {
		return nil
	}
	return lib.index().Warn(q.Text, answer, lib.index().Subject(q.Text, q.Traits))
}

// dropSelfCare leaves an article's prohibitions, personal notes, sources and the warnings other than the matched one,
// which may be nil. First aid stays whole, since it is what to do until help comes.
func (s *shownArticle) dropSelfCare(matched *knowledge.Warning) {
	if s == nil || s.FirstAid() {
		return
	}
	s.Prohibitions = s.Article.Prohibitions()
	s.Warnings = slices.DeleteFunc(s.Warnings, func(line string) bool { return matched != nil && line == matched.Line })
	s.Answer, s.Article.Summary, s.Article.EnglishSummary, s.Steps = "", "", "", nil
}
