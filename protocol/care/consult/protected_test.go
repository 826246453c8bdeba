package consult_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestRecordPaneLeavesOutProtectedMedicines(t *testing.T) {
	f := setUp(t)
	source := protocol.Ref{Kind: "prescription", ID: "rx1"}
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForOperations}
	_, err := f.county.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		draft := protocol.Draft{Ref: source, Subject: patient.ID, Class: protocol.ClassSensitive}
		_, err := care.Write(tx, draft, form{"person": patient.ID, "at": tx.Now(), "diagnosis": "精神分裂症"})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	taking := care.Taking{Person: patient.ID, Name: "氯雷他定片", Until: "2199-12-31"}
	f.county.Seed(care.TakingRef("t1"), patient.ID, &taking)
	taking.Name, taking.Because = "利培酮片", source
	f.county.Seed(care.TakingRef("t2"), patient.ID, &taking)
	id := f.pay(f.ask(form{"text": "膝盖疼"}))
	if got := fmt.Sprint(*f.page(f.county, doctor, id).Record); strings.Contains(got, "利培酮") || !strings.Contains(got, "氯雷他定") {
		t.Errorf("the pane says %s", got)
	}
}
