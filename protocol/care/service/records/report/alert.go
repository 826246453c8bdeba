package report

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/clinical"
)

// TaskReview is the reason of the task for a report that needs a doctor's reading but is no emergency.
const TaskReview = "report-review"

// maxAlerts bounds what is stored with a version. The most urgent are kept.
const maxAlerts = 40

func highest(alerts []diagnosticreport.Alert) (level diagnosticreport.AlertLevel) {
	for _, a := range alerts {
		level = max(level, a.Level)
	}
	return level
}

// alertTexts lists the values and phrases for people to read.
func alertTexts(alerts []diagnosticreport.Alert) (out []string) {
	for _, a := range alerts {
		if a.Level > diagnosticreport.AlertUnassessed {
			out = append(out, a.Text)
		}
	}
	return out
}

func tidyAlerts(all []diagnosticreport.Alert) (out []diagnosticreport.Alert) {
	sorting.SortStableFunc(all, func(a, b diagnosticreport.Alert) int { return int(b.Level - a.Level) })
	for _, a := range all {
		if a.Text = clip(a.Text, diagnosticreport.MaxLine); len(out) < maxAlerts && !slices.Contains(out, a) {
			out = append(out, a)
		}
	}
	return out
}

// AlertsOf lists why a doctor must read the report. Danger counts whether or not the hospital has finished or reviewed it.
func AlertsOf(in *diagnosticreport.Incoming) []diagnosticreport.Alert {
	if in.Status == diagnosticreport.Cancelled {
		return nil
	}
	out := append(narrativeAlerts(in), kidneyFailureAlerts(in)...)
	commentLevel, unassessed := diagnosticreport.AlertCritical, in.Conclusion
	all := results(&in.Content, in.Panels, in.Patient)
	for _, r := range all {
		switch {
		case r.Status == diagnosticreport.Cancelled:
			continue
		case r.assessment.IsCritical():
			out = append(out, diagnosticreport.Alert{Level: diagnosticreport.AlertCritical, Text: strings.TrimSpace(r.Name + " " + r.Value + " " + unitWords(r.Unit))})
		case r.Told() && r.needsReading():
			unassessed += r.Name + r.Value
		}
	}
	if len(all) > 0 && tally(all).Normal == len(all) {
		commentLevel = diagnosticreport.AlertSerious // beside normal values it is often a stock text on what the test is for
	}
	out = append(out, findings("", in.Comment, commentLevel)...)
	if in.Critical && highest(out) < diagnosticreport.AlertCritical {
		out = append(out, diagnosticreport.Alert{Level: diagnosticreport.AlertCritical, Text: in.Title})
	}
	if (unassessed != "" || len(all) == 0) && in.Status.Issued() {
		out = append(out, diagnosticreport.Alert{Level: diagnosticreport.AlertUnassessed, Text: fingerprint(unassessed, diagnosticreport.Attachments(in.Panels))})
	}
	return tidyAlerts(out)
}

// narrativeAlerts grades each panel's text by its own kind of examination.
func narrativeAlerts(in *diagnosticreport.Incoming) (out []diagnosticreport.Alert) {
	rest := in.Conclusion
	for _, s := range split(&in.Content, in.Panels) {
		if s.Status == diagnosticreport.Cancelled {
			continue
		}
		out = append(out, findings(s.Title, s.Conclusion, diagnosticreport.AlertCritical)...)
		rest = strings.Replace(rest, s.Conclusion, "", 1)
		for _, item := range s.items {
			if item.Status != diagnosticreport.Cancelled {
				out = append(out, findings(s.Title+" "+item.Name, item.Value, diagnosticreport.AlertCritical)...)
			}
		}
	}
	return append(out, findings("", rest, diagnosticreport.AlertCritical)...) // text that no panel accounts for
}

// needsReading reports a result that was not assessed, or free text of which only the hospital's flag is understood.
func (r *result) needsReading() bool {
	_, isNumber := clinical.ParseQuantity(r.Value, "")
	return r.assessment == clinical.NotAssessed ||
		r.assessment.IsAbnormal() && !isNumber && clinical.LabPositive(r.Value) == clinical.Unknown
}

func findings(title, text string, emergency diagnosticreport.AlertLevel) (out []diagnosticreport.Alert) {
	for _, f := range clinical.ExaminationFindings(title, text) {
		a := diagnosticreport.Alert{Level: diagnosticreport.AlertSerious, Text: f.Text}
		if f.Emergency {
			a.Level = emergency
		}
		out = append(out, a)
	}
	return out
}

// ownAlerts are those of a version's content, without any that it inherited.
func ownAlerts(r *diagnosticreport.Report) []diagnosticreport.Alert {
	in := diagnosticreport.Incoming{Content: r.Content, Panels: r.Panels, Patient: r.Patient, Critical: slices.Contains(r.Critical, "*")}
	return AlertsOf(&in)
}

// reportAlerts also covers a report that was stored with nothing but the codes of its critical items.
func reportAlerts(r *diagnosticreport.Report) []diagnosticreport.Alert {
	if len(r.Alerts) == 0 && len(r.Critical) > 0 {
		return ownAlerts(r)
	}
	return r.Alerts
}

