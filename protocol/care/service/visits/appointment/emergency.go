package appointment

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Emergency is what a person should do now about one red flag. Texts are zh-CN
// keys with English in the words. They follow commonly taught first aid, and
// are not clinician-reviewed.
type Emergency struct {
	Flag     string
	Title    string
	Do       []string
	Call     string // the number to ring, in words
	Reviewed string // date of the last edit
}

// PageTitle says what it may be.
func (e Emergency) PageTitle() string { return e.Title }

func emergencyOf(flag string) Emergency {
	aid, _ := screen.FirstAidFor(flag)
	return Emergency{Flag: flag, Title: aid.Title, Do: aid.Steps, Call: "马上拨打 120，或请村医帮忙拨打", Reviewed: "2026-12-27"}
}

// EmergencyInput names a red flag.
type EmergencyInput struct {
	Flag string `json:"flag"`
}

// emergency is open to everybody: nobody signs in first when it hurts.
var emergency = care.Show(care.View{
	Name: "appointment.emergency", Roles: everyone, Purpose: care.ForCare,
}, func(_ *care.Look, in EmergencyInput) (Emergency, error) {
	if len(in.Flag) > 8 {
		return Emergency{}, protocol.Refuse("no-flag", "没有这个急救提示").Offer("/")
	}
	return emergencyOf(in.Flag), nil
})
