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
	eachAccessRow(roster, func(_, row string) { rows = append(rows, row) })
	slices.Sort(rows)
	return seal.Sum([]byte(fmt.Sprint(rows)), []byte(fieldsText())).String()
}

// AccessEntries tells two programs' tables apart row by row. It gives a short digest for each "do ACTION", "show VIEW",
// "except EXCEPTION" and "fields SERVICE".
func AccessEntries(roster []Service) map[string]string {
	entries := map[string]string{}
	add := func(name, row string) { entries[name] = seal.Sum([]byte(entries[name]), []byte(row)).String()[:12] }
	eachAccessRow(roster, add)
	for _, p := range registry.policies {
		if p.Fields != "" {
			add("fields "+p.Service, p.Fields)
		}
	}
	return entries
}

func eachAccessRow(roster []Service, f func(name, row string)) {
	row := func(verb string, name any, rest ...any) {
		f(fmt.Sprint(verb, " ", name), fmt.Sprintln(verb, name, rest))
	}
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
}
