package triage_test

import (
	"path"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screening"
)

func (v *village) whoIsIll() string {
	return caretest.Show[screen.Address](v.Site, anna, "triage.address", nil).WhoIsIll
}

func TestAnEmergencyFollowsALateAnswerToWhoIsIll(t *testing.T) {
	for _, choice := range []string{"", screening.ChoiceOther, screening.ChoiceRefiled} {
		v := newVillage(t)
		started := v.Do(anna, "triage.describe", in{"text": "我爸胸痛，出冷汗"})
		if started.Asks != "" || !v.task().Now {
			t.Fatal("the alarm waits for a question")
		}
		id, other, value := care.ID(path.Base(v.whoIsIll())), choice != "", "no"
		if other {
			value = "yes"
		}
		if p := v.screening(id).Prompt; p == nil || p.Question != screening.WhoQuestion {
			t.Fatalf("the emergency page leads to %+v", p)
		}
		v.Refused("red-flag", anna, "triage.confirm", in{"id": id, "question": "signs", "value": "no"})
		v.Do(anna, "triage.confirm", in{"id": id, "question": "who", "value": value, "choice": choice})
		if v.whoIsIll() != "" || v.page(started.About.ID).Flag != "RF02" || v.onTimeline(started.About) == other {
			t.Errorf("%q: still asked, no emergency any more, or in the wrong chart", choice)
		}
		v.Look(func(r protocol.Reader) error {
			open, err := care.OpenAlarms(r, anna.ID)
			if err != nil {
				return err
			}
			alarms, err := care.All(r, care.AlarmKind, care.AlarmsByPerson.For(anna.ID))
			told := slices.ContainsFunc(alarms, func(a care.Found[care.Alarm]) bool { return strings.Contains(a.Value.Text, "不是本人") })
			if len(open) != 1 || told != other {
				t.Errorf("%q: %d open alarms, saying %+v", choice, len(open), alarms)
			}
			return err
		})
		v.sync()
		if _, err := v.world.County().Try(anna, "appointment.book", v.booking()); (err == nil) != other {
			t.Errorf("%q: booking gives %v", choice, err)
		}
	}
}

func TestARelativesEmergencyDoesNotReleaseTheAskersOwnHold(t *testing.T) {
	v := newVillage(t)
	v.describe("我爸胸痛，出冷汗")
	fathers := path.Base(v.whoIsIll())
	v.describe("胸痛，出汗")
	v.Do(anna, "triage.confirm", in{"id": fathers, "question": "who", "value": "yes", "choice": screening.ChoiceOther})
	v.sync()
	v.world.County().Refused("red-flag", anna, "appointment.book", v.booking())
}
