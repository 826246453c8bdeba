package signature

import (
	"archive/zip"
	"bytes"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

const granny care.ID = "p-granny"

var (
	doctor  = care.Actor{ID: "d-li", Role: care.Doctor, Assurance: 2, Terminal: "desk"}
	other   = care.Actor{ID: "d-wu", Role: care.Doctor, Assurance: 2, Terminal: "desk"}
	visitor = care.Actor{ID: "d-he", Role: care.Doctor, Assurance: 2, Terminal: "desk"} // of another station
	officer = care.Actor{ID: "s-ho", Role: care.Security, Assurance: 2, Terminal: "portal"}
	note    = protocol.Ref{Kind: "note", ID: "n1"}
)

type words struct {
	Text string `json:"text"`
}

// village stands in for the other services: two doctors, one resident, and a note that doctors
// sign as read.
func village() care.Service {
	spec := func(k protocol.Kind, c protocol.Class) protocol.KindSpec {
		return protocol.KindSpec{Kind: k, Class: c, Retention: protocol.RetainClinical}
	}
	a := func(name protocol.ActionName) care.Action {
		return care.Action{Name: name, Roles: []care.Role{care.System}, Purpose: care.ForIdentity, Lane: protocol.Clinical}
	}
	return care.Service{Name: "identity", Kinds: []care.Kind{{KindSpec: spec(care.KindStaff, protocol.ClassInternal)}, {KindSpec: spec(care.KindOrganisation, protocol.ClassPublic)},
		{KindSpec: spec(care.KindConsent, protocol.ClassPersonal)}, {KindSpec: spec("note", protocol.ClassHealth), Signs: []care.Signing{{As: "read", Title: "已阅", Roles: care.Clinicians,
			Lines: func(v protocol.Value) ([]care.Line, error) {
				var w words
				err := protocol.Decode(v, &w)
				return []care.Line{{Label: "说明", Value: w.Text}}, err
			}}, {As: "checked", Title: "审核", Roles: []care.Role{care.Doctor}, May: notTheWriter, Then: closesNote}}}},
		Actions: []care.Action{
			care.Do(a("identity.settle"), func(d *care.Deed, _ words) error {
				public := []protocol.Scope{protocol.CatalogueScope}
				for ref, record := range map[protocol.Ref]any{
					care.OrganisationKind.Ref("v01"): &care.Organisation{Name: "示范村卫生站", Site: "v01"},
					care.StaffKind.Ref(doctor.ID):    &care.StaffMember{Name: "李示范", Roles: []care.Role{care.Doctor}, Organisation: "v01"},
					care.StaffKind.Ref(other.ID):     &care.StaffMember{Name: "吴示范", Roles: []care.Role{care.Doctor}, Organisation: "v01"},
				} {
					if _, err := care.Write(d, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Scopes: public}, &record); err != nil {
						return err
					}
				}
				follow := protocol.Follow{Site: "v01", Scope: protocol.PersonScope(granny)}
				if _, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: protocol.Ref{Kind: protocol.KindFollow, ID: "v01.granny"}, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &follow); err != nil {
					return err
				}
				return care.Put(d, care.ConsentKind, care.ConsentRef(granny, care.ConsentHealth).ID, &care.Consent{Person: granny, Purpose: care.ConsentHealth, Given: true})
			}),
			care.Do(a("identity.follow"), func(d *care.Deed, _ words) error {
				ref := protocol.Ref{Kind: protocol.KindFollow, ID: care.ID(d.Site()) + ".granny"}
				follow := protocol.Follow{Site: d.Site(), Scope: protocol.PersonScope(granny)}
				_, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(d.Site())}}, &follow)
				return err
			}),
			care.Do(a("identity.note"), func(d *care.Deed, in words) error {
				_, err := care.Write(d, care.As[words](note.Kind), protocol.Draft{Ref: note, Subject: granny}, &in)
				return err
			}),
			care.Do(a("identity.suspend-staff"), func(d *care.Deed, in words) error {
				s, _, err := care.Read(d, care.StaffKind, care.ID(in.Text))
				if err != nil {
					return err
				}
				s.Suspended = true
				return care.Put(d, care.StaffKind, care.ID(in.Text), &s)
			}),
		}}
}

