package vitalsigns

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// ruleChestPain is the red flag for chest pain or tightness.
const ruleChestPain = "RF02"

// reportChestPain raises a second alarm after a critical reading, so it rings even if a doctor has taken the first.
// Like any report of a danger sign it needs no consent.
var reportChestPain = care.Do(care.Action{
	Name: "exam.report-chest-pain", Title: "测量后报告胸痛", Roles: care.Roles(care.Resident),
	Purpose: care.ForCare, Errand: care.ErrandConsult, Lane: protocol.Urgent, Always: true, RedFlag: ruleChestPain,
}, func(d *care.Deed, in observationInput) error {
	o, _, err := findRef(d, homeKind.Ref(in.Observation))
	if _, missing := protocol.AsRefusal(err); missing {
		o, _, err = find(d, in.Observation)
	}
	if err != nil {
		return err
	}
	if err := d.Own(o.Person); err != nil {
		return err
	}
	task := care.AlarmAbout(o.Person, "测量值危急，居民又报告胸痛或胸闷，请马上查看患者。")
	task.Subject = care.SignOf(ruleChestPain)
	if sign := criticalSign(&o); sign != "" {
		task.Subject += " · " + sign
	}
	return task.RaiseAlarm(d, d.NewID(), ruleChestPain, task.Subject)
})

// chestPainButton reports it and leads to the first aid.
func chestPainButton(observation care.ID) screen.Button {
	return screen.Button{
		Label:  "胸口痛或胸口闷",
		Icon:   "heart-pulse",
		Look:   screen.Danger,
		Action: "/do/" + string(reportChestPain.Name),
		Fields: []screen.Hidden{
			{Name: "observation", Value: string(observation)},
			{Name: "next", Value: "/appointment/emergency/" + ruleChestPain},
		},
	}
}
