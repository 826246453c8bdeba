// Package hospital connects the county hospital by HL7 v2.5.1. docs/reference/hospital.md#common-rules specifies the messages. This
// package knows only the default dialect: package profile translates, and package connect retries and keeps receipts.
//
// Hospital sends reservations, bookings, charges and referrals. Records sends documents on a connection of its own, so
// that a slow archive holds up no booking. Both run on the leader.
//
// Inbox runs on every node and acknowledges after the commit. AA means stored, AE that the message can never be taken
// as it is, and AR that it should be sent again. Whatever is answered AE is first listed for staff, with any critical
// value in it. A repeat has no second effect. A control ID that returns with other content is another message, because
// hospitals count from 1 again after a restart.
package hospital
