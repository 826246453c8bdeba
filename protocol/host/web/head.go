package web

import (
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// personOf is the line on top of a clinician's page: enough to know that it is the right person, and what they must not be given.
func personOf(h *chart.Banner, now time.Time) *screen.Person {
	out := &screen.Person{Name: h.Person.Name, Sex: care.SexWord(h.Person.Sex), ID: h.Person.Document.Masked(), Href: "/identity/person/" + string(h.ID),
		Allergies: &screen.Allergies{Shut: h.Shut}}
	out.VisitOnly, out.HistoryUnknown = h.VisitOnly, h.HistoryUnknown || h.RecordsMissing
	out.AwaitsCheckIn = h.AwaitsCheckIn
	out.RecordsMissing, out.Summary = h.RecordsMissing, h.Summary
	if age := h.Person.Age(now); age >= 0 {
		out.Age = strconv.Itoa(age)
	}
	switch {
	case h.Person.Died != "":
		out.Note = "已故"
	case h.Pregnancy == chart.PregnancyYes && h.PregnancyUnconfirmed:
		out.Note = "妊娠期（待核实）"
	case h.Pregnancy == chart.PregnancyYes:
		out.Note = "妊娠期"
	case h.Pregnancy == chart.PregnancyBreastfeeding:
		out.Note = "哺乳期"
	}
	out.EGFR, out.ProposedEGFR = bannerResults(h)
	if out.EGFR != nil {
		grade := h.EGFR[0].Assessment()
		out.EGFRLow = grade == clinical.Low || grade == clinical.CriticalLow
	}
	out.Allergies.Unknown = slices.ContainsFunc(h.Allergies, func(a chart.Allergy) bool { return a.Unknown }) &&
		!slices.ContainsFunc(h.Allergies, func(a chart.Allergy) bool { return !a.None && !a.Unknown })
	// An allergy stands first, and no denial stands beside it or beside a doubt.
	shown := slices.Clone(h.Allergies)
	if out.HistoryUnknown || slices.ContainsFunc(shown, func(a chart.Allergy) bool { return !a.None }) {
		shown = slices.DeleteFunc(shown, func(a chart.Allergy) bool { return a.None })
	}
	// Nor does the bare answer "unknown", which would read as a further allergen.
	if slices.ContainsFunc(shown, func(a chart.Allergy) bool { return !a.None && !a.Unknown }) {
		shown = slices.DeleteFunc(shown, func(a chart.Allergy) bool { return a.Unknown && a.Words == "不详" })
	}
	doubt := map[bool]int{true: 1}
	slices.SortStableFunc(shown, func(a, b chart.Allergy) int { return doubt[a.Unknown] - doubt[b.Unknown] })
	for _, a := range shown {
		out.Allergies.Said = append(out.Allergies.Said, screen.AllergySaid{
			Text: a.Words, None: a.None, Source: a.Source, On: a.At.In(care.Zone).Format(time.DateOnly),
		})
	}
	return out
}

func bannerResults(h *chart.Banner) (latest, proposed *screen.Result) {
	for _, s := range h.EGFR {
		r := &screen.Result{Value: "无法识别", On: s.Sample.Day, Source: chart.SourceLabel(&s)}
		if s.Holds() {
			bound := s.Sample.Text[:len(s.Sample.Text)-len(strings.TrimLeft(s.Sample.Text, "<>=≤≥＜＞"))]
			r.Value = bound + chart.ShortNumber(s.Sample.Value)
		}
		if s.Holds() && s.Sample.Estimated {
			r.Value = "≈" + s.Sample.Text
		}
		if s.Reported() {
			proposed = r
		} else {
			latest = r
		}
	}
	return latest, proposed
}

// openingOf is the form that opens a page's withheld text and then returns to the page; empty if nothing is withheld.
func openingOf(h *chart.Banner, r *http.Request) string {
	if !h.Withheld {
		return ""
	}
	return returningOpening(openingPath+string(h.ID), r)
}

const openingPath = "/privacy/special/"

// returningOpening makes a link to the opening form return to the requested page. The form's default is the list of
// reports, which a pharmacist may not open. Other links stay as they are.
func returningOpening(link string, r *http.Request) string {
	if r.Method != http.MethodGet || !strings.HasPrefix(link, openingPath) || strings.Contains(link, "?") {
		return link
	}
	return link + "?back=" + url.QueryEscape(r.URL.Path)
}
