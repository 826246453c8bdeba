// Package county is a county on one machine: three nodes, two stations, a hospital, and in each station two
// instruments, two printers, a card reader and a telephone line, all on loopback. It chooses their addresses, mints
// their certificates and secrets, writes their configurations, and pulls their power. Nodes and stations are operating
// system processes. So are the simulators, unless Options.Simulate runs them in the caller's.
//
// The demo, the scripted runs, tests and benchmarks all start their programs with it. Package cell builds a county of
// bare nodes from the same parts: Process, and the packages pki and loopback. Of the product's pages it knows only the
// staff sign-in.
//
// Everything lies under one directory, which a new county wipes:
//
//	plan.json      where everything listens, and who can sign in; kept with --keep, so that addresses stay
//	bin/           the programs
//	trust/         the authority, certificates, secrets, and the stations' keystores
//	memory/        what the stations' hosts hold in memory while they have power
//	<name>.json    the configuration of a process
//	<name>/        its data
//	logs/<name>.log
//
// A process never outlives the county: it is stopped at Close, and on Linux the kernel kills it when the county's own
// process ends in any other way.
package county
