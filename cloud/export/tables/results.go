package tables

import (
	"cmp"
	"regexp"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
)

type filedReport = charted[diagnosticreport.Report]

var filedReports = expand(chartRecords[diagnosticreport.Report](diagnosticreport.KindReport), func(_ *snapshot, r *filedReport) ([]filedReport, error) {
	r.inError = r.inError || r.value.Status == diagnosticreport.Cancelled
	return []filedReport{*r}, nil
})

var reports = table[filedReport]{
	name:    "reports",
	key:     "report_id",
	meaning: "One row for each laboratory, imaging or examination report. One that its issuer cancelled is in error.",
	filter:  notInError,
	rows:    filedReports,
	cells: func(f *filedReport) []cell {
		r := &f.value
		return f.clinical(
			text("report_id", f.id, "The report, in its latest version."),
			text("note_id", r.Note, "The note that ordered it, in visits_all."),
			text("category", r.Category, "lab, imaging or exam."),
			text("title", r.Title, "The name of the examination."),
			text("issuer", r.Issuer, "The name of the hospital."),
			text("issuer_number", r.Number, "The issuer's number of the report."),
			text("status", r.Status, "preliminary, final, amended, corrected or cancelled."),
			instant("collected_at", r.Collected, "When the sample was taken."),
			instant("issued_at", r.Issued, "When it was issued."),
			day(r.Issued),
			text("conclusion", r.Conclusion, "As it was issued."),
			text("remarks", r.Comment, "As they were issued."),
			boolean("disputed", len(r.Disputes) > 0, "Another version names another patient, and nobody has decided yet."),
		)
	},
}

var plainNumber = regexp.MustCompile(`^-?\d+(\.\d+)?$`)

var results = table[part[filedReport, diagnosticreport.Item]]{
	name:    "results",
	key:     "report_id, position",
	meaning: "One row for each item of a report.",
	filter:  notInError,
	rows:    parts(filedReports, func(r *filedReport) []diagnosticreport.Item { return r.value.Items }),
	cells: func(r *part[filedReport, diagnosticreport.Item]) []cell {
		item, about := &r.value, r.of.subject
		about.inError = about.inError || item.Status == diagnosticreport.Cancelled
		return about.clinical(
			text("report_id", r.of.id, "In reports."),
			integer("position", r.position, "Its place in the report, from 1."),
			instant("issued_at", r.of.value.Issued, "When the report was issued."),
			day(r.of.value.Issued),
			text("code", item.Code, "The issuer's code."),
			text("name", item.Name, "The issuer's name."),
			text("value_text", item.Value, "As it was issued."),
			decimal("value_number", protocol.Decimal(item.Value), "The same, if it is a plain number.").
				known(plainNumber.MatchString(item.Value)),
			text("unit", item.Unit, "As it was issued, so it may differ between issuers."),
			text("reference_range", item.Range, "The issuer's."),
			text("flag", item.Flag, "N, L, H or A; doubled if critical. NULL does not mean normal."),
			text("status", cmp.Or(item.Status, r.of.value.Status), "As in reports."),
		)
	},
}

type chartedObservation = charted[observation.Observation]

var vitalSigns = table[part[chartedObservation, observation.Value]]{
	name:    "vital_signs",
	key:     "observation_id, position",
	meaning: "One row for each value of a measurement. A blood pressure has a row for systolic and one for diastolic.",
	filter:  notInError + " AND quality = '" + string(observation.OK) + "'",
	rows:    parts(chartRecords[observation.Observation](observation.KindObservation), func(o *chartedObservation) []observation.Value { return o.value.Values }),
	cells: func(r *part[chartedObservation, observation.Value]) []cell {
		o, v, about := &r.of.value, &r.value, r.of.subject
		about.inError = about.inError || !o.Counts()
		return about.clinical(
			text("observation_id", r.of.id, "The measurement."),
			integer("position", r.position, "Its place among the measurement's values, from 1."),
			instant("observed_at", o.ObservedAt, "When it was taken."),
			day(o.ObservedAt),
			siteCell(o.Site),
			text("method", o.Method, "instrument or typed."),
			text("loinc", v.Code, "LOINC code, or the instrument's own if it is unknown."),
			decimal("value_number", v.Value, "The value."),
			text("unit", v.Unit, "UCUM."),
			text("comparator", v.Comparator, "Without a value: it was above or below the instrument's scale."),
			text("absent_reason", v.Absent, "Why there is no value."),
			text("quality", v.Quality, "ok, questionable, invalid or demo."),
			text("flag", v.Flag, "N, L or H; doubled if critical. NULL does not mean normal."),
			text("meal", o.Meal, "Of a glucose: its relation to a meal."),
		)
	},
}
