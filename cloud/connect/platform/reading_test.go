package platform_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect/internal/exampletest"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/record"
)

var (
	visitDocuments = platform.Mapping{Standard: platform.WST790, Send: []string{"note", "prescription"}}
	reviewRef      = protocol.Ref{Kind: medicationrequest.KindReview, ID: "rx1"}

	penicillin = chart.PrescriptionLine{Name: "注射用青霉素钠", Strength: "80万单位", Unit: "万单位", Test: "before", Packs: 6, PerPack: 1,
		Piece: "支", Fen: 100, Dosage: chart.Dosage{Medicine: "pen", Dose: "80", Often: "bid", Route: "403", Days: 3}}
	paracetamol = chart.PrescriptionLine{Name: "对乙酰氨基酚片", Strength: "0.5g", Unit: "g", Packs: 2, PerPack: 6, Piece: "片", Fen: 300,
		Dosage: chart.Dosage{Medicine: "par", Dose: "0.5", Often: "tid", Route: "1", Days: 4}}
	poria = chart.PrescriptionLine{Name: "茯苓", Strength: "饮片", Unit: "g", Herb: true, Packs: 60, Fen: 5,
		Dosage: chart.Dosage{Medicine: "poria", Dose: "12", Often: "qd", Route: "1", Days: 5}}
)

func (f fixture) order(lines ...chart.PrescriptionLine) {
	for _, l := range lines {
		f.Seed(chart.MedicineKind.Ref(l.Medicine), "", &chart.Medicine{Form: "01"})
	}
	f.put(chart.KindPrescription, "rx1", &chart.Prescription{Person: "p1", By: "d01", Note: "n1", At: visitTime,
		Diagnosis: "急性支气管炎；高血压", Code: "J20.9,I10", Lines: lines})
	f.review()
}

func (f fixture) skinTest(id care.ID, result string) {
	f.put(chart.KindSkinTest, id, &chart.SkinTest{Person: "p1", Prescription: "rx1", Medicine: "pen", Result: result, At: visitTime})
}

// dispenseAndReturn hands out the second of two lines, and takes two tablets back.
func (f fixture) dispenseAndReturn() {
	f.put(medicationdispense.KindHandout, "h1", &medicationdispense.Handout{Person: "p1", Prescription: "rx1", At: visitTime,
		Lines: []medicationdispense.Given{{Medicine: "pen"}, {Medicine: "par", Packs: 2}}})
	f.put(prescription.KindOffline, "rx1", &prescription.OfflineIssue{Handout: "h1"})
	sale := billing.Sale{Person: "p1", Prescription: "rx1", At: visitTime, Lines: []billing.BillLine{{Key: "h1.1", Quantity: 2}}}
	f.put(billing.KindSale, "h1", &sale)
	sale.Of, sale.Lines = "h1", []billing.BillLine{{Key: "h1.1", Pieces: 2}}
	f.put(billing.KindSale, billing.ReturnID("h1", 1), &sale)
}

func (f fixture) diagnose(text, code string) {
	f.put(chart.KindVisitNote, "n1", &chart.Note{Person: "p1", By: "d01", At: visitTime, NoteText: chart.NoteText{Diagnosis: text, Code: code}})
	f.sign("n1")
}

// label writes the note again under another class, as a correction or a release does.
func (f fixture) label(class protocol.Class, text, code string) {
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}
	_, err := f.Model.Do(f.t.Context(), order, func(tx protocol.Tx) error {
		note := chart.Note{Person: "p1", By: "d01", At: visitTime, NoteText: chart.NoteText{Diagnosis: text, Code: code}}
		_, err := care.Write(tx, chart.VisitNoteKind, protocol.Draft{Ref: chart.VisitNoteKind.Ref("n1"), Subject: "p1", Class: class}, &note)
		return err
	})
	if err != nil {
		f.t.Fatal(err)
	}
	synctest.Wait()
}

