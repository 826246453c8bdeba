package delivery

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// Refile queues the retraction of a document that went out under a wrong ID number, and a copy under the right identity.
const Refile protocol.ActionName = "delivery.refile"

func findMisfiled() care.Reaction {
	return care.Reaction{
		Name:   "delivery.misfiled",
		Kinds:  []protocol.Kind{care.KindResident, care.KindSame, care.KindDelivery},
		Place:  care.InCounty,
		Unread: true,
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			ids, err := care.SentToRecheck(r, &c, care.KindDelivery)
			if err != nil {
				return nil, err
			}
			for _, id := range ids {
				wrong, err := needsRefiling(r, id)
				if err != nil {
					return nil, err
				}
				if !wrong {
					continue
				}
				input, err := protocol.Encode(Which{id})
				if err != nil {
					return nil, err
				}
				key := "refile:" + seal.Sum([]byte(id)).String()[:32] // the default key would shift as this list shrinks
				out = append(out, care.Request{Actor: care.Machine("delivery"), Name: Refile, Input: input, Key: key})
			}
			return out, nil
		},
	}
}

// isRefiled reports whether a recipient, or a delivery's ID, is the hospital's, which files by ID number. A platform
// files by our patient ID, and gets a replacement instead; see Comparison.WrongNumber.
func isRefiled(name string) bool { return strings.HasPrefix(name, string(care.HospitalRecords)) }

// needsRefiling leaves a delivery that is under way until its outcome is written.
func needsRefiling(r protocol.Reader, id care.ID) (bool, error) {
	if !isRefiled(string(id)) {
		return false, nil
	}
	sent, rec, err := care.Read(r, care.DeliveryKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	held := sent.State == care.DeliveryAcknowledged || sent.State == care.DeliveryInDoubt
	if !held || sent.Misfiled {
		return false, nil
	}
	wrong, err := sent.SentAs.Mistaken(r, rec.Head().Subject)
	return wrong != nil, err
}

func refile() care.Action {
	return care.Do(care.Action{
		Name: Refile, Title: "按更正后的身份重发", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Which) error {
		sent, rec, err := care.Read(d, care.DeliveryKind, in.ID)
		if err != nil {
			return err
		}
		if sent.Misfiled {
			return nil
		}
		sent.Misfiled = true
		if sent.State == care.DeliveryInDoubt {
			sent.State = Overtaken
		}
		rev, err := care.Write(d, care.DeliveryKind, protocol.Draft{Ref: rec.Ref}, &sent)
		if err != nil {
			return err
		}
		// Each is numbered by the write before it, since the hospital takes a document number only once.
		for _, next := range []care.Delivery{{Retracts: sent.Source}, {Resends: sent.Content()}} {
			next.To, next.About, next.Source = sent.To, sent.About, rev.String()
			next.State, next.At = care.DeliveryPending, d.Now()
			draft := protocol.Draft{Ref: care.DeliveryRef(sent.To, rev), Subject: rec.Head().Subject}
			if rev, err = care.Write(d, care.DeliveryKind, draft, &next); err != nil {
				return err
			}
		}
		return nil
	})
}