// notTheWriter lets one doctor alone check the note.
func notTheWriter(_ protocol.Reader, who care.Actor, _ *protocol.Head) error {
	if who.ID == doctor.ID {
		return protocol.Refuse("own-note", "自己写的要由别人审核")
	}
	return nil
}

// closesNote writes what the check brings about, and undoes it where the note says so.
func closesNote(d *care.Deed, signed *protocol.Head) error {
	var w words
	if err := protocol.Decode(signed.Value, &w); err != nil || w.Text == "作废" {
		return protocol.Refuse("void", "已经作废")
	}
	_, err := care.Write(d, care.As[words](note.Kind), protocol.Draft{Ref: protocol.Ref{Kind: note.Kind, ID: "checked"}, Subject: granny}, &w)
	return err
}

type scene struct {
	*caretest.World
	t           *testing.T
	county, v01 *caretest.Site
	registrar   Registrar
	nonces      int
}

func newScene(t *testing.T) *scene {
	t.Helper()
	others := []care.Service{village()}
	w := caretest.New(t, append(others, Service(others))...)
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	s := &scene{World: w, t: t, county: w.County(), v01: w.Station("v01"), registrar: Registrar{key, rand.Reader}}
	s.county.Do(care.Machine("clerk"), "identity.settle", nil)
	s.settle()
	s.v01.Do(care.Machine("clerk"), "identity.note", words{"血压偏高，一周后复查"})
	s.settle()
	return s
}

// settle has the line and the registrar do all that is due.
func (s *scene) settle() {
	s.t.Helper()
	for {
		s.Settle()
		var due []care.Request
		s.county.Look(func(r protocol.Reader) (err error) {
			due, err = s.registrar.Due(r)
			return err
		})
		if len(due) == 0 {
			return
		}
		s.county.Run(due...)
	}
}

// certified has a doctor ask for a key at the station, and an officer approve it.
func (s *scene) certified(who protocol.Actor, password string) care.ID {
	s.t.Helper()
	id := s.ask(who, password)
	s.settle()
	s.county.Do(officer, Approve, Named{id})
	s.settle()
	return id
}

func (s *scene) ask(who protocol.Actor, password string) care.ID {
	s.t.Helper()
	s.nonces++
	salt := strings.Repeat("0123456789abcde"+string(rune('0'+s.nonces)), 2)
	return s.v01.Do(who, Ask, map[string]any{"seed": salt, "secret": map[string]string{"text": password, "again": password, "salt": salt}}).About.ID
}

func (s *scene) page(at *caretest.Site, who protocol.Actor) RecordPage {
	s.t.Helper()
	return caretest.Show[RecordPage](at, who, "signature.record", recordInput{Kind: note.Kind, ID: note.ID})
}

// form is what the page's form sends.
func (s *scene) form(p RecordPage, password string) map[string]any {
	return map[string]any{"kind": note.Kind, "id": note.ID, "revision": p.Revision, "as": "read", "password": map[string]string{"text": password, "lock": p.Lock}}
}

func TestADoctorSignsWithoutALineAndTheCountySaysWhen(t *testing.T) {
	s := newScene(t)
	if p := s.page(s.v01, doctor); p.None == nil || len(p.Senses) > 0 {
		t.Fatal("who has no certificate is offered to sign")
	}
	s.certified(doctor, "kuaile2026")
	s.v01.Cut()
	p := s.page(s.v01, doctor)
	if len(p.Senses) != 1 || p.Content.Rows[0].Value != "血压偏高，一周后复查" {
		t.Fatalf("the page offers %+v under %+v", p.Senses, p.Content)
	}
	s.v01.Do(doctor, Sign, s.form(p, "kuaile2026"))
	if row := s.page(s.v01, doctor).Rows[0]; row.Verdict.Text != "已签名" || row.Name != "李示范" || row.As != "已阅" || row.Counted != "" {
		t.Errorf("without a line the signature is %+v", row)
	}
	s.v01.Refused("signed-already", doctor, Sign, s.form(p, "kuaile2026"))
	s.Advance(3 * time.Hour)
	s.v01.Restore()
	s.settle()
	for _, at := range []*caretest.Site{s.v01, s.county} {
		if row := s.page(at, doctor).Rows[0]; row.Verdict.Text != "签名有效" || row.Counted == "" {
			t.Errorf("after the line came back the signature is %+v", row)
		}
	}
}

