// Package fleet is the service of the stations' programs: which releases there are,
// which rollout brings one to which stations in which wave, and what each station
// runs. An approval starts a rollout and the county opens its waves. Each station works
// out from the same records what it should run, and says how far it came. The package
// does not know how a program is fetched, installed or started.
//
// It also assesses the health of stations and nodes (health*.go). Reports stay in the nodes' memory; only a failure and
// its end reach the ledger, as a task.
package fleet
