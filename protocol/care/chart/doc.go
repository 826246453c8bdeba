// Package chart is what a patient's record says and how pages show it: the patient summary, the facts that safety
// checks read, the medication list, the formulary's types, visit notes and the banner. Services add to it with
// care.StatementAdapter and with the contributions here. It imports only the engine.
//
//	summary_*, statement       reading and writing the summary, which internal/summary computes
//	facts*, pregnancy, skintest  the input of safety checks
//	medication*, dosage*, herb   medicines, orders and what a patient takes
//	encounter*                 the part of a visit's note that every service may read
//	banner                     the line above every staff page about one person
//	contribution_*             what services add to the chart, the summary's page and prescribing
package chart
