package consult_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

func TestRecordPaneLeavesOutProtectedMedicines(t *testing.T) {
	f := setUp(t)
	source := protocol.Ref{Kind: "prescription", ID: "rx1"}
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations}
	_, err := f.county.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		draft := protocol.Draft{Ref: source, Subject: patient.ID, Class: protocol.ClassSensitive}
		_, err := care.Write(tx, care.As[form](draft.Ref.Kind), draft, &form{"person": patient.ID, "at": tx.Now(), "diagnosis": "精神分裂症"})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	taking := chart.MedicationStatement{Person: patient.ID, Name: "氯雷他定片", Until: "2199-12-31"}
	f.county.Seed(chart.MedicationStatementKind.Ref("t1"), patient.ID, &taking)
	taking.Name, taking.Because = "利培酮片", source
	f.county.Seed(chart.MedicationStatementKind.Ref("t2"), patient.ID, &taking)
	id := f.pay(f.ask(form{"text": "膝盖疼"}))
	if got := fmt.Sprint(*f.page(f.county, doctor, id).Record); strings.Contains(got, "利培酮") || !strings.Contains(got, "氯雷他定") {
		t.Errorf("the pane says %s", got)
	}
}

func TestAProtectedMessageRaisesAnAlarmThatOffersItsOpening(t *testing.T) {
	f := setUp(t)
	id := f.ask(form{"text": "我有艾滋病，现在胸口痛，喘不上气"})
	if p := f.page(f.station, patient, id); !p.Emergency {
		t.Fatalf("no alarm: %+v", p)
	}
	alarm := func() (page string, offered bool) {
		r := care.Request{Actor: villageDoctor, Name: "consult.alarm", Input: fmt.Appendf(nil, `{"case":%q}`, id)}
		err := chart.ShowWhile(t.Context(), f.station.Engine, r, func(body any, head *chart.Banner) {
			page, offered = fmt.Sprintf("%+v", body), head.Withheld
		})
		if err != nil {
			t.Fatal(err)
		}
		return page, offered
	}
	if page, offered := alarm(); !strings.Contains(page, "Open:true") || strings.Contains(page, "艾滋") || !offered {
		t.Errorf("opening offered %v on %s", offered, page)
	}
	f.do(f.station, villageDoctor, "privacy.open-special", form{"person": patient.ID, "why": "处理急症提示"})
	if page, _ := alarm(); !strings.Contains(page, "艾滋病") {
		t.Errorf("opened, it says %s", page)
	}
}
