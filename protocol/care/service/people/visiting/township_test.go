package visiting_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

var (
	operator       = caretest.Staff("o01", care.Operator)
	townDoctor     = caretest.Staff("t11", care.Doctor)
	townPharmacist = caretest.Staff("t15", care.Pharmacist)
	township       = form{"place": "c2"}
)

// newTownship puts the resident's village under a township that works in the portal.
func newTownship(t *testing.T) *villages {
	w := newVillages(t)
	w.setTownship("c2")
	for _, who := range []care.Actor{townDoctor, townPharmacist} {
		w.County().Do(care.Machine("setup"), "identity.enrol-staff", form{
			"id": who.ID, "login": who.ID, "name": "镇示例", "organisation": "c2", "roles": []care.Role{who.Role}, "secret": secret,
			"phone": "13800000911",
		})
	}
	return w
}

func (w *villages) setTownship(id care.ID) {
	w.County().Do(operator, "catalogue.organisation", form{"id": "v01", "name": "青石村卫生站", "type": "village", "township": id})
	w.sync()
}

// addNode gives the township its node, which reports its release with its first chores.
func (w *villages) addNode() *caretest.Site {
	w.County().Do(operator, "catalogue.organisation", form{"id": "c2", "name": "石坝镇卫生院", "type": "township", "site": "c2"})
	node := w.Station("c2")
	w.sync()
	return node
}

func (w *villages) expectHeld(person care.ID, want bool) {
	w.t.Helper()
	w.sync()
	w.County().Look(func(r protocol.Reader) error {
		f, err := care.FollowOf(r, "c2", person)
		if f.Has(care.FollowTownship, r.Now()) != want {
			w.t.Errorf("the node's bases are %v, want held: %v", f.Bases, want)
		}
		return err
	})
}

func (w *villages) checkIn(node *caretest.Site) {
	order := protocol.Order{Actor: townDoctor, Action: "test.check-in", Purpose: care.ForIdentity, Lane: protocol.Clinical}
	_, err := node.Model.Do(w.t.Context(), order, func(tx protocol.Tx) error {
		return care.OpenChartOnCheckIn(care.NewDeed(tx, townDoctor), w.person)
	})
	w.must(err)
}

func TestANodeHoldsAResidentAndOpensTheChartOnCheckIn(t *testing.T) {
	w := newTownship(t)
	node, note, herself := w.addNode(), form{"note": w.note}, caretest.Resident(w.person)
	w.expectHeld(w.person, false) // it may still run release 0.5
	w.Chores()
	w.expectHeld(w.person, true)
	w.shows(w.County(), herself, "identity.my-looks", form{}, "!石坝镇卫生院")

	node.Cut()
	w.shows(node, townDoctor, "identity.find", form{"q": card.Name}, string(w.person))
	node.ShowRefused("visit-only", townDoctor, "record.note", note)
	w.checkIn(node)
	w.shows(node, townDoctor, "record.note", note, history)
	node.Restore()
	w.sync()
	w.shows(w.County(), herself, "identity.my-looks", form{}, "您在卫生院签到")

	w.Advance(31 * day)
	node.ShowRefused("visit-only", townDoctor, "record.note", note)
	w.expectHeld(w.person, true)
}

func TestHoldingFollowsTheResident(t *testing.T) {
	w := newTownship(t)
	var others []care.ID
	register := func() {
		in := form{"name": "石示" + string('甲'+rune(len(others))), "sex": "2", "birth": "1952-03-09", "another": true}
		others = append(others, w.home.Do(ownDoctor, "identity.register", in).About.ID)
	}
	for range 20 { // more than a page
		register()
	}
	node := w.addNode()
	w.Chores()
	register()
	for _, id := range others {
		w.expectHeld(id, true)
	}
	w.setTownship("-")
	w.expectHeld(w.person, false)
	w.setTownship("c2")
	w.expectHeld(w.person, true)

	w.home.Do(ownDoctor, "identity.death", identity.Death{Person: others[0], Date: w.Now().Format(time.DateOnly)})
	w.expectHeld(others[0], false)

	w.home.Do(ownDoctor, "identity.same", identity.Two{Person: w.person, Other: others[1]})
	w.expectHeld(others[1], true)
	node.ShowRefused("visit-only", townDoctor, "record.note", form{"note": w.note})
	node.Cut()
	w.checkIn(node)
	w.home.Do(ownDoctor, "identity.move", form{"person": w.person, "home": "v02"})
	w.sync()
	node.Restore()
	w.expectHeld(w.person, false)
	w.expectHeld(others[1], false)
}

