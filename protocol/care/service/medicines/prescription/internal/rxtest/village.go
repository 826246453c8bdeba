package rxtest

import (
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/operations/conflict"
)

const (
	Granny care.ID = "p-granny"
	Boy    care.ID = "p-boy"
)

var (
	Doctor             = protocol.Actor{ID: "vd01", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "desk"}
	Colleague          = protocol.Actor{ID: "vd02", Role: care.Doctor, Method: care.ByPassword, Assurance: 2, Terminal: "desk"}
	Paediatric         = protocol.Actor{ID: "d07", Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	Pharmacist         = protocol.Actor{ID: "y01", Role: care.Pharmacist, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	DoctorAsPharmacist = protocol.Actor{ID: "vd01", Role: care.Pharmacist, Method: care.ByPassword, Assurance: 2, Terminal: "desk"} // the village doctor, who is a pharmacist too
)

// Catalogue are the medicines of these tests.
var Catalogue = map[care.ID]chart.Medicine{
	"metformin":   {Generic: "盐酸二甲双胍片", Strength: "0.5g", Unit: "g", Piece: "片", Each: "0.5", Pack: 20, Most: "2", Fen: 380, Often: "bid", Ingredients: []string{"metformin"}},
	"amlodipine":  {Generic: "苯磺酸氨氯地平片", Strength: "5mg", Unit: "mg", Piece: "片", Each: "5", Pack: 7, Most: "10", Fen: 520, Often: "qd", Ingredients: []string{"amlodipine"}},
	"amoxicillin": {Generic: "阿莫西林胶囊", Strength: "0.25g", Unit: "g", Piece: "粒", Each: "0.25", Pack: 24, Most: "4", Fen: 900, Often: "tid", Ingredients: []string{"amoxicillin"}, Antibiotic: "1", SkinTest: true},
	"estazolam":   {Generic: "艾司唑仑片", Strength: "1mg", Unit: "mg", Piece: "片", Each: "1", Pack: 20, Most: "2", Fen: 300, Often: "hs", Ingredients: []string{"estazolam"}, Special: "psychotropic-2"},
	"morphine":    {Generic: "盐酸吗啡片", Strength: "5mg", Unit: "mg", Piece: "片", Each: "5", Pack: 20, Fen: 300, Often: "bid", Ingredients: []string{"morphine"}, Special: "narcotic"},
	"loratadine":  {Generic: "氯雷他定片", Strength: "10mg", Unit: "mg", Piece: "片", Each: "10", Pack: 6, Most: "10", Fen: 600, Often: "qd", Ingredients: []string{"loratadine"}},
	"omeprazole":  {Generic: "奥美拉唑肠溶胶囊", Strength: "20mg", Unit: "mg", Piece: "粒", Each: "20", Pack: 14, Most: "40", Fen: 700, Often: "qd", Ingredients: []string{"omeprazole"}},
	"vitamin-c":   {Generic: "维生素C片", Strength: "0.1g", Unit: "g", Piece: "片", Each: "0.1", Pack: 100, Most: "1", Fen: 200, Often: "tid", Ingredients: []string{"vitamin-c"}},
}

type SignInput struct {
	ID care.ID `json:"id"`
	As string  `json:"as"`
}

// people stands in for the services that own people, notes and signatures. A signature is what the signature service makes
// of a kind's declaration: may they, and what comes of it, in one Change.
func people(k *care.Kind) care.Service {
	kind := func(k protocol.Kind, indexes ...protocol.Index) care.Kind {
		return care.Kind{KindSpec: protocol.KindSpec{Kind: k, Class: protocol.ClassPersonal, Retention: protocol.RetainClinical, Indexes: indexes}}
	}
	act := func(name protocol.ActionName, roles ...care.Role) care.Action {
		return care.Action{Name: name, Roles: roles, Purpose: care.ForCare, Lane: protocol.Clinical}
	}
	allergies := func(protocol.Reader, care.ID) ([]chart.Allergy, error) {
		return []chart.Allergy{{Words: "青霉素"}}, nil
	}
	return care.Service{Name: "people", Contributes: []care.Contribution{chart.Allergies(allergies)},
		Kinds: []care.Kind{kind(care.KindResident), kind(care.KindStaff, protocol.Index{Name: "all"}), kind(care.KindConsent), kind(care.KindRelation), kind(chart.KindVisitNote), {KindSpec: protocol.KindSpec{Kind: care.KindOrganisation, Class: protocol.ClassPublic, Retention: protocol.RetainClinical, Indexes: []protocol.Index{{Name: "all"}}}},
			kind(care.KindDossier), kind(care.KindDossierPolicy), care.NoticeKind.Kind(), care.TaskKind.Kind(), care.UseKind.Kind()},
		Views: []care.View{orderFormView()},
		Actions: []care.Action{
			care.Do(act("people.settle", care.System), settles),
			care.Do(act("people.papers", care.System), func(d *care.Deed, _ struct{}) error { // the county is strict about papers now
				_, err := care.Write(d, care.DossierPolicyKind, protocol.Draft{Ref: care.DossierPolicyRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &care.DossierPolicy{From: "2029-01-01"})
				return err
			}),
			care.Do(act("people.alter", care.System), func(d *care.Deed, in forms.PrescriptionInput) error { // as a decided conflict does, or somebody who gets at the records
				p, _, err := rx.Find(d, in.Prescription)
				if err != nil {
					return err
				}
				p.Lines[0].Dose = "5"
				return rx.Save(d, in.Prescription, &p)
			}),
			care.Do(act("people.note", care.Clinicians...), func(d *care.Deed, v chart.Note) error {
				v.By, v.At, v.Site = d.Actor.ID, d.Now(), d.Site()
				return care.Put(d, chart.VisitNoteKind, d.NewID(), &v)
			}),
			care.Do(act("people.sign", care.Signers...), func(d *care.Deed, in SignInput) error {
				sense := k.Signs[slices.IndexFunc(k.Signs, func(s care.Signing) bool { return s.As == in.As })]
				rec, err := d.Get(chart.PrescriptionKind.Ref(in.ID))
				if err == nil {
					err = sense.Allows(d, d.Actor, rec.Head())
				}
				if err != nil {
					return err
				}
				return sense.Then(d, rec.Head())
			})}}
}

func settles(d *care.Deed, _ struct{}) error {
	for _, who := range []care.ID{Granny, Boy} {
		ref := care.FollowKind.Ref("v01." + who)
		if _, err := care.Write(d, care.As[protocol.Follow](protocol.KindFollow), protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope("v01")}}, &protocol.Follow{Site: "v01", Scope: protocol.PersonScope(who)}); err != nil {
			return err
		}
		for _, c := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
			if err := care.Put(d, care.ConsentKind, care.ConsentRef(who, c).ID, &care.Consent{Person: who, Purpose: c, Given: true}); err != nil {
				return err
			}
		}
	}
	everywhere := []protocol.Scope{protocol.CatalogueScope}
	records := map[protocol.Ref]any{
		care.ResidentKind.Ref(Granny):    &care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02", Home: "v01"},
		care.ResidentKind.Ref(Boy):       &care.Person{Name: "石小宝", Sex: "1", Birth: "2026-02-11", Home: "v01"},
		care.StaffKind.Ref(Doctor.ID):    &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: []care.Role{care.Doctor, care.Pharmacist}},
		care.StaffKind.Ref(Colleague.ID): &care.StaffMember{Name: "王医生", Organisation: "v02", Roles: []care.Role{care.Doctor}},
		care.StaffKind.Ref("d07"):        &care.StaffMember{Name: "儿科医生", Organisation: "c1", Roles: []care.Role{care.CountyDoctor}},
		care.StaffKind.Ref("y01"):        &care.StaffMember{Name: "余药师", Organisation: "c1", Roles: []care.Role{care.Pharmacist}},
		care.OrganisationKind.Ref("c1"):  &care.Organisation{Name: "示范县医院", Type: "county-hospital"},
		care.OrganisationKind.Ref("v01"): &care.Organisation{Name: "清溪村卫生站", Type: "village", Site: "v01"},
		care.OrganisationKind.Ref("v02"): &care.Organisation{Name: "竹溪村卫生站", Type: "village", Site: "v02"},
	}
	for id, m := range Catalogue {
		m.Routes = []string{"1"}
		records[chart.MedicineKind.Ref(id)] = &m
	}
	for ref, r := range records {
		scopes := everywhere
		if ref.Kind == care.KindResident {
			scopes = nil
		}
		draft := protocol.Draft{Ref: ref, Scopes: scopes}
		if ref.Kind == care.KindResident {
			draft.Subject = ref.ID
		}
		if _, err := care.Write(d, care.As[any](draft.Ref.Kind), draft, &r); err != nil {
			return err
		}
	}
	return nil
}

