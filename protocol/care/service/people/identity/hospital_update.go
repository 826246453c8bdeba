package identity

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
	"xiangyi/protocol/seal"
)

// KindHospitalUpdate is the kind of what the hospital reports about a resident's identity. It changes nothing by
// itself: the task of the same ID stays open until a doctor has compared it with the county's record.
const KindHospitalUpdate protocol.Kind = "hospital-update"

// HospitalFacts is the hospital's account of a patient. An empty field says nothing.
type HospitalFacts struct {
	Name    string `json:"name,omitempty"`
	Sex     string `json:"sex,omitempty"`
	Birth   string `json:"birth,omitempty"`
	Phone   string `json:"phone,omitempty"`
	Address string `json:"address,omitempty"`
	Dead    bool   `json:"dead,omitzero"`
	Died    string `json:"died,omitempty"` // yyyy-mm-dd, if known
	Alive   bool   `json:"alive,omitzero"`
	Merged  bool   `json:"merged,omitzero"` // it merged two records, or changed an identifier
}

// HospitalUpdate holds the facts that differed from the county's when they arrived.
type HospitalUpdate struct {
	HospitalFacts
	Person care.ID       `json:"person"`
	Other  care.ID       `json:"other,omitempty"` // the other resident of a merge, if the county has one
	Open   bool          `json:"open,omitzero"`   // until a doctor has reviewed it
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	HospitalUpdateKind = care.Declare[HospitalUpdate](KindHospitalUpdate, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: merge.Latest("at")})
	HospitalUpdatesByPerson = HospitalUpdateKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

// PatientKey names a patient by the county's ID, a document, or both.
type PatientKey struct {
	Person   care.ID       `json:"person,omitempty"`
	Document care.Document `json:"document,omitzero"`
}

// ReceiveHospitalUpdate is the action that takes an IncomingUpdate.
const ReceiveHospitalUpdate protocol.ActionName = "identity.receive-hospital-update"

// IncomingUpdate is one patient of an ADT message.
type IncomingUpdate struct {
	Patient PatientKey    `json:"patient"`
	Prior   PatientKey    `json:"prior,omitzero"`
	PriorID string        `json:"priorId,omitempty"` // as the hospital wrote it; tells one merge from the next
	Event   string        `json:"event,omitempty"`   // tells a new event from one that is sent again
	Facts   HospitalFacts `json:"facts"`
}

// Check implements care.Checked.
func (in IncomingUpdate) Check() error {
	if len([]rune(in.Facts.Name)) > 50 || len([]rune(in.Facts.Address)) > 200 {
		return protocol.Refuse("too-long", "姓名最多 50 个字，住址最多 200 个字")
	}
	return nil
}

func hospitalUpdatesPath(person care.ID) string {
	return "/identity/person/" + string(person) + "/hospital"
}

func withHospitalUpdates(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, HospitalUpdateKind.Kind())
	s.Actions = append(s.Actions, receiveHospitalUpdate(), adoptHospitalUpdate(), closeHospitalUpdate())
	s.Views = append(s.Views, hospitalUpdates())
	s.Contributes = append(s.Contributes, care.DeathReports(deathAwaitsReview))
	s.Pages = append(s.Pages, care.Page{
		Path: hospitalUpdatesPath("{person}"), Channels: office, Title: "核对医院资料",
		View: "identity.hospital-updates", Template: "identity/hospital-updates",
	})
	return s
}

// find returns the resident, or "" for a patient whom the county does not know.
func (k PatientKey) find(r protocol.Reader) (found care.ID, err error) {
	ids := []care.ID{k.Person}
	if k.Document.Number != "" {
		holder, err := care.HolderOf(r, k.Document)
		if err != nil {
			return "", err
		}
		ids = append(ids, holder)
	}
	for _, id := range ids {
		if !id.Valid() {
			continue
		}
		switch there, err := care.Exists(r, care.ResidentKind.Ref(id)); {
		case err != nil:
			return "", err
		case there && found == "":
			found = id
		case there:
			if one, err := care.SamePerson(r, found, id); err != nil || !one {
				return "", cmp.Or[error](err, protocol.Refuse("two-people", "病人编号和证件号属于两位不同的居民"))
			}
		}
	}
	return found, nil
}

func receiveHospitalUpdate() care.Action {
	return care.Do(care.Action{
		Name: ReceiveHospitalUpdate, Title: "收到医院的病人资料", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in IncomingUpdate) error {
		person, patientErr := in.Patient.find(d)
		prior, err := in.Prior.find(d)
		if err := cmp.Or(patientErr, err); err != nil {
			return err
		}
		if prior == person {
			prior = ""
		}
		if err := (HospitalUpdate{HospitalFacts: in.Facts, Person: person, Other: prior}).open(d, &in); err != nil {
			return err
		}
		return HospitalUpdate{HospitalFacts: HospitalFacts{Merged: true}, Person: prior, Other: person}.open(d, &in)
	})
}

