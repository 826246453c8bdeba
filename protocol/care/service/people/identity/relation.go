package identity

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// relations are what a guardian may be to a child (GB/T 4761).
var relations = []care.Coded{
	{"51", "父亲"}, {"52", "母亲"}, {"61", "祖父"}, {"62", "祖母"}, {"63", "外祖父"}, {"64", "外祖母"},
	{"71", "兄"}, {"75", "姐"}, {"97", "其他亲属"}, {"99", "非亲属（指定监护人）"},
}

// bases are the documents that prove a guardian, and the choice for having seen none.
var bases = []care.Coded{
	{"household", "户口簿"}, {"birth", "出生医学证明"}, {"court", "监护证明或判决书"},
	{care.BasisUndocumented, "未带证明，我认识监护人"},
}

// Guardianship is what the doctor saw on paper.
type Guardianship struct {
	Ward     care.ID `json:"ward"`
	Guardian string  `json:"guardian"` // identifier, or the guardian's identity number
	Relation string  `json:"relation"`
	Basis    string  `json:"basis"`

	// Of a guardian who has no record yet. See guardianEntry.
	Name string `json:"name,omitzero"`
	Is   string `json:"is,omitzero"`
}

// Subject implements care.Subjected.
func (in Guardianship) Subject() protocol.ID { return in.Ward }

// Check implements care.Checked.
func (in Guardianship) Check() error {
	switch {
	case strings.TrimSpace(in.Guardian) == "":
		return protocol.Refuse("guardian-missing", "请填写监护人的身份证号").OnField("guardian")
	case care.CodedLabel(relations, in.Relation) == "":
		return protocol.Refuse("relation-missing", "请选择监护人是孩子的什么人").OnField("relation")
	case care.CodedLabel(bases, in.Basis) == "":
		return protocol.Refuse("basis-missing", "请选择看到了哪种证明").OnField("basis")
	}
	return nil
}

// relate lets a grown person act for a child, on papers that a doctor saw.
func relate() care.Action {
	return care.Do(care.Action{
		Name: "identity.relate", Title: "登记监护人", Roles: registrars,
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Guardianship) error {
		ward, _, err := resident(d, in.Ward)
		if err != nil {
			return err
		}
		if !ward.Child(d.Now()) {
			return protocol.Refuse("not-a-child", "只能给未满 14 岁的孩子登记监护人")
		}
		id, err := in.guardian(d)
		if err != nil {
			return err
		}
		g, _, err := care.Read(d, care.ResidentKind, id)
		if errors.Is(err, protocol.ErrNotFound) {
			return in.registerGuardian(d, &ward)
		}
		if err != nil {
			return err
		}
		if g.Died != "" {
			return protocol.Refuse("deceased", "这位监护人已登记死亡").OnField("guardian")
		}
		if g.Age(d.Now()) < 18 {
			return protocol.Refuse("guardian-young", "监护人要年满 18 岁").OnField("guardian")
		}
		if in.Basis == care.BasisUndocumented && care.MayActFor(d, id, in.Ward, care.ErrandAny) == nil {
			return protocol.Refuse("already-proven", "这位监护人已经凭证明登记过").OnField("basis")
		}
		if err := putRelation(d, &ward, care.Relation{Guardian: id, Ward: in.Ward, Relation: in.Relation, Basis: in.Basis}); err != nil {
			return err
		}
		return follow(d, in.Ward, ward.Home)
	})
}

// registerGuardian gives a record to a guardian who has none here, and relates them to the ward.
func (in Guardianship) registerGuardian(d *care.Deed, ward *care.Person) error {
	if strings.TrimSpace(in.Name) == "" {
		return protocol.Refuse("guardian-unknown", "监护人还没有档案。请核对身份证号，再填写姓名").OnField("name")
	}
	entry := guardianEntry{Name: in.Name, Number: in.Guardian, Relation: in.Relation, Basis: in.Basis, Is: in.Is}
	m, err := entry.check(d, ward.Home)
	if err != nil {
		return err
	}
	if err := entry.save(d, &m, in.Ward, ward); err != nil {
		return err
	}
	return follow(d, in.Ward, ward.Home)
}

func (in Guardianship) guardian(d *care.Deed) (care.ID, error) {
	if id := care.ID(in.Guardian); id.Valid() {
		if there, err := care.Exists(d, care.ResidentKind.Ref(id)); err != nil || there {
			return id, err
		}
	}
	n, err := care.CardNumber(in.Guardian, d.Now(), "guardian")
	if err != nil {
		return "", err
	}
	return care.HolderOf(d, care.Document{Number: n.String()})
}

// Pair names who acts, and for whom.
type Pair struct {
	Guardian care.ID `json:"guardian"`
	Ward     care.ID `json:"ward"`
}

// Subject implements care.Subjected.
func (in Pair) Subject() protocol.ID { return in.Ward }

