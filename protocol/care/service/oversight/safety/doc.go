// Package safety is the service of what went wrong and what might: leaks of personal data,
// medical adverse events, complaints, findings of assessments, drills of the emergency plans,
// and the weekly look at all of it. Each has steps, who does them, and until when.
//
// The times of the steps are in courses.go with where they come from. What is overdue opens a
// task for whoever answers for it.
package safety
