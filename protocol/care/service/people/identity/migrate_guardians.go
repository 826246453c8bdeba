package identity

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// earlierGuardians makes the check of endMisnamedGuardianships for registrations from before it. It ends nothing: either
// name may have been the wrong one, and the relation has been in use since.
var earlierGuardians = care.UpgradePass{
	Name: "identity.misnamed-guardians",
	Effect: "The guardian or proxy of these residents was entered with an identity number that was registered under another " +
		"name. Nothing is ended: the resident's station gets a task to check the documents.",
	Pending: pendingGuardians,
}

// guardianCheck is the input of identity.check-guardian. Target and Revision name the guardian's registration.
type guardianCheck struct {
	Target   protocol.Ref `json:"target"`
	Revision string       `json:"revision"`
	Ward     care.ID      `json:"ward"`
}

func pendingGuardians(r protocol.Reader) (out []care.UpgradeItem, _ error) {
	for rec, err := range care.Every(r, care.ResidentsByRecent.Unopened()) {
		if err != nil {
			return nil, fmt.Errorf("list residents: %w", err)
		}
		history, err := care.IdentityHistory(r, rec.Ref)
		if err != nil {
			return nil, err
		}
		for i := range history {
			items, err := uncheckedWards(r, &history[i])
			if err != nil {
				return nil, err
			}
			out = append(out, items...)
		}
	}
	return out, nil
}

func uncheckedWards(r protocol.Reader, v *care.IdentityRevision) (out []care.UpgradeItem, _ error) {
	secondRegistration := len(v.Parents) == 0 && v.Before != nil
	if !secondRegistration || v.Screened {
		return nil, nil
	}
	holder, typed, err := decodeBoth[care.Person](v)
	if err != nil {
		return nil, err
	}
	if typed.SeenOnCard() || name(typed.Name) == name(holder.Name) {
		return nil, nil
	}
	found, err := relationsRestingOn(r, v)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		ward := f.Value.Ward
		asked, err := care.Exists(r, care.TaskKind.Ref(guardianTaskID(v, ward)))
		if err != nil {
			return nil, err
		}
		if !asked {
			in := guardianCheck{v.Ref, v.Rev.String(), ward}
			out = append(out, care.UpgradeItem{
				About:   care.ResidentKind.Ref(ward),
				Note:    fmt.Sprintf("entered at %s on %s", v.Site, dayOf(care.DateOf(&v.Head))),
				Request: request(care.Machine("identity"), "identity.check-guardian", &in, ""),
			})
		}
	}
	return out, nil
}

func checkGuardian() care.Action {
	return care.Do(countyAction("identity.check-guardian", "核对监护人"), func(d *care.Deed, in guardianCheck) error {
		v, err := revisionOf(d, in.Target, in.Revision)
		if err != nil {
			return err
		}
		ward, err := care.PersonOf(d, in.Ward)
		if err != nil {
			return err
		}
		const words = "监护人或代办人的身份证号曾登记在另一个姓名下。请核对证件；不是同一人的，请结束关系后重新登记"
		return askAboutGuardian(d, &v, in.Ward, ward.Home, words)
	})
}
