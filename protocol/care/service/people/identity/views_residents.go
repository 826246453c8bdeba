package identity

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/codec/mask"
)

const residentsPath = "/identity/residents"

type residentsInput struct {
	list.Query
	Home     protocol.Site `json:"home,omitempty"`
	Deceased bool          `json:"deceased,omitzero"` // list them too
}

// ResidentsPage is the list of one village's residents (居民名册).
type ResidentsPage struct {
	Village   string
	BulkLimit int
	Table     screen.Table
}

type residentRow = care.Found[care.Person]

// residentsView is closed to the county's clinicians, who read only people in their care and would get part of a village.
func residentsView() care.View {
	v := care.View{
		Name:     "identity.residents",
		Roles:    care.Roles(care.Doctor, care.Scheduler, care.Supervisor),
		Purpose:  care.ForIdentity,
		Personal: true,
	}
	return care.Show(v, func(l *care.Look, in residentsInput) (out ResidentsPage, _ error) {
		home, filters, err := listedVillage(l, in.Home)
		if err != nil {
			return out, err
		}
		rows, err := residentsOf(l, home, in.Deceased)
		if err != nil {
			return out, err
		}
		out.Village = care.SiteLabel(l, home)
		if out.BulkLimit, err = care.BulkMost(l); err != nil {
			return out, err
		}
		residents := list.List[residentRow]{
			Title:   "居民名册",
			Path:    residentsPath,
			File:    out.Village + "居民名册" + care.Today(l).Format("2006-01-02"),
			Filters: append(filters, deceasedFilter(in.Deceased)),
			Columns: residentColumns,
			Rows:    list.Of(rows),
			Person:  func(p *residentRow) care.ID { return p.Ref.ID },
		}
		if home == "" && filters != nil {
			residents.Empty = "请选择卫生站"
		}
		// Ten pages would use up the doctor's bulk access limit, and close the next patient's chart for the day, also
		// offline, where nobody can approve. So the pages of their own village are audited as rows, which do not add up.
		browsesOwn := l.Actor.Role == care.Doctor && !in.Export && !in.Print
		if browsesOwn {
			residents.Person = nil
		}
		if out.Table, err = residents.Show(l, in.Query); browsesOwn {
			l.Saw("", len(out.Table.Rows))
		}
		return out, err
	})
}

// listedVillage gives a desk its station, a doctor that of their employer, and others their choice within reach.
func listedVillage(l *care.Look, wanted protocol.Site) (protocol.Site, []screen.Field, error) {
	if l.Site() != protocol.County {
		return l.Site(), nil, nil
	}
	if l.Actor.Role == care.Doctor {
		employer, err := care.WorkplaceOf(l, l.Actor.ID)
		if err != nil {
			return "", nil, err
		}
		o, err := care.ReadOrNone(l, care.OrganisationKind, employer)
		return o.Site, nil, err
	}
	all, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return "", nil, err
	}
	f := screen.Field{Name: "home", Label: "所属站点", Type: "select", Value: string(wanted), Options: []screen.Option{{Label: "请选择"}}}
	for _, o := range all {
		if o.Value.Site != "" && care.ReachHere(l).Has(o.Ref.ID) {
			f.Options = append(f.Options, screen.Option{Value: string(o.Value.Site), Label: o.Value.Name})
		}
	}
	if !slices.ContainsFunc(f.Options, func(o screen.Option) bool { return o.Value == f.Value }) {
		return "", nil, protocol.Refuse("other-employer", "只能查看本单位和所辖卫生站的居民名册").Offer(residentsPath)
	}
	return wanted, []screen.Field{f}, nil
}

func deceasedFilter(included bool) screen.Field {
	f := screen.Field{Name: "deceased", Label: "已故居民", Type: "select", Value: "false", Width: 12}
	f.Options = []screen.Option{{Value: "false", Label: "不列出"}, {Value: "true", Label: "一并列出"}}
	if included {
		f.Value = "true"
	}
	return f
}

// residentsOf keeps each village group and household together.
func residentsOf(r protocol.Reader, home protocol.Site, deceased bool) ([]residentRow, error) {
	if home == "" {
		return nil, nil
	}
	rows, err := care.All(r, care.ResidentKind, care.ResidentsByHome.Where(string(home)))
	rows = slices.DeleteFunc(rows, func(p residentRow) bool { return p.Value.Died != "" && !deceased })
	sorting.SortStableFunc(rows, func(a, b residentRow) int {
		return cmp.Or(sorting.Natural(a.Value.Group, b.Value.Group), sorting.Natural(a.Value.Household, b.Value.Household))
	})
	return rows, err
}

var residentColumns = []list.Column[residentRow]{
	{
		Label: "姓名",
		Value: func(p *residentRow) any { return p.Value.Name },
		Link:  func(p *residentRow) string { return "/identity/person/" + string(p.Ref.ID) },
	},
	{Label: "死亡日期", Under: "姓名", Value: func(p *residentRow) any { return p.Value.Died }},
	{Label: "性别", Value: func(p *residentRow) any { return list.Word(care.SexWord(p.Value.Sex)) }},
	{Label: "出生日期", Value: func(p *residentRow) any { return p.Value.KnownBirth() }},
	{Label: "证件号码", Value: func(p *residentRow) any { return list.Word(documentMasked(&p.Value)) }},
	{Label: "电话", Value: func(p *residentRow) any { return mask.Phone(cmp.Or(p.Value.Phone, p.Value.Landline)) }},
	{Label: "住址", Value: func(p *residentRow) any { return p.Value.Address }},
	{Label: "村民小组", Under: "住址", Value: func(p *residentRow) any { return p.Value.Group }},
	{Label: "户号", Under: "住址", Value: func(p *residentRow) any { return p.Value.Household }},
	{Label: "健康档案编号", Value: func(p *residentRow) any { return p.Value.RecordNumber }},
	{Label: "医保类型", Value: func(p *residentRow) any { return p.Value.InsuranceType }},
	{Label: "家庭医生签约", Value: func(p *residentRow) any {
		return list.Word(care.WordOf(care.ContractStates, p.Value.Contract))
	}},
	{Label: "签约到期日", Under: "家庭医生签约", Value: func(p *residentRow) any { return p.Value.ContractUntil }},
}
