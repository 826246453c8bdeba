package payment

import (
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// FilingType says what a Filing uploads.
type FilingType string

// The types.
const (
	FilingCatalogue  FilingType = "catalogue"
	FilingDepartment FilingType = "department"
)

// maxListedRefusals bounds Filing.Refusals. Filing.Refused counts them all.
const maxListedRefusals = 100

// Filing is the last upload of a place's catalogue mappings, or of its department, to the insurance platform.
type Filing struct {
	Place       care.ID    `json:"place"`
	Type        FilingType `json:"type"`
	Institution string     `json:"institution"` // national code
	At          time.Time  `json:"at"`
	Step        int        `json:"step"` // counts its revisions
	Active      bool       `json:"active,omitzero"`

	Department Department `json:"department,omitzero"`
	After      string     `json:"after,omitempty"`    // the Key of the last entry that this upload has sent
	Accepted   []string   `json:"accepted,omitempty"` // the Keys that the platform has, also from earlier uploads

	Refused  int             `json:"refused,omitzero"`
	Refusals []FilingRefusal `json:"refusals,omitempty"`
	Rest     protocol.Rest   `json:",unknown"`
}

var (
	FilingKind = care.Declare[Filing](KindFiling, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	FilingsByActive = FilingKind.Index(protocol.Index{Name: "active", Fields: []string{"active"}, Time: "at"})
)

// Department is what the platform asks about the department of a place, beside the configured code and name.
type Department struct {
	Head        string `json:"head"`
	Phone       string `json:"phone"`
	Founded     string `json:"founded" form:"day"`
	Doctors     int    `json:"doctors"`
	Pharmacists int    `json:"pharmacists"`
	Nurses      int    `json:"nurses"`
	Technicians int    `json:"technicians"`
}

// FilingRefusal is the platform's reason for not taking an entry.
type FilingRefusal struct {
	Name   string `json:"name,omitempty"`
	Reason string `json:"reason"`
}

// CatalogueEntry is a mapped medicine, service or material.
type CatalogueEntry struct{ Code, Name, NationalCode string }

// Key changes with the mapping, so that a changed one is uploaded again. Its first half stands for the own code.
func (e CatalogueEntry) Key() string {
	return digest(e.Code)[:halfKey] + digest(e.Code + " " + e.NationalCode)[:halfKey]
}

const halfKey = 8 // characters, or 40 bits

// digest is a short name for any text, and is valid as an ID.
func digest(text string) string { return care.PaperCode(seal.Sum([]byte(text))) }

func filingID(place care.ID, t FilingType) care.ID {
	return place + "." + care.ID(t)
}

// Accept records entries that the platform has taken, each in place of its own code's earlier mapping.
func (f *Filing) Accept(entries []CatalogueEntry) {
	for _, e := range entries {
		key := e.Key()
		replaced := func(old string) bool { return strings.HasPrefix(old, key[:halfKey]) }
		f.Accepted = append(slices.DeleteFunc(f.Accepted, replaced), key)
	}
}

// Refuse records an entry that the platform has not taken.
func (f *Filing) Refuse(name, reason string) {
	if f.Refused++; len(f.Refusals) < maxListedRefusals {
		f.Refusals = append(f.Refusals, FilingRefusal{Name: name, Reason: reason})
	}
}

// Pending lists, by Key, the entries that this upload has yet to send.
func (f *Filing) Pending(r protocol.Reader) ([]CatalogueEntry, error) {
	if f.Type != FilingCatalogue {
		return nil, nil
	}
	entries, err := catalogueOf(r, f.Place)
	if err != nil {
		return nil, err
	}
	byKey := f.unaccepted(entries)
	var out []CatalogueEntry
	for _, key := range sorting.Sorted(maps.Keys(byKey)) {
		if key > f.After {
			out = append(out, byKey[key])
		}
	}
	return out, nil
}

func (f *Filing) unaccepted(entries []CatalogueEntry) (byKey map[string]CatalogueEntry) {
	byKey = map[string]CatalogueEntry{}
	for _, e := range entries {
		byKey[e.Key()] = e
	}
	for _, key := range f.Accepted {
		delete(byKey, key)
	}
	return byKey
}

// catalogueOf lists what is mapped of a place's price list and of the county's medicines.
func catalogueOf(r protocol.Reader, place care.ID) ([]CatalogueEntry, error) {
	prices, err := mappedPrices(r, place)
	if err != nil {
		return nil, err
	}
	medicines, err := mappedMedicines(r)
	if err != nil {
		return nil, err
	}
	return append(prices, medicines...), nil
}

func mappedPrices(r protocol.Reader, place care.ID) (out []CatalogueEntry, err error) {
	prices, err := billing.PricesAt(r, place)
	if err != nil {
		return nil, err
	}
	for i := range prices {
		if prices[i].Stopped {
			continue
		}
		if out, err = appendMapped(r, out, CodeService, prices[i].Code, prices[i].Name); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func mappedMedicines(r protocol.Reader) (out []CatalogueEntry, err error) {
	err = each(r, chart.MedicineKind, chart.AllMedicines, func(id care.ID, m *chart.Medicine) (err error) {
		if m.Usable(r.Now()) {
			out, err = appendMapped(r, out, CodeMedicine, string(id), m.Generic)
		}
		return err
	})
	return out, err
}

func appendMapped(r protocol.Reader, to []CatalogueEntry, t CodeType, own, name string) ([]CatalogueEntry, error) {
	code, err := NationalCode(r, t, own)
	if err != nil {
		return nil, err
	}
	if code == "" {
		return to, nil
	}
	return append(to, CatalogueEntry{Code: own, Name: name, NationalCode: code}), nil
}

// FilingInput is the input of payment.file-catalogue.
type FilingInput struct {
	Place care.ID `json:"place"`
}

// DepartmentInput is the input of payment.file-department.
type DepartmentInput struct {
	FilingInput
	Department
}

func fileCatalogue(d *care.Deed, in FilingInput) error {
	return startFiling(d, in.Place, FilingCatalogue, Department{})
}

func fileDepartment(d *care.Deed, in DepartmentInput) error {
	department := in.Department
	department.Head, department.Phone = strings.TrimSpace(department.Head), normal.Text(department.Phone)
	if err := department.check(d.Now()); err != nil {
		return err
	}
	return startFiling(d, in.Place, FilingDepartment, department)
}

func (p Department) check(now time.Time) error {
	const maxText, maxStaff = 50, 99_999 // the specification's lengths
	if p.Head == "" || utf8.RuneCountInString(p.Head) > maxText {
		return protocol.Refuse("bad-head", "请填写负责人姓名，不超过 50 字").OnField("head")
	}
	if _, err := normal.Phone(p.Phone); err != nil || len(p.Phone) > maxText {
		return protocol.Refuse("bad-phone", "请填写负责人的手机或座机号码").OnField("phone")
	}
	if day, err := time.ParseInLocation(time.DateOnly, p.Founded, care.Zone); err != nil || day.After(now) {
		return protocol.Refuse("bad-day", "请填写科室成立日期，不能晚于今天").OnField("founded")
	}
	for _, count := range p.counts() {
		if count.value < 0 || count.value > maxStaff {
			return protocol.Refuse("bad-count", "人数请写 0 到 99999").OnField(count.field)
		}
	}
	return nil
}

type staffCount struct {
	field, label string
	value        int
}

func (p Department) counts() []staffCount {
	return []staffCount{
		{"doctors", "医师人数", p.Doctors},
		{"pharmacists", "药师人数", p.Pharmacists},
		{"nurses", "护士人数", p.Nurses},
		{"technicians", "技师人数", p.Technicians},
	}
}

// startFiling replaces an upload that is under way. What the platform has accepted under the same code is kept.
func startFiling(d *care.Deed, place care.ID, t FilingType, department Department) error {
	if err := needNational(d); err != nil {
		return err
	}
	institution, err := NationalCode(d, CodeInstitution, string(place))
	if err != nil {
		return err
	}
	if institution == "" {
		return protocol.Refuse("unmapped", "本机构还没有医保编码，请财务在“医保对码”里补上")
	}
	f, err := care.ReadOrNone(d, FilingKind, filingID(place, t))
	if err != nil {
		return err
	}
	if f.Institution != institution {
		f.Accepted = nil
	}
	f.Place, f.Type, f.Institution, f.Department = place, t, institution, department
	f.At, f.Step, f.Active = d.Now(), f.Step+1, true
	f.After, f.Refused, f.Refusals = "", 0, nil
	return care.Put(d, FilingKind, filingID(place, t), &f)
}

// FilingStep is the input of ActFiling: a filing's next revision.
type FilingStep struct {
	Filing Filing `json:"filing"`
}

func recordFiling(d *care.Deed, in FilingStep) error {
	f := &in.Filing
	id := filingID(f.Place, f.Type)
	old, err := find(d, FilingKind, id)
	if err != nil {
		return err
	}
	if f.Step != old.Step+1 {
		return staleStep()
	}
	return care.Put(d, FilingKind, id, f)
}