func TestABacklogOfSignaturesIsStampedInBatches(t *testing.T) {
	s := newScene(t)
	const backlog = 2*maxStamps + 1
	for i := range backlog {
		ref := protocol.Ref{Kind: attestation.KindSignature, ID: care.ID(strconv.Itoa(i))}
		s.county.Seed(ref, "", &attestation.Signature{At: s.Now(), Signature: []byte{byte(i)}, Untimed: "yes"})
	}
	for _, want := range []int{maxStamps, maxStamps, 1, 0} {
		var due []care.Request
		s.county.Look(func(r protocol.Reader) (err error) {
			due, err = s.registrar.Due(r)
			return err
		})
		if len(due) != want {
			t.Fatalf("%d stamps are due, want %d", len(due), want)
		}
		s.county.Run(due...)
	}
}

func TestAPatientsSignaturesAreStampedInOneChange(t *testing.T) {
	s := newScene(t)
	ref := func(i int) protocol.Ref {
		return protocol.Ref{Kind: attestation.KindSignature, ID: care.ID(strconv.Itoa(i))}
	}
	patients := []care.ID{"p1", "p2", "p1", "p1"}
	for i, patient := range patients {
		s.county.Seed(ref(i), patient, &attestation.Signature{At: s.Now(), Signature: []byte{byte(i)}, Untimed: "yes"})
	}
	before := s.county.Model.Last()
	s.settle()
	if got := s.county.Model.Last() - before; got != 2 {
		t.Errorf("%d Changes for two patients", got)
	}
	s.county.Look(func(r protocol.Reader) error {
		by, err := ReadIssuer(r)
		if err != nil {
			return err
		}
		roots, err := by.roots()
		for i := range patients {
			got, _ := care.ReadOrNone(r, attestation.SignatureKind, ref(i).ID)
			if got.Time == nil || !stampHolds(got.Time, got.Signature, roots) {
				t.Errorf("signature %d has no valid time", i)
			}
		}
		return err
	})
}

func TestOnlyTheHoldersPasswordSignsAndGuessingEnds(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	p := s.page(s.v01, doctor)
	for range mostWrong {
		s.v01.Refused(wrongPassword, doctor, Sign, s.form(p, "guess2026"))
		s.Settle()
	}
	s.v01.Refused("password-locked", doctor, Sign, s.form(p, "kuaile2026"))
	s.Advance(restTime)
	s.v01.Do(doctor, Sign, s.form(p, "kuaile2026"))
	// A colleague with the doctor's page and password signs nothing: their own key is another.
	s.certified(other, "different7")
	s.v01.Refused(wrongPassword, other, Sign, s.form(p, "kuaile2026"))
}

func TestWhatChangedMeanwhileIsReadAgainFirst(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	p := s.page(s.v01, doctor)
	s.v01.Do(care.Machine("clerk"), "identity.note", words{"血压正常"})
	s.v01.Refused("changed", doctor, Sign, s.form(p, "kuaile2026"))
	p = s.page(s.v01, doctor)
	s.v01.Do(doctor, Sign, s.form(p, "kuaile2026"))
	s.v01.Do(care.Machine("clerk"), "identity.note", words{"血压正常，继续服药"})
	if p := s.page(s.v01, doctor); !p.Rows[0].Old || p.Rows[0].Verdict.Text != "已签名" || len(p.Senses) != 1 {
		t.Errorf("a signature under an earlier version shows as %+v", p.Rows[0])
	}
}

// A kind says who may sign now, and what their signature brings about: both stand in one Change, or neither does.
func TestASignatureBringsAboutWhatItsKindSays(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	s.certified(other, "different7")
	checks := func(who protocol.Actor, password string) map[string]any {
		form := s.form(s.page(s.v01, who), password)
		form["as"] = "checked"
		return form
	}
	if p := s.page(s.v01, doctor); len(p.Senses) != 1 || p.Senses[0].As != "read" {
		t.Errorf("the writer is offered %+v", p.Senses)
	}
	s.v01.Refused("own-note", doctor, Sign, checks(doctor, "kuaile2026"))
	there := func() (is bool) {
		s.v01.Look(func(r protocol.Reader) (err error) {
			is, err = care.Exists(r, protocol.Ref{Kind: note.Kind, ID: "checked"})
			return err
		})
		return is
	}
	if there() {
		t.Error("a refused signature brought something about")
	}
	s.v01.Do(other, Sign, checks(other, "different7"))
	if !there() {
		t.Error("the signature brought nothing about")
	}
	s.v01.Do(care.Machine("clerk"), "identity.note", words{"作废"})
	s.v01.Refused("void", other, Sign, checks(other, "different7"))
	if rows := s.page(s.v01, other).Rows; len(rows) != 1 || !rows[0].Old {
		t.Errorf("what could not follow left a signature: %+v", rows)
	}
}

