package identity

import (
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

// Subject implements care.Subjected.
func (in Death) Subject() protocol.ID { return in.Person }

func recordDeath() care.Action {
	return care.Do(care.Action{
		Name: "identity.death", Title: "登记死亡", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Death) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		day, err := normal.Day(in.Date)
		if err != nil || day < p.KnownBirth() || day > d.Now().In(care.Zone).Format(time.DateOnly) {
			return protocol.Refuse("death-date", "死亡日期应在出生日期和今天之间，例如 2026-03-09").OnField("date")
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
		return setDied(d, in.Person, "")
	})
}

func setDied(d *care.Deed, person care.ID, day string) error {
	return updateLinked(d, person, func(p *care.Person) { p.Died, p.DeathNoted = day, stampAfter(d, p.DeathNoted) })
}

func deathForm() care.View {
	view := care.View{Name: "identity.death-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity}
	return factForm(view, func(l *care.Look, person care.ID, _ *care.Person, f *Form) error {
		dead, err := care.Deceased(l, person)
		if dead {
			f.Action, f.Submit.Label = "/do/identity.retract-death", "撤销死亡登记"
			f.Note = &screen.Notice{Kind: screen.Info, Text: "撤销后恢复通知和提醒。已取消的预约不会恢复，需要重新预约。"}
			return nil
		}
		f.Action, f.Submit.Label = "/do/identity.death", "登记死亡"
		f.Note = &screen.Notice{Kind: screen.Warn, Text: "请核对姓名。登记后停止通知和提醒，不能再预约和开处方；未就诊的预约在联网后取消。登记有误可以撤销。"}
		f.Fields = []screen.Field{{Name: "date", Label: "死亡日期", Type: "date", Width: 12}}
		return err
	})
}
