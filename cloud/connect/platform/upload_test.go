package platform_test

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect/internal/exampletest"
	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/hip"
)

var operator = caretest.Staff("o1", care.Operator)

func TestEveryMessageMatchesItsExample(t *testing.T) {
	inBubble(t, "three platforms", func(f fixture) {
		var province, city, basic region.Platform
		f.join("province", &province, platform.Mapping{Standard: platform.WST790})
		f.join("", &basic, basicMapping)
		f.join("city", &city, platform.Mapping{Standard: platform.WST846,
			Codes:    map[string]map[string]string{"staff_identity": {"d01": "990101195003071028"}},
			Defaults: hip.Defaults{Occupation: "90 其他", Contact: "8 其他", Insurance: "99 其他"}})
		for _, e := range []licensing.Entry{
			{Holder: licensing.Holder{Of: "organisation", ID: "c1"}, Sort: care.Licence, Subjects: "03", Until: "2031-12-31"},
			{Holder: licensing.Holder{Of: "staff", ID: "d01"}, Sort: care.Registration, Organisation: "c1"},
		} {
			e.Number, e.From = "L-1", "2025-01-01"
			f.Do(caretest.Staff("q01", care.Supervisor), "dossier.add", e)
		}
		synctest.Wait()
		f.license() // an update of the clinician
		f.Seed(care.ResidentKind.Ref("p2"), "p2", resident(""))
		synctest.Wait() // two patients have no order
		main := resident("13800000000")
		if splittest.Active() { // the examples' IDs count Changes, so p2 serves as the linked record
			main.Document = care.Document{}
		}
		f.put(care.KindResident, "p1", main)
		f.put(care.KindSame, "p2", &care.Same{Person: "p1", Other: "p2", On: true, At: visitTime})
		f.note("n1", "p1", "多喝水")
		f.prescribe()
		for _, c := range []diagnosticreport.Category{diagnosticreport.Lab, diagnosticreport.Imaging, diagnosticreport.Exam} {
			f.report(c, diagnosticreport.Preliminary)
			f.report(c, diagnosticreport.Final)
		}
		f.consultation()
		f.refer(referral.Sent, referral.Accepted, referral.Returned)
		f.followUp("")
		f.followUp("录错了人")
		f.report(diagnosticreport.Lab, diagnosticreport.Cancelled)
		f.put(prescription.KindStop, "rx1", &prescription.Stop{Person: "p1", At: visitTime, Why: "剂量有误"})
		f.note("n1", "p1", "三天后复诊")

		const all = "C0002 C0004 C0007 C0006 HSDC00.01 C0045 HSDC00.05 +HSDC00.05 HSDB04.01 HSDB04.02 " +
			"-HSDB04.01 -HSDB04.02 -C0007 -C0004 +C0002"
		f.expect(&province, "p1", all)
		f.expect(&city, "p1", all)
		f.expect(&basic, "p1", "C0002 +C0002")
		examples := map[string][]byte{}
		for _, m := range slices.Concat(province.Filed(), city.Filed()) {
			if examples[m.Service] = m.Body; m.Type != "" && m.Replaces == "" {
				examples[m.Type] = m.Document
			} else if m.Type == "C0004" {
				examples["C0004-withdrawal"] = m.Document
			}
		}
		if len(examples) != 23 {
			f.t.Errorf("%d kinds of messages and documents, want 23", len(examples))
		}
		for name, body := range examples {
			if sentBeforeLink := name == "PatientInfoUpdate" || name == "PersonFeed"; sentBeforeLink && splittest.Active() {
				continue
			}
			exampletest.Check(f.t, name, body)
		}
		main.Phone = "13800000001"
		f.put(care.KindResident, "p1", main)
		update := string(city.Filed()[len(city.Filed())-1].Body)
		if !strings.Contains(update, main.Phone) || !strings.Contains(update, resident("").Document.Number) {
			f.t.Errorf("an update after the merge loses the identity: %s", update)
		}
	})
}

