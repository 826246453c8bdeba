package care

import (
	"fmt"
	"slices"

	"xiangyi/protocol/seal"
)

// AccessDigest sums up what a program lets whom do and see: each action and view with its
// place, roles, purpose, consent and assurance, the exceptions, and the data ledger. Two programs that
// differ in one cell of the tables differ in it.
func AccessDigest(roster []Service) string {
	var rows []string
	row := func(verb string, name any, rest ...any) { rows = append(rows, fmt.Sprintln(verb, name, rest)) }
	for _, s := range roster {
		for _, a := range s.Actions {
			row("do", a.Name, a.Place, a.Roles, a.Purpose, a.Consent, a.Assured, a.Errand)
		}
		for _, v := range s.Views {
			row("show", v.Name, v.Place, v.Roles, v.Purpose, v.Consent, v.Assured, v.Errand, v.Reads, v.Personal, v.Unseen)
		}
	}
	for _, x := range Exceptions() {
		row("except", x.Name, x.Waives, x.Roles, x.Kinds, x.For)
	}
	slices.Sort(rows)
	return seal.Sum([]byte(fmt.Sprint(rows)), []byte(fieldsText())).String()
}
