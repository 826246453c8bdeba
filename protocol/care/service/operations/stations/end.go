package stations

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Ending is the input of stations.revoke and stations.retire.
type Ending struct {
	Site   protocol.Site `json:"site"`
	Reason string        `json:"reason"`
}

// Check implements care.Checked.
func (in Ending) Check() error {
	if !in.Site.Valid() {
		return errSite()
	}
	if len([]rune(in.Reason)) < 2 {
		return protocol.Refuse("reason-missing", "请写明原因").OnField("reason")
	}
	return nil
}

// revoke shuts a site's machine out at once: it was stolen, or answers to somebody else.
// What it holds in custody stays with it until the cut-off; a supervisor can take it by
// force.
func revoke() care.Action {
	return care.Do(step(actRevoke, "停止机器的连接", care.Operator), func(d *care.Deed, in Ending) error {
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		if isShutOut(&a) {
			return protocol.Refuse("done-already", "这个站点的连接已经停止").Offer("/stations")
		}
		if err := setRevoked(d, &a, true); err != nil {
			return err
		}
		shutOut(&a)
		a.Reason, a.Code = in.Reason, care.OpenCode{}
		return write(d, &a)
	})
}

// retire closes a site for good. Its records stay; what it holds goes back (a reaction
// of each service that lends), and it follows nothing any more. Its machine may still
// hand in what the county does not have.
func retire() care.Action {
	return care.Do(step(Retire, "停用站点", care.Operator), func(d *care.Deed, in Ending) error {
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		if a.Standing == care.Retired {
			return protocol.Refuse("done-already", "这个站点已经停用").Offer("/stations")
		}
		a.Shut = a.Standing == care.Revoked
		a.Standing, a.Reason, a.Code = care.Retired, in.Reason, care.OpenCode{}
		return write(d, &a)
	})
}

// clearMost is how many scopes end in one Change.
const clearMost = protocol.MaxWrites - 1

// AtSite is the input of stations.clear and stations.revoke-again.
type AtSite struct {
	Site protocol.Site `json:"site"`
}

// clearFollows ends what a retired site follows, some at a time.
func clearFollows() care.Action {
	return care.Do(step("stations.clear", "停用的站点不再接收记录", care.System), func(d *care.Deed, in AtSite) error {
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		if a.Standing != care.Retired {
			return protocol.Refuse("not-retired", "这个站点没有停用")
		}
		open, err := follows(d, in.Site)
		if err != nil {
			return err
		}
		for _, f := range open[:min(len(open), clearMost)] {
			f.Value.Ended = true
			if err := care.Put(d, care.FollowKind, f.Ref.ID, &f.Value); err != nil {
				return err
			}
		}
		if len(open) > clearMost {
			return nil
		}
		a.Cleared = true
		return write(d, &a)
	})
}

func follows(r protocol.Reader, site protocol.Site) ([]care.Found[care.Follow], error) {
	all, err := care.All(r, care.FollowKind, protocol.FollowsBySite.Where(string(site)))
	return slices.DeleteFunc(all, func(f care.Found[care.Follow]) bool { return f.Value.Ended }), err
}

// chores finds retired sites that still follow something.
func chores(r protocol.Reader) (out []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	found, err := care.All(r, care.AdmissionKind, care.AdmissionsByStanding.Where(string(care.Retired)))
	for _, f := range found {
		if f.Value.Cleared {
			continue
		}
		in, err := protocol.Encode(AtSite{f.Value.Site})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("stations"), Name: "stations.clear", Input: in})
	}
	return out, err
}