// holds checks the platform's newest document for some texts; "!" marks one that must be absent.
func (f fixture) holds(p *region.Platform, texts ...string) []byte {
	f.t.Helper()
	document := p.Filed()[len(p.Filed())-1].Document
	for _, text := range texts {
		if bare, absent := strings.CutPrefix(text, "!"); strings.Contains(string(document), bare) == absent {
			f.t.Errorf("want %s in %s", text, document)
		}
	}
	return document
}

func (f fixture) resendParked() {
	for _, d := range append(f.receipts(chart.KindVisitNote, "n1"), f.receipts(medicationrequest.KindReview, "rx1")...) {
		if rev, _ := protocol.ParseRev(d.Source); d.State == care.DeliveryParked {
			f.Do(operator, delivery.Retry, delivery.Which{ID: care.DeliveryRef(d.To, rev).ID})
		}
	}
	time.Sleep(time.Minute)
}

func TestPrescriptionFollowsItsLines(t *testing.T) {
	inBubble(t, "a stopped line and a return", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		f.order(penicillin, paracetamol)
		f.holds(&p, "<name>注射用青霉素钠", `displayName="急性支气管炎"`, `displayName="高血压"`, `value="12.00"`)
		f.skinTest("t1", chart.SkinNegative)
		f.expect(&p, "p1", "C0004")
		f.skinTest("t2", chart.SkinPositive)
		f.holds(&p, "!<name>注射用青霉素钠", "注射用青霉素钠：皮试阳性", "<name>对乙酰氨基酚片", `value="6.00"`)
		f.dispenseAndReturn()
		f.expect(&p, "p1", "C0004 +C0004 +C0004")
		exampletest.Check(f.t, "C0004-replacement", f.holds(&p, "退回 2 片，实发 10 片", `<versionNumber value="3"`))
		if filed := p.Filed(); filed[2].Replaces != filed[1].ID {
			f.t.Errorf("the third version replaces %s, want %s", filed[2].Replaces, filed[1].ID)
		}
		f.join("a", &p, visitDocuments) // a new leader reads the feed again
		f.expect(&p, "p1", "C0004 +C0004 +C0004")
	})
	inBubble(t, "a draft is cancelled", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		f.put(chart.KindPrescription, "rx1", &chart.Prescription{Person: "p1", By: "d01", Note: "n1", At: visitTime})
		f.put(prescription.KindStop, "rx1", &prescription.Stop{Person: "p1", By: "d01", At: visitTime})
		time.Sleep(time.Minute) // for all retries
		f.expect(&p, "p1", "")
		if receipts := f.receipts(prescription.KindStop, "rx1"); len(receipts) > 0 {
			f.t.Errorf("the operator sees %+v", receipts)
		}
	})
	inBubble(t, "the only line is stopped", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		f.order(penicillin)
		f.skinTest("t1", chart.SkinPositive)
		f.expect(&p, "p1", "C0004 -C0004")
	})
	inBubble(t, "stopped before it left", func(f fixture) {
		var p region.Platform
		f.order(penicillin, paracetamol)
		f.skinTest("t1", chart.SkinPositive)
		f.join("a", &p, visitDocuments)
		f.expect(&p, "p1", "C0004")
		f.holds(&p, "!<name>注射用青霉素钠")
	})
	inBubble(t, "a herb has its unit", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		f.order(poria)
		f.holds(&p, `value="60" unit="克"`, "× 60 克")
	})
}

func TestNoteFollowsItsDiagnoses(t *testing.T) {
	inBubble(t, "one is entered in error", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		f.diagnose("急性支气管炎；高血压", "J20.9,I10")
		f.holds(&p, `displayName="急性支气管炎"`, `displayName="高血压"`)
		doctor := care.Actor{ID: "d01", Role: care.CountyDoctor, Assurance: 2}
		f.StateReason(doctor, "p1")
		f.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &care.Consent{Person: "p1", Purpose: care.ConsentHealth, Given: true})
		for _, status := range []string{"resolved", "entered-in-error"} {
			f.Do(doctor, "record.mark-problem", map[string]string{"note": "n1", "diagnosis": "高血压", "status": status})
			synctest.Wait()
		}
		f.expect(&p, "p1", "C0002 +C0002")
		f.holds(&p, `code="J20.9"`, `!code="I10"`, "录入有误的诊断")
	})
}

