package bulkimport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/discharge"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/clinical/diagnosis"
	"xiangyi/protocol/codec/normal"
)

var historyFacts = []summary.Fact{summary.Allergy, summary.Condition, summary.Medicine}

// historyAdapter reads the items when a summary is built, so that they gain from every later dictionary.
var historyAdapter = care.StatementAdapter{
	Facts: historyFacts,
	Kinds: []protocol.Kind{KindImportedRow, KindImportUse},
	Read:  importedStatements,
	Allergies: func(w *protocol.Write) (out []summary.Statement) {
		for _, item := range care.DecodeOrZero[ImportedRow](w.Value).Items {
			out = append(out, item.allergies()...)
		}
		return out
	},
}

func importedStatements(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	all, err := readImportsOf(r, person)
	if err != nil {
		return nil, err
	}
	var seen []Item
	protected := all.protection()
	for _, f := range all.counting() {
		for _, item := range f.Value.Items {
			if slices.Contains(seen, item) {
				continue
			}
			seen = append(seen, item)
			read, err := item.statements(r, wanted)
			if err != nil {
				return nil, err
			}
			for _, s := range read {
				s.ID = importedID(f.Value.Person, &s)
				s.Person, s.Source, s.At, s.Position = f.Value.Person, f.Ref, item.statedAt(f.Value.At), len(out)
				s.Reporter, s.Passage, s.Protected = summary.ByImport, item.Words, protected(item)
				out = append(out, s)
			}
		}
	}
	return out, nil
}

// HasImportedCondition reports whether any row names a condition of a resident, also a withdrawn or disputed row. It costs
// one scan, so a list can ask it before it builds a summary.
func HasImportedCondition(r protocol.Reader, person care.ID) (bool, error) {
	q := ImportedRowsByPerson.For(person)
	for f, err := range care.Each(r, ImportedRowKind, q) {
		if err != nil {
			return false, err
		}
		if slices.ContainsFunc(f.Value.Items, func(i Item) bool { return i.Fact == summary.Condition }) {
			return true, nil
		}
	}
	return false, nil
}

// importedID does not depend on the import, so that a decision also covers what a later list repeats. An allergy with a
// new reaction is news.
func importedID(person care.ID, s *summary.Statement) care.ID {
	parts := []string{string(summary.ByImport), string(s.Fact), s.Key}
	if s.Fact == summary.Allergy {
		parts = append(parts, s.Detail, strconv.FormatBool(s.Severe))
	}
	if s.Fact == summary.Allergy && s.Unread {
		parts = append(parts, s.Name)
	}
	if s.Fact == summary.Condition && !s.Holds() { // it must not stand in for a row that has the condition as present
		parts = append(parts, string(s.Status))
	}
	return summary.DerivedID(person, parts...)
}

func (i Item) protected() bool { return i.reading().protected() }

func (i Item) namesProtected() bool {
	terms := clinical.ProtectedTerms(i.Words+" "+i.Code, i.Fact == summary.Condition)
	return len(terms) > 0 || clinical.ProtectedMedicine(i.Words)
}

var protectedCompanion = pattern("protected-companion")

// protectionAmong decides which of one resident's items are specially protected. Beside such an item, a medicine like
// tenofovir would tell what is withheld. marked are the items that their list protects.
func protectionAmong(items, marked []Item) func(Item) bool {
	anyProtected := len(marked) > 0 || slices.ContainsFunc(items, Item.protected)
	return func(i Item) bool {
		companion := i.Fact != summary.Allergy && protectedCompanion.MatchString(normal.Text(i.Words))
		return anyProtected && (companion || i.protected() || slices.Contains(marked, i))
	}
}

func (all importsOf) protection() func(Item) bool {
	marked := slices.DeleteFunc(all.counting(), func(f care.Found[ImportedRow]) bool { return !f.Value.Protected })
	return protectionAmong(itemsOf(all.counting()), itemsOf(marked))
}

// statedAt is the start of the item's day, or the time of its import if it has none or a later one.
func (i Item) statedAt(imported time.Time) time.Time {
	day, err := time.ParseInLocation(time.DateOnly, i.Day, care.Zone)
	if err != nil {
		return imported
	}
	if day.After(imported) {
		return imported
	}
	return day
}

func itemsOf(rows []care.Found[ImportedRow]) (out []Item) {
	for _, f := range rows {
		out = append(out, f.Value.Items...)
	}
	return out
}

// statements reads an item as its own fact, and for whatever else it names: 房颤（服华法林）. An answer such as 无 or 不详
// gives none, so the summary goes on saying that nobody has asked.
func (i Item) statements(r protocol.Reader, wanted []summary.Fact) (out []summary.Statement, _ error) {
	read := i.reading()
	if slices.Contains(wanted, summary.Allergy) {
		out = append(out, read.allergies()...)
	}
	if slices.Contains(wanted, summary.Condition) {
		out = append(out, read.conditions()...)
	}
	if !slices.Contains(wanted, summary.Medicine) {
		return out, nil
	}
	names, qualified := read.medicineNames()
	for _, name := range names {
		s, err := chart.MedicineUse(r, &chart.MedicationStatement{Name: name})
		if err != nil {
			return nil, err
		}
		fragment := qualified && s.Code == "" && name != i.Words // the whole words are listed in its place
		if fragment && i.Fact == summary.Medicine {
			continue
		}
		if sentence := qualified && s.Code == "" && name == i.Words; sentence {
			s.Name = handover.UncheckedName(name)
		}
		s.Mention, s.Unread = true, s.Code == "" || qualified
		out = append(out, s)
	}
	return out, nil
}

