package platform_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/platform"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
)

// sample is one kind of record that a recipient can get.
type sample struct {
	typ   string       // for receiver.holds
	label protocol.Ref // whose label protects it; zero if it has none
	write func(fixture)
}

func referTo(f fixture) {
	f.refer()
	f.put(referral.KindProgress, "ref1", &referral.Progress{ID: "ref1", Person: "p1", State: referral.Sent, At: visitTime, Organisation: "c1"})
}

func orderTest(f fixture, remarks ...string) {
	s := servicerequest.ServiceRequest{Person: "p1", Status: servicerequest.Active, Transmit: true, Concerns: remarks, Assessment: strings.Join(remarks, "；")}
	s.Org = "c1"
	f.put(servicerequest.KindRequest, "o1", &s)
}

var samples = map[string]sample{
	"person":       {typ: "person", write: func(fixture) {}},
	"note":         {"C0002", chart.VisitNoteKind.Ref("n1"), func(f fixture) { f.note("n1", "p1", "休息") }},
	"prescription": {"C0004", chart.VisitNoteKind.Ref("n1"), func(f fixture) { f.note("n1", "p1", "休息"); f.prescribe() }},
	"report":       {"C0007", protocol.Ref{Kind: diagnosticreport.KindReport, ID: "lab"}, func(f fixture) { f.report(diagnosticreport.Lab, diagnosticreport.Final) }},
	"checkup": {
		"HSDC00.01", protocol.Ref{Kind: diagnosticreport.KindReport, ID: care.ID(diagnosticreport.Exam)}, func(f fixture) { f.report(diagnosticreport.Exam, diagnosticreport.Final) },
	},
	"consultation":     {"C0045", protocol.Ref{Kind: consult.KindOpinion, ID: "case1"}, fixture.consultation},
	"referral":         {"HSDC00.05", protocol.Ref{Kind: referral.KindLetter, ID: "ref1"}, referTo},
	"followup":         {"HSDB04.01", protocol.Ref{Kind: followup.KindVisit, ID: "fu1"}, func(f fixture) { f.followUp("") }},
	"referral message": {"REF", protocol.Ref{Kind: referral.KindLetter, ID: "ref1"}, referTo},
	"order":            {typ: "OMG", write: func(f fixture) { orderTest(f) }},
	"booking": {typ: "SRM", write: func(f fixture) {
		f.Seed(care.DepartmentKind.Ref("c1-03"), "", &care.Department{Name: "内科", Hospital: true})
		f.put(appointment.KindAppointment, "a1", &appointment.Appointment{Person: "p1", State: appointment.Booked, Department: "c1-03"})
	}},
}

// recipient is a type of connector, by its package and name.
type recipient struct {
	join      func(fixture, *receiver) connect.Connector
	also      []string // samples beside its classes of documents
	statutory bool     // neither a withdrawal nor an erasure stops it
	without   string   // why it gets none of a resident's records
}

var recipients = map[string]recipient{
	"platform.Platform": {also: []string{"person"}, join: func(f fixture, x *receiver) connect.Connector {
		return reachable{platform.New(f.platformConfig(x, platform.WST790))}
	}},
	"hospital.Records": {statutory: true, join: func(f fixture, x *receiver) connect.Connector {
		return hospital.NewRecords(f.hospitalConfig(x))
	}},
	"hospital.Hospital": {also: []string{"booking", "order", "referral message"}, join: func(f fixture, x *receiver) connect.Connector {
		return hospital.New(f.hospitalConfig(x))
	}},
	"neighbours.Connector":   {without: "it carries one question and its answer, which the loop screens as it does a booking"},
	"regulator.Pusher":       {without: "no class of its data names a resident"},
	"sms.Connector":          {without: "it carries notices to their addressee"},
	"wechatnotice.Connector": {without: "it carries notices to their addressee"},
}

func TestEveryConnectorIsAmongTheRecipients(t *testing.T) {
	files, err := filepath.Glob("../*/*.go")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no source files: %v", err)
	}
	letter := regexp.MustCompile(`func \((?:\w+ )?\*?(\w+)\) Letter\(`)
	for _, file := range slices.DeleteFunc(files, func(f string) bool { return strings.HasSuffix(f, "_test.go") }) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range letter.FindAllSubmatch(text, -1) {
			name := filepath.Base(filepath.Dir(file)) + "." + string(m[1])
			if to := recipients[name]; to.join == nil && to.without == "" {
				t.Errorf("add %s to recipients", name)
			}
		}
	}
}

// objection is what stops a record, and what lets it go again.
type objection struct{ raise, lift func(fixture, sample) }