func TestVisitThatBecomesProtectedDoesNotLeave(t *testing.T) {
	for fault, want := range map[region.Fault]string{
		region.Down: "", region.Refusing: "", region.None: "C0002 C0004 -C0002 -C0004",
	} {
		inBubble(t, "platform "+string(fault), func(f fixture) {
			var p region.Platform
			f.join("a", &p, visitDocuments)
			p.Set(fault, "")
			f.diagnose("皮疹待查", "R21")
			f.order(paracetamol)
			f.label(protocol.ClassSensitive, "二期梅毒", "A51.4")
			p.Set(region.None, "")
			time.Sleep(time.Minute)
			f.resendParked()
			f.expect(&p, "p1", want)
			for _, m := range p.Filed() {
				if strings.Contains(string(m.Document), "梅毒") {
					f.t.Errorf("the platform has %s", m.Document)
				}
			}
			f.label(protocol.ClassHealth, "湿疹", "L30.9")
			f.sign("n1")
			if want == "" {
				f.expect(&p, "p1", "C0004 C0002")
			} else {
				f.expect(&p, "p1", want+" +C0004 +C0002")
			}
		})
	}
}

func TestChangeAfterALostResponseIsSentAsAReplacement(t *testing.T) {
	inBubble(t, "the platform holds the first attempt", func(f fixture) {
		var p region.Platform
		f.join("a", &p, visitDocuments)
		p.Set(region.Lossy, "")
		f.order(penicillin, paracetamol)
		f.skinTest("t1", chart.SkinPositive)
		p.Set(region.None, "")
		time.Sleep(time.Minute)
		f.expect(&p, "p1", "C0004 +C0004")
		f.holds(&p, "!<name>注射用青霉素钠")
	})
}

// sentByRelease04 acknowledges the newest revision of each record without a digest. The platform files its number.
func (f fixture) sentByRelease04(p *region.Platform, refs ...protocol.Ref) {
	for _, ref := range refs {
		var history []protocol.Head
		f.Look(func(r protocol.Reader) (err error) {
			history, err = r.History(ref)
			return err
		})
		rev := history[len(history)-1].Rev
		number := `<Envelope><Body><Earlier><id extension="` + record.DocumentID(rev) + `"/></Earlier></Body></Envelope>`
		p.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", strings.NewReader(number)))
		f.Do(care.Machine("connect"), delivery.Record, delivery.Mark{
			To: "platform.a", Source: rev.String(), About: ref, Person: "p1", State: care.DeliveryAcknowledged,
		})
	}
}

func (f fixture) upgrade() {
	f.Seed(protocol.Ref{Kind: care.KindCursor, ID: care.CountyReactor}, "", &care.Progress{
		Follower:    "county",
		LevelStarts: care.LevelStarts{ReconcileFrom: f.Last() + 1},
	})
}

func TestUpgradeCorrectsNothingUnasked(t *testing.T) {
	for name, change := range map[string]func(fixture){
		"stopped line": func(f fixture) { f.skinTest("t1", chart.SkinPositive) },
		"protected":    func(f fixture) { f.label(protocol.ClassSensitive, "二期梅毒", "A51.4") },
	} {
		inBubble(t, name, func(f fixture) {
			var p region.Platform
			f.diagnose("急性支气管炎；高血压", "J20.9,I10")
			f.order(penicillin)
			f.sentByRelease04(&p, chart.VisitNoteKind.Ref("n1"), reviewRef)
			change(f)
			f.upgrade()
			f.join("a", &p, visitDocuments)
			f.expect(&p, "p1", "")
		})
	}
	inBubble(t, "a later return is sent", func(f fixture) {
		var p region.Platform
		f.order(penicillin, paracetamol)
		f.sentByRelease04(&p, reviewRef)
		f.upgrade()
		f.join("a", &p, visitDocuments)
		f.dispenseAndReturn()
		f.holds(&p, "退回 2 片", "parentDocument")
	})
}

