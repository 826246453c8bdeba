package visiting_test

import (
	"net/url"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// misregistered has the host station register another patient under the resident's number. before runs until the sync.
func misregistered(t *testing.T, before func(w *villages)) *villages {
	w := newVillages(t)
	w.host.Cut()
	w.registerAs(w.host, hostDoctor, "麦样例")
	before(w)
	w.host.Restore()
	w.sync()
	return w
}

var chartEntries = map[protocol.ActionName]string{
	"record.write":         "complaint=头晕&illness=两天&allergies=磺胺&findings=神清&plan=休息&diagnosis=原发性高血压",
	"record.state-allergy": "allergen=磺胺",
	"report.transcribe":    "potassium.value=6.9&potassium.unit=mmol/L",
	"taking.note":          "name=华法林&dose=2.5&unit=mg&often=qd",
	"exam.enter":           "systolic=128&diastolic=80&technique=own-device",
	"followup.enrol":       "condition=hypertension",
}

// enter gives the code of the refusal, if any.
func (w *villages) enter(name protocol.ActionName, fields string) protocol.Code {
	w.t.Helper()
	values, err := url.ParseQuery(fields + "&person=" + string(w.person))
	w.must(err)
	if name == "report.transcribe" {
		values.Set("day", w.Now().In(care.Zone).Format("2006-01-02"))
	}
	action, _ := w.host.Engine.Action(name)
	input, err := action.FromForm(values)
	w.must(err)
	_, err = w.host.Try(hostDoctor, name, input)
	if no, refused := protocol.AsRefusal(err); refused {
		return no.Code
	}
	w.must(err)
	return ""
}

func TestAPatientRegisteredUnderAStrangersNumberStaysOutOfHerChart(t *testing.T) {
	w := misregistered(t, func(*villages) {})
	for name, fields := range chartEntries {
		if code := w.enter(name, fields); code != "other-name" {
			t.Errorf("%s answers %q", name, code)
		}
	}
	refusal := w.host.Refused("other-name", hostDoctor, "record.state-allergy", form{"person": w.person, "allergen": "磺胺"})
	if len(refusal.Args) != 2 || refusal.Args[0] != "麦样例" || refusal.Args[1] != card.Name {
		t.Errorf("the refusal names %v", refusal.Args)
	}
	w.host.ShowRefused("other-name", hostDoctor, "visit.new", form{"person": w.person})
	w.write(w.home, ownDoctor, "")

	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "复诊", "agreed": true})
	w.sync()
	for name, fields := range chartEntries {
		if code := w.enter(name, fields); code != "" {
			t.Errorf("after a lookup, %s answers %q", name, code)
		}
	}
}

func TestAStrangersNumberStopsNoAlarmWithdrawalOrEmergency(t *testing.T) {
	var note care.ID
	w := misregistered(t, func(w *villages) { note = w.write(w.host, hostDoctor, "") })
	w.submit(w.host, hostDoctor, "correction.withdraw", "kind=visit-note&reason=duplicate&id="+string(note))
	if code := w.enter("exam.enter", "systolic=230&diastolic=130&technique=own-device"); code != "" {
		t.Errorf("a critical reading is refused with %q", code)
	}
	w.host.Do(hostDoctor, "identity.break-glass", form{"person": w.person, "why": "unconscious", "words": "昏迷，无家属"})
	if code := w.enter("record.write", chartEntries["record.write"]); code != "" {
		t.Errorf("in an emergency, a note is refused with %q", code)
	}
}
