package privacy

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// Leaving is the input of privacy.leave.
type Leaving struct {
	Person care.ID `json:"person"`
	Sure   bool    `json:"sure"`
}

// Subject implements care.Subjected.
func (in Leaving) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Leaving) Check() error {
	if !in.Sure {
		return protocol.Refuse("not-sure", "请先勾选“我知道了，要注销”").OnField("sure")
	}
	return nil
}

// leave closes somebody's account at once. What care wrote down stays as long as the law
// wants it, and is used for nothing else; the page says so, with the year.
func (k kept) leave() care.Action {
	return care.Do(care.Action{
		Name: "privacy.leave", Title: "注销账户", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForRights, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Leaving) error {
		if err := care.NeedStrongSignIn(d.Actor); err != nil { // stopAll would be refused halfway
			return err
		}
		if _, _, err := care.Read(d, care.ResidentKind, in.Person); err != nil {
			return notHere(err)
		}
		until, err := k.until(d, in.Person)
		if err != nil {
			return err
		}
		return write(d, d.NewID(), &datarequest.Request{Person: in.Person, About: datarequest.Leave, Site: d.Site(), Asked: d.Now(), By: d.Actor.ID, Due: d.Now(),
			State: datarequest.Granted, Kept: until.Year(), Answered: d.Now(), Answerer: d.Actor.ID})
	})
}

func notHere(err error) error {
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Refuse("not-here", "本站没有找到这份资料，请让村医帮忙查找").Offer("/privacy/mine")
	}
	return err
}

// stopAll ends what rests on somebody's word, in the name of who closed the account:
// every session and consent, the password, and the telephone number.
func stopAll() care.Reaction {
	return care.Reaction{Name: "leave", Place: care.Everywhere, On: []protocol.ActionName{"privacy.leave"}, Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		if c.Site != r.Site() {
			return nil, nil // where it was said, it is done
		}
		var out []care.Request
		request := func(name protocol.ActionName, in map[string]any) error {
			in["person"] = c.Subject
			raw, err := protocol.Encode(in)
			out = append(out, care.Request{Actor: c.Actor, Name: name, Input: raw})
			return err
		}
		err := errors.Join(request("identity.contact", map[string]any{"phone": ""}), request("identity.drop-pin", map[string]any{}))
		for _, p := range []care.ConsentPurpose{care.ConsentFinger, care.ConsentFace, care.ConsentNotice, care.ConsentHealth, care.ConsentBasic} {
			err = errors.Join(err, request("identity.withdraw", map[string]any{"purpose": p}))
		}
		return out, errors.Join(err, request("identity.revoke-phones", map[string]any{}))
	}}
}

// keepClosed removes the contact details again when a merge with a concurrent edit has brought them back.
func keepClosed() care.Reaction {
	do := func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		for _, w := range c.Writes {
			if w.Ref.Kind != care.KindResident {
				continue
			}
			p, err := care.ReadOrNone(r, care.ResidentKind, w.Ref.ID)
			if err != nil {
				return nil, err
			}
			closed, err := closure(r, w.Ref.ID)
			if err != nil {
				return nil, err
			}
			if closed.Cause != "" && p.Phone+p.Address != "" {
				in, err := protocol.Encode(map[string]any{"person": w.Ref.ID, "phone": ""})
				return []care.Request{{Actor: care.Machine("privacy"), Name: "identity.contact", Input: in}}, err
			}
		}
		return nil, nil
	}
	merges := []protocol.ActionName{"conflict.resolve", "conflict.decide"}
	return care.Reaction{Name: "leave-merged", Place: care.InCounty, On: merges, Do: do}
}
