package payment

import (
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	sheet "xiangyi/protocol/codec/table"
)

// Limits of a bureau's list.
const (
	MaxCodeListBytes = 32 << 20
	maxShownRows     = 200 // of each kind of finding that needs no decision
	// categoriesAtOnce keeps an action's writes within a frame even if each is as large as a record may be.
	categoriesAtOnce = 12
)

// codeListLimits allow for the platform's list of medicines, which has 有效标志 in the 79th of its 92 columns.
var codeListLimits = sheet.Limits{Rows: 300_000, Columns: 128, Unpacked: 512 << 20}

// ListPlace says where a row stands in a bureau's list, and what the list calls it.
type ListPlace struct {
	Sheet  string
	Line   int // zero: no row
	Listed string
}

// CodeChange is what a list says about one of the county's entries. The entry's Code is the old one.
type CodeChange struct {
	CodeEntry
	ListPlace
	New    string
	Why    string // zh-CN
	Detail string // the list's or the county's own words
}

// holdsFor reports that an entry is still as the preview showed it, or has the new code already.
func (c *CodeChange) holdsFor(now CodeEntry) bool {
	sameItem := now.Own == c.Own && now.Match == c.Match && now.Pack == c.Pack && now.Note == c.Note
	return sameItem && (now.Code == c.Code || now.Code == c.New)
}

// UnreadRow is a row of a list, or a whole sheet, that gave no code.
type UnreadRow struct {
	ListPlace
	Why    string // zh-CN
	Detail string
}

// CodePreview is what importing a list would do.
type CodePreview struct {
	Rows      int // with a code
	Inactive  int // of those: stopped, expired or not yet in force
	Unchanged int // entries whose code the list confirms

	Changes   []CodeChange // are saved
	Unsure    []CodeChange // each is saved only if it is ticked
	Conflicts []CodeChange // the list ends or contradicts the old code; ticking one removes it
	Ambiguous []CodeChange // several codes fit
	Notices   []CodeChange // others that need a person, and about which the import writes nothing

	UnreadCount int
	Unread      []UnreadRow // the first of them

	DiagnosesAdded, DiagnosesEnded int
	updates                        DiagnosisList
}

// PreviewCodes compares a bureau's list, as xlsx or delimited text, with the county's codes. match, unless nil, may
// rename the headings among a sheet's top rows.
func PreviewCodes(county CodesPage, raw []byte, match func(top sheet.Sheet)) (*CodePreview, error) {
	p := &CodePreview{}
	entries, diagnoses := newEntryMatcher(county.Entries), newDiagnosisMatcher(county)
	reader := listReader{preview: p, today: county.Today, match: match, use: func(r *listRow) {
		if r.codeType == CodeDiagnosis {
			diagnoses.add(r)
		} else {
			entries.add(r)
		}
	}}
	if err := sheet.ScanSheets(raw, codeListLimits, reader.startSheet); err != nil {
		return nil, sheet.Explain(err, codeListLimits).OnField("list")
	}
	reader.endSheet()
	if !reader.foundHeadings {
		return nil, protocol.Refuse("columns-missing",
			"没有找到列名。文件要有“医保编码”一列，以及“名称”“批准文号”或“本地编码”一列").OnField("list")
	}
	entries.report(p)
	if err := diagnoses.report(p); err != nil {
		return nil, err
	}
	return p, nil
}

// HasWork reports that there is something to save or to tick.
func (p *CodePreview) HasWork() bool {
	return len(p.Changes)+len(p.Unsure)+len(p.Conflicts)+len(p.updates) > 0
}

// A ticked change is named by one of these and its index.
const (
	tickUnsure   = "u"
	tickConflict = "c"
)

// Accepted lists the changes to save.
func (p *CodePreview) Accepted(ticked []string) []CodeChange {
	isTicked := map[string]bool{}
	for _, name := range ticked {
		isTicked[name] = true
	}
	out := slices.Clone(p.Changes)
	pick := func(prefix string, changes []CodeChange) {
		for i, c := range changes {
			if isTicked[prefix+strconv.Itoa(i)] {
				out = append(out, c)
			}
		}
	}
	pick(tickUnsure, p.Unsure)
	pick(tickConflict, p.Conflicts)
	return out
}

// Inputs gives the inputs of ActMapCodes that save accepted changes and the list's diagnoses. They may be repeated.
// It refuses if somebody has since changed the code of one of the entries, or what the list was matched by.
func (p *CodePreview) Inputs(county CodesPage, accepted []CodeChange) (out []Mappings, err error) {
	current := map[care.ID]CodeEntry{}
	for _, e := range county.Entries {
		current[mappingID(e.Type, e.Own)] = e
	}
	var codes []Mapping
	updates := p.updates.clone()
	for _, c := range accepted {
		var holds bool
		if c.Type == CodeDiagnosis { // its old code need not be a mapping
			now := county.Diagnoses.mapped(c.Own)
			holds = now == "" || now == c.Code || now == c.New
			updates.addMapping(c.Own, c.New)
		} else {
			holds = c.holdsFor(current[mappingID(c.Type, c.Own)])
			codes = append(codes, Mapping{Type: c.Type, Own: c.Own, Code: c.New})
		}
		if !holds {
			return nil, protocol.Refuse("preview-stale", "核对之后有人改过对码或本地目录，请重新选择文件核对").Offer(CodesPath)
		}
	}
	for some := range slices.Chunk(updates.sorted(), categoriesAtOnce) {
		out = append(out, Mappings{Diagnoses: some})
	}
	for some := range slices.Chunk(codes, MaxMappings) {
		out = append(out, Mappings{Codes: some})
	}
	return out, nil
}