// onlyAttached reports a version with a PDF, and with no conclusion or value that could have raised an alarm.
func onlyAttached(r *diagnosticreport.Report) bool {
	counted := tally(results(&r.Content, r.Panels, r.Patient))
	return len(r.Attachments()) > 0 && r.Conclusion == "" && counted.Normal+counted.Abnormal == 0
}

// pending is the level at which a version still waits for a doctor, or 0.
func pending(rd protocol.Reader, id care.ID, r *diagnosticreport.Report) (diagnosticreport.AlertLevel, error) {
	level := highest(r.Alerts)
	if len(r.Critical) > 0 {
		level = diagnosticreport.AlertCritical
	}
	if level == 0 {
		return 0, nil
	}
	if done, err := care.Exists(rd, handledRef(id, r.Version)); done || err != nil {
		return 0, err
	}
	return level, nil
}

// inheritAlerts carries the doctor's work over from the version before. What was handled does not alert again; what was not
// stays open, unless the hospital has corrected or cancelled it.
func inheritAlerts(r *diagnosticreport.Report, was *diagnosticreport.Report, handled, revised bool) {
	r.Settled, r.SettledIn = was.Settled, was.SettledIn
	if handled {
		r.Settled, r.SettledIn = slices.Concat(reportAlerts(was), was.Settled), was.Version
	}
	current := slices.Clone(r.Alerts)
	r.Settled = slices.DeleteFunc(slices.Clone(r.Settled), func(a diagnosticreport.Alert) bool { return !slices.Contains(current, a) })
	r.Alerts = slices.DeleteFunc(r.Alerts, func(a diagnosticreport.Alert) bool { return slices.Contains(r.Settled, a) })
	if len(r.Settled) == 0 {
		r.SettledIn = 0
	}
	if highest(r.Alerts) < diagnosticreport.AlertCritical {
		r.Critical = nil
	}
	if handled || r.Status == diagnosticreport.Cancelled {
		return
	}
	own := ownAlerts(was)
	for _, a := range reportAlerts(was) {
		if a.Level > diagnosticreport.AlertUnassessed && (!revised || !slices.Contains(own, a)) {
			r.Alerts = append(r.Alerts, a)
		}
	}
	r.Alerts = tidyAlerts(r.Alerts)
}

func criticalTask(id care.ID, version int64) care.ID { return "critical-" + versioned(id, version) }
func reviewTask(id care.ID, version int64) care.ID   { return "review-" + versioned(id, version) }

// homeOf is the station that looks after a person now.
func homeOf(rd protocol.Reader, person care.ID) (protocol.Site, error) {
	main, err := care.Main(rd, person)
	if err != nil {
		return "", err
	}
	p, err := care.ReadOrNone(rd, care.ResidentKind, main)
	return p.Home, err
}

func siteScopes(sites ...protocol.Site) (out []protocol.Scope) {
	for _, site := range slices.Compact(sites) {
		if site != "" {
			out = append(out, protocol.SiteScope(site))
		}
	}
	return out
}

// alert opens the task of a version for the person's doctor. It names no value. The task counts as waiting since the
// given time, so that further versions do not put off its escalation to the county.
func alert(d *care.Deed, id care.ID, r *diagnosticreport.Report, since time.Time) error {
	level := highest(r.Alerts)
	ofVisit := r.Entered() && r.Note != ""
	if level == 0 && ofVisit {
		return bedside.ReturnResult(d, reviewTask(id, r.Version), r.Note, diagnosticreport.ReportKind.Ref(id))
	}
	home, err := homeOf(d, r.Person)
	if level == 0 || err != nil {
		return err
	}
	if ofVisit { // the patient is there, and the uplink may be down
		home = r.Entry.Site
	}
	ref := care.TaskKind.Ref(reviewTask(id, r.Version))
	t := care.Task{
		Reason: TaskReview, For: care.Doctor, Site: home, About: diagnosticreport.ReportKind.Ref(id), Person: r.Person,
		Path: "/report/staff/" + string(id), Opened: since, State: "open",
	}
	switch {
	case level == diagnosticreport.AlertUnassessed && onlyAttached(r):
		t.Words = "有一份报告的结果只在附件里，系统未读取，不能排除危急值，请今天查看"
		y, m, day := since.In(care.Zone).Date()
		t.Due = time.Date(y, m, day+1, 0, 0, 0, 0, care.Zone)
	case level == diagnosticreport.AlertUnassessed:
		t.Words = "有一份报告含系统未评估的内容，请查看"
	case level == diagnosticreport.AlertSerious:
		t.Words = "有一份报告提示重要异常，请尽快查看并联系病人"
	case len(r.Critical) > 0:
		t.Words = "有一份报告带危急值，请马上联系病人，处理后病人才能看到报告"
	default:
		t.Words = "有一份报告带危急值，请马上查看并联系病人"
	}
	if level == diagnosticreport.AlertCritical {
		ref, t.Reason, t.Now = care.TaskKind.Ref(criticalTask(id, r.Version)), TaskCritical, true
		t.Alarm = care.TaskAlarm{At: d.Now(), Since: since}
	}
	t.Subject = r.Title
	if home == "" {
		t.For = care.CountyDoctor
	}
	if there, err := care.Exists(d, ref); there || err != nil {
		return err
	}
	_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: ref, Subject: r.Person, Scopes: siteScopes(d.Site(), home)}, &t)
	return err
}
