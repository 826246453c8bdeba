package payment

import (
	"cmp"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/screen"
)

const filingsPath = "/payment/filings"

// currentFiling reads a place's last upload. One under an earlier institution code counts as none, but keeps its form.
func currentFiling(r protocol.Reader, place care.ID, t FilingType) (Filing, error) {
	f, err := care.ReadOrNone(r, FilingKind, filingID(place, t))
	if err != nil {
		return f, err
	}
	institution, err := NationalCode(r, CodeInstitution, string(place))
	if err != nil {
		return f, err
	}
	if f.Institution != institution {
		return Filing{Department: f.Department}, nil
	}
	return f, nil
}

// mark says how an upload stands against what is mapped now.
func (f *Filing) mark(mapped []CatalogueEntry) *screen.Mark {
	switch {
	case f.Step == 0:
		return &screen.Mark{Kind: screen.Info, Text: "尚未上传到医保"}
	case f.Active:
		return &screen.Mark{Kind: screen.Calm, Text: "等医保平台答复"}
	case f.Refused > 0:
		return &screen.Mark{Kind: screen.Warn, Text: "有内容医保平台没有接收"}
	case f.Type == FilingCatalogue && len(f.unaccepted(mapped)) > 0:
		return &screen.Mark{Kind: screen.Warn, Text: "对码有变化，请重新上传"}
	case f.Type == FilingCatalogue && len(f.Accepted) == 0:
		return &screen.Mark{Kind: screen.Info, Text: "没有已对码的项目"}
	}
	return &screen.Mark{Kind: screen.Good, Text: "医保平台已接收"}
}

// filingsPage lists the places that have an institution code.
func filingsPage(l *care.Look, in list.Query) (Tables, error) {
	var places []filingRow
	err := each(l, care.OrganisationKind, care.AllOrganisations, func(id care.ID, o *care.Organisation) error {
		code, err := NationalCode(l, CodeInstitution, string(id))
		if code != "" && care.ReachHere(l).Has(id) {
			name := screen.Cell{Text: o.Name, Note: code, Href: filingsPath + "/" + string(id)}
			places = append(places, filingRow{place: id, name: name})
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	medicines, err := mappedMedicines(l)
	if err != nil {
		return nil, err
	}
	t, err := list.List[filingRow]{
		Title: "目录对照和科室信息", Empty: "尚无机构完成医保对码", Path: filingsPath, Rows: list.Of(places),
		Fill: func(row *filingRow) error { return row.read(l, medicines) },
		Columns: []list.Column[filingRow]{
			{Label: "机构", Value: func(row *filingRow) any { return row.name }},
			{Label: "目录对照", Value: func(row *filingRow) any { return row.uploads[0] }},
			{Label: "科室信息", Value: func(row *filingRow) any { return row.uploads[1] }},
		},
	}.Show(l, in)
	return Tables{t}, err
}

type filingRow struct {
	place   care.ID
	name    screen.Cell
	uploads [2]screen.Cell
}

func (row *filingRow) read(r protocol.Reader, medicines []CatalogueEntry) error {
	prices, err := mappedPrices(r, row.place)
	if err != nil {
		return err
	}
	mapped := append(prices, medicines...)
	for i, what := range []FilingType{FilingCatalogue, FilingDepartment} {
		f, err := currentFiling(r, row.place, what)
		if err != nil {
			return err
		}
		if row.uploads[i].Mark = f.mark(mapped); f.Step > 0 {
			row.uploads[i].Note = screen.Stamp(f.At)
		}
	}
	return nil
}

// FilingPage has a place's two uploads.
type FilingPage struct {
	Place                 care.ID
	Name                  string
	Catalogue, Department FilingState
	Mapped, Missing       int // entries of the catalogue, and those of them that the platform has not confirmed
	Fields                []screen.Field
}

// FilingState is how an upload stands.
type FilingState struct {
	Mark     *screen.Mark
	Refusals []FilingRefusal
	Unlisted int // further refusals
}

func (f *Filing) state(mapped []CatalogueEntry) FilingState {
	return FilingState{Mark: f.mark(mapped), Refusals: f.Refusals, Unlisted: f.Refused - len(f.Refusals)}
}

func filingPage(l *care.Look, in FilingInput) (p FilingPage, err error) {
	place, err := find(l, care.OrganisationKind, in.Place)
	if err != nil {
		return p, err
	}
	if !care.ReachHere(l).Has(in.Place) {
		return p, notFound()
	}
	catalogue, err := currentFiling(l, in.Place, FilingCatalogue)
	if err != nil {
		return p, err
	}
	department, err := currentFiling(l, in.Place, FilingDepartment)
	if err != nil {
		return p, err
	}
	mapped, err := catalogueOf(l, in.Place)
	if err != nil {
		return p, err
	}
	department.Department.Phone = cmp.Or(department.Department.Phone, place.Phone)
	return FilingPage{
		Place:      in.Place,
		Name:       place.Name,
		Catalogue:  catalogue.state(mapped),
		Department: department.state(nil),
		Mapped:     len(mapped),
		Missing:    len(catalogue.unaccepted(mapped)),
		Fields:     department.Department.fields(),
	}, nil
}

func (p Department) fields() []screen.Field {
	out := []screen.Field{
		{Name: "head", Label: "科室负责人", Value: p.Head, Width: 12, MaxLength: 50},
		{Name: "phone", Label: "负责人电话", Value: p.Phone, Type: "tel", Width: 16, MaxLength: 50},
		{Name: "founded", Label: "科室成立日期", Value: p.Founded, Type: "date", Width: 12},
	}
	for _, c := range p.counts() {
		out = append(out, screen.Field{Name: c.field, Label: c.label, Value: strconv.Itoa(c.value), Type: "number", Width: 5})
	}
	return out
}
