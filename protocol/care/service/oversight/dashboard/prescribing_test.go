package dashboard_test

import (
	"fmt"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/table"
)

// prescribe writes a visit, if it is new, and a signed prescription. A line is "medicine route".
func (f *fixture) prescribe(visit, id care.ID, lines ...string) {
	var written []object
	for _, l := range lines {
		name, route, _ := strings.Cut(l, " ")
		written = append(written, object{"medicine": fmt.Sprint("m", len(written)), "name": name, "route": route})
	}
	f.put(chart.KindVisitNote, visit, object{"person": "p1", "at": f.Now()})
	f.sign(visit)
	f.issue(visit, id, written)
}

func (f *fixture) sign(note care.ID) {
	f.put("signature", "of-"+note, object{"record": chart.VisitNoteKind.Ref(note).String(), "at": f.Now()})
}

func (f *fixture) issue(visit, id care.ID, written []object) {
	f.put(chart.KindPrescription, id, object{"person": "p1", "note": visit, "at": f.Now(), "lines": written})
	var signed string
	f.station.Look(func(r protocol.Reader) error {
		rec, err := r.Get(chart.PrescriptionKind.Ref(id))
		signed = rec.Head().String()
		return err
	})
	f.put(medicationrequest.KindReview, id, object{"person": "p1", "state": "sent", "revision": signed, "at": f.Now()})
}

func (f *fixture) ordinaryVisits() {
	f.prescribe("drip", "a", "0.9%氯化钠注射液 404", "注射用头孢曲松钠 404", "地塞米松磷酸钠注射液 404")
	f.prescribe("drip", "b", "阿莫西林胶囊 1")
	f.prescribe("skin", "c", "复方醋酸地塞米松乳膏 612", "左氧氟沙星滴眼液 607")
	f.prescribe("gout", "d", "醋酸泼尼松片 1")
	f.put(chart.KindVisitNote, "advice", object{"person": "p1", "at": f.Now()})
	f.sign("advice")
	f.put(billing.KindSale, "s", object{"at": f.Now(), "takings": object{"cash": 10010}})
}

func TestPrescribingIndicators(t *testing.T) {
	f := setUp(t)
	f.ordinaryVisits()
	f.expect(f.overview("", "").Prescribing, "全县合计 4 25% 25% 25% 50% 1.75 25.03", "East 4 25%", "West 无数据 无数据")

	f.put(prescription.KindStop, "a", object{"at": f.Now()})
	f.expect(f.overview("", "v01").Prescribing, "East 4 25% 0% 0% 25% 1.33")

	gout := protocol.Ref{Kind: chart.KindVisitNote, ID: "gout"}
	f.station.Seed(care.RetractionRef(gout), "p1", &care.Retraction{About: gout})
	f.expect(f.overview("", "v01").Prescribing, "East 3 33.3% 0% 0% 0% 1.5")

	f.prescribe("shot", "e", "维生素B12注射液 403")
	f.expect(f.overview("", "v01").Prescribing, "East 4 25% 25% 0% 0%")

	sheets, err := table.Read(caretest.Show[care.File](f.county, supervisor, "dashboard.export", nil).Data)
	for _, want := range []string{"抗菌药物使用率", "WHO/DAP/93.1", "含网上问诊", "当月最后记录"} {
		if !strings.Contains(fmt.Sprint(sheets), want) {
			t.Errorf("no %q in %v, %v", want, sheets, err)
		}
	}
}

