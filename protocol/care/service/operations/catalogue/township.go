package catalogue

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// noTownship removes a station's township. An empty field keeps it, so that a list without that column changes nothing.
const noTownship care.ID = "-"

func (in OrganisationInput) setTownship(r protocol.Reader, o *care.Organisation) error {
	switch {
	case in.Township == "":
		return nil
	case in.Township == noTownship:
		o.Township = ""
		return nil
	case in.Type != TypeVillage:
		return protocol.Refuse("township-needless", "只有卫生站填写所属卫生院").OnField("township")
	}
	township, err := care.ReadOrNone(r, care.OrganisationKind, in.Township)
	if err != nil {
		return err
	}
	if township.Type != TypeTownship {
		return protocol.Refuse("no-such-township", "所属卫生院须是已登记的乡镇卫生院").OnField("township")
	}
	o.Township = in.Township
	return nil
}

func (in OrganisationInput) townshipField(r protocol.Reader) (screen.Field, error) {
	f := screen.Field{
		Name:     "township",
		Label:    "所属卫生院",
		Hint:     "只有卫生站填写。本站交给县乡医生的待办事项先到这家卫生院",
		Type:     "select",
		Value:    string(in.Township),
		Options:  []screen.Option{{Value: string(noTownship), Label: "未指定"}},
		Optional: true,
		Width:    20,
	}
	q := care.OrganisationsByType.Where(TypeTownship)
	townships, err := care.All(r, care.OrganisationKind, q)
	for _, t := range townships {
		f.Options = append(f.Options, screen.Option{Value: string(t.Ref.ID), Label: t.Value.Name})
	}
	return f, err
}

// setNode keeps a township's site if the field is empty. One that gets its site later than it was entered keeps its
// pharmacy in the portal, until an operator hands that over.
func (in *OrganisationInput) setNode(r protocol.Reader, o *care.Organisation) error {
	if o.Site != "" && o.IsTownship() != (in.Type == TypeTownship) {
		return protocol.Refuse("site-fixed", "有站点编号的机构不能改类型").OnField("type")
	}
	if in.Type != TypeTownship {
		return nil
	}
	if in.Site = cmp.Or(in.Site, o.Site); in.Site == o.Site {
		return nil
	}
	if o.Name != "" {
		o.Handover = care.HandoverDue
	}
	offered, err := townshipNodeFeature.Reached(r)
	if err != nil {
		return err
	}
	if !offered {
		return protocol.Refuse("upgrade-unfinished", "县平台完成升级后，才能给卫生院登记站点编号").OnField("site")
	}
	return nil
}

var townshipNodeFeature = care.MigrationNamed("catalogue.township-node")
