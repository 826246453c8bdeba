package consult

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/consultation"
)

// Explanation is a doctor's interpretation of a case's reports: a draft until Case.Signed, and fixed from then on.
// ID: the case.
type Explanation struct {
	Person  care.ID         `json:"person"`
	By      care.ID         `json:"by"`
	At      time.Time       `json:"at"`
	Reports []ReportVersion `json:"reports"`
	Text    string          `json:"text"`
	Rest    protocol.Rest   `json:",unknown"`
}

var (
	InterpretationKind = care.Declare[Explanation](KindInterpretation, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Decider: care.Supervisor})
	InterpretationsByReport = InterpretationKind.Index(protocol.Index{Name: "report", Fields: []string{"reports[].id"}, Time: "at"})
)

// ReportVersion is what an Explanation is about.
type ReportVersion struct {
	ID      care.ID `json:"id"`
	Version int64   `json:"version"`
	Title   string  `json:"title"`
}

func interpretationType() caseType {
	return caseType{
		Title: "报告解读", Price: "interpret", Request: "/consult/interpret", Panel: explanationPanel,
		MayComplete: func(_ protocol.Reader, c *consultation.Case) error {
			if c.Signed.IsZero() {
				return protocol.Refuse("not-signed", "请先写好解读意见并签名").Offer("/consult/explain/" + string(c.ID))
			}
			return nil
		},
	}
}

func interpretations(chart Chart) care.Service {
	kind := InterpretationKind.Kind()
	kind.Signs = []care.Signing{{
		As: "author", Title: "报告解读", Roles: countyDoctor, Page: "/consult/case/",
		Lines: explanationLines, May: chart.maySignExplanation, Then: fileExplanation,
	}}
	return care.Service{
		Kinds:       []care.Kind{kind},
		Actions:     []care.Action{interpretAction(chart), explainAction(chart)},
		Views:       []care.View{interpretView(chart), explainView(chart)},
		Contributes: []care.Contribution{parts.ReportAddenda(reportAddenda)},
		Pages: []care.Page{{
			Path: "/consult/interpret/{doctor}", Channels: "kiosk", View: "consult.interpret-form",
			Template: "consult/interpret", Title: "报告解读", Back: "/consult/doctors/" + string(consultation.Interpretation),
			NamesPatient: true, Restart: "/consult",
		}, {
			Path: "/consult/explain/{case}", Channels: "portal", View: "consult.explain-form",
			Template: "consult/explain", Title: "写解读意见",
		}},
	}
}

// Interpret is the input of consult.interpret.
type Interpret struct {
	Opening
	Reports []care.ID `json:"reports"`
	Text    string    `json:"text,omitempty"`
}

// Check implements care.Checked.
func (in Interpret) Check() error { return limitText("text", in.Text) }

func interpretAction(chart Chart) care.Action {
	return care.Do(requestAction("consult.interpret", "报告解读"), func(d *care.Deed, in Interpret) error {
		c := in.draft(consultation.Interpretation)
		entries, err := attachRecords(d, c, chart, reportKind, "reports", in.Reports)
		if len(in.Reports) == 0 {
			err = protocol.Refuse("no-report", "请选择要解读的报告").OnField("reports")
		}
		if err := unlessEmergency(d, c, in.Text, err); err != nil {
			return err
		}
		return startCase(d, c, append(entries, Entry{Label: labelComplaint, Text: in.Text})...)
	})
}

func reportChanged() error {
	return protocol.Refuse("report-changed", "报告已更正或撤回，请核对最新的报告后再写解读")
}

