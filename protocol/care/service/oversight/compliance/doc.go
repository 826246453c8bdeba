// Package compliance is the service of the yearly audit (PIPL 54): one file with what an auditor asks of a span of
// time, out of what every service tells, signed by the county; and the reminder when the next audit is due.
package compliance