func TestASkinTestRecountsThePatientsOtherVisits(t *testing.T) {
	f := setUp(t)
	tested := []object{{"medicine": "m0", "name": "注射用青霉素钠", "route": "404", "test": "before"}}
	for _, visit := range []care.ID{"first", "second"} {
		f.put(chart.KindVisitNote, visit, object{"person": "p1", "at": f.Now()})
		f.sign(visit)
		f.issue(visit, "of-"+visit, tested)
	}
	f.expect(f.overview("", "v01").Prescribing, "East 2 100% 100%")

	test := protocol.Ref{Kind: chart.KindSkinTest, ID: "t"}
	f.station.Seed(test, "p1", &chart.SkinTest{
		Person: "p1", Prescription: "of-second", Medicine: "m0", Result: chart.SkinPositive, At: f.Now(),
	})
	f.expect(f.overview("", "v01").Prescribing, "East 2 0% 0%")

	f.station.Seed(care.RetractionRef(test), "p1", &care.Retraction{About: test})
	f.expect(f.overview("", "v01").Prescribing, "East 2 100% 100%")
}

func TestTheCountysCostPerVisitLeavesOutOnlineVisits(t *testing.T) {
	f := setUp(t)
	f.ordinaryVisits()
	f.put(chart.KindVisitNote, "online", object{"person": "p1", "at": f.Now(), "site": protocol.County})
	f.sign("online")
	f.expect(f.overview("", "").Prescribing, "全县合计 5 20% 20% 20% 40% 1.75 25.03", "县中心与手机端 1 0% 0% 0% 0% 无数据 无数据")
}

func TestAVisitCountsOnceAndOnlyWhenSignedOrPrescribed(t *testing.T) {
	f := setUp(t)
	expect := func(row string) {
		t.Helper()
		f.expect(f.overview("", "v01").Prescribing, row)
	}
	amoxicillin := []object{{"medicine": "m0", "name": "阿莫西林胶囊", "route": "1"}}
	for _, note := range []care.ID{"first", "other", "unsigned"} {
		f.put(chart.KindVisitNote, note, object{"person": "p1", "at": f.Now()})
	}
	f.sign("first")
	expect("East 1 0%")
	f.sign("other")
	expect("East 2 0%")

	f.put(chart.KindVisitNote, "adopted", object{"person": "p1", "at": f.Now(), "continues": "first"})
	f.sign("adopted")
	f.issue("adopted", "a", amoxicillin)
	expect("East 2 50%")
	first := chart.VisitNoteKind.Ref("first")
	f.station.Seed(care.RetractionRef(first), "p1", &care.Retraction{About: first})
	expect("East 2 50%") // the continuation now stands for the visit

	f.issue("unsigned", "b", amoxicillin)
	expect("East 3 66.7%")
}

func TestPrescribingCoversWhatAnEarlierReleaseCounted(t *testing.T) {
	f := setUp(t)
	f.ordinaryVisits()
	f.Settle()
	released := dashboard.Aggregator{Store: f.county.Model, Sources: serviceregistry.DashboardSources()}
	if err := released.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	if rows := caretest.Show[dashboard.Overview](f.county, supervisor, "dashboard.overview", nil).Prescribing.Rows; rows != nil {
		t.Errorf("rates before any prescription was read: %v", rows)
	}
	f.expect(f.overview("", "").Prescribing, "East 4 25% 25% 25% 50% 1.75 25.03")
}

func TestAMalformedPrescriptionDoesNotStopTheCount(t *testing.T) {
	f := setUp(t)
	f.ordinaryVisits()
	f.Settle()
	aggregator := serviceregistry.DashboardAggregator(f.county.Model)
	read := aggregator.Prescribing.Of
	aggregator.Prescribing.Of = func(r protocol.Reader, changed protocol.Ref) (dashboard.Prescribed, error) {
		if changed == chart.PrescriptionKind.Ref("a") {
			return dashboard.Prescribed{}, protocol.Decode(protocol.Value(`{"note":7}`), new(chart.Prescription))
		}
		return read(r, changed)
	}
	if err := aggregator.CatchUp(t.Context()); err != nil {
		t.Fatal(err)
	}
	p := f.overview("", "")
	if f.expect(p.Prescribing, "East 4 25%"); p.Unreadable != 1 {
		t.Errorf("%d records are shown as unreadable", p.Unreadable)
	}
}
