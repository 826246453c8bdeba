// Package compliance is the service of the yearly audit (PIPL 54): one file with what an auditor asks of a span of
// time, out of what every service tells, signed by the county; the reminder when the next audit is due; and the checklist.
// A test of the whole tree holds the checklist's rows.txt against the tests and papers that it names.
package compliance
