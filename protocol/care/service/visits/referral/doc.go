// Package referral sends a patient to a hospital department and brings the result back.
//
// A doctor signs a Letter, also offline. The hospital accepts it with a booking or declines it, and after the visit
// signs a return Summary. Signed records never change. The state is in a Progress, which only the county updates; the
// referring side adds Remarks, so an outage causes no conflict.
//
//	draft → sent → accepted → returned
//	          └───────┴─────→ declined, withdrawn
package referral
