package workqueue_test

import (
	"net/url"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/refills"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

const (
	amlodipine = 0 // in medicines
	loratadine = 4
	week       = 7 * 24 * time.Hour
)

// reviewed is a prescription that a pharmacist has approved on its own page.
func (f *fixture) reviewed(person care.ID, fields string, lines ...int) care.ID {
	f.t.Helper()
	id := f.prescribe(person, fields, lines...)
	_, err := f.submit(f.county, colleague, signature.Sign, f.signForm(colleague, id))
	f.must(err)
	return id
}

func (f *fixture) listed(at *caretest.Site, who care.Actor) (ids []care.ID) {
	for _, row := range caretest.Show[prescription.RefillsPage](at, who, "prescription.refills", nil).Rows {
		ids = append(ids, row.ID)
	}
	return ids
}

func (f *fixture) signInList(id care.ID) error {
	form := f.signForm(pharmacist, id) + "&list=" + url.QueryEscape(prescription.RefillsPath)
	_, err := f.submit(f.county, pharmacist, signature.Sign, form)
	return err
}

func TestOnlyAnUnchangedRefillWithoutAlertIsListedAndSigned(t *testing.T) {
	f := setUp(t)
	f.certify()
	const month = "rx.1.days=28&rx.why=病情稳定"
	cases := []struct {
		person          care.ID
		before, now     string
		earlier, recent []int
		listed          bool
	}{
		{person: "same", earlier: []int{amlodipine}, recent: []int{amlodipine}, listed: true},
		{person: "shorter", now: "rx.1.days=3", earlier: []int{amlodipine}, recent: []int{amlodipine}, listed: true},
		{person: "first", recent: []int{amlodipine}},
		{person: "longer", now: "rx.1.days=7", earlier: []int{amlodipine}, recent: []int{amlodipine}},
		{person: "dose", now: "rx.1.dose=2.5", earlier: []int{amlodipine}, recent: []int{amlodipine}},
		{person: "added", earlier: []int{amlodipine}, recent: []int{amlodipine, loratadine}},
		{person: "dropped", earlier: []int{amlodipine, loratadine}, recent: []int{amlodipine}},
		{person: "diagnosis", now: "diagnosis=心绞痛&code=I20.9", earlier: []int{amlodipine}, recent: []int{amlodipine}},
		{person: "early", before: month, earlier: []int{amlodipine}, recent: []int{amlodipine}},
		{person: "unknown", before: "allergies=不详", now: "allergies=不详", earlier: []int{amlodipine}, recent: []int{amlodipine}},
	}
	for _, c := range cases {
		f.station.Register(c.person, care.Person{Name: "测例", Sex: "1", Birth: "1955-03-07"}, care.ConsentBasic, care.ConsentHealth)
		if c.earlier != nil {
			f.reviewed(c.person, c.before, c.earlier...)
		}
	}
	f.Advance(week)
	for _, c := range cases {
		id := f.prescribe(c.person, c.now, c.recent...)
		if got := slices.Contains(f.listed(f.county, pharmacist), id); got != c.listed {
			t.Errorf("%s: listed is %v", c.person, got)
		}
		err := f.signInList(id)
		if c.listed {
			f.must(err)
			f.wantState(id, medicationrequest.Good)
			continue
		}
		wantRefusal(t, err, "review-singly")
		f.wantState(id, medicationrequest.Sent)
	}
}

func TestARefillLeavesTheListWhenItsMedicineBecomesControlled(t *testing.T) {
	f := setUp(t)
	f.certify()
	f.reviewed("p1", "", amlodipine)
	f.Advance(week)
	id := f.prescribe("p1", "", amlodipine)
	form := f.signForm(pharmacist, id) + "&list=" + url.QueryEscape(prescription.RefillsPath)
	var m chart.Medicine
	f.county.Look(func(r protocol.Reader) (err error) {
		m, _, err = chart.FindMedicine(r, "amlodipine")
		return err
	})
	m.Special = "psychotropic-2"
	f.county.Seed(chart.MedicineKind.Ref("amlodipine"), "", &m)
	if got := f.listed(f.county, pharmacist); len(got) > 0 {
		t.Errorf("listed: %v", got)
	}
	if _, err := f.submit(f.county, pharmacist, signature.Sign, form); err == nil {
		t.Error("it was signed")
	}
}

func TestAStationListsRefillsOfflineButNotToTheirPrescriber(t *testing.T) {
	f := setUp(t)
	local, prescriber := caretest.Staff("y03", care.Pharmacist), caretest.Staff(doctor.ID, care.Pharmacist)
	for _, id := range []care.ID{local.ID, doctor.ID} {
		roles := []care.Role{care.Doctor, care.Pharmacist}
		f.county.Seed(care.StaffKind.Ref(id), "", &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: roles})
	}
	f.certify()
	f.reviewed("p1", "", amlodipine)
	f.Advance(week)
	id := f.prescribe("p1", "", amlodipine)
	f.station.Cut()
	if got := f.listed(f.station, local); !slices.Equal(got, []care.ID{id}) {
		t.Errorf("the station's pharmacist gets %v", got)
	}
	if got := f.listed(f.station, prescriber); len(got) > 0 {
		t.Errorf("the prescriber gets %v", got)
	}
}

