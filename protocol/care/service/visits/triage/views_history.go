package triage

import (
	"fmt"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
	"xiangyi/protocol/care/screen"
	rules "xiangyi/protocol/triage"
)

// HistoryPage is a resident's own assessments, the newest first.
type HistoryPage struct {
	Rows  []HistoryRow
	Pager screen.Pager
	page  int
}

// HistoryRow is one assessment.
type HistoryRow struct {
	Complaint rules.Text // zero if bystanders should not read it
	Advice    screen.Mark
	At        time.Time
	Href      string
	Other     bool // it is about somebody else
}

// Shown cuts the list to one page.
func (p HistoryPage) Shown(size int) HistoryPage {
	p.Rows, p.Pager = screen.Window(p.Rows, size, p.page, func(n int) string { return fmt.Sprint("/triage/mine?page=", n) })
	return p
}

func minePage(l *care.Look, in pageInput) (HistoryPage, error) {
	out := HistoryPage{page: in.Page}
	found, err := care.All(l, riskassessment.AssessmentKind, recent(care.Self(l.Actor), time.Time{}))
	if err != nil {
		return out, err
	}
	for i := range found {
		a, id := &found[i].Value, string(found[i].Ref.ID)
		err := a.OpenTo(l, l.Actor)
		if _, refused := protocol.AsRefusal(err); refused {
			continue
		} else if err != nil {
			return out, err
		}
		verdict := a.Verdict()
		row := HistoryRow{Advice: screen.Mark{Kind: verdict.Kind, Text: verdict.Title}, At: a.At, Href: casePath + id}
		if !care.Locked(&found[i].Record) {
			row.Complaint = headlineOf(a)
		}
		if row.Other, err = a.AboutAnother(l); err != nil {
			return out, err
		}
		if a.Department != "" && !row.Other {
			row.Href = carePathPath + id
		}
		out.Rows = append(out.Rows, row)
	}
	l.Saw(care.Self(l.Actor), len(out.Rows))
	return out, nil
}

// headlineRunes is how much of a typed complaint fits a row of the kiosk. The assessment's page has all of it.
const headlineRunes = 16

// headlineOf names the complaint where others may see the screen: never self-harm or a specially protected condition.
func headlineOf(a *riskassessment.Assessment) rules.Text {
	var zh, en []string
	if a.Complaint != "" {
		zh, en = append(zh, a.Complaint), append(en, a.Complaint)
	}
	if check := rules.Default().SelfCheck(a.SelfCheck); check != nil {
		zh, en = append(zh, check.Name.In(false)), append(en, check.Name.In(true))
	}
	for _, id := range a.Symptoms {
		if s := rules.Default().Symptom(id); s != nil {
			zh, en = append(zh, s.Name.In(false)), append(en, s.Name.In(true))
		}
	}
	whole := strings.Join(zh, "、")
	if a.Flag == "RF12" || care.Nameable(whole) == "" {
		return rules.Text{}
	}
	return rules.Text{ZH: ellipsis(whole, headlineRunes), EN: ellipsis(strings.Join(en, ", "), 2*headlineRunes)}
}

func ellipsis(text string, limit int) string {
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}
