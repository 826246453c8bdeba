package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// kinds is what the stores must know of the records here. Kinds without a merge
// rule are written in the county alone; a conflict there means that it was
// restored, and a scheduler decides.
func kinds() []care.Kind {
	return []care.Kind{
		SlotKind.Kind(),
		NumbersKind.Kind(),
		care.DepartmentKind.Kind(),
		TemplateKind.Kind(),
		patternsKind.Kind(),
		HolidayKind.Kind(),
		leaveKind.Kind(),
		PublishedKind.Kind(),
		PlanKind.Kind(),
		AllotmentKind.Kind(),
		FormKind.Kind(),
		SessionKind.Kind(),
		statementKind.Kind(),
		CounterKind.Kind(),
		GuardKind.Kind(),
		AppointmentKind.Kind(),
		phoneCallKind.Kind(),
		QueueKind.Kind(),
		PrevisitKind.Kind(),
		AlarmKind.Kind(),
		ReprintKind.Kind(),
	}
}

const kindStatement protocol.Kind = "sales-statement"