func TestOnePasswordSignsTheListAndNamesWhatChanged(t *testing.T) {
	tab, f := browser(t), setUp(t)
	f.certify()
	people := []care.ID{"p1", "p2", "p3", "p4"}
	for _, person := range people {
		f.reviewed(person, "", amlodipine)
	}
	f.Advance(week)
	var ids []care.ID
	for _, person := range people {
		ids = append(ids, f.prescribe(person, "", amlodipine))
	}
	sites := pagetest.Sites{Services: serviceregistry.Services(), Station: f.station, County: f.county, Now: f.Now, Mount: refills.Mount}
	sites.Names = []string{"王样例", "陈测一", "郑测二", "周测三", "原发性高血压", "头晕三天", "苯磺酸氨氯地平片", "青石村卫生站", "石医生"}
	english := sites.Serve(t, tab, pagetest.On(care.Portal, screen.English), pharmacist)
	english.Open(prescription.RefillsPath)
	english.Check("list", "", "Approve and sign the ticked prescriptions")

	u := sites.Serve(t, tab, pagetest.On(care.Portal, screen.Chinese), pharmacist)
	u.Open(reviewQueue)
	u.Press(`a[href="` + prescription.RefillsPath + `"]`)
	u.Check("list", "周测三", "")
	sign := func(text string) {
		u.Fill(`"password.text"`, text)
		u.Press(`form[action="` + prescription.RefillsPath + `"] button.primary`)
	}
	u.Await(`(document.querySelectorAll('[name=refill]')[3].checked = false) === false`)
	for range 2 { // three rows each: counted by row, the key would be locked
		sign("wrong-key-2030")
		f.Settle()
	}
	u.Check("wrong", "签名密码有误", "")
	f.wantState(ids[0], medicationrequest.Sent)

	f.Advance(time.Minute)
	f.note("p2", "allergies=氨氯地平")
	sign(password)
	u.Check("signed", "已审核签名 2 张处方", "")
	u.Await(`/陈测一\s+有用药警示/.test(document.querySelector('main').innerText)`)
	if !u.Has("[name=refill]") || u.Has("[name=refill]:checked") {
		t.Error("the row that was unticked is gone, or ticked again")
	}
	for i, want := range []medicationrequest.State{medicationrequest.Good, medicationrequest.Sent, medicationrequest.Good, medicationrequest.Sent} {
		f.wantState(ids[i], want)
	}
	f.publish()
	for _, id := range []care.ID{ids[0], ids[2]} {
		page := caretest.Show[signature.RecordPage](f.county, pharmacist, "signature.record", map[string]any{"kind": chart.KindPrescription, "id": id})
		if len(page.Rows) != 2 || page.Rows[0].Verdict.Kind != screen.Good || page.Rows[1].Verdict.Kind != screen.Good {
			t.Errorf("the signatures are %+v", page.Rows)
		}
	}
}
