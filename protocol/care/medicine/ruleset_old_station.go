package medicine

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const actTellOldStation protocol.ActionName = "medicine.tell-old-station"

type station struct {
	Organisation care.ID `json:"organisation"`
}

// afterApproval warns every station once the county's rules differ from the built-in ones, since a released station
// does not apply them. Each station takes its own Change, because one holds only protocol.MaxWrites records.
func afterApproval(r protocol.Reader, _ protocol.Change) (out []care.Request, err error) {
	s, err := ruleSetInForce(r)
	if err != nil || len(s.Rules)+len(s.Labels) == 0 {
		return nil, err
	}
	q := protocol.Query{Kind: care.KindOrganisation, Index: "all", Limit: care.MostAccount}
	places, err := care.Collect[care.Organisation](r, q)
	if err != nil {
		return nil, err
	}
	for _, place := range places {
		if place.Value.Site == "" {
			continue
		}
		input, err := protocol.Encode(station{place.Ref.ID})
		if err != nil {
			return nil, err
		}
		out = append(out, care.Request{Actor: care.Machine("medicine"), Name: actTellOldStation, Input: input})
	}
	return out, nil
}

func tellOldStation() care.Action {
	action := ruleAction(actTellOldStation, "提醒旧版程序的卫生站")
	action.Roles = care.Roles(care.System)
	return care.Do(action, func(d *care.Deed, in station) error {
		ref := care.OrganisationRef(in.Organisation)
		place, _, err := care.Read[care.Organisation](d, ref)
		if err != nil {
			return err
		}
		return care.TellOldStation(d, "county-rules", care.Task{
			Site: place.Site, About: ref, Path: "/medicine",
			Words: "本站程序较旧，开方时不会按本县修改的用药规则和说明书禁忌提醒。请向县药师要一份规则表，并联系运维升级",
		})
	})
}
