package visiting_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
)

func TestActingForAWardOpensNoMoreThanTheSignInProves(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	visitor := form{"name": "岑样例", "number": "990101195203091226"}
	fromHome := w.home.Do(ownDoctor, "identity.register", visitor).About.ID
	w.sync()
	w.host.Do(hostDoctor, "identity.register", visitor)
	local := w.host.Do(hostDoctor, "identity.register", form{"name": "白样例", "sex": "1", "birth": "1980"}).About.ID
	w.sync()
	for _, id := range []care.ID{fromHome, local} {
		relation := care.Relation{Guardian: id, Ward: w.person, Errands: []care.Errand{care.ErrandWhole}}
		w.County().Seed(care.RelationRef(id, w.person), w.person, &relation)
	}
	w.sync()
	shown, hidden := string(w.note), "!"+string(w.note)
	for _, c := range []struct {
		guardian care.ID
		method   protocol.Method
		want     string
	}{
		{fromHome, care.ByCard, shown},
		{fromHome, care.ByDoctor, hidden},
		{fromHome, care.ByFinger, hidden},
		{local, care.ByPassword, shown},
		{local, care.ByDoctor, hidden},
	} {
		who := caretest.Resident(c.guardian)
		who.Method, who.For = c.method, w.person
		w.shows(w.host, who, "record.mine", nil, c.want)
	}
	// The chart's page of consents names the guardians, and keeps its banner.
	w.shows(w.host, hostDoctor, "identity.person-consents", form{"person": w.person}, "白样例", "青霉素")
}

func TestAVisitorsTaskOrCaseOpensNoChartInThePortal(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	w.sync()
	county := w.County()
	county.Seed(protocol.Ref{Kind: care.KindTask, ID: "t1"}, w.person, &care.Task{
		Reason: "note-protection", For: care.Doctor, Site: "v02", Person: w.person, State: "open", TakenBy: hostDoctor.ID,
	})
	county.Seed(consultation.CaseKind.Ref("c1"), w.person, &consultation.Case{
		Type: consultation.Teleconsult, Person: w.person, Members: []care.ID{hostDoctor.ID}, At: w.Now(),
	})
	opening := form{"person": w.person, "why": "会诊需要"}
	county.ShowRefused("no-tie", hostDoctor, "record.note", form{"note": w.note})
	county.Refused("not-attending", hostDoctor, "privacy.open-special", opening)

	w.host.Do(hostDoctor, "identity.lookup", form{"number": card.Number, "why": "会诊", "agreed": true})
	w.sync()
	w.shows(county, hostDoctor, "record.note", form{"note": w.note}, history)
	county.Do(hostDoctor, "privacy.open-special", opening)
}

func TestAClosedUrgentTaskLeavesItsRecordOpen(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	w.sync()
	for _, also := range [][]protocol.Site{nil, {"v02"}} {
		w.County().Seed(protocol.Ref{Kind: care.KindTask, ID: "t1"}, w.person, &care.Task{
			For: care.Doctor, Site: "v01", Also: also, Person: w.person, About: chart.VisitNoteKind.Ref(w.note), State: "done", Now: true,
		})
		w.sync()
		w.hostReads(w.note, also != nil)
	}
}

func TestAVisitAddsToThePastHistory(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	for _, step := range []struct {
		at            *caretest.Site
		who           care.Actor
		past, carried string
	}{
		{w.host, hostDoctor, "无", history},
		{w.host, hostDoctor, "痛风", history + "；痛风"},
		{w.home, ownDoctor, "痛风", "痛风"},
	} {
		w.write(step.at, step.who, "past="+step.past)
		w.sync()
		w.shows(w.home, ownDoctor, "visit.new", form{"person": w.person}, `"Value":"`+step.carried+`"`)
	}
}

func TestAVisitsConsentCoversThePharmacistsReview(t *testing.T) {
	w := newVillages(t)
	county, pharmacist := w.County(), caretest.Staff("p01", care.Pharmacist)
	county.Do(care.Machine("setup"), "identity.enrol-staff", form{
		"id": "p01", "login": "p01", "name": "县药师", "organisation": "c1", "roles": []string{"pharmacist"}, "secret": secret,
	})
	w.certify(w.host, hostDoctor)
	w.home.Do(ownDoctor, "identity.withdraw", form{"person": w.person, "purpose": "health"})
	w.sync()
	w.register(w.host, hostDoctor)
	w.sync()
	page, sheet := w.prescribe(w.host, hostDoctor, "苯磺酸氨氯地平片")
	w.sign(w.host, hostDoctor, page)
	w.sync()
	county.ShowRefused("no-consent", ownDoctor, "prescription.sheet", sheet)
	w.shows(county, pharmacist, "prescription.sheet", sheet, "氨氯地平")
	w.Advance(care.VisitConsentValidity)
	county.ShowRefused("no-consent", pharmacist, "prescription.sheet", sheet)
}

func TestTheHomeStationSeesAHandOutElsewhere(t *testing.T) {
	w := newVillages(t)
	w.register(w.host, hostDoctor)
	w.sync()
	page, sheet := w.prescribe(w.host, hostDoctor, "苯磺酸氨氯地平片")
	w.sync()
	ref := page.Orders.Records()[0]
	review := medicationrequest.Review{Person: w.person, Site: "v02", State: medicationrequest.Good, Code: "A1"}
	w.County().Look(func(r protocol.Reader) error {
		heads, err := r.Heads(ref)
		w.must(err)
		review.Revision = heads[0].String()
		return nil
	})
	w.County().Seed(protocol.Ref{Kind: medicationrequest.KindReview, ID: ref.ID}, w.person, &review)
	given := medicationdispense.Handout{Person: w.person, Prescription: ref.ID, Code: review.Code, Site: "v02", At: w.Now()}
	for _, want := range []string{"已取药", "可以取药"} {
		w.host.Seed(protocol.Ref{Kind: medicationdispense.KindHandout, ID: "h1"}, w.person, &given)
		w.sync()
		w.shows(w.home, ownDoctor, "prescription.sheet", sheet, want)
		given.Back = w.Now()
	}
}
