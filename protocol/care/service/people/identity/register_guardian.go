package identity

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

const (
	guardianField = "guardian."
	newGuardian   = "new" // guardianEntry.Is: none of the similar residents
)

// guardianEntry is the adult who brings a child to be registered. One who has no record gets one.
type guardianEntry struct {
	Name     string `json:"name,omitzero"`
	Number   string `json:"number,omitzero"` // of the identity card
	Birth    string `json:"birth,omitzero"`  // needed without a number
	Relation string `json:"relation,omitzero"`
	Basis    string `json:"basis,omitzero"`
	Is       string `json:"is,omitzero"` // which of the similar residents, or newGuardian
}

// sexByRelation is what a code of GB/T 4761 says of the relative.
var sexByRelation = map[string]string{"51": "1", "61": "1", "63": "1", "71": "1", "52": "2", "62": "2", "64": "2", "75": "2"}

// guardianMatch is who a guardianEntry names.
type guardianMatch struct {
	id     care.ID // empty: new, and without a number
	person care.Person
	stored bool
	alike  []care.Found[care.Person]
}

// match takes an existing record only by its number or by the doctor's choice, never by name alone.
func (in *guardianEntry) match(r protocol.Reader, by care.ID, home protocol.Site) (m guardianMatch, err error) {
	typed := Registration{Name: in.Name, Number: in.Number, Birth: in.Birth, Type: care.DocumentCard, Home: home}
	if normal.Blank(in.Number) {
		typed.Sex = cmp.Or(sexByRelation[in.Relation], "0")
	}
	m.id, m.person, err = typed.person(r, by)
	if err = care.JoinRefusals(checkName(in.Name), err); err != nil {
		return m, err
	}
	if m.id != "" {
		known, err := care.ReadOrNone(r, care.ResidentKind, m.id)
		if err != nil {
			return m, err
		}
		if known.Name != "" && name(known.Name) != m.person.Name {
			return m, protocol.Refuse("number-contradicts", "这个身份证号登记的不是这个姓名，请核对").OnField("number")
		}
		if known.Name != "" {
			return guardianMatch{id: m.id, person: known, stored: true}, nil
		}
	}
	if m.alike, err = duplicates(r, &m.person); err != nil || len(m.alike) == 0 || in.Is == newGuardian {
		return m, err
	}
	at := slices.IndexFunc(m.alike, func(f care.Found[care.Person]) bool { return string(f.Ref.ID) == in.Is })
	if at < 0 {
		return m, protocol.Refuse("same-person", "已有资料相近的居民，请选择监护人是哪一位").OnField("is")
	}
	m.id, m.person, m.stored = m.alike[at].Ref.ID, m.alike[at].Value, true
	return m, nil
}

// check finds the guardian, and reports every field that is wrong.
func (in *guardianEntry) check(d *care.Deed, home protocol.Site) (guardianMatch, error) {
	m, err := in.match(d, d.Actor.ID, home)
	switch {
	case err != nil:
	case m.person.Age(d.Now()) < adultAge:
		err = protocol.Refuse("guardian-young", "监护人要年满 18 岁").OnField("name")
	case m.person.Died != "":
		err = protocol.Refuse("guardian-dead", "这位居民已登记死亡，不能做监护人").OnField("name")
	}
	errs := []error{err}
	if care.CodedLabel(relations, in.Relation) == "" {
		errs = append(errs, protocol.Refuse("relation-missing", "请选择监护人是孩子的什么人").OnField("relation"))
	}
	if care.CodedLabel(bases, in.Basis) == "" {
		errs = append(errs, protocol.Refuse("basis-missing", "请选择看到了哪种证明").OnField("basis"))
	}
	return m, care.JoinRefusals(errs...)
}

func (in *guardianEntry) blank() bool { return strings.TrimSpace(in.Name+in.Number+in.Birth) == "" }

// save records the guardian of a child whose record is written.
func (in *guardianEntry) save(d *care.Deed, m *guardianMatch, ward care.ID, child *care.Person) error {
	if m.id == "" {
		m.id = d.NewID()
	}
	if !m.stored {
		if err := putStored(d, m.id, &m.person); err != nil {
			return err
		}
		if err := follow(d, m.id, m.person.Home); err != nil {
			return err
		}
	}
	return putRelation(d, child, care.Relation{Guardian: m.id, Ward: ward, Relation: in.Relation, Basis: in.Basis})
}

var misnamedGuardianTask = care.TaskType{
	Reason:       "guardian-misnamed",
	Label:        "核对监护人",
	For:          []care.Role{care.Doctor},
	Paths:        []string{"/identity/person/{id}"},
	Within:       care.HomeDecidesWithin,
	FollowsMove:  true,
	ClosedByHand: true,
}

// endMisnamedGuardianships makes the name check of match in the county, for a station that lacked the number's record
// and so registered it again. The number's holder may be a stranger to the child, or to the
// resident who named a proxy.
func endMisnamedGuardianships(d *care.Deed, v *care.IdentityRevision, station protocol.Site) error {
	_, typed, err := decodeBoth[care.Person](v)
	if err != nil {
		return err
	}
	holder, err := care.PersonOf(d, v.Subject)
	if err != nil {
		return err
	}
	misnamed := len(v.Parents) == 0 && !typed.SeenOnCard() && name(typed.Name) != name(holder.Name)
	if !misnamed {
		return nil
	}
	found, err := relationsRestingOn(d, v)
	if err != nil {
		return err
	}
	for i := range found {
		rel := &found[i].Value
		rel.Ended = d.Now()
		if _, err := care.Write(d, care.RelationKind, protocol.Draft{Ref: found[i].Ref}, rel); err != nil {
			return err
		}
		words := "监护人的身份证号登记的是另一个姓名，监护关系已结束。请核对证件，重新登记监护人"
		if !rel.Guards() {
			words = "代办人的身份证号登记的是另一个姓名，代办已结束。请核对证件，重新登记代办人"
		}
		if err := askAboutGuardian(d, v, rel.Ward, station, words); err != nil {
			return err
		}
	}
	return nil
}

// relationsRestingOn lists the standing relations that a doctor entered where a registration was made, and since.
func relationsRestingOn(r protocol.Reader, v *care.IdentityRevision) ([]care.Found[care.Relation], error) {
	found, err := care.All(r, care.RelationKind, care.RelationsByGuardian.For(v.Subject))
	return slices.DeleteFunc(found, func(f care.Found[care.Relation]) bool {
		rel, head := &f.Value, f.Head()
		restsOnIt := head.Rev.Site == v.Site && !head.HLC.Time().Before(v.HLC.Time())
		byDoctor := rel.Guards() || rel.Verified != ""
		return !restsOnIt || !byDoctor || !rel.OnRecord(r.Now())
	}), err
}

func guardianTaskID(v *care.IdentityRevision, ward care.ID) care.ID {
	return "guardian-" + eventID(v.Position, v.HLC, string(ward))
}

func askAboutGuardian(d *care.Deed, v *care.IdentityRevision, ward care.ID, station protocol.Site, words string) error {
	return misnamedGuardianTask.Open(d, guardianTaskID(v, ward), care.Task{
		Site:   station,
		About:  care.ResidentKind.Ref(ward),
		Person: ward,
		Words:  words,
		Path:   "/identity/person/" + string(ward),
	})
}
