package shipping

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/seal"
)

// KindCourier is the kind of delivery partners. ID: see CourierEntry.ID.
const KindCourier protocol.Kind = "drug-courier"

// CourierEntry is the input of prescription.courier.
type CourierEntry struct {
	Place care.ID `json:"place"` // the pharmacy that sends
	Name  string  `json:"name"`
	Open  bool    `json:"open,omitzero"`
}

// ID also names the courier's entry in the register of partners, so another company needs another contract.
func (e CourierEntry) ID() care.ID {
	return "courier." + care.ID(seal.Sum([]byte(e.Place+"/"), []byte(e.Name)).String()[:10])
}

// Courier delivers for one hospital pharmacy.
type Courier struct {
	CourierEntry
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var (
	CourierKind = care.Declare[Courier](KindCourier, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})
	AllCouriers = CourierKind.Index(protocol.Index{Name: "all", Time: "at"})
)

func setCourier() care.Action {
	a := forms.AdminAction("prescription.courier", "设置配送单位", care.InCounty, care.Supervisor)
	return care.Do(a, func(d *care.Deed, in CourierEntry) error {
		in.Name = strings.TrimSpace(in.Name)
		p, err := care.ReadOrNone(d, care.OrganisationKind, in.Place)
		switch n := len([]rune(in.Name)); {
		case err != nil:
		case p.Name == "" || !p.IsCampus():
			err = protocol.Refuse("no-place", "请选择药房").OnField("place")
		case n < 2 || n > 30:
			err = protocol.Refuse("name-wrong", "请用 2 到 30 个字写配送单位").OnField("name")
		case in.Open:
			err = care.MayGive(d, in.ID())
		}
		if err != nil {
			return err
		}
		draft := protocol.Draft{Ref: CourierKind.Ref(in.ID()), Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, CourierKind, draft, &Courier{CourierEntry: in, At: d.Now()})
		return err
	})
}

func couriers(r protocol.Reader) ([]care.Found[Courier], error) {
	all, err := care.All(r, CourierKind, AllCouriers)
	sorting.SortFunc(all, func(a, b care.Found[Courier]) int {
		return cmp.Or(cmp.Compare(a.Value.Name, b.Value.Name), cmp.Compare(a.Ref.ID, b.Ref.ID))
	})
	return all, err
}

// openCouriers are those that a patient can choose. Only the county has the contracts; it checks again at dispatch.
func openCouriers(r protocol.Reader) ([]care.Found[Courier], error) {
	all, err := couriers(r)
	return slices.DeleteFunc(all, func(c care.Found[Courier]) bool {
		return !c.Value.Open || r.Site() == protocol.County && care.MayGive(r, c.Ref.ID) != nil
	}), err
}

func courierPartners(r protocol.Reader) (out []care.Partner, err error) {
	all, err := couriers(r)
	for i := range all {
		out = append(out, care.Partner{Name: all[i].Ref.ID, Title: all[i].Value.Name})
	}
	return out, err
}

type couriersPage struct {
	Table  screen.Table
	Fields []screen.Field
}

func courierList() care.View {
	v := care.View{
		Name: "prescription.couriers", Place: care.InCounty, Roles: care.Roles(care.Supervisor), Purpose: care.ForOperations,
	}
	return care.Show(v, func(l *care.Look, in list.Query) (out couriersPage, err error) {
		places, err := forms.PlaceOptions(l, (*care.Organisation).IsCampus)
		if err != nil {
			return out, err
		}
		places = slices.DeleteFunc(places, func(o screen.Option) bool { return !care.ReachHere(l).Has(care.ID(o.Value)) })
		out.Fields = []screen.Field{
			{Name: "name", Label: "配送单位", MaxLength: 30}, {Name: "place", Label: "药房", Type: "select", Options: places},
		}
		all, err := couriers(l)
		if err != nil {
			return out, err
		}
		out.Table, err = list.List[list.Values]{
			Title:   "配送单位",
			Empty:   "尚未添加配送单位",
			Path:    "/prescription/couriers",
			Columns: list.Headed(append(forms.Columns("配送单位", "药房", "状态"), screen.Column{Label: "操作", Hidden: true})),
			Rows:    list.Mapped(list.Of(all), func(f care.Found[Courier]) (list.Values, error) { return courierRow(l, &f.Value) }),
		}.Show(l, in)
		return out, err
	})
}

// courierRow is empty for a pharmacy beyond the viewer's reach.
func courierRow(l *care.Look, c *Courier) (list.Values, error) {
	if !care.ReachHere(l).Has(c.Place) {
		return list.Values{}, nil
	}
	state, label, open := screen.Cell{Text: "暂不配送"}, "开放配送", "true"
	if c.Open {
		state.Text, label, open = "可以配送", "暂停配送", "false"
	}
	if care.MayGive(l, c.ID()) != nil {
		state = screen.Cell{Text: "没有有效的合同和评估", Href: "/privacy/register"}
	}
	toggle := screen.Button{Label: label, Action: "/do/prescription.courier", Fields: []screen.Hidden{
		{Name: "name", Value: c.Name}, {Name: "place", Value: string(c.Place)},
		{Name: "open", Value: open}, {Name: "next", Value: "/prescription/couriers"},
	}}
	p, err := stock.FindPharmacy(l, c.Place)
	return list.Row("", []screen.Cell{{Text: c.Name}, {Text: p.Name}, state, {Buttons: []screen.Button{toggle}}}), err
}
