package demo

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
)

// WithSigningPasswords is the roster of a simulation. It signs with passwords that are hashed already, since hashing
// one at each use would triple the time. No host may serve it.
func WithSigningPasswords(passwords map[care.ID]signature.Password) []care.Service {
	all := slices.Clone(serviceregistry.Services())
	for i, s := range all {
		if n := slices.IndexFunc(s.Actions, func(a care.Action) bool { return a.Name == signature.Sign }); n >= 0 {
			all[i].Actions = slices.Clone(s.Actions)
			all[i].Actions[n] = signature.SignWithPasswords(all, passwords)
		}
	}
	return all
}
