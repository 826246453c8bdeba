package example

import (
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	kindImmunization protocol.Kind = "immunization"

	maxVaccine = 40 // characters
)

// Immunization is one dose that was given.
type Immunization struct {
	Person   care.ID       `json:"person"`
	Vaccine  string        `json:"vaccine"`
	Doctor   care.ID       `json:"doctor"`
	At       time.Time     `json:"at"`
	Observed time.Time     `json:"observed,omitzero"` // when the resident was seen to be well afterwards
	Rest     protocol.Rest `json:",unknown"`          // keeps unknown fields through a rewrite
}

var (
	immunizationKind = care.Declare[Immunization](kindImmunization, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	immunizationsByPerson = immunizationKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

type recordInput struct {
	care.AboutPerson        // tells the engine whose consent to check
	Vaccine          string `json:"vaccine"`
}

// Check runs before the action reads or writes anything.
func (in recordInput) Check() error {
	if n := utf8.RuneCountInString(strings.TrimSpace(in.Vaccine)); n == 0 || n > maxVaccine {
		return protocol.Refuse("bad-vaccine", "请填写疫苗名称，最多 %d 字", maxVaccine).OnField("vaccine")
	}
	return nil
}

func recordAction() care.Action {
	return care.Do(care.Action{
		Name:    "example.record",
		Title:   "登记接种",
		Roles:   care.Roles(care.Doctor),
		Purpose: care.ForCare,
		Consent: care.ConsentHealth,
		Lane:    protocol.Clinical,
	}, record)
}

func record(d *care.Deed, in recordInput) error {
	ref := immunizationKind.Ref(d.NewID())
	dose := Immunization{Person: in.Person, Vaccine: strings.TrimSpace(in.Vaccine), Doctor: d.Actor.ID, At: d.Now()}
	if err := care.Put(d, immunizationKind, ref.ID, &dose); err != nil {
		return err
	}
	task := care.Task{About: ref, Person: in.Person, Site: d.Site(), Words: "请在留观结束后记录", Path: chartPath + string(in.Person)}
	if err := observationTask.Open(d, ref.ID+".observation", task); err != nil {
		return err
	}
	// A neighbour may read an SMS, so the text names no vaccine. It is the generic one of sms/templates.txt.
	return care.Notify(d, care.Notice{
		Person: in.Person,
		About:  ref,
		Reason: "recorded",
		Text:   "您有一条新的通知，请到村卫生站的自助机看“我的通知”，或者问村医。",
		Path:   minePath,
	})
}
