package identity

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/codec/normal"
)

// Registry is this service's part of an import of residents.
var Registry = residentlist.Registry{
	Match:    matchListed,
	Find:     findListed,
	Register: registerListed,
	Update:   updateListed,
	Unlist:   unlist,
	Relist:   relist,
}

// maxHolders is above any family. A list may give the village doctor's phone number for everybody without one.
const maxHolders = 20

// listedPerson checks a row as a registration by hand is checked. The ID is that of its document, if it has one.
func listedPerson(r protocol.Reader, in residentlist.Resident) (care.ID, care.Person, error) {
	var given care.Person
	residentlist.Apply(&given, in.Details)
	reg := Registration{
		Name:      in.Name,
		Sex:       in.Sex,
		Birth:     in.Birth,
		Type:      in.DocumentType,
		Number:    in.Number,
		Phone:     given.Phone,
		Household: given.Household,
		Group:     given.Group,
		Address:   given.Address,
		Listed:    true,
	}
	if err := reg.Check(); err != nil {
		return "", care.Person{}, err
	}
	id, p, err := reg.person(r, "")
	p.Home, p.Imported = in.Home, true
	p.Landline, p.RecordNumber, p.InsuranceType = given.Landline, given.RecordNumber, given.InsuranceType
	p.Contract, p.ContractUntil = given.Contract, given.ContractUntil
	return id, p, err
}

func matchListed(r protocol.Reader, in residentlist.Resident) (residentlist.Match, error) {
	id, p, err := listedPerson(r, in)
	if err != nil {
		return residentlist.Match{}, err
	}
	if id != "" {
		m, err := matchWith(r, p, id)
		if err != nil {
			return m, err
		}
		if m.Person != "" {
			return m, nil
		}
	}
	found, err := namesakes(r, &p)
	if err != nil {
		return residentlist.Match{}, err
	}
	return matchAmong(r, p, slices.DeleteFunc(found, func(f care.Found[care.Person]) bool {
		return !sameNameAndBirth(&p, &f.Value)
	}))
}

func findListed(r protocol.Reader, in residentlist.Resident) (residentlist.Match, error) {
	if !normal.Blank(in.Number) {
		return matchListed(r, in)
	}
	if err := checkName(in.Name); err != nil {
		return residentlist.Match{}, err
	}
	p := care.Person{Name: name(in.Name), Sex: in.Sex, Home: in.Home}
	p.RecordNumber = residentlist.ValueOf(in.Details, "recordNumber")
	if p.RecordNumber != "" {
		found, err := holdersOf(r, care.ResidentsByRecordNumber.Where(p.RecordNumber))
		if err != nil {
			return residentlist.Match{}, err
		}
		return matchAmong(r, p, found)
	}
	if normal.Blank(in.Birth) {
		const words = "只有姓名认不准是谁，请填写身份证号、健康档案编号或出生日期"
		return residentlist.Match{}, protocol.Refuse("identity-missing", words).OnField("name")
	}
	if in.Sex == "" {
		in.Sex = "0"
	}
	return matchListed(r, in)
}

// matchAmong refuses to choose between two people.
func matchAmong(r protocol.Reader, p care.Person, found []care.Found[care.Person]) (residentlist.Match, error) {
	m := residentlist.Match{Listed: p}
	for i := range found {
		next, err := matchWith(r, p, found[i].Ref.ID)
		if err != nil {
			return m, err
		}
		if m.Person != "" && next.Person != m.Person && p.Document.Number == "" {
			return m, protocol.Refuse("identity-unclear", "有两位居民都符合这一行，请填写身份证号").OnField("name")
		}
		if next.Person != "" {
			m = next
		}
	}
	return m, nil
}

// matchWith compares a row with one record, which may be missing.
func matchWith(r protocol.Reader, p care.Person, id care.ID) (residentlist.Match, error) {
	m := residentlist.Match{Listed: p}
	main, err := care.Main(r, id)
	if err != nil {
		return m, fmt.Errorf("read links: %w", err)
	}
	q, rec, err := care.Read(r, care.ResidentKind, main)
	if errors.Is(err, protocol.ErrNotFound) {
		return m, nil
	}
	if err != nil {
		return m, err
	}
	if q.Unlisted() {
		return m, nil
	}
	otherName := !slices.Equal(nameLetters(p.Name), nameLetters(q.Name))
	otherSex := slices.Contains([]string{"12", "21"}, p.Sex+q.Sex)
	otherBirth := !strings.HasPrefix(q.Birth, p.KnownBirth()) && !strings.HasPrefix(p.Birth, q.KnownBirth())
	otherNumber := p.Document.Number != "" && p.Document.Number != q.Document.Number && main == id
	// Many villagers share a name and a year of birth.
	onlyEstimate := p.Document.Number == "" && p.BirthEstimated() && !q.Imported
	m.Person, m.Registered, m.Conflicted = main, q, rec.Conflicted()
	m.Differs = otherName || otherSex || otherBirth || otherNumber || onlyEstimate
	return m, nil
}

// holdersOf lists the residents who have a phone or record number. One that more than maxHolders share identifies nobody.
func holdersOf(r protocol.Reader, q protocol.Query) ([]care.Found[care.Person], error) {
	found, more, err := care.First(r, care.ResidentKind, q, maxHolders)
	if err != nil {
		return nil, fmt.Errorf("find residents by %s: %w", q.Index, err)
	}
	if more {
		return nil, nil
	}
	return found, nil
}

