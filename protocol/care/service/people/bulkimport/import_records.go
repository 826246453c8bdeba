package bulkimport

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/internal/merge"
)

// The kinds of an import of residents or histories.
const (
	KindImport      protocol.Kind = "resident-import"
	KindImportedRow protocol.Kind = "imported-row"
	KindImportUse   protocol.Kind = "import-use"
)

// Phase is how far an import is.
type Phase string

// The phases. They are stored.
const (
	Running     Phase = "running"
	Finished    Phase = "finished"
	Withdrawing Phase = "withdrawing"
	Withdrawn   Phase = "withdrawn"
)

// Import is one list's way into the records. It names no resident. Its ID derives from the rows, so that the same list
// resumes it.
type Import struct {
	Table   string        `json:"table"`
	Digest  string        `json:"digest"` // SM3 of the file that started it, in hex
	By      care.ID       `json:"by"`
	Site    protocol.Site `json:"site"`
	At      time.Time     `json:"at"`
	Phase   Phase         `json:"phase"`
	Changed time.Time     `json:"changed"`
	Rows    int           `json:"rows"`
	Counts  Counts        `json:"counts"`

	Layout  string   `json:"layout,omitempty"`  // see FileColumns.Layout
	Choices []Choice `json:"choices,omitempty"` // that its importer made for unknown columns

	WithdrawnBy care.ID    `json:"withdrawnBy,omitempty"`
	Withdrawal  Withdrawal `json:"withdrawal,omitzero"`

	Rest protocol.Rest `json:",unknown"`
}

var (
	ImportKind = care.Declare[Import](KindImport, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Merge: merge.Latest("changed")})
	AllImports      = ImportKind.Index(protocol.Index{Name: "all", Time: "at"})
	ImportsByAuthor = ImportKind.Index(protocol.Index{Name: "by", Fields: []string{"by"}, Time: "at"})
)

// BelongsTo implements care.Owned.
func (v *Import) BelongsTo(care.ID) care.Owner { return care.Owner{Site: v.Site, Author: v.By} }

// Result is what an import does with a row.
type Result string

// The results. All but Refused are stored.
const (
	Added     Result = "added"
	Updated   Result = "updated"
	Unchanged Result = "unchanged"
	Disputed  Result = "disputed" // it may be about somebody else, so the village doctor decides
	Refused   Result = "refused"
)

// Counts are rows by their Result.
type Counts struct {
	Added     int `json:"added"`
	Updated   int `json:"updated"`
	Unchanged int `json:"unchanged"`
	Disputed  int `json:"disputed"`
	Refused   int `json:"refused"`
}

// Count adds a row.
func (c *Counts) Count(r Result) {
	switch r {
	case Added:
		c.Added++
	case Updated:
		c.Updated++
	case Unchanged:
		c.Unchanged++
	case Disputed:
		c.Disputed++
	case Refused:
		c.Refused++
	}
}

// Stored is the number of rows that were not refused.
func (c Counts) Stored() int { return c.Entered() + c.Unchanged }

// Entered counts the rows that bring something new, as the preview does.
func (c Counts) Entered() int { return c.Added + c.Updated + c.Disputed }

// Withdrawal counts the rows that a withdrawal has dealt with.
type Withdrawal struct {
	Removed int `json:"removed"`
	Kept    int `json:"kept"` // their resident has been seen since
}

// Verdict is the village doctor's answer to a disputed row.
type Verdict string

// The verdicts. They are stored.
const (
	undecided   Verdict = "open"
	samePerson  Verdict = "same"
	otherPerson Verdict = "other"
)

// ImportedRow is what one row of an import says of a resident. A row that changes nothing is stored too, so that the
// withdrawal of an earlier import leaves what this one repeats.
type ImportedRow struct {
	Person care.ID   `json:"person"`
	Import care.ID   `json:"import"`
	Line   int       `json:"line"`
	At     time.Time `json:"at"`
	Result Result    `json:"result"`

	Home    protocol.Site         `json:"home,omitempty"`    // set if the registration itself rests on imports
	Details []residentlist.Detail `json:"details,omitempty"` // those that rest on imports, and on nobody's entry
	Items   []Item                `json:"items,omitempty"`

	Omitted []summary.Fact `json:"omitted,omitempty"` // whose items a status column leaves out, such as 已停用

	Protected bool `json:"protected,omitzero"` // the list marks its items as specially protected, whatever they name

	Claim     residentlist.Identity `json:"claim,omitzero"` // if it differs from the resident's
	Verdict   Verdict               `json:"verdict,omitempty"`
	DecidedBy care.ID               `json:"decidedBy,omitempty"`

	Withdrawn time.Time     `json:"withdrawn,omitzero"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	ImportedRowKind = care.Declare[ImportedRow](KindImportedRow, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Decider: care.Doctor})
	ImportedRowsByPerson = ImportedRowKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
	ImportedRowsByImport = ImportedRowKind.Index(protocol.Index{Name: "import", Fields: []string{"import"}, Time: "at"})
)

// Item is an allergy history, a condition or a medicine in the list's words.
type Item struct {
	Fact  summary.Fact `json:"fact"`
	Words string       `json:"words"`
	Code  string       `json:"code,omitempty"` // ICD-10

	// Of a condition. Some warnings apply only to a present or recent one.
	Status string `json:"status,omitempty"` // one of conditionStates; empty: present
	Day    string `json:"day,omitempty"`    // yyyy-mm-dd, of its latest diagnosis
}

// The values of Item.Status. They are stored.
const (
	conditionPresent  = "present"
	conditionHistory  = "history"
	conditionResolved = "resolved"
)

var conditionStates = []care.Coded{{conditionPresent, "现患"}, {conditionHistory, "既往史"}, {conditionResolved, "已愈"}}

// ImportUse says that a resident was seen while a site held their rows of an import. Those rows then outlast its
// withdrawal, also if the site was offline and did not know of it.
type ImportUse struct {
	Person care.ID       `json:"person"`
	Import care.ID       `json:"import"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	ImportUseKind = care.Declare[ImportUse](KindImportUse, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: merge.Latest("at")})
	ImportUsesByPerson = ImportUseKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