func TestASignatureOutlivesItsCertificate(t *testing.T) {
	s := newScene(t)
	id := s.certified(doctor, "kuaile2026")
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
	s.settle()
	s.Advance(time.Hour)
	s.county.Do(officer, End, Ending{Key: id, Reason: "丢失"})
	s.settle()
	if row := s.page(s.v01, doctor).Rows[0]; row.Verdict.Text != "签名有效" {
		t.Errorf("a signature from before the end is %+v", row.Verdict)
	}
	s.v01.Do(care.Machine("clerk"), "identity.note", words{"血压正常"})
	s.v01.Refused("no-certificate", doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
}

// TestWhatWasSignedWithAStolenKeyIsNotBelieved: the officer says since when it was lost, and what
// only the station's clock puts before that time is doubted.
func TestWhatWasSignedWithAStolenKeyIsNotBelieved(t *testing.T) {
	s := newScene(t)
	id := s.certified(doctor, "kuaile2026")
	s.Advance(time.Hour)
	s.v01.Cut()
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
	signed := s.Now()
	s.Advance(time.Hour)
	s.county.Do(officer, End, Ending{Key: id, Reason: "丢失", Since: signed.Add(time.Minute)})
	s.v01.Restore()
	s.settle()
	if row := s.page(s.county, doctor).Rows[0]; row.Verdict.Text != "签名待核实" {
		t.Errorf("signed before the loss by the station's clock alone: %+v", row.Verdict)
	}
	by := issuer(s)
	by.Revocations = revoked(s, id, signed.Add(-time.Minute))
	if v := judged(s, func(*attestation.Signature) {}, &by); v.Text != "签名无效" {
		t.Errorf("signed after the loss: %+v", v)
	}
}

func issuer(s *scene) (by Issuer) {
	s.county.Look(func(r protocol.Reader) (err error) {
		by, err = ReadIssuer(r)
		return err
	})
	return by
}

func revoked(s *scene, id care.ID, since time.Time) string {
	var k Key
	s.county.Look(func(r protocol.Reader) (err error) {
		k, _, err = care.Read(r, KeyKind, id)
		return err
	})
	by := issuer(s)
	roots, err1 := by.roots()
	cert, err2 := seal.ParseCertificate([]byte(k.Certificate))
	if err1 != nil || err2 != nil {
		s.t.Fatal(err1, err2)
	}
	list, err := seal.Authority{Key: s.registrar.Key, Cert: roots[0], Rand: rand.Reader}.Revoke(s.Now(), s.Now().Add(time.Hour), 9, seal.Revocation{Certificate: cert, Since: since})
	if err != nil {
		s.t.Fatal(err)
	}
	return string(list)
}

// judged changes the note's one signature and gives the verdict.
func judged(s *scene, change func(*attestation.Signature), by *Issuer) (v Verdict) {
	s.t.Helper()
	s.county.Look(func(r protocol.Reader) error {
		found, err := signatures(r, note)
		if err != nil {
			return err
		}
		rec, err := r.Get(note)
		if err != nil {
			return err
		}
		change(&found[0].Value)
		v, err = judgeSignature(r, &found[0].Value, rec.Head().Value, by)
		return err
	})
	return v
}

func TestNothingOfASignatureCanBeChanged(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
	s.settle()
	by := issuer(s)
	stranger := newScene(t)
	foreign := issuer(stranger)
	for name, c := range map[string]struct {
		change func(*attestation.Signature)
		by     *Issuer
		want   string
	}{
		"as it is":             {func(*attestation.Signature) {}, &by, "签名有效"},
		"another name":         {func(s *attestation.Signature) { s.Name = "吴示范" }, &by, "签名无效"},
		"another sense":        {func(s *attestation.Signature) { s.As = "written" }, &by, "签名无效"},
		"another time":         {func(s *attestation.Signature) { s.At = s.At.Add(time.Second) }, &by, "签名无效"},
		"another version":      {func(s *attestation.Signature) { s.Revision = "v01.1.1.1~0" }, &by, "签名无效"},
		"one bit":              {func(s *attestation.Signature) { s.Signature[20] ^= 1 }, &by, "签名无效"},
		"the county's time":    {func(s *attestation.Signature) { s.Time.At = s.Time.At.Add(time.Second) }, &by, "签名无效"},
		"another county":       {func(*attestation.Signature) {}, &foreign, "签名无效"},
		"a broken certificate": {func(s *attestation.Signature) { s.CertificateID, s.Certificate = "", "x" }, &by, "签名无效"},
	} {
		if v := judged(s, c.change, c.by); v.Text != c.want {
			t.Errorf("%s: %+v, want %s", name, v, c.want)
		}
	}
}

// states counts the keys by what the officer's page says of them.
func states(s *scene) map[string]int {
	out := map[string]int{}
	for i, row := range caretest.Show[KeysPage](s.county, officer, "signature.keys", nil).All.Rows {
		state := row.Cells[2].Mark.Text
		if state == "待安全管理员核准" && out[state] != i {
			state = "a request below a decided key"
		}
		out[state]++
	}
	return out
}

func TestANewCertificateEndsTheOneBefore(t *testing.T) {
	s := newScene(t)
	id := s.certified(doctor, "kuaile2026")
	s.v01.Refused("not-yours", other, End, Ending{Key: id, Reason: "试试"})
	s.county.Refused("not-waiting", officer, Approve, Named{id})
	s.ask(doctor, "waiting2026")
	if page := caretest.Show[MinePage](s.v01, doctor, "signature.mine", nil); page.End != id || page.New {
		t.Errorf("while another waits, %q can be ended", page.End)
	}
	s.certified(doctor, "another2026")
	if got := states(s); got["可以签名"] != 1 || got["证书已停用"] != 2 {
		t.Errorf("the keys are %v", got)
	}
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "another2026"))
}