func TestFaultForOnePatientHoldsUpNobodyElse(t *testing.T) {
	for i, fault := range []region.Fault{region.Down, region.Slow, region.Wrong, region.Repetitive, region.Lossy, region.Refusing} {
		inBubble(t, string(fault), func(f fixture) {
			standards := []string{platform.WST790, platform.WST846}
			faulty, healthy := &region.Platform{Delay: time.Minute}, &region.Platform{}
			f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{Titles: map[care.ID]string{"platform.a": "市平台"}})
			f.join("a", faulty, platform.Mapping{Standard: standards[i%2], Send: []string{"note"}})
			f.join("b", healthy, platform.Mapping{Standard: standards[1-i%2]})
			faulty.Set(fault, "p1")
			f.Seed(care.ResidentKind.Ref("p2"), "p2", resident(""))
			synctest.Wait() // two patients have no order
			f.note("n1", "p1", "休息")
			f.note("n2", "p2", "休息")
			f.expect(healthy, "p1", "C0002")
			time.Sleep(31 * time.Second)
			f.expect(faulty, "p2", "C0002")
			time.Sleep(time.Hour)
			faulty.Set(region.None, "")
			for _, row := range caretest.Show[delivery.OpenPage](f.Site, operator, "delivery.open", struct{}{}).Table.Rows {
				if c := row.Cells; c[1].Text != "市平台" || c[4].Text == "" || len(c[6].Buttons) == 0 {
					f.t.Fatalf("staff see %+v", c)
				}
				f.Do(operator, delivery.Retry, delivery.Which{ID: care.ID(row.Cells[6].Buttons[0].Fields[0].Value)})
			}
			synctest.Wait()
			f.note("n1", "p1", "复诊")
			f.expect(faulty, "p1", "C0002 +C0002")
		})
	}
}

func TestReplacementsFollowWhatThePlatformHolds(t *testing.T) {
	inBubble(t, "refused originals", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		p.Set(region.Refusing, "")
		f.note("n1", "p1", "休息")
		f.prescribe()
		p.Set(region.None, "")
		f.note("n1", "p1", "复诊")
		f.put(prescription.KindStop, "rx1", &prescription.Stop{Person: "p1", At: visitTime})
		for _, d := range append(f.receipts(chart.KindVisitNote, "n1"), f.receipts(medicationrequest.KindReview, "rx1")...) {
			if rev, _ := protocol.ParseRev(d.Source); d.State == care.DeliveryParked {
				f.Do(operator, delivery.Retry, delivery.Which{ID: care.DeliveryRef(d.To, rev).ID})
			}
		}
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0002")
	})
}

func TestProtectedNoteStaysInTheCounty(t *testing.T) {
	inBubble(t, "syphilis beside a cold", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		for code, diagnosis := range map[string]string{"A53.9": "梅毒", "J06.9": "感冒"} {
			author := care.Actor{ID: "d01", Role: care.CountyDoctor, Assurance: 2}
			f.StateReason(author, "p1")
			note := f.Do(author, "record.write", record.Written{Person: "p1",
				Words: record.Words{Complaint: "不适", Illness: "三天", Allergies: "无", Findings: "咽红", Diagnosis: diagnosis, Code: code, Plan: "复诊"}})
			f.sign(note.About.ID)
		}
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0002")
	})
}

func TestCorrectionBesideAProtectionStaysInTheCounty(t *testing.T) {
	inBubble(t, "two heads", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		f.note("n1", "p1", "休息")
		order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
		for _, class := range []protocol.Class{protocol.ClassSensitive, protocol.ClassHealth} {
			_, err := f.Model.Do(f.t.Context(), order, func(tx protocol.Tx) error {
				history, err := tx.History(chart.VisitNoteKind.Ref("n1"))
				if err != nil {
					return err
				}
				first := history[0]
				value := bytes.ReplaceAll(first.Value, []byte("休息"), []byte("复诊"))
				_, err = tx.Put(protocol.Draft{Ref: first.Ref, Value: value, Class: class, Parents: []protocol.Rev{first.Rev}})
				return err
			})
			if err != nil {
				f.t.Fatal(err)
			}
		}
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0002 -C0002")
	})
}

