// Package audit is the service that tells who had to do with whose records. The journal has
// every look and every deed, in the order in which they came; nobody can ask it for one person or
// one member of staff. So a keeper in the county goes through it and writes, for each person and day,
// who did what. The person reads it at the kiosk, an auditor in the portal.
//
// Three rules look at the same pages and raise an alert: somebody saw many people in an hour, somebody
// looked in the night, somebody looked at a person of whom each look is to be asked about.
//
// What these records say can be checked against the journal and its proof log (xyctl audit).
package audit