// What a cell that only says yes is listed as.
const (
	someAllergy   = "过敏（未写明过敏原）"
	someCondition = "慢性病（未写明病名）"
	someMedicine  = "长期用药（未写明药名）"
)

func (i Item) allergies() []summary.Statement {
	answer := answerIn(i.Words)
	switch {
	case i.Fact != summary.Allergy:
		return prose.MentionedAllergies(i.Words, "")
	case answer == saysYes:
		return []summary.Statement{uncheckedAllergy(someAllergy)}
	case answer != "":
		return nil
	}
	stated := prose.StatedAllergies(i.Words)
	if len(stated) == 0 && !i.deniesAllergy() {
		return []summary.Statement{uncheckedAllergy(i.Words)}
	}
	return stated
}

// deniesAllergy reports words that were understood and assert nothing. A bare code number is not understood.
func (i Item) deniesAllergy() bool {
	return notALetter.ReplaceAllString(i.Words, "") != "" && !prose.Allergens(i.Words).Unread
}

func uncheckedAllergy(name string) summary.Statement {
	return summary.Statement{Fact: summary.Allergy, Status: summary.Suspected, Key: name, Name: name, Unread: true}
}

func (i Item) conditions() []summary.Statement {
	answer := answerIn(i.Words)
	if i.Fact != summary.Condition || answer == saysNone || answer == saysUnknown {
		return nil
	}
	name, listed := i.listedCondition()
	switch {
	case answer == saysYes:
		name = someCondition
	case i.Code != "":
		name = i.Words
	case len(prose.PastConditions(i.Words)) == 0:
		return nil
	}
	s := prose.Condition(diagnosis.Entry{Name: name, Code: i.Code})
	s.Unread = !listed
	s.History = i.Status == conditionHistory
	if i.Status == conditionResolved {
		s.Status = summary.Resolved
	}
	return []summary.Statement{s}
}

// listedCondition gives the name of an item that is a code, or a listed disease with no more than its code and grade.
// A code does not vouch for other words: an old system stores 排除糖尿病 under E11.
func (i Item) listedCondition() (name string, listed bool) {
	if _, isCode := clinical.ParseICD10(i.Words); isCode {
		return i.Words, true
	}
	words := strings.TrimSpace(icdCode.ReplaceAllString(normal.Text(i.Words), ""))
	past := prose.PastConditions(words)
	if len(past) != 1 || past[0].ICD() == "" {
		return i.Words, false
	}
	if !onlyGraded.MatchString(strings.Replace(words, past[0].Name, "", 1)) {
		return i.Words, false
	}
	return past[0].Name, true
}

var (
	// onlyGraded matches what may stand beside a disease's name. Any other word can deny it or make it somebody else's.
	onlyGraded = pattern("only-graded")
	endedUse   = pattern("ended-use")
	onlyTaken  = pattern("only-taken")
)

// medicineNames lists the known medicines that an item names. qualified says that it has other words beyond directions,
// which a doctor must read. Those of a medicine's item are listed too, and the checks say that they do not know them.
// Unless they plainly end its one medicine, that still counts.
func (i Item) medicineNames() (names []string, qualified bool) {
	parts := splitMedicines(i.Words)
	if i.Fact != summary.Medicine || len(parts) < 2 {
		return i.namesInPart()
	}
	for _, part := range parts { // of a cell that stayed whole
		more, _ := Item{Fact: i.Fact, Words: strings.TrimSpace(part)}.namesInPart()
		names = append(names, more...)
	}
	return append(names, i.Words), true
}

func (i Item) namesInPart() (names []string, qualified bool) {
	answer := answerIn(i.Words)
	if answer == saysYes && i.Fact == summary.Medicine {
		return []string{someMedicine}, false
	}
	if answer != "" || i.Fact == summary.Allergy {
		return nil, false
	}
	rest, named := strings.ToLower(normal.Text(i.Words)), false
	for _, m := range discharge.Read(i.Words).Medicines {
		rest, named = strings.ReplaceAll(rest, strings.ToLower(m.Name), " "), true
		if !m.Allergen {
			names = append(names, m.Name)
		}
	}
	rest = withoutDirections(rest)
	switch {
	case i.Fact != summary.Medicine:
		return names, true
	case !named && strings.ContainsAny(i.Words, "(（"):
		return []string{i.Words}, false
	case !named:
		return []string{cmp.Or(withoutDirections(i.Words), i.Words)}, false
	case len(names) == 1 && endedUse.MatchString(rest):
		return []string{i.Words}, true
	case len(names) > 0 && !onlyTaken.MatchString(rest) && clinical.Drugs().Lookup(rest) == nil:
		return append(names, i.Words), true
	}
	return names, false
}