func TestAVillagesAlarmNeitherRingsNorOpensAtTheNode(t *testing.T) {
	w := newTownship(t)
	node := w.addNode()
	w.Chores()
	w.County().Seed(protocol.Ref{Kind: care.KindTask, ID: "urgent"}, w.person, &care.Task{
		For: care.Doctor, Site: protocol.County, Person: w.person, About: chart.VisitNoteKind.Ref(w.note), Now: true, State: "open",
		Words: "请马上联系", Opened: w.Now(),
	})
	w.sync()
	node.ShowRefused("visit-only", townDoctor, "record.note", form{"note": w.note})
	w.shows(node, care.Machine("host"), "alarm.board", form{}, "!请马上联系")
}

func TestAPharmacyPassesToItsNodeOnce(t *testing.T) {
	w := newTownship(t)
	county := w.County()
	w.certify(w.home, ownDoctor)
	w.certify(county, townPharmacist)
	delivery := form{"place": "c2", "medicine": "amlodipine", "batch": "B1", "expires": "2032-01-01", "packs": 77}
	county.Do(townPharmacist, "prescription.stock-in", delivery)
	approve := func() (slip form) {
		page, rx := w.prescribe(w.home, ownDoctor, "苯磺酸氨氯地平片")
		w.sign(w.home, ownDoctor, page)
		w.sync()
		id := rx["prescription"].(care.ID)
		var revision string
		county.Look(func(r protocol.Reader) error {
			rec, err := r.Get(protocol.Ref{Kind: chart.KindPrescription, ID: id})
			revision = rec.Head().String()
			return err
		})
		county.Do(townPharmacist, signature.Sign, form{
			"kind": chart.KindPrescription, "id": id, "revision": revision, "as": prescription.AsReviewer,
			"password": form{"text": password, "lock": secret["salt"]},
		})
		w.sync()
		w.home.Do(ownDoctor, prescription.Choose, form{"prescription": id, "place": "c2"})
		w.sync()
		county.Look(func(r protocol.Reader) error {
			choice, _, err := care.Read(r, medicationrequest.PharmacyChoiceKind, id)
			slip = form{"code": choice.Code, "batch": []string{"B1"}, "packs": []string{"1"}, "paid": "cash"}
			return err
		})
		return slip
	}
	node := w.addNode()
	slip := approve()
	county.Refused("node-not-ready", operator, "prescription.hand-over", township)
	w.Chores()
	node.Look(func(r protocol.Reader) error {
		keys, err := care.Tally(r, signature.KeysByHolder.Where("t15"))
		if keys != 1 {
			t.Errorf("the node has %d keys of its pharmacist", keys)
		}
		return err
	})
	if _, err := node.Try(townPharmacist, "prescription.stock-in", delivery); err == nil {
		t.Error("the node books stock before the hand-over")
	}
	w.shows(county, operator, "prescription.handover", township, `"Medicines":1,"Receipts":1,"Rights":1`)

	node.Cut()
	county.Do(operator, "prescription.hand-over", township)
	w.sync()
	w.shows(county, operator, "prescription.handover", township, `"Medicines":0,"Receipts":0,"Rights":0`, `!"handover"`)
	county.Refused("elsewhere", townPharmacist, "prescription.hand-out", slip)
	node.Refused("elsewhere", townPharmacist, "prescription.hand-out", slip)
	node.Restore()
	w.sync()
	w.shows(node, townPharmacist, "prescription.counter", form{"code": slip["code"]}, "氨氯地平")
	node.Do(townPharmacist, "prescription.hand-out", node.AtCounter(townPharmacist, slip))
	node.Refused("used", townPharmacist, "prescription.hand-out", slip)
	w.sync()
	for _, at := range []*caretest.Site{node, county} {
		w.shows(at, townPharmacist, "prescription.stock", township, `"76`)
	}
}

func TestAHandOverInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	first := webtest.Browser(t, 1366, 768)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := newTownship(t)
		sites := pagetest.Sites{
			Services: serviceregistry.Services(), Station: w.addNode(), County: w.County(), Now: w.Now, Names: []string{"石坝镇卫生院"},
		}
		w.Chores()
		portal := sites.Serve(t, first, pagetest.On(care.Portal, lang), operator)
		portal.Open("/catalogue/places/c2")
		portal.Press(`main a[href$="/handover/c2"]`)
		portal.Check("handover", "不能撤回", "cannot be undone")
		portal.Press(`form[action="/do/prescription.hand-over"] button`)
		w.sync()
		portal.Open("/prescription/handover/c2")
		portal.Check("handed-over", "卫生院主机", "township's node")
	}
}