var objections = map[string]objection{
	"withdrawal": {func(f fixture, _ sample) { f.consent("p1", false) }, func(f fixture, _ sample) { f.consent("p1", true) }},
	"linked record's withdrawal": {
		func(f fixture, _ sample) {
			f.Seed(care.ResidentKind.Ref("p2"), "p2", resident(""))
			f.consent("p2", false)
			f.put(care.KindSame, "p2", &care.Same{Person: "p1", Other: "p2", On: true, At: visitTime})
		},
		func(f fixture, _ sample) { f.consent("p2", true) },
	},
	"erasure": {raise: func(f fixture, _ sample) { f.erase() }},
	"protection": {
		func(f fixture, s sample) { f.relabel(s.label, protocol.ClassSensitive) },
		func(f fixture, s sample) { f.relabel(s.label, protocol.ClassHealth) },
	},
}

func TestWhatEachRecipientHolds(t *testing.T) {
	for name, to := range recipients {
		if to.join == nil {
			continue
		}
		var documents []string
		inBubble(t, name, func(f fixture) {
			for _, class := range (&connect.Loop{Connector: to.join(f, &receiver{})}).Documents() {
				documents = append(documents, class.Name)
			}
		})
		for _, kind := range slices.Concat(documents, to.also) {
			s, known := samples[kind]
			if !known {
				t.Fatalf("add %s to samples", kind)
			}
			for why := range objections {
				for _, during := range []outage{down, silent, refusing, working} {
					if why == "protection" && s.label.IsZero() {
						continue
					}
					if testing.Short() && why != "withdrawal" && why != "protection" && during != working {
						continue
					}
					inBubble(t, fmt.Sprintf("%s/%s/%s/receiver %s", name, kind, why, during), func(f fixture) {
						f.checkHoldings(to, s, slices.Contains(documents, kind), why, during)
					})
				}
			}
		}
	}
}

func (f fixture) checkHoldings(to recipient, s sample, document bool, why string, during outage) {
	x := &receiver{outage: during}
	settle := func() {
		time.Sleep(2 * time.Minute)
		f.retryAll(to.join(f, x).Name())
		time.Sleep(2 * time.Minute)
	}
	s.write(f)
	stop := f.run(to.join(f, x))
	_, before := x.holds(s.typ)
	if during == working && before != 1 {
		f.t.Fatalf("it was sent %d times before the %s", before, why)
	}
	objections[why].raise(f, s)
	x.set(working)
	settle()
	held, after := x.holds(s.typ)
	if to.statutory && why != "protection" {
		if !held {
			f.t.Error("the statutory filing was stopped")
		}
		return
	}
	if after != before {
		f.t.Errorf("it was sent after the %s", why)
	}
	if held && document {
		f.t.Errorf("the receiver holds it after the %s", why)
	}
	if objections[why].lift == nil || why == "protection" && s.label.Kind != chart.KindVisitNote { // only a note can be released
		return
	}
	stop() // another leader finds what was withheld
	f.run(to.join(f, x))
	objections[why].lift(f, s)
	settle()
	if held, _ := x.holds(s.typ); !held {
		f.t.Errorf("the receiver lacks it after the %s ended", why)
	}
}

func (f fixture) retryAll(to string) {
	for _, state := range []care.DeliveryState{care.DeliveryParked, care.DeliveryInDoubt} {
		var open []care.Found[care.Delivery]
		f.Look(func(r protocol.Reader) (err error) {
			open, err = care.All(r, care.DeliveryKind, care.DeliveriesByState.Where(to, string(state)))
			return err
		})
		for _, d := range open {
			f.Do(operator, delivery.Retry, delivery.Which{ID: d.Ref.ID})
		}
	}
}

func TestConsentAsTheLegalBasisMustBeGivenAndWithheldItemsAreListed(t *testing.T) {
	inBubble(t, "platform", func(f fixture) {
		x := &receiver{}
		f.Seed(care.UseKind.Ref("platform.a"), "", &care.Use{Partner: true, Ground: care.Ground(care.ConsentHealth)})
		f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
			Titles: map[care.ID]string{"platform.a": "市平台"}, Documents: map[care.ID][]string{"platform.a": {"note"}},
		})
		f.run(recipients["platform.Platform"].join(f, x))
		f.note("n1", "p1", "休息")
		f.expect(&x.peer, "p1", "")
		f.totals("1 0 0 0 1 0 0 0 0 0")
		page := fmt.Sprint(caretest.Show[delivery.OpenPage](f.Site, operator, "delivery.open", struct{}{}).Table.Rows)
		if n := strings.Count(page, "居民尚未同意"); n != 2 {
			f.t.Errorf("%d rows give the reason, want the registration and the note: %s", n, page)
		}
		f.consent("p1", true)
		f.expect(&x.peer, "p1", "C0002")
		f.totals("1 1 0 0 0 0 0 0 0 0")
	})
}

