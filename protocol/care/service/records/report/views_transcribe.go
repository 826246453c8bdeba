package report

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

const (
	transcribePath = "/report/transcribe/"
	maxQuestions   = 2 // at a time, newest first. The summary's table lists every proposal
)

// withKeyResults adds results from paper, and the results' part of the patient summary.
func withKeyResults(s care.Service) care.Service {
	enter := care.Action{
		Name:    actTranscribe,
		Title:   "录入纸质结果",
		Roles:   care.Clinicians,
		Purpose: care.ForCare,
		Consent: care.ConsentHealth,
		Lane:    protocol.Clinical,
	}
	dismiss := enter
	dismiss.Name, dismiss.Title, enter.ListsErrors = "report.dismiss", "不作为检验结果", true
	s.Actions = append(s.Actions, care.Do(enter, transcribe), care.Do(dismiss, dismissProposals))
	s.Views = append(s.Views, care.Show(care.View{
		Name: "report.transcribe-form", Roles: enter.Roles, Purpose: enter.Purpose, Personal: true, Consent: enter.Consent,
	}, transcribeForm))
	s.Pages = append(s.Pages, care.Page{
		Path:     transcribePath + "{person}",
		Channels: office,
		View:     "report.transcribe-form",
		Template: "report/transcribe",
		Title:    enter.Title,
	})
	s.Contributes = append(s.Contributes, chart.SummarySection(resultSection), chart.SummaryQuestions(resultQuestions))
	s.Actions = append(s.Actions, holdCrossed())
	s.Reactions = append(s.Reactions, crossedPaperResults())
	return s
}

type paperFormInput struct {
	answerInput
	Back   string  `json:"back,omitempty"`
	Report care.ID `json:"report,omitempty"` // to correct
}

type paperForm struct {
	Hidden   []screen.Hidden
	Day      screen.Field
	Rows     []paperRow
	Folded   []paperRow
	Proposed string
	back     string
}

type paperRow struct {
	Key                string
	Value, Unit, Range screen.Field
	Checked            bool
}

// In fills in what was posted.
func (r paperRow) In(page screen.Page) paperRow {
	r.Value, r.Unit, r.Range = page.Fill(r.Value), page.Fill(r.Unit), page.Fill(r.Range)
	r.Checked = page.Given[r.Key+".checked"] != ""
	return r
}

// Frame leads back to where the form was opened.
func (p paperForm) Frame(c *screen.Chrome) { c.Back = p.back }

func transcribeForm(l *care.Look, in paperFormInput) (p paperForm, _ error) {
	s, err := chart.ShownSummary(l, in.Person, summary.Result)
	if err != nil {
		return p, err
	}
	l.Saw(in.Person, 1)
	unasked := func(e summary.Entry) bool { return !slices.Contains(in.Entries, e.Handle()) }
	group := proposalGroup(slices.DeleteFunc(s.ProposedResults, unasked))
	p.back = screen.SafeBack(cmp.Or(in.Back, "/report/person/"+string(in.Person)))
	p.Hidden = group.fields(in.Person, screen.SafeBack(cmp.Or(in.Back, "/report/staff/{about}")))
	p.Day, p.Proposed = screen.Field{Name: "day", Label: "采样日期", Type: "date"}, group.quote()
	var saved []diagnosticreport.Item
	if in.Report != "" {
		was, err := paperToCorrect(l, l.Actor, in.Person, in.Report)
		if err != nil {
			return p, err
		}
		saved, p.Day.Value = was.Value.Items, was.Value.Collected.In(care.Zone).Format(time.DateOnly)
		p.Hidden = append(p.Hidden,
			screen.Hidden{Name: "report", Value: string(in.Report)},
			screen.Hidden{Name: "version", Value: strconv.FormatInt(was.Value.Version, 10)})
	}
	for _, a := range paperTests() {
		key := fieldOf(&a)
		row := paperRow{
			Key:   key,
			Value: screen.Field{Name: key + ".value", Label: a.Label, Optional: true},
			Unit:  screen.Field{Name: key + ".unit", Label: "单位||measure", Type: "select", Optional: a.Units[0] == ""},
			Range: screen.Field{Name: key + ".range", Label: "参考范围", Optional: true},
		}
		for _, unit := range a.Units {
			row.Unit.Options = append(row.Unit.Options, screen.Option{Value: unit, Label: cmp.Or(unit, "—")})
		}
		if e := group.of(a.Key); e != nil {
			p.Day.Value = e.Sample.Day
			if slices.Contains(a.Units, e.Sample.Unit) { // otherwise the number would pass under the wrong unit
				row.Value.Value, row.Unit.Value = e.Sample.Text, e.Sample.Unit
			}
		}
		item, copied := paperItem(saved, &a)
		if copied {
			row.Value.Value, row.Unit.Value, row.Range.Value = item.Value, item.Unit, item.Range
		}
		if copied || slices.Contains(a.Forms, "paper") {
			p.Rows = append(p.Rows, row)
		} else {
			p.Folded = append(p.Folded, row)
		}
	}
	return p, nil
}

// proposalGroup is what one tap answers: a note's results of one day, one of each analyte.
type proposalGroup []summary.Entry

func (g proposalGroup) of(analyte string) *summary.Entry {
	if at := slices.IndexFunc(g, func(e summary.Entry) bool { return e.Key == analyte }); at >= 0 {
		return &g[at]
	}
	return nil
}

