package privacy

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Baseline records the access tables that a county is founded with, so that only a later change raises an alarm.
func Baseline(roster []care.Service) care.Request {
	digest := care.AccessDigest(roster)
	in, _ := protocol.Encode(Digest{Digest: digest}) // a string always encodes
	return care.Request{Actor: care.Machine("setup"), Name: "privacy.baseline", Input: in, Key: "baseline:" + digest[:24]}
}

func recordBaseline() care.Action {
	return care.Do(care.Action{
		Name: "privacy.baseline", Title: "登记初始权限表", Roles: []care.Role{care.System}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Digest) error {
		t, err := care.ReadOrNone(d, TablesKind, tablesRef.ID)
		if err != nil || len(t.Approved) > 0 { // any later table needs the security officer
			return err
		}
		return t.approve(d, in.Digest)
	})
}

// recheckTables withdraws the alarm of a station that started before the approval had reached it.
func recheckTables() care.Reaction {
	return care.Reaction{
		Name: "privacy.recheck-tables", Place: care.InCounty, On: []protocol.ActionName{"privacy.tables"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			t, err := care.ReadOrNone(r, TablesKind, tablesRef.ID)
			if err != nil {
				return nil, err
			}
			for _, w := range c.Writes {
				if w.Ref.Kind != care.KindTask {
					continue
				}
				task, err := care.ReadOrNone(r, care.TaskKind, w.Ref.ID)
				if err != nil {
					return nil, err
				}
				if digest := string(task.About.ID); task.State == "open" && t.has(digest) {
					in, _ := protocol.Encode(Digest{Digest: digest}) // a string always encodes
					out = append(out, care.Request{Actor: care.Machine("privacy"), Name: "privacy.tables", Input: in})
				}
			}
			return out, nil
		},
	}
}
