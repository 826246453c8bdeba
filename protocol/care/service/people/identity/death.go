package identity

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/normal"
)

// Death is the input of identity.death.
type Death struct {
	Person care.ID `json:"person"`
	Date   string  `json:"date" form:"day"`
}

type checkedDeath struct {
	Death
	Checked bool `json:"checked,omitzero"` // the doctor saw that there is a later sign of life
}

// Subject implements care.Subjected.
func (in Death) Subject() protocol.ID { return in.Person }

func recordDeath() care.Action {
	return care.Do(care.Action{
		Name: "identity.death", Title: "登记死亡", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in checkedDeath) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		day, err := normal.Day(in.Date)
		if err != nil || day < p.KnownBirth() || day > d.Now().In(care.Zone).Format(time.DateOnly) {
			return protocol.Refuse("death-date", "死亡日期应在出生日期和今天之间，例如 2026-03-09").OnField("date")
		}
		if err := in.askIfSeenLater(d, day); err != nil {
			return err
		}
		if err := setDied(d, in.Person, day); err != nil {
			return err
		}
		return endSessions(d, in.Person)
	})
}

func retractDeath() care.Action {
	return care.Do(care.Action{
		Name: "identity.retract-death", Title: "撤销死亡登记", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in care.AboutPerson) error {
		dead, err := care.Deceased(d, in.Person)
		if err != nil {
			return err
		}
		if !dead {
			return protocol.Refuse("not-deceased", "这位居民没有死亡登记")
		}
		return undoDeath(d, in.Person)
	})
}

// askIfSeenLater refuses a date before the last sign of life, until the doctor confirms it.
func (in checkedDeath) askIfSeenLater(d *care.Deed, day string) error {
	question, at, err := care.LastSignOfLife(d, in.Person)
	if err != nil || in.Checked || at.IsZero() || dayOf(at) <= day {
		return err
	}
	return protocol.Refuse("seen-later", question, dayOf(at)).OnField("checked")
}

// refuseDeceased keeps a dead person's PIN, finger, face and phone accounts from signing in. The doctor
// can still act for them.
func refuseDeceased(r protocol.Reader, s *care.SignIn) error {
	dead, err := care.Deceased(r, s.Holder)
	if dead && s.By == "" {
		return askTheDoctor()
	}
	return err
}

// setDied writes the date to the record that was open, or corrects it where it stands. Linked records read it from there.
func setDied(d *care.Deed, person care.ID, day string) error {
	records, err := care.StoredRecords(d, person)
	dead := slices.ContainsFunc(records, isDead)
	for i := 0; i < len(records) && err == nil; i++ {
		if f := &records[i]; isDead(*f) || !dead && f.Ref.ID == person {
			err = writeDeath(d, f, day)
		}
	}
	return err
}

func undoDeath(d *care.Deed, person care.ID) error { return setDied(d, person, "") }

func writeDeath(d *care.Deed, f *care.Found[care.Person], day string) error {
	if f.Conflicted() {
		return conflictOpen()
	}
	f.Value.Died, f.Value.DeathNoted = day, stampAfter(d, f.Value.DeathNoted)
	return putStored(d, f.Ref.ID, &f.Value)
}

func deathForm() care.View {
	view := care.View{Name: "identity.death-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity}
	return factForm(endingsTab, view, func(l *care.Look, person care.ID, _ *care.Person, f *Form) error {
		dead, err := care.Deceased(l, person)
		if dead {
			f.Action, f.Submit.Label = "/do/identity.retract-death", "撤销死亡登记"
			f.Note = &screen.Notice{Kind: screen.Info, Text: "撤销后恢复通知和提醒。已取消的预约不会恢复，需要重新预约。"}
			return nil
		}
		f.Action, f.Submit.Label = "/do/identity.death", "登记死亡"
		f.Note = &screen.Notice{Kind: screen.Warn, Text: "请核对姓名。登记后停止通知和提醒，不能再预约和开处方；未就诊的预约在联网后取消。登记有误可以撤销。"}
		f.Fields = []screen.Field{{Name: "date", Label: "死亡日期", Type: "date", Width: 12}}
		f.Choices = []screen.Choices{{Name: "checked", Legend: "死亡日期之后还有就诊或随访记录时", Many: true, Options: []screen.Option{
			{Value: "true", Label: "我核对过，姓名和日期无误"},
		}}}
		return err
	})
}
