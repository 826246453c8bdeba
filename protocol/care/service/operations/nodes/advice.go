package nodes

import "xiangyi/protocol/care"

// Counsel is what an operator should do next in an upgrade of the nodes.
type Counsel string

// The counsels.
const (
	Begin    Counsel = "begin"    // all run the same program: whoever brings a new one begins with this node
	Upgrade  Counsel = "upgrade"  // this node runs an older program than another
	WaitFor  Counsel = "wait-for" // this node does not answer: nothing else may be stopped
	CatchUp  Counsel = "catch-up" // this node is not level yet
	Settle   Counsel = "settle"   // this node joins or leaves: one change at a time
	TooFew   Counsel = "too-few"  // with any node stopped the county stands still
	WhoLeads Counsel = "who-leads"
)

// Advise says which node comes next, and whether it is safe to stop it now. The one that
// leads comes last, so that the others elect a new one only once.
func Advise(all []Node) (Counsel, care.ID) {
	var votes, older []*Node
	newest, leads := "", care.ID("")
	for i := range all {
		n := &all[i]
		switch {
		case n.Moving():
			return Settle, n.Name
		case !n.Counts():
			continue
		case n.Silent:
			return WaitFor, n.Name
		case n.Why == WhyBehind:
			return CatchUp, n.Name
		}
		votes, newest = append(votes, n), max(newest, n.Program)
		if n.Leads {
			leads = n.Name
		}
	}
	switch {
	case leads == "":
		return WhoLeads, ""
	case Spare(len(votes), 1) < 0:
		return TooFew, leads
	}
	for _, n := range votes {
		if n.Program != newest {
			older = append(older, n)
		}
	}
	counsel := Upgrade
	if len(older) == 0 {
		counsel, older = Begin, votes
	}
	for _, n := range older {
		if !n.Leads {
			return counsel, n.Name
		}
	}
	return counsel, older[0].Name
}