// open stores what differs, once for an event, unless the same content is still waiting for review.
func (u HospitalUpdate) open(d *care.Deed, in *IncomingUpdate) error {
	if u.Person == "" {
		return nil
	}
	p, _, err := resident(d, u.Person)
	if err != nil {
		return err
	}
	if u.dropAgreed(&p); u.HospitalFacts == (HospitalFacts{}) {
		return nil
	}
	content := seal.Sum(fmt.Appendf(nil, "%s %+v %s", u.Person, u.HospitalFacts, in.PriorID)).String()
	prefix := "adt-" + string(d.PersonID("adt", content)) // keyed, so it reveals nothing
	ref := HospitalUpdateKind.Ref(care.ID(prefix + "-" + seal.Sum([]byte(in.Event)).String()[:12]))
	if there, err := care.Exists(d, ref); there || err != nil {
		return err
	}
	q := HospitalUpdatesByPerson.For(u.Person).NewestFirst()
	earlier, err := care.All(d, HospitalUpdateKind, q)
	if err != nil || slices.ContainsFunc(earlier, func(f care.Found[HospitalUpdate]) bool {
		return f.Value.Open && strings.HasPrefix(string(f.Ref.ID), prefix)
	}) {
		return err
	}
	u.At, u.Open = d.Now(), true
	if err := care.Put(d, HospitalUpdateKind, ref.ID, &u); err != nil {
		return err
	}
	t := care.Task{
		Reason: "hospital-update", For: care.Doctor, Site: cmp.Or(p.Home, protocol.County), About: ref, Person: u.Person,
		Path: hospitalUpdatesPath(u.Person), Words: u.summary(),
	}
	if t.Site == protocol.County {
		t.For = care.CountyDoctor
	}
	return t.Open(d, ref.ID)
}

func deathAwaitsReview(r protocol.Reader, person care.ID) (bool, error) {
	updates, err := care.All(r, HospitalUpdateKind, HospitalUpdatesByPerson.For(person))
	return slices.ContainsFunc(updates, func(f care.Found[HospitalUpdate]) bool { return f.Value.Open && f.Value.Dead }), err
}

func (f *HospitalFacts) dropAgreed(p *care.Person) {
	if string(nameLetters(f.Name)) == string(nameLetters(p.Name)) {
		f.Name = ""
	}
	f.Phone, _ = phoneNumber(f.Phone, "") // the county keeps only mobile numbers
	for theirs, ours := range map[*string]string{&f.Sex: p.Sex, &f.Birth: p.Birth, &f.Phone: p.Phone} {
		if *theirs == ours {
			*theirs = ""
		}
	}
	if strings.Contains(p.Address, f.Address) || strings.Contains(p.CardAddress, f.Address) {
		f.Address = ""
	}
	if p.Died != "" && cmp.Or(f.Died, p.Died) == p.Died {
		f.Dead, f.Died = false, ""
	}
	f.Alive = f.Alive && p.Died != ""
}

func (f *HospitalFacts) summary() string {
	switch {
	case f.Dead:
		return "医院报告这位居民已死亡，请核实后登记"
	case f.Merged:
		return "医院合并或更改了这位居民的病人编号，请核对档案和报告"
	}
	return "医院登记的资料和这里不同，请向本人核对"
}

// UpdateDecision is the input of the two actions by which a doctor handles a HospitalUpdate.
type UpdateDecision struct {
	care.AboutPerson
	Update care.ID `json:"update"`
	Field  string  `json:"field,omitempty"` // to adopt: phone or address
}

func (in UpdateDecision) read(r protocol.Reader) (u HospitalUpdate, err error) {
	if in.Update.Valid() {
		u, err = care.ReadOrNone(r, HospitalUpdateKind, in.Update)
	}
	if err != nil {
		return u, err
	}
	theirs, err := care.SamePerson(r, u.Person, in.Person)
	if err == nil && (u.Person == "" || !theirs) {
		err = noHospitalUpdate()
	}
	return u, err
}

func noHospitalUpdate() error { return protocol.Refuse("no-update", "没有要核对的医院资料") }

func adoptHospitalUpdate() care.Action {
	return care.Do(care.Action{
		Name: "identity.adopt-hospital-update", Title: "采用医院的资料", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in UpdateDecision) error {
		u, updateErr := in.read(d)
		p, rec, err := resident(d, in.Person)
		switch err = cmp.Or(updateErr, err); {
		case err != nil:
		case rec.Conflicted():
			err = conflictOpen()
		case in.Field == "phone" && u.Phone != "":
			err = setPhone(d, in.Person, &p, u.Phone)
		case in.Field == "address" && u.Address != "":
			p.Address = u.Address
		default:
			err = noHospitalUpdate()
		}
		if err != nil {
			return err
		}
		return put(d, in.Person, &p)
	})
}

func closeHospitalUpdate() care.Action {
	return care.Do(care.Action{
		Name: "identity.close-hospital-update", Title: "核对医院资料", Roles: care.Clinicians,
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in UpdateDecision) error {
		u, err := in.read(d)
		if err != nil || !u.Open {
			return err
		}
		u.Open = false
		_, err = care.Write(d, HospitalUpdateKind, protocol.Draft{Ref: HospitalUpdateKind.Ref(in.Update)}, &u)
		return err
	})
}