// A certificate that ends takes nobody by surprise: its holder has a task for weeks before, which ends with the next one.
func TestAnEndingCertificateIsRenewedInTime(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	tasks := func(at *caretest.Site) (open int) {
		t.Helper()
		at.Look(func(r protocol.Reader) error {
			found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(care.Doctor), "open"))
			open = len(found)
			return err
		})
		return open
	}
	chores := func() {
		t.Helper()
		for range 2 { // the second look finds nothing more to do
			var due []care.Request
			s.county.Look(func(r protocol.Reader) (err error) { due, err = renewals(r); return err })
			s.county.Run(due...)
		}
		s.settle()
	}
	mine := func() string { return caretest.Show[MinePage](s.v01, doctor, "signature.mine", nil).Notice.Title }
	s.Advance((3*365 - 60) * 24 * time.Hour)
	if chores(); tasks(s.v01) != 0 || mine() != "您可以签名" {
		t.Errorf("two months before: %d tasks, %q", tasks(s.v01), mine())
	}
	s.Advance(20 * 24 * time.Hour)
	if chores(); tasks(s.v01) != 1 || mine() != "签名证书快到期了" {
		t.Errorf("forty days before: %d tasks, %q", tasks(s.v01), mine())
	}
	s.Advance(50 * 24 * time.Hour)
	s.v01.Refused("certificate-ended", doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
	if !strings.Contains(mine(), "不能签名") || states(s)["证书已到期"] != 1 {
		t.Errorf("after the end the page says %q", mine())
	}
	s.certified(doctor, "another2029")
	if chores(); tasks(s.v01) != 0 || mine() != "您可以签名" {
		t.Errorf("with the next one: %d tasks, %q", tasks(s.v01), mine())
	}
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "another2029"))
}