func endRelation() care.Action {
	return care.Do(care.Action{
		Name: "identity.end-relation", Title: "不再由别人代办", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in Pair) error {
		r, _, err := care.Read(d, care.RelationKind, care.RelationRef(in.Guardian, in.Ward).ID)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && !r.OnRecord(d.Now()) {
			return protocol.Refuse("no-relation", "没有登记过，或已经结束").Offer(personPage(d, in.Ward))
		}
		if err != nil {
			return err
		}
		if d.Actor.Role == care.Resident && (r.Guards() || care.Self(d.Actor) != d.Actor.ID) {
			return protocol.Refuse("by-doctor", "监护关系要由村医看过证明才能改")
		}
		r.Ended = d.Now()
		draft := protocol.Draft{Ref: care.RelationRef(in.Guardian, in.Ward)}
		if _, err = care.Write(d, care.RelationKind, draft, &r); err != nil {
			return err
		}
		return endLinkedRelations(d, in)
	})
}

// endLinkedRelations ends what stands between the same two people under their other records, so that one decision counts.
func endLinkedRelations(d *care.Deed, but Pair) error {
	all, err := guardians(d, but.Ward)
	if err != nil {
		return err
	}
	for _, r := range all {
		same, err := care.SamePerson(d, r.Guardian, but.Guardian)
		if err == nil && same && (Pair{r.Guardian, r.Ward}) != but {
			r.Ended = d.Now()
			_, err = care.Write(d, care.RelationKind, protocol.Draft{Ref: care.RelationRef(r.Guardian, r.Ward)}, &r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// guardians lists who decides for a child now. It includes undocumented guardians, so it must not grant access.
func guardians(r protocol.Reader, ward care.ID) ([]care.Relation, error) {
	return listRelations(r, care.RelationsByWard, ward, true)
}

// standing lists the relations that last, of whichever record of somebody.
func standing(r protocol.Reader, index protocol.Query, of care.ID) ([]care.Relation, error) {
	return listRelations(r, index, of, false)
}

func listRelations(r protocol.Reader, index protocol.Query, of care.ID, undocumented bool) (out []care.Relation, err error) {
	names, err := care.Names(r, of)
	for i := 0; i < len(names) && err == nil; i++ {
		var found []care.Found[care.Relation]
		found, err = care.All(r, care.RelationKind, index.For(names[i]))
		for _, f := range found {
			if lasts, bad := allStand(r, &f.Record, undocumented); bad != nil || lasts {
				err = errors.Join(err, bad)
				out = append(out, f.Value)
			}
		}
	}
	return out, err
}

// errandsOf is what somebody was asked to see to for another; of a guardian it is nothing, since nothing is left out.
func errandsOf(r protocol.Reader, who, ward care.ID) ([]care.Errand, error) {
	if who == "" || who == ward {
		return nil, nil
	}
	all, err := standing(r, care.RelationsByGuardian, who)
	if err != nil {
		return nil, err
	}
	wards, err := care.Names(r, ward)
	for i := range all {
		if slices.Contains(wards, all[i].Ward) && !all[i].Guards() {
			return all[i].Errands, err
		}
	}
	return nil, err
}

// allStand reads a relation cautiously: with several heads an ending wins.
func allStand(r protocol.Reader, rec *protocol.Record, undocumented bool) (bool, error) {
	for _, h := range rec.Heads {
		var rel care.Relation
		if err := h.Decode(&rel); err != nil {
			return false, err
		}
		if undocumented && rel.Basis == care.BasisUndocumented {
			rel.Until = time.Time{}
		}
		if inForce, err := rel.InForce(r); !inForce {
			return false, err
		}
	}
	return true, nil
}

// OnBehalf is somebody's wish to act for another, or with no other for themself again.
type OnBehalf struct {
	Ward care.ID `json:"ward,omitzero"`
}

// actFor records it; About is whom the session acts for from now on. It has no
// Subject, since the guardian has no right to the child's records before.
func actFor() care.Action {
	return care.Do(care.Action{
		Name: "identity.act-for", Title: "替家人办理", Roles: []care.Role{care.Resident},
		Purpose: care.ForIdentity, Lane: protocol.Administrative,
	}, func(d *care.Deed, in OnBehalf) error {
		if in.Ward == "" || in.Ward == d.Actor.ID {
			return asOneself(d)
		}
		if err := care.MayActFor(d, d.Actor.ID, in.Ward, care.ErrandAny); err != nil {
			return err
		}
		ward, err := care.Main(d, in.Ward)
		if err != nil {
			return err
		}
		return recognise(d, care.SignIn{Holder: ward, Role: care.Resident, Method: d.Actor.Method, By: d.Actor.ID})
	})
}

// asOneself writes the actor's own sign-in again as it is: turning back is no
// new proof of who stands there.
func asOneself(d *care.Deed) error {
	s, _, err := care.Read(d, care.SignInKind, d.Actor.ID)
	if err != nil {
		return err
	}
	return care.Put(d, care.SignInKind, d.Actor.ID, &s)
}
