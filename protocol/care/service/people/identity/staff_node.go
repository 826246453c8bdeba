package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const actJoinNode protocol.ActionName = "identity.join-node"

// withNodeSignIn sends the credentials of a township's staff to the node that it gets after they were enrolled.
func withNodeSignIn(s care.Service) care.Service {
	s.Actions = append(s.Actions, care.Do(care.Action{
		Name: actJoinNode, Title: "账号下发到卫生院主机", Roles: care.Roles(care.System),
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, joinNode))
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:   string(actJoinNode),
		Place:  care.InCounty,
		On:     []protocol.ActionName{"catalogue.organisation"},
		Unread: true,
		Do:     staffOfNode,
	})
	return s
}

func staffOfNode(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	employer, err := care.ReadOrNone(r, care.OrganisationKind, c.About().ID)
	if !employer.IsTownship() || employer.Site == "" {
		return nil, err
	}
	staff, err := everybodyAtWork(r)
	for _, s := range staff {
		if s.Value.Organisation == c.About().ID && s.Value.Login != "" {
			out = append(out, request(care.Machine("identity"), actJoinNode, &locumInput{Doctor: s.Ref.ID, Site: employer.Site}, ""))
		}
	}
	return out, err
}

// joinNode writes the staff record first and unchanged: by that the signature service knows whose key to send.
func joinNode(d *care.Deed, in locumInput) error {
	member, err := other(d, in.Doctor)
	if err != nil {
		return err
	}
	if err := care.Put(d, care.StaffKind, in.Doctor, &member); err != nil {
		return err
	}
	return rescopeCredential(d, &care.Locum{Doctor: in.Doctor, Site: in.Site})
}
