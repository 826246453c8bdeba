package payment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical/diagnosis"
)

// CodesPath is the page of national codes, to which a bureau's list is posted.
const CodesPath = "/payment/codes"

// CodeKeepers maintain the national codes.
var CodeKeepers = []care.Role{care.Finance, care.Pharmacist}

var codeTypeNames = map[CodeType]string{
	CodeInstitution: "定点机构", CodeStaff: "医师和药师", CodeMedicine: "医保药品", CodeService: "服务项目和耗材", CodeLot: "批号的生产日期",
	CodeDiagnosis: "医保诊断",
}

// CodeEntry is something of the county's that needs a national code.
type CodeEntry struct {
	Type            CodeType
	Own, Name, Note string
	Code            string
	Match           string       // what a bureau's list knows it by
	Pack            int          // pieces; zero if it does not matter
	Workplaces      [2]Workplace // of staff: their institution, and the health centre under which a village's may be listed
}

// Workplace is an institution as a list of staff names it.
type Workplace struct{ Name, Code string }

// codeEntries lists them, those that stop a settlement first.
func codeEntries(r protocol.Reader) (out []CodeEntry, err error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	workplaces, townships := map[care.ID]Workplace{}, map[care.ID]care.ID{}
	for _, o := range places {
		code, err := NationalCode(r, CodeInstitution, string(o.Ref.ID))
		if err != nil {
			return nil, err
		}
		workplaces[o.Ref.ID], townships[o.Ref.ID] = Workplace{o.Value.Name, code}, o.Value.Township
		out = append(out, CodeEntry{Type: CodeInstitution, Own: string(o.Ref.ID), Name: o.Value.Name, Match: o.Value.Name, Code: code})
	}
	staff, err := care.All(r, care.StaffKind, care.AllStaff)
	if err != nil {
		return nil, err
	}
	clinical := func(role care.Role) bool {
		return role == care.Doctor || role == care.CountyDoctor || role == care.Pharmacist
	}
	for _, found := range staff {
		if s := found.Value; slices.ContainsFunc(s.Roles, clinical) && !s.Departed() {
			out = append(out, CodeEntry{
				Type:       CodeStaff,
				Own:        string(found.Ref.ID),
				Name:       s.Name,
				Note:       workplaces[s.Organisation].Name,
				Match:      s.Name,
				Workplaces: [2]Workplace{workplaces[s.Organisation], workplaces[townships[s.Organisation]]},
			})
		}
	}
	lots, err := undatedLots(r)
	if err != nil {
		return nil, err
	}
	services, err := serviceEntries(r)
	if err != nil {
		return nil, err
	}
	out = slices.Concat(out, lots, services)
	for i := len(places); i < len(out); i++ { // the institutions have their codes
		if out[i].Code, err = NationalCode(r, out[i].Type, out[i].Own); err != nil {
			return nil, err
		}
	}
	medicines, err := care.Derived(r, medicineEntriesKey{}, entriesSize, medicineEntries)
	return append(out, medicines...), err
}

// The two catalogues have thousands of records, so each is read again only after it has changed.
type (
	medicineEntriesKey  struct{}
	diagnosisEntriesKey struct{}
)

func entriesSize(entries []CodeEntry) int { return cache.SizeOf("", entries) }

