package privacy_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/care/service/records/report"
)

func TestWhatLeftIsListedWithWhomWhenAndWhy(t *testing.T) {
	w, _, who := village(t)
	_, err := w.County().Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}, func(tx protocol.Tx) error {
		about := protocol.Ref{Kind: "appointment", ID: "a1"}
		for id, state := range map[care.ID]care.DeliveryState{"taken": care.DeliveryAcknowledged, "refused": care.DeliveryParked} {
			d := care.Delivery{To: "hospital", About: about, State: state, At: tx.Now()}
			if _, err := care.Write(tx, care.DeliveryKind, protocol.Draft{Ref: protocol.Ref{Kind: care.KindDelivery, ID: id}, Subject: who.ID}, &d); err != nil {
				return err
			}
		}
		p := report.Print{Report: "r1", Person: who.ID, Medium: report.AsFile, State: report.PrintDone, Asked: tx.Now(), By: doctor.ID}
		if err := care.Put(tx, report.PrintKind, "r1.v01.1", &p); err != nil {
			return err
		}
		o := care.Outside{Person: who.ID, County: "east", Title: "示例东县", Place: "示例卫生站", Why: "头晕", Leave: "card", At: tx.Now(), Count: 3}
		return care.Put(tx, care.OutsideKind, "east.1", &o)
	})
	if err != nil {
		t.Fatal(err)
	}
	today := w.Now().In(care.Zone).Format(time.DateOnly)
	list := privacy.Handing{On: today, To: "示范保险公司", What: "参保人名单", Why: "核对参保", Ground: care.ByDuty}
	w.County().Refused("people-missing", supervisor, "privacy.hand-over", list)
	list.People = 120
	w.County().Do(supervisor, "privacy.hand-over", list)
	rows := caretest.Show[privacy.SharesPage](w.County(), supervisor, "privacy.shares", nil).Table.Rows
	if len(rows) != 4 {
		t.Fatalf("%d shares are listed, want what the hospital took, the file, another county's doctor and the list", len(rows))
	}
	for _, r := range rows {
		for i, c := range r.Cells[:6] {
			if c.Text == "" && !(i == 3 && r.Cells[4].Text == "120") {
				t.Errorf("column %d of %+v is empty", i, r.Cells)
			}
		}
	}
	if old := caretest.Show[privacy.SharesPage](w.County(), supervisor, "privacy.shares", map[string]any{"month": "2029-12"}); len(old.Table.Rows) != 0 {
		t.Errorf("%+v left the month before", old.Table.Rows)
	}
}