func TestImportedResidentIsRegisteredOnlyAfterConsent(t *testing.T) {
	inBubble(t, "platform", func(f fixture) {
		x, p := &receiver{}, resident("")
		p.Imported = true
		f.Seed(care.ResidentKind.Ref("p1"), "p1", p)
		f.run(recipients["platform.Platform"].join(f, x))
		if held, _ := x.holds("person"); held {
			f.t.Error("the platform holds the resident before consent")
		}
		f.Seed(care.ConsentRef("p1", care.ConsentBasic), "p1", &care.Consent{Person: "p1", Purpose: care.ConsentBasic, Given: true})
		time.Sleep(time.Minute)
		if held, _ := x.holds("person"); !held {
			f.t.Error("the platform lacks the resident after consent")
		}
	})
}

func TestNoteLeavesOnlyAsSigned(t *testing.T) {
	inBubble(t, "saved, signed, corrected, signed", func(f fixture) {
		x := &receiver{}
		f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
			Titles: map[care.ID]string{"platform.a": "市平台"}, Documents: map[care.ID][]string{"platform.a": {"note"}},
		})
		f.run(recipients["platform.Platform"].join(f, x))
		for i, want := range []string{"", "C0002"} {
			f.put(chart.KindVisitNote, "n1", &chart.Note{Person: "p1", By: "d01", At: visitTime, NoteText: chart.NoteText{Plan: fmt.Sprint(i)}})
			f.expect(&x.peer, "p1", want)
			f.totals("1 0 0 1 0 0 0 0 0 0")
			page := fmt.Sprint(caretest.Show[delivery.OpenPage](f.Site, operator, "delivery.open", struct{}{}).Table.Rows)
			if n := strings.Count(page, "病历尚未签名"); n != 1 {
				f.t.Errorf("the note is listed %d times: %s", n, page)
			}
			f.sign("n1")
			f.totals("1 1 0 0 0 0 0 0 0 0")
		}
		f.expect(&x.peer, "p1", "C0002 +C0002")
	})
}

func TestUpgradeListsWhatWasSentAndWithdrawsNothing(t *testing.T) {
	for _, why := range []string{"withdrawal", "erasure", "protection"} {
		inBubble(t, why, func(f fixture) {
			x, s := &receiver{}, samples["report"]
			s.write(f)
			f.sentByRelease04(&x.peer, s.label)
			objections[why].raise(f, s)
			f.Seed(protocol.Ref{Kind: care.KindCursor, ID: care.CountyReactor}, "", &care.Progress{
				Follower:    "county",
				LevelStarts: care.LevelStarts{ReconcileFrom: 1, Later: []care.LevelStart{{Level: 10, After: f.Last()}}},
			})
			f.Do(care.Machine("connect"), delivery.Join, delivery.Joined{
				Titles: map[care.ID]string{"platform.a": "市平台"}, Documents: map[care.ID][]string{"platform.a": {"report"}},
			})
			f.run(recipients["platform.Platform"].join(f, x))
			f.expect(&x.peer, "p1", "")
			f.totals("1 0 1 0 0 0 0 0 0 1")
			f.Do(operator, "delivery.correct", delivery.Correction{System: "platform.a", From: visitDay, Until: visitDay})
			time.Sleep(time.Minute)
			f.expect(&x.peer, "p1", "-C0007")
		})
	}
}

func TestHospitalGetsWhatIsRequestedAfterAWithdrawal(t *testing.T) {
	inBubble(t, "booking", func(f fixture) {
		x := &receiver{}
		withdrawn := care.Consent{Person: "p1", Purpose: care.ConsentHealth, At: visitTime.AddDate(0, 0, -1)}
		f.Seed(care.ConsentRef("p1", care.ConsentHealth), "p1", &withdrawn)
		samples["booking"].write(f)
		f.run(hospital.New(f.hospitalConfig(x)))
		if held, _ := x.holds("SRM"); !held {
			f.t.Error("the hospital lacks the booking")
		}
	})
	inBubble(t, "the cancellation of a withheld booking names nobody", func(f fixture) {
		x := &receiver{}
		samples["booking"].write(f)
		f.consent("p1", false)
		f.run(hospital.New(f.hospitalConfig(x)))
		f.put(appointment.KindAppointment, "a1", &appointment.Appointment{Person: "p1", State: appointment.Cancelled, Department: "c1-03"})
		if _, n := x.holds("SRM"); n > 0 {
			f.t.Errorf("the hospital got %d messages", n)
		}
	})
}

func TestOrderRemarksAreScreened(t *testing.T) {
	inBubble(t, "a concern and its assessment", func(f fixture) {
		x := &receiver{}
		orderTest(f, "空腹抽血", "患者有艾滋病")
		f.run(hospital.New(f.hospitalConfig(x)))
		var notes []string
		for _, s := range x.hl7[0].All("NTE") {
			notes = append(notes, s.Text(3))
		}
		if want := []string{"空腹抽血", care.Withheld, care.Withheld}; !slices.Equal(notes, want) {
			f.t.Errorf("the hospital reads %q, want %q", notes, want)
		}
	})
}