// namesakes lists the residents of a person's village who have their name.
func namesakes(r protocol.Reader, p *care.Person) ([]care.Found[care.Person], error) {
	if p.Home != "" {
		q := care.ResidentsByHomeName.Where(string(p.Home), p.Name)
		return care.All(r, care.ResidentKind, q)
	}
	return duplicates(r, p)
}

// resemblesAnother searches all residents at a station. In the county that would take longer with each row, so it
// compares only the village's namesakes and those who share the phone.
func resemblesAnother(r protocol.Reader, person care.ID, p *care.Person) (bool, error) {
	if r.Site() != protocol.County {
		found, err := alike(r, person, p)
		return len(found) > 0, err
	}
	found, err := namesakes(r, p)
	if err != nil {
		return false, err
	}
	if p.Phone != "" {
		sharing, err := holdersOf(r, care.ResidentsByPhone.Where(p.Phone))
		if err != nil {
			return false, err
		}
		found = append(found, sharing...)
	}
	return slices.ContainsFunc(found, func(f care.Found[care.Person]) bool {
		twoDocuments := p.Document.Number != "" && p.Document.Type == f.Value.Document.Type
		return f.Ref.ID != person && !twoDocuments && mayBeSame(p, &f.Value)
	}), nil
}

func registerListed(d *care.Deed, p care.Person) (care.ID, error) {
	person := d.NewID()
	if p.Document.Number != "" {
		var err error
		if person, _, err = care.RecordOfDocument(d, p.Document); err != nil {
			return "", err
		}
	}
	p.Vouched = d.Actor.ID
	resembles, err := resemblesAnother(d, person, &p)
	if err != nil {
		return "", err
	}
	if err := putStored(d, person, &p); err != nil {
		return "", err
	}
	if err := follow(d, person, p.Home); err != nil {
		return "", err
	}
	if !resembles || p.Home == "" {
		return person, nil
	}
	return person, duplicateTask(p.Home, person, "/identity/person/"+string(person)).Open(d, twinTask(p.Home, person))
}

func updateListed(d *care.Deed, person care.ID, details []residentlist.Detail) error {
	p, _, err := resident(d, person)
	if err != nil {
		return err
	}
	old, updated := p.Phone, p
	residentlist.Apply(&updated, details)
	if updated.Phone != old {
		if err := setPhone(d, person, &p, updated.Phone); err != nil {
			return err
		}
	}
	residentlist.Apply(&p, details)
	err = put(d, person, &p, func(stored *care.Person) {
		residentlist.Apply(stored, details)
		stored.Imported = true
	})
	if err != nil {
		return err
	}
	if old == "" || old == p.Phone {
		return nil
	}
	return endSessions(d, person)
}

// unlist keeps who the person is, since a station that is offline may be treating them. For the same reason that station
// holds the record as it holds a visitor's, for a limited time.
func unlist(d *care.Deed, person care.ID) error {
	p, _, err := care.StoredPerson(d, person)
	if err != nil {
		return err
	}
	home := p.Home
	for _, f := range residentlist.Fields {
		*f.Of(&p) = ""
	}
	p.Home, p.Keys, p.Given, p.Last4 = "", nil, nil, ""
	draft := protocol.Draft{Ref: care.ResidentKind.Ref(person), Subject: person}
	if _, err := care.Write(d, care.ResidentKind, draft, &p); err != nil {
		return fmt.Errorf("unlist the resident: %w", err)
	}
	if home == "" {
		return nil
	}
	return limitFollow(d, Visit{Person: person, Site: home})
}

func relist(d *care.Deed, person care.ID, home protocol.Site, details []residentlist.Detail) error {
	p, _, err := care.StoredPerson(d, person)
	if err != nil {
		return err
	}
	if !p.Imported || p.Home != "" {
		return nil
	}
	filled := p
	residentlist.Apply(&filled, details)
	for _, f := range residentlist.Fields {
		if *f.Of(&p) == "" {
			*f.Of(&p) = *f.Of(&filled)
		}
	}
	p.Home = home
	if err := putStored(d, person, &p); err != nil {
		return err
	}
	return follow(d, person, home)
}

// importBeforeConsent reports an import's change of somebody who has not consented yet. They have no account to lose, and
// their number gets no message.
func importBeforeConsent(r protocol.Reader, c *protocol.Change, person care.ID) (bool, error) {
	if c.Action != residentlist.ActImportRow && c.Action != residentlist.ActWithdrawRow {
		return false, nil
	}
	return care.ImportAwaitsConsent(r, person)
}

// listedFacts are the rows of the registration page that registering leaves empty.
func listedFacts(p *care.Person) []screen.SummaryRow {
	rows := []screen.SummaryRow{
		{Key: "健康档案编号", Value: p.RecordNumber, Recorded: true},
		{Key: "医保类型", Value: p.InsuranceType, Recorded: true},
		{Key: "签约到期日", Value: p.ContractUntil},
	}
	if p.Contract != "" {
		rows = slices.Insert(rows, 2, screen.SummaryRow{Key: "家庭医生签约", Value: care.CodedLabel(care.ContractStates, p.Contract)})
	}
	if p.Landline != "" {
		rows = append(rows, screen.SummaryRow{Key: "固定电话", Value: mask.Phone(p.Landline)})
	}
	return slices.DeleteFunc(rows, func(row screen.SummaryRow) bool { return row.Value == "" })
}