func TestWhoLeavesSignsNoMore(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	form := s.form(s.page(s.v01, doctor), "kuaile2026")
	waiting := s.ask(other, "different7")
	s.settle()
	s.county.Do(care.Machine("clerk"), "identity.suspend-staff", words{string(doctor.ID)})
	s.county.Do(care.Machine("clerk"), "identity.suspend-staff", words{string(other.ID)})
	s.settle()
	if got := states(s); got["证书已停用"] != 2 {
		t.Errorf("the keys are %v", got)
	}
	s.county.Refused("not-waiting", officer, Approve, Named{waiting})
	s.v01.Refused("out-of-office", doctor, Sign, form)
}

// TestAStrangerChecksASignatureWithOpenssl follows the README of the exported file word by word.
// Somebody copied the county's key. It has another one since, and he makes himself a doctor.
func TestTheCountysKeyOfBeforeCertifiesNobody(t *testing.T) {
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026"))
	s.settle()
	copied := s.registrar.Key
	var err error
	if s.registrar.Key, err = seal.NewPrivateKey(rand.Reader); err != nil {
		t.Fatal(err)
	}
	s.settle()
	s.Advance(24 * time.Hour)
	if row := s.page(s.county, doctor).Rows[0]; row.Verdict.Text != "签名有效" {
		t.Errorf("what was signed before is %+v", row.Verdict)
	}
	var by Issuer
	var now time.Time
	s.county.Look(func(r protocol.Reader) (err error) { by, err = ReadIssuer(r); now = r.Now(); return err })
	roots, err := by.roots()
	if err != nil || len(roots) != 2 {
		t.Fatalf("%d certificates, %v", len(roots), err)
	}
	his, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	for authority, want := range map[*seal.PrivateKey]string{copied: "签名无效", s.registrar.Key: "已签名"} {
		root := roots[slices.IndexFunc(roots, func(c seal.Certificate) bool { return c.Belongs(authority) == nil })]
		cert, err := seal.Authority{Key: authority, Cert: root, Rand: rand.Reader}.Issue(his.Public(), seal.Holder{Name: "某人", From: now.Add(-time.Minute), To: now.AddDate(1, 0, 0)})
		if err != nil {
			t.Fatal(err)
		}
		forged := attestation.Signature{At: now, Certificate: string(cert.MarshalPEM())}
		content := protocol.Value(`{"text":"假的"}`)
		text, err := signedText(&forged, content, cert)
		if err != nil {
			t.Fatal(err)
		}
		if forged.Signature, err = his.Sign(rand.Reader, text); err != nil {
			t.Fatal(err)
		}
		if v, err := judgeSignature(nil, &forged, content, &by); err != nil || v.Text != want {
			t.Errorf("a doctor of his own is %+v, %v, want %s", v, err, want)
		}
		stamp, err := NewTime(authority, forged.Signature, now)
		if err != nil || stampHolds(&stamp, forged.Signature, roots) != (authority == s.registrar.Key) {
			t.Errorf("his time counts: %v", err)
		}
	}
}

func TestAStrangerChecksASignatureWithOpenssl(t *testing.T) {
	if _, err := exec.LookPath("openssl"); err != nil {
		t.Skip("openssl is not installed; the gate installs it")
	}
	s := newScene(t)
	s.certified(doctor, "kuaile2026")
	id := s.v01.Do(doctor, Sign, s.form(s.page(s.v01, doctor), "kuaile2026")).About.ID
	s.settle()
	var err error
	if s.registrar.Key, err = seal.NewPrivateKey(rand.Reader); err != nil { // all nodes were lost meanwhile
		t.Fatal(err)
	}
	s.settle()
	file := caretest.Show[care.File](s.county, doctor, "signature.file", signatureInput{id})
	dir := t.TempDir()
	z, err := zip.NewReader(bytes.NewReader(file.Data), int64(len(file.Data)))
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range z.File {
		r, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		data, err := io.ReadAll(r)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, f.Name), data, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	said := 0
	for line := range strings.Lines(howTo) {
		if !strings.HasPrefix(line, "openssl ") {
			continue
		}
		said++
		line = strings.Replace(line, "openssl verify", fmt.Sprintf("openssl verify -attime %d", s.Now().Unix()), 1) // the scene's time
		c := exec.Command("sh", "-c", line)
		c.Dir = dir
		if out, err := c.CombinedOutput(); err != nil {
			t.Errorf("%s%s%v", line, out, err)
		}
	}
	if said != 3 {
		t.Errorf("the README has %d commands", said)
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."))
}