// undatedLots lists the lots for whose production date an upload waits. An index cannot match "any text", so it asks
// for each character with which a medicine's ID can begin.
func undatedLots(r protocol.Reader) (out []CodeEntry, err error) {
	active := UploadsByActive.Where("true")
	seen := map[string]bool{"": true}
	for initial := range rune(unicode.MaxASCII) {
		if !care.ID(initial).Valid() {
			continue
		}
		q, err := care.IndexedOr(r, UploadsByUndatedLot.Where("true", string(initial)), active)
		if err != nil {
			return nil, err
		}
		err = each(r, UploadKind, q, func(_ care.ID, u *Upload) error {
			if lot := u.Undated; !seen[lot] {
				seen[lot], out = true, append(out, CodeEntry{Type: CodeLot, Own: lot, Name: lot})
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
		if q.Index == active.Index {
			break
		}
	}
	return out, nil
}

// serviceEntries opens one price of each code, since every station's list repeats the same codes.
func serviceEntries(r protocol.Reader) (out []CodeEntry, err error) {
	ids, err := priceIDs(r)
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, id := range ids {
		_, code, _ := strings.Cut(string(id), ".")
		if seen[code] {
			continue
		}
		p, _, err := care.Read(r, billing.PriceKind, id)
		if err != nil {
			return nil, err
		}
		if key := strings.ToLower(p.Code); !p.Stopped && !seen[key] {
			seen[key], out = true, append(out, CodeEntry{Type: CodeService, Own: p.Code, Name: p.Name, Match: p.Name})
		}
	}
	return out, nil
}

// priceIDs reads only the index for a reader of the whole county, whose stations have tens of thousands of prices.
func priceIDs(r protocol.Reader) (ids []care.ID, _ error) {
	if care.ReachHere(r) != nil {
		return care.IDs(r, billing.AllPrices)
	}
	q := billing.AllPrices
	q.IndexOnly = true
	for ref, err := range care.StoredRefs(r, q) {
		if err != nil {
			return nil, err
		}
		ids = append(ids, ref.ID)
	}
	return ids, nil
}

func medicineEntries(r protocol.Reader) (out []CodeEntry, err error) {
	today := care.Midnight(r)
	err = each(r, chart.MedicineKind, chart.AllMedicines, func(id care.ID, m *chart.Medicine) (err error) {
		if !m.Usable(today) {
			return nil
		}
		e := CodeEntry{Type: CodeMedicine, Own: string(id), Name: m.Generic, Match: m.Generic}
		if !m.Herb() {
			e.Match, e.Pack, e.Note = m.Approval, max(m.Pack, 1), fmt.Sprintf("%s × %d %s", m.Strength, m.Pack, m.Approval)
		}
		if e.Code, err = NationalCode(r, CodeMedicine, e.Own); err != nil {
			return err
		}
		out = append(out, e)
		return nil
	})
	return out, err
}

// diagnosisEntries are the starter diagnoses, and every other code that has a mapping.
func diagnosisEntries(list DiagnosisList) (out []CodeEntry) {
	for _, e := range diagnosis.Starter().Entries {
		out = append(out, CodeEntry{Type: CodeDiagnosis, Own: e.Code, Name: e.Name, Match: e.Name, Code: list.resolve(e.Code)})
	}
	for _, category := range list.sorted() {
		for _, m := range category.Mapped {
			if diagnosis.InsuranceCode(m.Own) == "" {
				out = append(out, CodeEntry{Type: CodeDiagnosis, Own: m.Own, Name: m.Own, Code: list.resolve(m.Own)})
			}
		}
	}
	return out
}

func readCodes(r protocol.Reader) (p CodesPage, err error) {
	p.Today = r.Now().In(care.Zone).Format(time.DateOnly)
	if p.Entries, err = codeEntries(r); err != nil {
		return p, err
	}
	err = p.addDiagnoses(r)
	return p, err
}

func (p *CodesPage) addDiagnoses(r protocol.Reader) error {
	size := func(c diagnosisCatalogue) int { return cache.SizeOf("", c) }
	c, err := care.Derived(r, diagnosisEntriesKey{}, size, readDiagnosisCatalogue)
	p.Diagnoses, p.ListedDiagnoses, p.Entries = c.list, c.codes, append(p.Entries, c.entries...)
	return err
}

type diagnosisCatalogue struct {
	list    DiagnosisList
	codes   int // that the list holds
	entries []CodeEntry
}

func readDiagnosisCatalogue(r protocol.Reader) (diagnosisCatalogue, error) {
	out := diagnosisCatalogue{list: DiagnosisList{}}
	err := each(r, DiagnosesKind, AllDiagnoses, func(_ care.ID, c *DiagnosisCategory) error {
		out.list[c.Category] = *c
		out.codes += len(c.Codes)
		return nil
	})
	out.entries = diagnosisEntries(out.list)
	return out, err
}

// CodesPage lists what is unmapped, or what is mapped.
type CodesPage struct {
	// What an import compares its list with.
	Entries   []CodeEntry
	Diagnoses DiagnosisList // shared between requests: clone it before an edit
	Today     string        // yyyy-mm-dd

	ListedDiagnoses  int
	Unmapped, Mapped int
	Shows            CodesInput
	Table            screen.Table
}

// CodesInput chooses the list, and carries the outcome of an import.
type CodesInput struct {
	Mapped    bool `json:"mapped,omitzero"`
	Page      int  `json:"page,omitzero"`
	Rows      int  `json:"rows,omitzero"`
	Matched   int  `json:"matched,omitzero"`
	Ambiguous int  `json:"ambiguous,omitzero"`
}

// codesQuery is CodesInput with a list's Query in place of its Page.
type codesQuery struct {
	list.Query
	Mapped    bool `json:"mapped,omitzero"`
	Rows      int  `json:"rows,omitzero"`
	Matched   int  `json:"matched,omitzero"`
	Ambiguous int  `json:"ambiguous,omitzero"`
}

func codesPage(l *care.Look, in codesQuery) (p CodesPage, err error) {
	if p, err = readCodes(l); err != nil {
		return p, err
	}
	shown := slices.DeleteFunc(slices.Clone(p.Entries), func(e CodeEntry) bool { return (e.Code != "") != in.Mapped })
	p.Shows = CodesInput{Mapped: in.Mapped, Page: in.Page, Rows: in.Rows, Matched: in.Matched, Ambiguous: in.Ambiguous}
	p.Unmapped, p.Mapped = len(shown), len(p.Entries)-len(shown)
	codes := list.List[CodeEntry]{
		Title: "未对码", Empty: "全部已经对码", Path: CodesPath, Columns: codeListColumns, Rows: list.Of(shown),
		Filters: []screen.Field{{Name: "mapped", Value: fmt.Sprint(in.Mapped)}},
	}
	if in.Mapped {
		p.Unmapped, p.Mapped, codes.Title, codes.Empty = p.Mapped, p.Unmapped, "已对码", "尚未对码"
	}
	p.Table, err = codes.Show(l, in.Query)
	return p, err
}

var codeListColumns = []list.Column[CodeEntry]{
	{Label: "类别", Value: func(e *CodeEntry) any { return list.Word(codeTypeNames[e.Type]) }},
	{Label: "名称", Value: func(e *CodeEntry) any {
		return screen.Cell{Text: e.Name, Href: CodesPath + "/" + string(mappingID(e.Type, e.Own))}
	}},
	{Label: "说明", Under: "名称", Value: func(e *CodeEntry) any { return list.Word(e.Note) }},
	{Label: "本地编码", Value: func(e *CodeEntry) any {
		if e.Type == CodeMedicine || e.Type == CodeService || e.Type == CodeDiagnosis {
			return e.Own
		}
		return nil // people and places go by their names
	}},
	{Label: "医保编码", Value: func(e *CodeEntry) any { return list.Word(cmp.Or(e.Code, "未对码")) }},
}

// CodePage edits one mapping.
type CodePage struct {
	CodeEntry
	Field        screen.Field
	OwnField     *screen.Field // for a diagnosis that is no entry yet
	Confirmation screen.Choices
}

// otherDiagnosis names the CodePage of a diagnosis that is no entry yet.
const otherDiagnosis = "diagnosis"

type codeInput struct {
	Entry care.ID `json:"entry"`
}

func codePage(l *care.Look, in codeInput) (CodePage, error) {
	if in.Entry == otherDiagnosis {
		p := codePageOf(CodeEntry{Type: CodeDiagnosis})
		p.OwnField = &screen.Field{Name: "own", Label: "病历里的 ICD-10 编码", MaxLength: 50}
		return p, nil
	}
	county, err := readCodes(l)
	if err != nil {
		return CodePage{}, err
	}
	i := slices.IndexFunc(county.Entries, func(e CodeEntry) bool { return mappingID(e.Type, e.Own) == in.Entry })
	if i < 0 {
		return CodePage{}, protocol.Refuse("not-found", "没有找到要对码的项目")
	}
	return codePageOf(county.Entries[i]), nil
}

func codePageOf(e CodeEntry) CodePage {
	p := CodePage{CodeEntry: e}
	p.Field = screen.Field{Name: "code", Label: "医保编码", Hint: badCode(e.Type).Words, Value: e.Code, MaxLength: 50, Optional: true}
	if e.Type == CodeLot {
		p.Field.Name, p.Field.Label, p.Field.Type = "made", codeTypeNames[CodeLot], "date"
		return p
	}
	p.Confirmation = screen.Choices{Name: "confirmed", Legend: "编码与提示不符时", Many: true, Options: []screen.Option{{
		Value: "true", Label: "已对照医保局的文件，编码无误",
	}}}
	return p
}

// CodePreviewPage shows a CodePreview.
type CodePreviewPage struct {
	*CodePreview
	Token string // of the import; empty if there is nothing to save

	Matching any // the form for unknown headings, which ui/matching draws; nil if there are none
}

// CodeChangeTable is one part of a preview.
type CodeChangeTable struct {
	Caption        string // takes the number of rows
	Tick           string // begins the value of each row's checkbox; empty: there is none
	HasNew, HasWhy bool
	Rows           []CodeChange
}

// Tables lists the parts that have rows, those that need a decision first.
func (p CodePreviewPage) Tables() []CodeChangeTable {
	return slices.DeleteFunc([]CodeChangeTable{
		{Caption: "%d 项原有对码与目录不符：勾选的将取消对码", Tick: tickConflict, HasWhy: true, Rows: p.Conflicts},
		{Caption: "%d 项不确定：核对无误的请勾选", Tick: tickUnsure, HasNew: true, HasWhy: true, Rows: p.Unsure},
		{Caption: "%d 项需要另行处理", HasWhy: true, Rows: slices.Concat(p.Ambiguous, p.Notices)},
		{Caption: "将要保存的 %d 项对码", HasNew: true, Rows: p.Changes},
	}, func(t CodeChangeTable) bool { return len(t.Rows) == 0 })
}
