// Package safety checks a prescription against the statutory limits and the patient's facts, and words the alerts. The
// clinical rules are the medicine service's.
package safety