func rowID(of care.ID, line int) care.ID {
	return care.ID(fmt.Sprintf("%s.%d", of, line))
}

// importsOf is all that imports have said of one resident.
type importsOf struct {
	rows []care.Found[ImportedRow] // newest first
	used []care.ID                 // imports
}

func readImportsOf(r protocol.Reader, person care.ID) (importsOf, error) {
	rows, err := care.RecordsOf(r, ImportedRowKind, person)
	if err != nil {
		return importsOf{}, err
	}
	if len(rows) == 0 {
		return importsOf{}, nil
	}
	all := importsOf{rows: slices.Clone(rows)}
	sorting.SortStableFunc(all.rows, func(a, b care.Found[ImportedRow]) int { return b.Value.At.Compare(a.Value.At) })
	uses, err := care.RecordsOf(r, ImportUseKind, person)
	if err != nil {
		return importsOf{}, err
	}
	for i := range uses {
		all.used = append(all.used, uses[i].Value.Import)
	}
	return all, nil
}

func (all importsOf) stands(row *ImportedRow) bool {
	return row.Withdrawn.IsZero() || slices.Contains(all.used, row.Import)
}

func (all importsOf) where(keep func(*ImportedRow) bool) []care.Found[ImportedRow] {
	return slices.DeleteFunc(slices.Clone(all.rows), func(f care.Found[ImportedRow]) bool { return !keep(&f.Value) })
}

// counting lists the rows that stand and are known to be this resident's.
func (all importsOf) counting() []care.Found[ImportedRow] {
	return all.where(func(row *ImportedRow) bool {
		return all.stands(row) && (row.Verdict == "" || row.Verdict == samePerson)
	})
}

func (all importsOf) disputed() []care.Found[ImportedRow] {
	return all.where(func(row *ImportedRow) bool { return all.stands(row) && row.Verdict == undecided })
}

// replaceableFacts are those of which a later list may mean to replace an item. It never does, so people are told.
var replaceableFacts = []summary.Fact{summary.Allergy, summary.Medicine}

// asserts is false for an answer such as 无 or 不详.
func (i Item) asserts() bool { return answerIn(i.Words) == "" || answerIn(i.Words) == saysYes }

// outdated reports whether a later import than that of a row speaks of a fact.
func (all importsOf) outdated(row protocol.Ref, fact summary.Fact) bool {
	counting := all.counting()
	own := slices.IndexFunc(counting, func(f care.Found[ImportedRow]) bool { return f.Ref == row })
	if own < 0 || !slices.Contains(replaceableFacts, fact) {
		return false
	}
	return slices.ContainsFunc(counting[:own], func(f care.Found[ImportedRow]) bool {
		speaks := func(i Item) bool { return i.Fact == fact && answerIn(i.Words) != saysUnknown }
		spoken := slices.ContainsFunc(f.Value.Items, speaks) || slices.Contains(f.Value.Omitted, fact)
		return f.Value.Import != counting[own].Value.Import && spoken
	})
}

// detail is the newest value that some rows give a field.
func detail(rows []care.Found[ImportedRow], field string) string {
	for i := range rows {
		if value := residentlist.ValueOf(rows[i].Value.Details, field); value != "" {
			return value
		}
	}
	return ""
}

func gives(rows []care.Found[ImportedRow], d residentlist.Detail) bool {
	return slices.ContainsFunc(rows, func(f care.Found[ImportedRow]) bool { return slices.Contains(f.Value.Details, d) })
}

// importedHome is the village of a resident whose registration rests on some rows, and else empty.
func importedHome(rows []care.Found[ImportedRow]) protocol.Site {
	for i := range rows {
		if rows[i].Value.Home != "" {
			return rows[i].Value.Home
		}
	}
	return ""
}
