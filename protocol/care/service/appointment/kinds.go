package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// kinds is what the stores must know of the records here. Kinds without a merge
// rule are written in the county alone; a conflict there means that it was
// restored, and a scheduler decides.
func kinds() []care.Kind {
	public, internal, health := protocol.ClassPublic, protocol.ClassInternal, protocol.ClassHealth
	clinical, operational := protocol.RetainClinical, protocol.RetainOperational
	slot := kind(KindSlot, Slot{}, public, operational, mergeSlot, by("session", "start", "session"), by("holder", "start", "holder", "state"))
	numbers := kind(KindNumbers, Numbers{}, public, operational, mergeNumbers, by("session", "start", "session"), by("holder", "start", "holder"))
	slot.Custody, numbers.Custody = true, true
	return []care.Kind{
		slot,
		numbers,
		care.DepartmentKind,
		kind(KindTemplate, Template{}, public, operational, nil, by("all", "")).
			WithEdits(care.MergeRules{Together: [][]string{{"from", "to", "minutes", "places"}, {"org", "department"}}}),
		kind(kindPatterns, doctorPatterns{}, public, operational, nil, by("all", "")).
			WithEdits(care.MergeRules{Whole: true}),
		kind(KindHoliday, Holiday{}, public, operational, nil, by("all", "from")).
			WithEdits(care.MergeRules{Together: [][]string{{"from", "to"}}}),
		kind(kindLeave, doctorLeave{}, internal, operational, nil, by("all", "to")).
			WithEdits(care.MergeRules{Together: [][]string{{"from", "to"}}}),
		kind(KindPublished, Published{}, internal, operational, nil).
			WithEdits(care.MergeRules{Whole: true}),
		kind(KindPlan, Plan{}, public, operational, nil),
		kind(KindAllotment, Allotment{}, internal, operational, nil, by("all", ""), by("department", "", "department")),
		kind(KindForm, Form{}, public, operational, nil, by("all", "")).
			WithEdits(care.MergeRules{Whole: true}),
		kind(KindSession, Session{}, public, operational, mergeSession, by("all", "from"), by("department", "from", "department"),
			by("doctor", "from", "doctor"), by("org", "from", "org")),
		kind("sales-statement", statement{}, internal, operational, merge.Earliest("at")),
		kind(KindCounter, Counter{}, internal, operational, mergeCounter),
		kind(KindGuard, Claim{}, health, operational, mergeClaim),
		kind(KindAppointment, Appointment{}, health, clinical, mergeAppointment, by("person", "start", "person"),
			by("session", "start", "session"), by("doctor", "start", "doctor"), by("state", "start", "state"),
			by("number", "", "number"), by("made", "at", "site", "department"), by("site", "start", "site")),
		kind(kindPhoneCall, phoneCall{}, protocol.ClassPersonal, operational, merge.Latest("at")),
		kind(KindQueue, Queue{}, internal, operational, mergeQueue),
		kind(KindPrevisit, Previsit{}, health, clinical, mergePrevisit).
			WithEdits(care.MergeRules{Keys: map[string][]string{"answers": {"question"}}}),
		kind(KindAlarm, Alarm{}, health, clinical, mergeAlarm),
		kind(KindReprint, Reprint{}, internal, operational, mergeReprint),
	}
}

func kind(name protocol.Kind, record any, class protocol.Class, keep protocol.Retention, rule merge.Rule, indexes ...protocol.Index) care.Kind {
	return care.Kind{
		Record:   record,
		KindSpec: protocol.KindSpec{Kind: name, Class: class, Retention: keep, Indexes: indexes},
		Merge:    rule, Decider: care.Scheduler,
	}
}

// by is an index over fields, in order of a time.
func by(name, time string, fields ...string) protocol.Index {
	return protocol.Index{Name: name, Fields: fields, Time: time}
}
