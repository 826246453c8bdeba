package delivery

import (
	"maps"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Join is the action by which the node that leads says with which far sides its configuration joins the county.
const Join protocol.ActionName = "delivery.join"

// KindJoined is the kind of that one record.
const KindJoined protocol.Kind = "joined"

var joinedRef = protocol.Ref{Kind: KindJoined, ID: "county"}

// Joined is the input of delivery.join, and what is kept of it.
type Joined struct {
	To []care.ID `json:"to"`
	// Titles names the regional platforms. One that is no longer joined stays, for its receipts and disclosures.
	Titles map[care.ID]string `json:"titles,omitempty"`
	// Documents names the classes of documents (parts.DocumentClass) that each system is sent.
	Documents map[care.ID][]string `json:"documents,omitempty"`
	Rest      protocol.Rest        `json:",unknown"`
}

var JoinedKind = care.Declare[Joined](KindJoined, protocol.ClassInternal, protocol.RetainOperational, care.Kind{})

func join() care.Action {
	return care.Do(care.Action{
		Name: Join, Title: "登记接通的外部系统", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Joined) error {
		was, err := care.ReadOrNone(d, JoinedKind, joinedRef.ID)
		if err != nil {
			return err
		}
		titles := map[care.ID]string{}
		maps.Copy(titles, was.Titles)
		maps.Copy(titles, in.Titles)
		in.Titles = titles
		sameSystems := slices.Equal(was.To, in.To) && maps.Equal(was.Titles, titles)
		if sameSystems && maps.EqualFunc(was.Documents, in.Documents, slices.Equal) {
			return nil
		}
		return care.Put(d, JoinedKind, joinedRef.ID, &in)
	})
}

// systems lists the external systems whose deliveries are shown.
func systems(r protocol.Reader) ([]system, error) {
	j, err := care.ReadOrNone(r, JoinedKind, joinedRef.ID)
	return j.systems(), err
}

func (j *Joined) systems() []system {
	all := slices.DeleteFunc(slices.Clone(farSides), func(s system) bool { return j.Titles[s.name] != "" })
	for _, name := range sorting.Sorted(maps.Keys(j.Titles)) {
		all = append(all, system{name, j.Titles[name]})
	}
	return all
}

// partners are those far sides.
func partners(r protocol.Reader) (out []care.Partner, err error) {
	now, err := care.ReadOrNone(r, JoinedKind, joinedRef.ID)
	for _, far := range now.systems() {
		if slices.Contains(now.To, far.name) {
			out = append(out, care.Partner{Name: far.name, Title: far.title})
		}
	}
	return out, err
}
