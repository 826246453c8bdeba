package followup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
)

const visitsPerSheet = 4

type sheetInput struct {
	care.AboutPerson
	Year string `json:"year,omitempty"` // empty: that of the last visit
}

// SheetPage is a patient's official forms of one year.
type SheetPage struct {
	Person     care.ID
	Name, Year string
	Years      []string
	Forms      []OfficialForm
}

func sheetPage(l *care.Look, in sheetInput) (SheetPage, error) {
	if err := care.NeedChart(l, in.Person); err != nil {
		return SheetPage{}, err
	}
	p, err := loadPatient(l, in.Person, dayOf(l.Now()))
	if err != nil {
		return SheetPage{}, err
	}
	who, _, readErr := care.Read(l, care.ResidentKind, in.Person)
	all, err := care.All(care.Unmasked(l), VisitKind, VisitsByPerson.For(in.Person).NewestFirst()) // officialForm checks protection
	l.Saw(in.Person, max(len(all), 1))
	page := SheetPage{Person: in.Person, Name: who.Name, Year: in.Year}
	sorting.SortStableFunc(all, newestFirst)
	visits := map[string][]care.Found[Visit]{}
	for _, f := range all {
		if f.Value.Voided != "" {
			continue
		}
		year, _, _ := strings.Cut(f.Value.Date, "-")
		page.Year, page.Years = cmp.Or(page.Year, year), slices.Compact(append(page.Years, year))
		for _, o := range f.Value.Outcomes {
			if year == page.Year {
				visits[o.Condition] = slices.Insert(visits[o.Condition], 0, p.withDueDates(f))
			}
		}
	}
	for _, c := range valueSets["condition"] {
		for some := range slices.Chunk(visits[c.Value], visitsPerSheet) {
			form, err := officialForm(l, c.Value, some, visitsPerSheet)
			if err != nil {
				return SheetPage{}, err
			}
			page.Forms = append(page.Forms, form)
		}
	}
	return page, cmp.Or(readErr, err)
}

func sheetFile(l *care.Look, in sheetInput) (care.File, error) {
	page, err := sheetPage(l, in)
	if err != nil {
		return care.File{}, err
	}
	if len(page.Forms) == 0 {
		return care.File{}, protocol.Refuse("no-visits", "暂无随访记录")
	}
	var sheets []list.Sheet
	for n, form := range page.Forms {
		rows := [][]any{{form.Title}, {"姓名", page.Name}}
		for _, r := range form.Rows {
			cells := []any{r.Group, r.Label}
			for _, words := range r.Cells {
				cells = append(cells, chinese(strings.Join(words, " ")))
			}
			rows = append(rows, cells)
		}
		sheets = append(sheets, list.Plain(fmt.Sprint(form.Title, n+1), rows))
	}
	return care.File{}, list.Export(l, datedName(l, "随访服务记录表"), sheets...)
}

func datedName(l *care.Look, title string) string { return title + "-" + dayOf(l.Now()) }
