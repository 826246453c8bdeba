package e2e

import (
	"path"
	"slices"
	"strings"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
)

const penWord = "qianming2026" // opens everybody's signing key here

// prescriptions go from the village doctor's note to the medicine in granny's hand, with real signatures, and leave behind what the walk through all pages looks at.
func prescriptions(t *testing.T, w *world) {
	for _, login := range []string{"doctor1", "pharmacist1"} {
		w.certified(t, login)
	}
	given, waits, draft := w.prescribed(t), w.prescribed(t), w.prescribed(t)
	for _, id := range []string{given, waits} {
		w.signed(t, "doctor1", id)
		eventually(t, "the county's pharmacist has it", func() bool {
			return slices.ContainsFunc(at(t, w.enter(t, "pharmacist1"), "/prescription/queue").LinksTo("/prescription/sheet/"), func(l formclient.Link) bool { return strings.HasSuffix(l.Href, id) })
		})
		w.signed(t, "pharmacist1", id)
		eventually(t, "the station hears that it counts", func() bool {
			return strings.Contains(at(t, w.enter(t, "doctor1"), "/prescription/sheet/"+id).Text, "已审核，可以取药")
		})
	}
	w.collected(t, given)
	kiosk := []string{"/prescription/read/" + waits, "/prescription/places/" + waits, "/prescription/places/" + waits + "/true", "/prescription/check?code=0000"}
	office := []string{"/prescription/sheet/" + draft, "/prescription/check?code=0000"}
	w.landed[care.Kiosk] = append(w.landed[care.Kiosk], kiosk...)
	w.landed[care.Desk] = append(w.landed[care.Desk], append(office, "/prescription/sheet/"+waits, "/prescription/places/"+waits+"/true")...)
	w.landed[care.Portal] = append(w.landed[care.Portal], office...)
}

// certified has somebody ask for a signing certificate, and the security officer approve it.
func (w *world) certified(t testing.TB, login string) {
	t.Helper()
	b, officer := w.enter(t, login), w.enter(t, "security")
	may := func() bool { return strings.Contains(at(t, b, "/signature/mine").Text, "您可以签名") }
	if may() {
		return
	}
	submit(t, b, at(t, b, "/signature/mine"), "/do/signature.ask", map[string]string{"secret.text": penWord, "secret.again": penWord})
	eventually(t, "the county hears who wants to sign", func() bool {
		for _, l := range at(t, officer, "/signature/keys").LinksTo("/signature/key/") {
			if p := at(t, officer, l.Href); strings.Contains(p.Text, "是本人，核准") {
				submit(t, officer, p, "/do/signature.approve", nil)
				return true
			}
		}
		return false
	})
	eventually(t, login+" can sign", may)
}

// prescribed is a prescription of metformin for granny, out of a note of today.
func (w *world) prescribed(t testing.TB) (id string) {
	t.Helper()
	d := w.enter(t, "doctor1")
	note := submit(t, d, at(t, d, "/record/new/"+w.people[granny]), "/do/record.write", map[string]string{"complaint": "复诊", "illness": "血糖平稳", "allergies": "无",
		"findings": "无异常", "diagnosis": "2型糖尿病", "code": "E11.9", "plan": "按时吃药。"})
	saved := submit(t, d, at(t, d, "/visit/note/"+path.Base(note.URL.Path)+"?open=true"), "/do/prescription.compose", map[string]string{
		"rx.1.medicine": "盐酸二甲双胍片", "rx.1.dose": "0.5", "rx.1.route": "1", "rx.1.often": "bid", "rx.1.days": "7", "rx.asked": "true",
	})
	form, err := saved.Form("/do/prescription.compose")
	if err != nil {
		t.Fatal(err)
	}
	return form.Get("prescription")
}

func (w *world) signed(t testing.TB, login, id string) {
	t.Helper()
	b := w.enter(t, login)
	submit(t, b, at(t, b, "/signature/of/prescription/"+id), "/do/signature.sign", map[string]string{"password.text": penWord})
}

// collected has granny choose her own village at the kiosk, and the doctor hand it out once.
func (w *world) collected(t testing.TB, id string) {
	t.Helper()
	w.welcome(t, granny)
	places := at(t, w.atKiosk, "/prescription/places/"+id)
	here, err := places.FormWith("/do/prescription.choose", "place", string(w.a.Site))
	if err != nil {
		t.Fatal(err)
	}
	if p := send(t, w.atKiosk, here, nil); !strings.Contains(p.Text, "取药码") {
		t.Errorf("after she chose it says %s", p.Short())
	}
	d := w.enter(t, "doctor1")
	slips := at(t, d, "/prescription/counter").LinksTo("/prescription/counter?code=")
	if len(slips) != 1 {
		t.Fatalf("%d wait at the counter", len(slips))
	}
	slip := at(t, d, slips[0].Href)
	submit(t, d, slip, "/do/prescription.hand-out", map[string]string{"batch": "B2601", "paid": "cash"})
	f, err := slip.Form("/do/prescription.hand-out")
	if err != nil {
		t.Fatal(err)
	}
	if p, err := d.Submit(t.Context(), f, map[string]string{"batch": "B2602", "paid": "cash"}); err == nil && !strings.Contains(p.Text, "已经用过") {
		t.Errorf("the slip is used twice: %s", p.Short())
	}
}
