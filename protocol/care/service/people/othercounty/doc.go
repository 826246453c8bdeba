// Package othercounty is the service for people who are treated in another county than their own. A doctor asks the person's
// county for their record, by their leave; that county judges the question, answers with what may leave, and the person
// sees who looked. What was found on the visit goes home as letters of the same kind. It also keeps which counties know
// each other. It does not know how letters travel.
//
//	the county of the visit             the person's own county
//	Ask: who, why, by whose leave  →    Outside: judged, on record, the person is told
//	Answer, for a day              ←
//	Visit: what was found          →    Visit: on the person's page
package othercounty