var Herself = protocol.Actor{ID: Granny, Role: care.Resident, Method: care.ByCard, Assurance: 2, Terminal: "kiosk"}

type Village struct {
	*caretest.World
	T                *testing.T
	County, V01, V02 *caretest.Site
}

func NewVillage(t *testing.T) *Village {
	t.Helper()
	var signed care.Kind
	others := []care.Service{people(&signed), medicine.Service()}
	own := prescription.Service(medicine.Judge, others)
	signed = own.Kinds[0]
	roster := append(others, own)
	w := caretest.New(t, append(roster, conflict.Service(roster))...)
	v := &Village{World: w, T: t, County: w.County(), V01: w.Station("v01"), V02: w.Station("v02")}
	v.County.Do(care.Machine("setup"), "people.settle", nil)
	w.Settle()
	return v
}

// Signed is a prescription of metformin for a week that its doctor has signed.
func (v *Village) Signed(at *caretest.Site) care.ID {
	v.T.Helper()
	id := v.DraftAt(at, Doctor, Granny, Metformin())
	at.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	return id
}

// Reviewed is the same, and a pharmacist of the county has signed it too.
func (v *Village) Reviewed() care.ID {
	v.T.Helper()
	id := v.Signed(v.V01)
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
	return id
}

func (v *Village) State(at *caretest.Site, id care.ID) (s medicationrequest.State) {
	v.T.Helper()
	at.Look(func(r protocol.Reader) error {
		c, err := rx.Read(r, id)
		s = c.State
		return err
	})
	return s
}

const Day = 24 * time.Hour

// ExpectTasks syncs, and counts a role's open tasks of one reason.
func (v *Village) ExpectTasks(role care.Role, reason string, want int) {
	v.T.Helper()
	v.Settle()
	v.County.Look(func(r protocol.Reader) error {
		open, err := care.TaskType{Reason: reason, For: []care.Role{role}}.List(r, "")
		if len(open) != want {
			v.T.Errorf("%d %s tasks are open, want %d", len(open), reason, want)
		}
		return err
	})
}

func init() {
	caretest.DeclareSiteReach("people.note", "people.sign", "people.bill", "people.state", "people.quote", "people.order-form")
}