func TestMappingSettings(t *testing.T) {
	inBubble(t, "no repeat, codes, duplicate", func(f fixture) {
		var p region.Platform
		f.license()
		f.Seed(care.StaffDossier("d02"), "", &care.Dossier{Papers: []care.Paper{{Sort: care.Registration, From: "2012-01-01"}}})
		f.join("a", &p, platform.Mapping{Standard: platform.WST846, NoRepeat: true, NoLineage: true, Duplicate: "已存在",
			Codes: map[string]map[string]string{"diagnosis": {"J06.9": "J06.900"}, "staff": {"d02": "d01"}}})
		f.Seed(care.StaffKind.Ref("d02"), "", &care.StaffMember{Name: "曾内科", Roles: []care.Role{care.CountyDoctor}})
		f.note("n1", "p1", "休息")
		p.Set(region.Lossy, "")
		f.note("n1", "p1", "复诊")
		time.Sleep(time.Minute)
		last := p.Filed()[len(p.Filed())-4:] // the last is a query that it does not understand
		if last[0].Service != "ProviderInfoUpdate" || !bytes.Contains(last[1].Document, []byte("J06.900")) ||
			last[2].Copies != 1 || last[2].Replaces != "" || !strings.Contains(fmt.Sprint(f.receipts(chart.KindVisitNote, "n1")), "in-doubt") {
			f.t.Errorf("filed %s, %d copies; receipts %v", last[0].Service, last[2].Copies, f.receipts(chart.KindVisitNote, "n1"))
		}
	})
	inBubble(t, "own template", func(f fixture) {
		var p region.Platform
		f.put(care.KindResident, "p1", &care.Person{Name: `石"<`})
		f.join("a", &p, platform.Mapping{Standard: platform.WST790, Send: []string{"person"},
			Services: map[string]platform.Service{"PersonFeed": {Template: `<Jm xm="{{.Name}}" gx="{{.Update}}"/>`}}})
		if got := p.Filed(); len(got) != 2 || string(got[1].Body) != `<Jm xm="石&#34;&lt;" gx="true"/>` {
			f.t.Errorf("filed %+v", got)
		}
	})
}

func TestCheckNamesTheMistake(t *testing.T) {
	for want, m := range map[string]platform.Mapping{
		"standard":    {Standard: "xds"},
		"notes":       {Send: []string{"notes"}},
		"icd":         {Codes: map[string]map[string]string{"icd": nil}},
		"version":     {SOAP: hip.Binding{Version: "2"}},
		"XML name":    {SOAP: hip.Binding{Operation: "a b"}},
		"PatientFeed": {Services: map[string]platform.Service{"PatientFeed": {}}},
		"Nmae":        {Services: map[string]platform.Service{"PersonFeed": {Template: "<a>{{.Nmae}}</a>"}}},
		"well-formed": {Services: map[string]platform.Service{"PersonFeed": {Template: "<a>"}}},
		"url":         {Services: map[string]platform.Service{"PersonFeed": {URL: "host/path"}}},
	} {
		m.Standard = cmp.Or(m.Standard, platform.WST790)
		err := platform.Config{URL: "http://127.0.0.1/", Sender: "a", Receiver: "b", Mapping: &m}.Check()
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

func TestCorrectedIDNumberReplacesDocuments(t *testing.T) {
	inBubble(t, "a phone number, then an ID number", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		f.put(care.KindResident, "p1", resident("13800138000"))
		f.note("n1", "p1", "休息")
		who := resident("13900139000")
		edit := func(want string) {
			f.put(care.KindResident, "p1", who)
			time.Sleep(time.Minute)
			f.expect(&p, "p1", want)
		}
		edit("C0002")
		who.Document.Number = "990101198001010010"
		edit("C0002 +C0002")
		if last := p.Filed()[len(p.Filed())-1]; !bytes.Contains(last.Document, []byte(who.Document.Number)) {
			f.t.Errorf("the last message is %s", last.Service)
		}
		who.Phone = "13700137000"
		edit("C0002 +C0002")
	})
}

func TestCorrectedNameReplacesDocuments(t *testing.T) {
	inBubble(t, "a name, then a phone number", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		who := resident("13800138000")
		f.put(care.KindResident, "p1", who)
		f.note("n1", "p1", "休息")
		edit := func(want string) {
			f.put(care.KindResident, "p1", who)
			time.Sleep(time.Minute)
			f.expect(&p, "p1", want)
		}
		edit("C0002")
		who.Name = "更示例"
		edit("C0002 +C0002")
		if last := p.Filed()[len(p.Filed())-1]; !bytes.Contains(last.Document, []byte(who.Name)) {
			f.t.Errorf("the last message is %s", last.Service)
		}
		who.Phone = "13700137000"
		edit("C0002 +C0002")
	})
}