// toExplain loads an unsigned interpretation case for its doctor, with its reports as they stand.
func (chart Chart) toExplain(r protocol.Reader, who care.Actor, id care.ID) (c *consultation.Case, reports []*parts.Excerpt, err error) {
	if c, err = doctorsCase(r, who, id, consultation.Active); err != nil {
		return nil, nil, err
	}
	if !c.Signed.IsZero() {
		return nil, nil, protocol.Refuse("already-signed", "解读已经签名，不能再改；要补充请发消息").Offer(c.Path())
	}
	entries, err := entriesOf(r, c)
	for _, e := range entries {
		if e.Value.About.Kind == reportKind {
			x, err := ownExcerpt(r, c, chart, e.Value.About)
			if x == nil {
				return nil, nil, cmp.Or(err, reportChanged())
			}
			reports = append(reports, x)
		}
	}
	return c, reports, cmp.Or(err, c.NeedType(consultation.Interpretation))
}

func versionsOf(reports []*parts.Excerpt) (out []ReportVersion) {
	for _, x := range reports {
		out = append(out, ReportVersion{x.Ref.ID, x.Version, x.Title})
	}
	return out
}

// versionKey lets a form say which versions its author was reading.
func versionKey(reports []*parts.Excerpt) (key string) {
	for _, x := range reports {
		key += fmt.Sprintf("%d.", x.Version)
	}
	return key
}

type explainInput struct {
	Explained
	Versions string `json:"versions,omitempty"`
}

func explainAction(chart Chart) care.Action {
	a := careAction("consult.explain", "写解读意见", care.InCounty, countyDoctor)
	return care.Do(a, chart.explain)
}

func (chart Chart) explain(d *care.Deed, in explainInput) error {
	c, reports, err := chart.toExplain(d, d.Actor, in.Case)
	if err != nil {
		return err
	}
	if in.Versions != "" && in.Versions != versionKey(reports) {
		return reportChanged()
	}
	draft := protocol.Draft{Ref: InterpretationKind.Ref(c.ID), Subject: c.Person}
	for _, x := range reports {
		rec, err := d.Get(x.Ref)
		if err != nil {
			return err
		}
		if care.Locked(&rec) {
			draft.Class = protocol.ClassSensitive
		}
	}
	_, err = care.Write(d, InterpretationKind, draft, &Explanation{
		Person: c.Person, By: d.Actor.ID, At: d.Now(), Reports: versionsOf(reports), Text: strings.TrimSpace(in.Text),
	})
	return err
}

// signExplanation signs the note's advice as the interpretation, and returns the case as the signature leaves it.
func (chart Chart) signExplanation(d *care.Deed, in *closeInput, sign signer) (*consultation.Case, error) {
	if err := needText("plan", in.Plan); err != nil {
		return nil, err
	}
	if err := chart.explain(d, explainInput{Explained{in.Case, in.Plan}, in.Versions}); err != nil {
		return nil, err
	}
	if err := sign(InterpretationKind.Ref(in.Case)); err != nil {
		return nil, err
	}
	return Load(d, in.Case)
}

func explanationLines(v protocol.Value) (out []care.Line, err error) {
	var e Explanation
	err = protocol.Decode(v, &e)
	for _, r := range e.Reports {
		out = append(out, care.Line{Label: "报告", Value: r.Title})
	}
	return append(out, care.Line{Label: "解读意见", Value: e.Text}), err
}

func (chart Chart) maySignExplanation(r protocol.Reader, who care.Actor, head *protocol.Head) error {
	var e Explanation
	_, reports, err := chart.toExplain(r, who, head.Ref.ID)
	switch err := cmp.Or(err, head.Decode(&e)); {
	case err != nil:
		return err
	case e.By != who.ID || r.Site() != protocol.County:
		return protocol.Refuse("not-responsible", "只有接诊医生本人可以办理")
	case !slices.Equal(e.Reports, versionsOf(reports)):
		return reportChanged()
	}
	_, err = eligibleDoctor(r, who.ID)
	return err
}

func fileExplanation(d *care.Deed, head *protocol.Head) error {
	c, err := Load(d, head.Ref.ID)
	if err != nil {
		return err
	}
	c.Signed, c.Answered, c.Due = d.Now(), cmp.Or(c.Answered, d.Now()), time.Time{}
	if err := recordEvent(d, c, "解读已签名，已存入报告", ""); err != nil {
		return err
	}
	return notifyOfCase(d, c, "explained", replyNotice)
}
