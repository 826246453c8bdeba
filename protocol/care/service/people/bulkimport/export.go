package bulkimport

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/handover"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// ExportSheet writes residents in the format that its Table imports.
type ExportSheet struct {
	Table
	villages *villages
	fields   func(r protocol.Reader, person care.ID, p *care.Person) ([]fieldValues, error)
}

// fieldValues is a row's cells by Column.Field.
type fieldValues map[string]string

// ExportSheets are those of residents and of histories, in the order in which they are imported.
func ExportSheets(r protocol.Reader) ([]ExportSheet, error) {
	v, err := readVillages(r, care.Machine("export"))
	if err != nil {
		return nil, err
	}
	return []ExportSheet{{residents(care.Operator), v, exportDetails}, {histories(care.Operator), v, exportHistory}}, nil
}

// Rows gives a resident's rows, each with a cell for each of Columns. There are none for somebody whom an import into
// this county would refuse: they have died, left or withdrawn consent.
func (s *ExportSheet) Rows(r protocol.Reader, person care.ID, p *care.Person) (rows [][]string, _ error) {
	err := mayImportFor(r, person)
	if care.IsRefusal(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	all, err := s.fields(r, person, p)
	if err != nil {
		return nil, err
	}
	documentType := care.CodedLabel(care.Documents, p.Document.Type)
	if p.Document.Number == "" {
		documentType = noDocument.Label
	}
	for _, values := range all {
		maps.Copy(values, fieldValues{
			"name":         p.Name,
			"number":       p.Document.Number,
			"documentType": documentType,
			"sex":          care.SexWord(p.Sex),
			"birth":        p.KnownBirth(),
			"home":         s.villages.cell(p.Home),
			"recordNumber": p.RecordNumber,
		})
		var cells []string
		for i := range s.Columns {
			cells = append(cells, values[s.Columns[i].Field])
		}
		rows = append(rows, cells)
	}
	return rows, nil
}

// cell prefers a village's name, since another county may number its stations differently.
func (v *villages) cell(site protocol.Site) string {
	name := v.name(site)
	if len(slices.Compact(slices.Clone(v.byName[villageName(name)]))) > 1 {
		return string(site)
	}
	return name
}

func exportDetails(_ protocol.Reader, _ care.ID, p *care.Person) ([]fieldValues, error) {
	values := fieldValues{}
	for _, f := range residentlist.Fields {
		values[f.Name] = *f.Of(p)
	}
	values["phone"] = strings.Trim(p.Phone+"、"+p.Landline, "、")
	values["contract"] = care.CodedLabel(care.ContractStates, p.Contract)
	return []fieldValues{values}, nil
}

// exportHistory has a row for each item. One is marked if the summary lacks it without its protected statements.
func exportHistory(r protocol.Reader, person care.ID, _ *care.Person) (rows []fieldValues, _ error) {
	whole, err := chart.SummaryOf(r, person, historyFacts...)
	if err != nil {
		return nil, err
	}
	shown := whole.Visible(func(s *summary.Statement) bool { return !s.Protected })
	var seen []Item
	for _, s := range []*summary.Summary{&shown, &whole} {
		medicines, err := medicineItems(r, s)
		if err != nil {
			return nil, err
		}
		for _, item := range slices.Concat(allergyItems(s), conditionItems(s, s == &whole), medicines) {
			if slices.Contains(seen, item) {
				continue
			}
			seen = append(seen, item)
			rows = append(rows, item.rows(s == &whole)...)
		}
	}
	return rows, nil
}

// rows continues in a further row what is too long for one.
func (i Item) rows(protected bool) (out []fieldValues) {
	for words := range slices.Chunk([]rune(i.Words), maxItemWords) {
		values := fieldValues{
			"category":       factLabels[i.Fact],
			"content":        string(words),
			"icd":            i.Code,
			"conditionState": care.CodedLabel(conditionStates, i.Status),
			"diagnosed":      i.Day,
		}
		if protected {
			values["protected"] = "是"
		}
		out = append(out, values)
	}
	return out
}

// allergyItems also names each allergen that an import would not find in the words.
func allergyItems(s *summary.Summary) (out []Item) {
	for i := range s.Allergies {
		e := &s.Allergies[i]
		item := Item{Fact: summary.Allergy, Words: prose.AllergyWords(e)}
		out = append(out, item)
		firstRow := Item{Fact: summary.Allergy, Words: item.rows(false)[0]["content"]}
		found := codesOf(firstRow.allergies())
		for _, code := range strings.Fields(e.Code) {
			if slices.Contains(found, code) {
				continue
			}
			words := clinical.Drugs().Name(code)
			if e.Severe {
				words += clinical.SevereReaction
			}
			out = append(out, Item{Fact: summary.Allergy, Words: words})
		}
	}
	if len(out) > 0 || s.Withholds(summary.Allergy) {
		return out
	}
	for _, answer := range s.AllergyAnswers {
		out = append(out, Item{Fact: summary.Allergy, Words: answer.Name})
	}
	return out
}

// conditionItems has the problem list, the past history and whatever a prescribing rule knows, each wording with its
// latest day. That leaves out the colds of earlier years.
func conditionItems(s *summary.Summary, withProtected bool) (out []Item) {
	chronic, other := s.Problems()
	problems, seen := slices.Concat(chronic, other), map[Item]bool{}
	for _, c := range s.ConditionHistory() {
		item := Item{Fact: summary.Condition, Words: cmp.Or(c.Passage, c.Name, c.Code), Code: c.Code, Status: conditionPresent}
		switch {
		case c.Status == summary.Resolved:
			item.Status = conditionResolved
		case c.History:
			item.Status = conditionHistory
		}
		listed := c.History || slices.ContainsFunc(problems, func(e summary.Entry) bool { return e.Key == c.Key })
		matters := c.Holds() && listed || len(prose.Diseases(c.Code, item.Words)) > 0
		if !matters || seen[item] || c.Protected && !withProtected {
			continue
		}
		seen[item] = true
		item.Day = c.At.In(care.Zone).Format(time.DateOnly)
		out = append(out, item)
	}
	return out
}

func medicineItems(r protocol.Reader, s *summary.Summary) (out []Item, _ error) {
	for i := range s.Medicines {
		for _, order := range s.Medicines[i].Orders() {
			if !order.Order.LongTerm {
				continue
			}
			words, err := medicineWords(r, order)
			if err != nil {
				return nil, err
			}
			out = append(out, Item{Fact: summary.Medicine, Words: words})
		}
	}
	return out, nil
}

// medicineWords is the fullest wording that an import reads as the medicine's ingredients and nothing else. Only this
// county's catalogue may know what a product contains.
func medicineWords(r protocol.Reader, s *summary.Statement) (string, error) {
	frequency, _ := chart.FrequencyOf(s.Order.Often)
	directions := strings.TrimRight(" "+s.Order.Amount+" "+frequency.Label, " ")
	if s.Code == "" || s.Unread {
		words, _ := handover.UncheckedWords(s.Name)
		return words + directions, nil
	}
	codes := codesOf([]summary.Statement{*s})
	var names []string
	for _, code := range codes {
		names = append(names, clinical.Drugs().Name(code))
	}
	ingredients := strings.Join(names, "、")
	for _, words := range []string{s.Name + directions, s.Name, ingredients + directions, ingredients} {
		var read []summary.Statement
		for _, item := range itemsIn(summary.Medicine, words) {
			more, err := item.statements(r, []summary.Fact{summary.Medicine})
			if err != nil {
				return "", err
			}
			read = append(read, more...)
		}
		unread := slices.ContainsFunc(read, func(m summary.Statement) bool { return m.Unread })
		if !unread && slices.Equal(codesOf(read), codes) {
			return words, nil
		}
	}
	return s.Name + directions + "；" + ingredients, nil
}

func codesOf(all []summary.Statement) (codes []string) {
	for i := range all {
		codes = append(codes, strings.Fields(all[i].Code)...)
	}
	sorting.Sort(codes)
	return slices.Compact(codes)
}
