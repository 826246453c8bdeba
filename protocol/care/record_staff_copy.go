package care

import "xiangyi/protocol"

// KindStaffCopy is the kind of the Reasons that record a copy of a resident's data made by staff. The privacy service
// writes them, and the identity service shows them to the resident.
const KindStaffCopy protocol.Kind = "staff-copy"

var (
	StaffCopyKind = Declare[Reason](KindStaffCopy, protocol.ClassPersonal, protocol.RetainAudit,
		Kind{Subject: "person", Decider: Supervisor})
	StaffCopiesByPerson = StaffCopyKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)
