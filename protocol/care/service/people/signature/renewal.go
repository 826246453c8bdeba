package signature

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// noticeDays is how long before a certificate ends its holder is told: the next one takes a way to the county, to be seen.
const noticeDays = 45

// passed reports whether a certificate has ended by itself.
func (k *Key) passed(now time.Time) bool {
	return k.State == Good && !now.Before(k.Until)
}

func (k *Key) ending(now time.Time) bool {
	return k.State == Good && !now.AddDate(0, 0, noticeDays).Before(k.Until)
}

// remind opens one task for each certificate that is about to end.
func remind() care.Action {
	return care.Do(act("signature.remind", "提醒签名证书快到期", care.InCounty, care.System), func(d *care.Deed, in Named) error {
		k, _, err := care.Read(d, KeyKind, in.Key)
		if err != nil {
			return err
		}
		if !k.ending(d.Now()) {
			return protocol.Refuse("done-already", "已经有了")
		}
		s, _, err := care.Read(d, care.StaffKind, k.Holder)
		if err != nil {
			return err
		}
		role := care.Doctor
		if i := slices.IndexFunc(s.Roles, func(r care.Role) bool { return slices.Contains(care.Signers, r) }); i >= 0 {
			role = s.Roles[i]
		}
		scopes, err := workplaces(d, k.Holder)
		if err != nil {
			return err
		}
		t := care.Task{Reason: "signing", For: role, Site: d.Site(), About: KeyKind.Ref(in.Key), Path: "/signature/mine",
			Words: fmt.Sprintf("%s的签名证书到 %s 为止，到期后不能签名。请本人在“电子签名”里重新申请，再找安全管理员当面核准", s.Name, k.Until.In(care.Zone).Format(time.DateOnly))}
		t.Staff, t.Due = k.Holder, k.Until
		return t.Open(d, taskOf(in.Key), scopes...)
	})
}

func taskOf(key care.ID) care.ID { return "signing-" + key }

// renewals lists whom to remind.
func renewals(r protocol.Reader) (due []care.Request, err error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	// Nobody's certificate ends earlier than this after they asked for it.
	found, err := care.All(r, KeyKind, KeysByState.Where(string(Good)).Before(r.Now().AddDate(-keyYears, 0, noticeDays+1)))
	for _, k := range found {
		told, failed := care.Exists(r, care.TaskKind.Ref(taskOf(k.Ref.ID)))
		if failed != nil {
			return nil, failed
		}
		if !told && k.Value.ending(r.Now()) && err == nil {
			due, err = requests(due, "signature.remind", &Named{k.Ref.ID})
		}
	}
	return due, err
}
