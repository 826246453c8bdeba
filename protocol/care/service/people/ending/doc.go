// Package ending carries a death, a move out of the county, a closed account and a departure of staff to every open
// commitment that the services declare (care.Commitments). It also records moves out of the county.
//
// Only the county settles, since it alone holds all of a person's records. It compares each commitment with the
// endings that stand now, so the order in which they arrive does not matter. A Step records the outcome.
package ending
