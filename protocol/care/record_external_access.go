package care

import (
	"time"

	"xiangyi/protocol"
)

// KindOutside is the kind of looks that another county's doctor had at somebody's record here. The away service writes
// it, and the person reads it among those who saw their record.
const KindOutside protocol.Kind = "outside-look"

// OutsideAsks is the deed by which such a look is allowed. Its actor is a part of the system that speaks for another
// county's doctor, and is named like them: county "." staff number.
const OutsideAsks protocol.ActionName = "away.judge"

// Outside is one such look: who, why, by whose leave, and how much they were told. ID: county "." its own name of it.
type Outside struct {
	Person ID        `json:"person"`
	County string    `json:"county"` // short name
	Title  string    `json:"title"`  // 示例东县
	Place  string    `json:"place"`  // the station or hospital there
	Doctor string    `json:"doctor"` // name
	Staff  ID        `json:"staff"`  // their number there
	Why    string    `json:"why"`
	Leave  string    `json:"leave"` // how the person agreed: card, pin, word; emergency: they could not
	At     time.Time `json:"at"`
	Until  time.Time `json:"until"`  // the other county keeps it until then
	Count  int       `json:"count"`  // things told
	Letter []byte    `json:"letter"` // the question as that county signed it, the person's leave in it

	Rest protocol.Rest `json:",unknown"`
}

var (
	OutsideKind = Declare[Outside](KindOutside, protocol.ClassPersonal, protocol.RetainAudit,
		Kind{Subject: "person", Decider: Supervisor})
	OutsideRecordsByPerson = OutsideKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	AllOutsideRecords      = OutsideKind.Index(protocol.Index{Name: "all", Time: "at"})
)
