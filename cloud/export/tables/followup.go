package tables

import "xiangyi/protocol/care/service/records/followup"

var enrolments = table[charted[followup.Enrolment]]{
	name:    "follow_up_enrolments",
	key:     "enrolment_id",
	meaning: "One row for each enrolment in chronic disease management. A current one has no ended_on.",
	filter:  notInError,
	rows:    chartRecords[followup.Enrolment](followup.KindEnrolment),
	cells: func(r *charted[followup.Enrolment]) []cell {
		e, about := &r.value, r.subject
		about.inError = about.inError || e.EndReason == "error"
		return about.clinical(
			text("enrolment_id", r.id, "The enrolment."),
			text("disease", e.Condition, "hypertension or diabetes."),
			date("enrolled_on", e.Since, "The first day of management."),
			text("diagnosed", e.Diagnosed, "The year, month or day of the diagnosis."),
			list("risks", e.Risks, "stroke, heart, kidney."),
			date("ended_on", e.Ended, "When management ended."),
			text("end_reason", e.EndReason, "Why, such as moved, transferred, refused or error."),
			text("doctor_id", e.By, "In staff."),
		)
	},
}

type followUp = charted[followup.Visit]

var followUpRows = expand(chartRecords[followup.Visit](followup.KindVisit), func(_ *snapshot, r *followUp) ([]followUp, error) {
	r.inError = r.inError || r.value.Voided != ""
	return []followUp{*r}, nil
})

var followUps = table[followUp]{
	name:    "follow_ups",
	key:     "follow_up_id",
	meaning: "One row for each chronic disease follow-up.",
	filter:  notInError,
	rows:    followUpRows,
	cells: func(r *followUp) []cell {
		v := &r.value
		var drugs []string
		for _, d := range v.Drugs {
			drugs = append(drugs, d.Name+" "+d.Dose+" "+d.Frequency)
		}
		return r.clinical(
			text("follow_up_id", r.id, "The follow-up."),
			date("day", v.Date, "Its day."),
			text("mode", v.Mode, "clinic, home or phone."),
			siteCell(v.Site),
			text("doctor_id", v.By, "In staff."),
			decimal("systolic", v.Systolic, "mmHg."),
			decimal("diastolic", v.Diastolic, "mmHg."),
			decimal("pulse", v.Pulse, "Beats a minute."),
			decimal("weight", v.Weight, "kg."),
			decimal("height", v.Height, "cm."),
			decimal("bmi", v.BMI, "kg/m2."),
			decimal("fasting_glucose", v.Glucose, "mmol/L."),
			decimal("random_glucose", v.RandomGlucose, "mmol/L, not known to be fasting."),
			text("glucose_off_scale", v.OffScale, "The glucometer showed HI or LO."),
			decimal("hba1c", v.HbA1c, "Per cent."),
			list("symptoms", v.Symptoms, "Codes of the form."),
			list("danger_signs", v.DangerSigns, "Codes of the form."),
			decimal("cigarettes", v.Habits.Cigarettes, "A day."),
			decimal("alcohol", v.Habits.Alcohol, "Units of 50 g of spirits a day."),
			text("adherence", v.Adherence, "To medicines: regular, intermittent or none."),
			text("side_effect", v.SideEffect, "no or yes."),
			text("complication", v.Complication, "New or worse: no or yes."),
			list("medicines", drugs, "Each with its dose and frequency."),
			list("referral_reasons", v.Refer, "Why a referral was indicated, in Chinese."),
		)
	},
}

var followUpOutcomes = table[part[followUp, followup.Outcome]]{
	name:    "follow_up_outcomes",
	key:     "follow_up_id, disease",
	meaning: "One row for each disease of a follow-up.",
	filter:  notInError,
	rows:    parts(followUpRows, func(r *followUp) []followup.Outcome { return r.value.Outcomes }),
	cells: func(r *part[followUp, followup.Outcome]) []cell {
		o := &r.value
		return r.of.clinical(
			text("follow_up_id", r.of.id, "In follow_ups."),
			date("day", r.of.value.Date, "Its day."),
			siteCell(r.of.value.Site),
			text("disease", o.Condition, "hypertension or diabetes."),
			text("classification", o.Class, "controlled, uncontrolled, side-effect, complication or unassessed."),
			text("control", o.Control, "By the measurement alone: controlled, uncontrolled or unassessed."),
			text("target", o.Target, "By which it was judged."),
			date("next_due_on", o.Next, "The next follow-up."),
		)
	},
}
