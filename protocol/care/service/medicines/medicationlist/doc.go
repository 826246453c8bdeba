// Package medicationlist shows and edits the medicines of the patient summary, and reminds residents of their doses.
//
// A hand-out or a doctor's note of an outside medicine writes a chart.MedicationStatement, which carries the supply and the reminders. A
// stop or a change of dose is a statement, which chart.ReconcileMedicationList copies into those records. When the summary
// changes, the medicines in use are checked again (alerts.go), and the county opens a task for a new alert or dispute
// (review.go).
//
// The person's home station sends reminders, also offline. One that is over an hour late is dropped, since it could make
// somebody take a dose twice.
package medicationlist
