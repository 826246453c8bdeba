package care

import "xiangyi/protocol"

// exceptions are all departures from the access rule. Before adding one, ask whether a Cares contribution would do.
var exceptions = []Exception{
	// Staff find a person, and see who they are and what they agreed to, before any relationship exists. Numbers are
	// masked.
	{
		Name:   "directory",
		Waives: WaiveRelationship,
		Roles:  []Role{Doctor, CountyDoctor, Pharmacist},
		Kinds:  []protocol.Kind{"resident"},
		For: []protocol.ActionName{
			"identity.find", "identity.lookup-form", "identity.register-form", "identity.emergency-form",
			"privacy.tie-form", "privacy.special-form", "exam.assigning", "report.matching",
		},
	},
	{
		Name:   "directory",
		Waives: WaiveRelationship,
		Kinds: []protocol.Kind{
			"resident", "consent", "relation", "same-person", "credential", "sign-in", "reveal",
		},
		For: []protocol.ActionName{"identity.person"},
	},
	{
		Name:   "directory",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"resident", "task"},
		For:    []protocol.ActionName{"identity.register"},
	},

	// These give access, with a reason that the patient and a reviewer read.
	{
		Name:   "opening",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"resident", "emergency", "notice", "care-tie"},
		For: []protocol.ActionName{
			"identity.break-glass", "identity.emergency-form", "privacy.tie", "privacy.open-special",
		},
	},

	// A resident sees whom they may act for, and begins or ends it. The relation is about the ward.
	{
		Name:   "proxy",
		Waives: WaiveRelationship,
		Roles:  []Role{Resident},
		Kinds:  []protocol.Kind{"resident", "relation", "sign-in", "notice"},
		For: []protocol.ActionName{
			"identity.act-for", "identity.wards", "identity.mine", "identity.helpers", "identity.entrust",
			"identity.end-relation",
		},
	},

	// Whoever runs a queue sees who waits in it. The public board shows masked names.
	{
		Name:   "queue",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"appointment", "resident"},
		For: []protocol.ActionName{
			"appointment.board", "appointment.boards", "appointment.queue", "appointment.my-day",
			"appointment.requests", "appointment.request-page", "appointment.session", "appointment.emergency",
		},
	},

	// Work that waits for a doctor stays listed, without its clinical content, so that it is finished or declined.
	{
		Name:   "worklist",
		Waives: WaiveConsent,
		Kinds: []protocol.Kind{
			"consult-case", "consult-entry", "consult-receipt", "consult-stop", "consult-invitation",
			"consult-schedule",
		},
		For: []protocol.ActionName{"consult.workbench", "consult.centre", "consult.list"},
	},
	{
		Name:   "worklist",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"transfer", "transfer-remark", "referral", "referral-summary"},
		For:    []protocol.ActionName{"referral.list", "referral.sheet"},
	},
	{
		Name:   "worklist",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"service-request", "order-application", "order-withdrawal"},
		For:    []protocol.ActionName{"order.work"},
	},
	{
		Name:   "worklist",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"task", "resident"},
		For:    []protocol.ActionName{"today.waiting"},
	},
	{
		Name:   "worklist",
		Waives: WaiveRelationship,
		Roles:  []Role{CountyDoctor},
		Kinds: []protocol.Kind{
			"consult-case", "consult-invitation", "consult-schedule", "consult-stop", "resident",
		},
		For: []protocol.ActionName{"consult.centre"},
	},
	{
		Name:   "worklist",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"service-request", "order-application", "order-withdrawal", "resident"},
		For:    []protocol.ActionName{"order.work"},
	},
	{
		Name:   "worklist",
		Waives: WaiveRelationship,
		Roles:  []Role{Doctor, CountyDoctor},
		Kinds:  []protocol.Kind{"transfer", "referral", "resident"},
		For:    []protocol.ActionName{"referral.list"},
	},

	// Alarms and doubtful readings reach a doctor and are dealt with. The list withholds other values itself.
	{
		Name:   "alarm",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds:  []protocol.Kind{"observation", "task", "resident"},
		For:    []protocol.ActionName{"exam.readings"},
	},
	{
		Name:   "alarm",
		Waives: WaiveConsent | WaiveOpening,
		Roles:  []Role{Doctor, CountyDoctor},
		For: []protocol.ActionName{
			"exam.attend", "report.handle", "consult.alarm", "consult.alarm-handled", "appointment.answer",
			"appointment.clear-alarm", "triage.review", "followup.resolve", "order.follow-up",
			"prescription.contacted",
		},
	},
	{
		Name:   "alarm",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"report-handled"},
		For:    []protocol.ActionName{"report.desk"},
	},
	{
		Name:   "alarm",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"taking"},
		For:    []protocol.ActionName{"taking.recalled"},
	},
	{
		Name:   "alarm",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"observation"},
		For:    []protocol.ActionName{"exam.reading"},
	},
	{
		Name:   "alarm",
		Waives: WaiveConsent,
		Kinds:  []protocol.Kind{"report", "report-handled"},
		For:    []protocol.ActionName{"report.staff"},
	},

	// A result is filed under its patient whatever they agreed to; reading it then follows the rule.
	{
		Name:   "incoming",
		Waives: WaiveConsent | WaiveRelationship | WaiveOpening,
		Kinds:  []protocol.Kind{"report-held", "task"},
		For: []protocol.ActionName{
			"report.desk", "report.held", "report.matching", "report.attach", "report.return",
		},
	},
	{
		Name:   "incoming",
		Waives: WaiveConsent | WaiveRelationship | WaiveOpening,
		For:    []protocol.ActionName{"report.attach"},
	},

	// The law has a doctor record what they did and found (医师法 24), and correct it.
	{
		Name:   "note",
		Waives: WaiveConsent,
		For: []protocol.ActionName{
			"record.write", "record.correct", "record.answer", "identity.pregnancy", "consult.note",
			"exam.entered-in-error", "media.entered-in-error", "followup.void",
		},
	},

	// Care that has begun can be ended or handed on after a withdrawal.
	{
		Name:   "ending",
		Waives: WaiveConsent,
		For: []protocol.ActionName{
			"consult.cancel", "consult.decline", "consult.terminate", "consult.close", "consult.hand-over",
			"consult.withdraw-invitation", "consult.acknowledge", "order.cancel", "order.decline", "referral.decline",
			"referral.remark", "followup.end", "prescription.cancel", "prescription.take-back", "taking.stop",
			"identity.death",
		},
	},

	// The author goes on with a prescription that became protected while they wrote it.
	{
		Name:   "draft",
		Waives: WaiveOpening,
		Kinds:  []protocol.Kind{"prescription"},
		For: []protocol.ActionName{
			"prescription.add", "prescription.drop", "prescription.settle", "prescription.compose",
		},
	},

	// A pharmacist reviews every prescription, and whoever dispenses may hold the dispensing sheet alone.
	{
		Name:   "pharmacy",
		Waives: WaiveConsent | WaiveRelationship,
		Roles:  []Role{Pharmacist},
		For: []protocol.ActionName{
			"prescription.queue", "prescription.return", "prescription.counter", "prescription.back",
			"prescription.hand-out", "prescription.take-back", "prescription.shipments", "prescription.track",
		},
	},
	{
		Name:   "pharmacy",
		Waives: WaiveConsent,
		Roles:  []Role{Doctor},
		For:    []protocol.ActionName{"prescription.counter", "prescription.back", "prescription.hand-out"},
	},

	// These read in order to warn or to count, and show nothing of what they read.
	{
		Name:   "safety-check",
		Waives: WaiveConsent | WaiveRelationship,
		Unseen: true,
		For:    []protocol.ActionName{"today.waiting"},
	},
	{
		Name:   "safety-check",
		Waives: WaiveConsent | WaiveRelationship,
		Unseen: true,
		Kinds:  []protocol.Kind{"pregnancy"},
		For:    []protocol.ActionName{"identity.person"},
	},
	{
		Name:   "safety-check",
		Waives: WaiveConsent,
		Unseen: true,
		For:    []protocol.ActionName{"visit.new", "visit.renew"},
	},
	{
		Name:   "safety-check",
		Waives: WaiveConsent,
		Unseen: true,
		Kinds:  []protocol.Kind{"chronic-enrolment", "chronic-visit", "chronic-call"},
		For:    []protocol.ActionName{"followup.list", "followup.list-file"},
	},
	{
		Name:   "safety-check",
		Waives: WaiveConsent | WaiveRelationship,
		Unseen: true,
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.done", "appointment.queue"},
	},
	{
		Name:   "safety-check",
		Waives: WaiveInChecks,
		For: []protocol.ActionName{
			"prescription.places", "prescription.options", "prescription.read", "prescription.sheet",
		},
	},

	// Whoever takes money sees the bill, whose lines come from what was ordered.
	{
		Name:   "payment",
		Waives: WaiveConsent | WaiveRelationship,
		Roles:  []Role{Finance, Pharmacist},
		For: []protocol.ActionName{
			"payment.order", "payment.orders", "payment.start", "payment.cash", "payment.return-cash",
			"payment.close-till", "payment.till", "payment.refund", "payment.resolve", "payment.difference",
			"payment.differences",
		},
	},
	{
		Name:   "payment",
		Waives: WaiveConsent,
		Roles:  []Role{Doctor},
		For: []protocol.ActionName{
			"payment.order", "payment.person", "payment.start", "payment.print", "payment.cash",
			"payment.return-cash",
		},
	},
	{
		Name:   "payment",
		Waives: WaiveRelationship,
		Roles:  []Role{Doctor},
		Kinds:  []protocol.Kind{"payment", "refund"},
		For:    []protocol.ActionName{"payment.till", "payment.close-till"},
	},

	// The hospital's office arranges teleconsultations and referrals, and tells the patient.
	{
		Name:   "scheduling",
		Waives: WaiveConsent | WaiveRelationship | WaiveOpening,
		Roles:  []Role{Scheduler},
		For: []protocol.ActionName{
			"consult.centre", "consult.schedule-form", "consult.schedule", "consult.reject", "referral.list",
			"referral.sheet", "referral.book", "referral.decline",
		},
	},

	// Quality control is a legal duty: peer review of notes, and the supervisor's oversight.
	{
		Name:   "quality",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds:  []protocol.Kind{"note-review", "visit-note", "resident"},
		For:    []protocol.ActionName{"record.to-judge", "record.judge", "record.findings", "record.answer"},
	},
	{
		Name:   "quality",
		Waives: WaiveConsent | WaiveRelationship,
		Roles:  []Role{Supervisor},
		For: []protocol.ActionName{
			"consult.list", "consult.case", "consult.file", "consult.evidence", "consult.decision", "consult.minutes",
			"consult.call-recording", "consult.call-review", "order.sheet", "order.reconciliation", "order.reconcile",
			"referral.list", "referral.sheet", "record.quality", "record.withheld", "report.prints",
			"delivery.content",
		},
	},

	// Rates, research extracts and registers count everybody. Extracts check consent themselves.
	{
		Name:   "statistics",
		Waives: WaiveConsent | WaiveRelationship,
		Unseen: true,
		For:    []protocol.ActionName{"followup.rates", "followup.rates-file"},
	},
	{
		Name:   "statistics",
		Waives: WaiveConsent | WaiveRelationship,
		Roles:  []Role{Supervisor, Security, Auditor},
		For: []protocol.ActionName{
			"privacy.extract-page", "privacy.extract-file", "privacy.shares", "privacy.over", "privacy.tables-page",
			"compliance.report",
		},
	},

	// Whoever a kind names as its decider compares two versions of a record.
	{
		Name:   "conflict",
		Waives: WaiveConsent | WaiveRelationship | WaiveOpening,
		For:    []protocol.ActionName{"conflict.one", "conflict.decide"},
	},

	// Whoever holds a printed report or prescription checks it by its code.
	{
		Name:   "verification",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds: []protocol.Kind{
			"report", "report-code", "resident", "prescription", "drug-review", "drug-stop", "drug-offline",
			"hand-out",
		},
		For: []protocol.ActionName{"report.verify", "prescription.check"},
	},

	// Residents write comments and questions on a lecture for others to read.
	{
		Name:   "public-post",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"lecture-post", "notice", "task"},
		For: []protocol.ActionName{
			"lecture.moderation", "lecture.moderate", "lecture.hide-comment", "lecture.dashboard",
		},
	},

	// Complaints and data breaches are handled by whom they are assigned to.
	{
		Name:   "incident",
		Waives: WaiveRelationship,
		Roles:  []Role{Doctor, CountyDoctor, Pharmacist},
		Kinds:  []protocol.Kind{"safety-matter", "leak-person", "task", "notice"},
		For: []protocol.ActionName{
			"safety.list", "safety.matter", "safety.result", "safety.photo", "safety.report",
		},
	},
	{
		Name:   "incident",
		Waives: WaiveRelationship,
		Kinds:  []protocol.Kind{"safety-matter"},
		For:    []protocol.ActionName{"safety.plans"},
	},

	// A visitor's home county checks their consent. This county holds none.
	{
		Name:   "other-county",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds:  []protocol.Kind{"away-ask", "away-answer"},
		For:    []protocol.ActionName{"away.ask", "away.note", "away.asking", "away.answer"},
	},
	{
		Name:   "other-county",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds:  []protocol.Kind{"away-visit"},
		For:    []protocol.ActionName{"away.asking"},
	},

	// The questions before a visit rest on the booking's consent. The views withhold the answers after a withdrawal of
	// health consent, and from the scheduler.
	{
		Name:   "previsit",
		Waives: WaiveConsent | WaiveRelationship,
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.one"},
	},
	{
		Name:   "previsit",
		Waives: WaiveConsent,
		Roles:  []Role{Doctor, CountyDoctor},
		Kinds:  []protocol.Kind{"previsit"},
		For:    []protocol.ActionName{"appointment.form"},
	},

	// An invited expert has no relationship until they join the teleconsultation.
	{
		Name:   "invitation",
		Waives: WaiveRelationship,
		Roles:  []Role{CountyDoctor},
		For:    []protocol.ActionName{"consult.attend", "consult.attend-form"},
	},
}
