package care

import "xiangyi/protocol"

// KindStaffCopy is the kind of the Reasons that record a copy of a resident's data made by staff. The privacy service
// writes them, and the identity service shows them to the resident.
const KindStaffCopy protocol.Kind = "staff-copy"

// StaffCopyKind describes them to a store.
var StaffCopyKind = Kind{Record: Reason{}, Decider: Supervisor, KindSpec: protocol.KindSpec{
	Kind:      KindStaffCopy,
	Class:     protocol.ClassPersonal,
	Retention: protocol.RetainAudit,
	Indexes:   []protocol.Index{{Name: "person", Fields: []string{"person"}, Time: "at"}},
}}