func (g proposalGroup) admits(e *summary.Entry) bool {
	return len(g) == 0 || g[0].Source == e.Source && g[0].Sample.Day == e.Sample.Day && g.of(e.Key) == nil
}

func (g proposalGroup) fields(person care.ID, next string) []screen.Hidden {
	out := []screen.Hidden{{Name: "person", Value: string(person)}, {Name: "next", Value: next}}
	if strings.HasPrefix(next, "/visit/") {
		out = append(out, screen.Hidden{Name: "inVisit", Value: "true"})
	}
	for i := range g {
		out = append(out, screen.Hidden{Name: "entry", Value: g[i].Handle()})
	}
	return out
}

func (g proposalGroup) quote() string {
	var parts []string
	for i := range g {
		parts = append(parts, g[i].Name+" "+g[i].Sample.String())
	}
	return strings.Join(parts, "，")
}

func (g proposalGroup) prompt(person care.ID, next string) screen.Prompt {
	confirm := append(g.fields(person, next), screen.Hidden{Name: "day", Value: g[0].Sample.Day})
	query, doubtful := url.Values{"back": {next}}, false
	for _, a := range paperTests() {
		if e := g.of(a.Key); e != nil {
			query.Add("entry", e.Handle())
			doubtful = doubtful || paperValue{Value: e.Sample.Text, Unit: e.Sample.Unit}.check(&a, a.Key) != nil
			confirm = append(confirm,
				screen.Hidden{Name: fieldOf(&a) + ".value", Value: e.Sample.Text},
				screen.Hidden{Name: fieldOf(&a) + ".unit", Value: e.Sample.Unit})
		}
	}
	p := screen.Prompt{
		Question: "记为 %s 采样的检验结果吗？",
		Subject:  g[0].Sample.Day,
		Source:   chart.ReporterLabel(g[0].Reporter),
		Quote:    g.quote(),
		Answers: []screen.Button{
			{Label: "是，记为结果", Action: "/do/report.transcribe", Fields: confirm},
			{Label: "改日期、数值或单位", Href: transcribePath + string(person) + "?" + query.Encode()},
			{Label: "不作为检验结果", Action: "/do/report.dismiss", Fields: g.fields(person, next)},
		},
	}
	if doubtful {
		p.Question, p.Answers = "%s 的检验结果，数值或单位有疑问，请核对", p.Answers[1:]
	}
	return p
}

func resultQuestions(_ *care.Look, person care.ID, s *summary.Summary, next string) (out []screen.Prompt, _ error) {
	var groups []proposalGroup
	for _, e := range s.ProposedResults {
		switch last := len(groups) - 1; {
		case e.Sample.Estimated: // it follows the answer about its creatinine
		case last >= 0 && groups[last].admits(&e):
			groups[last] = append(groups[last], e)
		default:
			groups = append(groups, proposalGroup{e})
		}
	}
	for _, g := range groups[:min(len(groups), maxQuestions)] {
		out = append(out, g.prompt(person, next))
	}
	return out, nil
}

func resultSection(l *care.Look, person care.ID, s *summary.Summary) (screen.Table, []screen.Button, error) {
	t := screen.Table{
		Caption: "关键检验结果",
		Columns: []screen.Column{{Label: "检验项目"}, {Label: "结果"}, {Label: "采样日期"}, {Label: "来源"}},
		Empty:   &screen.Empty{Icon: "info", Title: "未记录检验结果"},
	}
	for _, a := range summary.Analytes() {
		for _, r := range s.Samples(a.Key) {
			t.Rows = append(t.Rows, resultRow(r))
		}
	}
	for i := range s.CriticalResults {
		t.Rows = append(t.Rows, resultRow(&s.CriticalResults[i].Statement))
	}
	glucose, err := bedside.LatestGlucose(l, person)
	if glucose != nil {
		t.Rows = append(t.Rows, glucoseRow(glucose))
	}
	return t, []screen.Button{{Label: "录入纸质结果", Icon: "plus", Href: transcribePath + string(person)}}, err
}

func resultRow(r *summary.Statement) screen.Row {
	value := screen.Cell{Text: r.Sample.String()}
	if r.Sample.Estimated {
		value.Note = "由血肌酐估算"
	}
	if !r.Holds() {
		value.Mark = &screen.Mark{Kind: screen.Warn, Text: "无法识别"}
	} else if mark, marked := assessmentMarks[r.Assessment()]; marked {
		value.Mark = &mark
	}
	source := screen.Cell{
		Text: cmp.Or(r.Sample.Origin, "医院报告"),
		Note: r.Sample.Issuer,
		Href: "/report/staff/" + string(r.Source.ID),
	}
	if r.Reported() {
		source = screen.Cell{Text: chart.ReporterLabel(r.Reporter), Href: "/record/note/" + string(r.Source.ID)}
	}
	return screen.Row{Cells: []screen.Cell{{Text: r.Name}, value, {Text: r.Sample.Day}, source}}
}

func glucoseRow(item *chart.Item) screen.Row {
	value := screen.Cell{Text: strings.Join(item.Terms, " "), Note: item.Detail}
	if item.Status != "" {
		kinds := [...]screen.Kind{screen.Calm, screen.Warn, screen.Bad}
		value.Mark = &screen.Mark{Kind: kinds[item.Level], Text: item.Status}
	}
	day := item.At.In(care.Zone).Format(time.DateOnly)
	return screen.Row{Cells: []screen.Cell{{Text: item.Title}, value, {Text: day}, {Text: "测量记录", Href: item.Path}}}
}