func TestAuthorsOrganisationIsTheLastCustodian(t *testing.T) {
	inBubble(t, "no hospital is configured", func(f fixture) {
		var p region.Platform
		f.hospital = ""
		f.join("a", &p, visitDocuments)
		f.note("n1", "p1", "休息")
		f.expect(&p, "p1", "C0002")
		f.holds(&p, "12990101000000019T")
	})
}

func TestReceiversOwnReasonIsShown(t *testing.T) {
	for want, response := range map[string]struct {
		status int
		body   string
	}{
		"HTTP 422 机构代码未备案":     {422, `{"message": "机构代码未备案"}`},
		"HTTP 400 <b>缺少</b>":   {400, `{"error": {"message": "<b>缺少</b>"}}`},
		"HTTP 409 文档已存在":       {409, "文档已存在\n"},
		"HTTP 400 Bad Request": {400, "<html><body>400</body></html>"},
		"签名无效":                 {200, `{"error": "签名无效"}`},
	} {
		inBubble(t, want, func(f fixture) {
			f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{Titles: map[care.ID]string{"platform.a": "市平台"}})
			f.join("a", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(response.status)
				_, _ = io.WriteString(w, response.body)
			}), visitDocuments)
			f.note("n1", "p1", "休息")
			time.Sleep(time.Minute)
			rows := caretest.Show[delivery.OpenPage](f.Site, operator, "delivery.open", struct{}{}).Table.Rows
			if len(rows) != 1 || rows[0].Cells[4].Text != want {
				f.t.Errorf("staff see %+v", rows)
			}
		})
	}
}

func TestPrescriptionFollowsTheSkinTestOfALinkedRecord(t *testing.T) {
	for _, two := range []care.Same{{Person: "p1", Other: "p2"}, {Person: "p2", Other: "p1"}} {
		inBubble(t, string(two.Person)+" is the main record", func(f fixture) {
			link := func(on bool) {
				two.On, two.At = on, visitTime
				f.Seed(care.SameKind.Ref(two.Other), two.Person, &two)
				time.Sleep(time.Minute)
			}
			var p region.Platform
			f.Seed(care.ResidentKind.Ref("p2"), "p2", &care.Person{Name: "李样例", Sex: "2", Birth: "1950-03-07"})
			f.join("a", &p, visitDocuments)
			f.Seed(protocol.Ref{Kind: chart.KindSkinTest, ID: "t1"}, "p2", &chart.SkinTest{
				Person: "p2", Prescription: "rx0", Medicine: "pen", Result: chart.SkinPositive, At: visitTime,
			})
			f.order(penicillin, paracetamol)
			f.holds(&p, "<name>注射用青霉素钠")
			link(true)
			f.holds(&p, "!<name>注射用青霉素钠", "<name>对乙酰氨基酚片")
			link(false)
			f.holds(&p, "<name>注射用青霉素钠")
		})
	}
}

func TestALinkResendsNoUnchangedPrescription(t *testing.T) {
	for _, two := range []care.Same{{Person: "p1", Other: "p2", On: true}, {Person: "p2", Other: "p1", On: true}} {
		inBubble(t, string(two.Person)+" is the main record", func(f fixture) {
			var p region.Platform
			f.Seed(care.ResidentKind.Ref("p2"), "p2", &care.Person{Name: "李样例", Sex: "2", Birth: "1950-03-07"})
			f.join("a", &p, visitDocuments)
			f.order(paracetamol)
			f.Seed(care.SameKind.Ref(two.Other), two.Person, &two)
			time.Sleep(time.Minute)
			if n := len(p.Filed()); n != 1 {
				f.t.Errorf("%d documents were filed", n)
			}
		})
	}
}
