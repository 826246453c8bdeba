package dashboard

import (
	"cmp"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const (
	doctorsPath = "/dashboard/doctors"
	visitsPath  = "/dashboard/visits"

	// byDoctor begins the Month of a doctor's entries and totals. Their Site is the site, a dot and the doctor.
	byDoctor = "doctors."
)

// visitTopics are what the first prescribingIndicators count.
var visitTopics = []Topic{Visit, withAntibiotic, withInjection, withInfusion, withSteroid}

// recountDoctor files a visit a second time, under its note's author.
func (u *update) recountDoctor(id care.ID, p *Prescribed, visit *entry) error {
	var next entry
	if visit.Tally.Topic == Visit {
		note, err := care.ReadOrNone(u.tx, chart.VisitNoteKind, id)
		if err != nil {
			return err
		}
		next = entry{Month: byDoctor + visit.Month, Site: visit.Site + "." + protocol.Site(note.By), Tally: visit.Tally, More: p.tallies()}
		if !totalID(next.Month, next.Site).Valid() { // one bad record must not stop the count
			next.Site = visit.Site
		}
	}
	return u.replace(entryID(u.tx, byDoctor+string(id)), &next)
}

// workload is a doctor's month at a site, or one visit of it.
type workload struct {
	care.Found[total]
	site   protocol.Site
	doctor care.ID
}

func workloadOf(f care.Found[total], key string) workload {
	site, doctor, _ := strings.Cut(key, ".")
	return workload{f, protocol.Site(site), care.ID(doctor)}
}

func (p *report) workloads(r protocol.Reader, title, path string) list.List[workload] {
	s := list.List[workload]{
		Title: title, Path: path, File: title + p.Month, Filters: p.filters(r.Now()),
		Columns: []list.Column[workload]{
			{Label: "站点", Value: func(w *workload) any { return list.Word(cmp.Or(p.names[w.site], countySite)) }},
			{Label: "医生", Value: func(w *workload) any { return care.StaffLabel(r, w.doctor) }},
		},
	}
	if p.checkpoint.incomplete() || p.checkpoint.Indicators < p.checkpoint.Cursor {
		s.Warnings = []screen.Notice{{Kind: screen.Warn, Title: "正在统计已有记录，数字还不完整"}}
	}
	return s
}

func (w *workload) has(topic Topic, site protocol.Site) bool {
	return w.site != "" && (site == "" || site == w.site) && w.Value.sum(topic).Count > 0
}

func countColumn(label string, topic Topic) list.Column[workload] {
	return list.Column[workload]{Label: label, Total: true, Value: func(w *workload) any { return int(w.Value.sum(topic).Count) }}
}

func visitsLink(month string, site protocol.Site, doctor care.ID, topic Topic) string {
	return link(visitsPath, month, site) + "&" + url.Values{"doctor": {string(doctor)}, "with": {string(topic)}}.Encode()
}

func showDoctors(l *care.Look, in listInput) (screen.Table, error) {
	p, err := loadReport(l, Selection{Month: in.Month, Site: in.Site})
	if err != nil {
		return screen.Table{}, err
	}
	s := p.workloads(l, "医生工作量", doctorsPath)
	q := totalsByMonth.Where(byDoctor + p.Month)
	s.Rows = list.From(l, q, func(f care.Found[total]) (workload, bool) {
		w := workloadOf(f, strings.TrimPrefix(string(f.Ref.ID), f.Value.Month+"."))
		return w, w.has(Visit, p.Site)
	})
	for i, topic := range visitTopics {
		c := countColumn(prescribingIndicators[i].label, topic)
		c.Link = func(w *workload) string { return visitsLink(p.Month, w.site, w.doctor, topic) }
		if topic != Visit {
			c.Total, c.Numeric = false, true
			c.Value = func(w *workload) any { return prescribingIndicators[i].of(&w.Value).cell() }
		}
		s.Columns = append(s.Columns, c)
	}
	s.Columns = append(s.Columns, countColumn("处方张数", issued))
	return s.Show(l, in.Query)
}

type visitsInput struct {
	listInput
	Doctor care.ID `json:"doctor,omitempty"`
	With   Topic   `json:"with,omitempty"`
}

// showVisits lists the visits behind a rate from the entries that were counted. It opens no note, and names no patient.
func showVisits(l *care.Look, in visitsInput) (screen.Table, error) {
	p, err := loadReport(l, Selection{Month: in.Month, Site: in.Site})
	if err != nil {
		return screen.Table{}, err
	}
	s := p.workloads(l, "就诊明细", visitsPath)
	with := screen.Field{Name: "with", Label: "指标", Type: "select", Value: string(cmp.Or(in.With, Visit))}
	for i, topic := range visitTopics {
		with.Options = append(with.Options, screen.Option{Value: string(topic), Label: prescribingIndicators[i].label})
	}
	s.Filters, s.History = append(s.Filters, with), true
	if id := string(in.Doctor); id != "" {
		options := []screen.Option{{Label: "不限"}, {Value: id, Label: care.StaffLabel(l, in.Doctor)}}
		s.Filters = append(s.Filters, screen.Field{Name: "doctor", Label: "医生", Type: "select", Value: id, Options: options, Optional: true})
	}
	q := chart.AllVisitNotes.Since(p.start).Before(p.start.AddDate(0, 1, 0)).Unopened()
	s.Rows = list.From(l, q, func(f care.Found[total]) (workload, bool) { return workload{Found: f}, true })
	s.Fill = func(w *workload) error {
		e, err := care.ReadOrNone(l, entryKind, entryID(l, byDoctor+string(w.Ref.ID)))
		*w = workloadOf(w.Found, string(e.Site))
		w.Value.Tallies = append(e.More, e.Tally)
		return err
	}
	s.Keep = func(w *workload) bool {
		return w.has(Topic(with.Value), p.Site) && (in.Doctor == "" || in.Doctor == w.doctor)
	}
	s.Columns = append(s.Columns,
		list.Column[workload]{Label: "就诊时间", Value: func(w *workload) any { return w.Indexed }},
		list.Column[workload]{Label: "病历号", Value: func(w *workload) any { return care.VisitNumber(w.Ref.ID, w.Indexed) }},
		countColumn("用抗菌药物", withAntibiotic), countColumn("注射或输液", withInjection),
		countColumn("静脉给药", withInfusion), countColumn("用全身激素", withSteroid))
	return s.Show(l, in.Query)
}
