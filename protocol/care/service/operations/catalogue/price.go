package catalogue

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/codec/pinyin"
)

// PriceInput is a price as an operator enters it. Entering one that is there changes it.
type PriceInput struct {
	Organisation care.ID `json:"organisation"` // or billing.CountyList
	Code         string  `json:"code" form:"code"`
	Name         string  `json:"name"`
	Unit         string  `json:"unit,omitzero"`
	Price        string  `json:"price"` // in yuan, as people write it
	Note         string  `json:"note,omitzero"`
	Basis        string  `json:"basis,omitzero"`
	Stopped      bool    `json:"stopped,omitzero"`
	Visit        string  `json:"visit,omitzero"` // whose visits cost it: everybodys, the code of a title, or nobodys; none leaves it as it is
	Type         string  `json:"type,omitzero"`  // none: as it is, or only proposed if the name or unit is new

	FollowsCounty bool `json:"followsCounty,omitzero"` // the station gives its own price up for the county's
}

// What Visit says beside the codes of titles.
const (
	everybodys = "all"
	nobodys    = "no"
)

// Check implements care.Checked.
func (in PriceInput) Check() error {
	switch {
	case !plainID(in.id()):
		return protocol.Refuse("code-form", "收费编码由 2 到 16 个字母、数字或短横线组成").OnField("code")
	case strings.TrimSpace(in.Name) == "":
		return protocol.Refuse("title-missing", "请填写名字").OnField("name")
	case in.Type != "" && feetype.Named(in.Type).Code == "":
		return protocol.Refuse("type-form", "请从列表中选择项目类别").OnField("type")
	}
	if _, ok := care.ParseYuan(in.Price); !ok {
		return protocol.Refuse("price-form", "价格写成几元几角几分，例如 12.50").OnField("price")
	}
	if !slices.Contains([]string{"", everybodys, nobodys}, in.Visit) && care.TitleWord(in.Visit) == "" {
		return protocol.Refuse("visit-form", "请选择哪些挂号收这一项").OnField("visit")
	}
	return nil
}

func (in PriceInput) id() care.ID { return care.ID(strings.ToLower(strings.TrimSpace(in.Code))) }

func setPrice() care.Action {
	return care.Do(step("catalogue.price", "登记或修改收费标准", operators), func(d *care.Deed, in PriceInput) error {
		if err := needPriceList(d, in.Organisation); err != nil {
			return err
		}
		ref := billing.PriceRef(in.Organisation, in.Code)
		p, _, err := care.Read(d, billing.PriceKind, ref.ID)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		isNew := p.Code == ""
		renamed := p.Name != strings.TrimSpace(in.Name) || p.Unit != strings.TrimSpace(in.Unit)
		p.Organisation, p.Code, p.Name = in.Organisation, strings.ToUpper(string(in.id())), strings.TrimSpace(in.Name)
		p.Unit, p.Note, p.Basis, p.Stopped = strings.TrimSpace(in.Unit), strings.TrimSpace(in.Note), strings.TrimSpace(in.Basis), in.Stopped
		p.Fen, _ = care.ParseYuan(in.Price)
		if in.Type != "" {
			p.Type, p.TypeStated = in.Type, true
		} else if isNew || renamed {
			p.Type, p.TypeStated = feetype.Propose(p.Name, p.Unit).Code, false
		}
		p.Keys = pinyin.Index(p.Name)
		if p.FollowsCounty = in.FollowsCounty; p.FollowsCounty {
			if err := needCountyPrice(d, &p); err != nil {
				return err
			}
			in.Visit = nobodys
		}
		if _, err := care.Write(d, billing.PriceKind, protocol.Draft{Ref: ref, Scopes: published}, &p); err != nil {
			return err
		}
		if in.Organisation == billing.CountyList {
			return setCountyVisits(d, &p, in.Visit, isNew)
		}
		return setOwnVisits(d, &p, in.Visit)
	})
}

// needCountyPrice refuses to give a price up unless one of the county's takes its place.
func needCountyPrice(r protocol.Reader, own *billing.Price) error {
	o, err := care.ReadOrNone(r, care.OrganisationKind, own.Organisation)
	if err != nil {
		return err
	}
	if own.Organisation == billing.CountyList || o.IsCampus() {
		return protocol.Refuse("not-a-station", "只有村卫生站能改用全县的价格").OnField("followsCounty")
	}
	county, err := care.All(r, billing.PriceKind, billing.PricesByPlace.For(billing.CountyList))
	if err != nil {
		return err
	}
	replaces := func(p care.Found[billing.Price]) bool {
		return !p.Value.Stopped && (p.Value.Code == own.Code || p.Value.Name == own.Name)
	}
	if !slices.ContainsFunc(county, replaces) {
		return protocol.Refuse("no-county-price", "全县的收费标准里没有同编码或同名的项目").OnField("followsCounty")
	}
	return nil
}

var countyPricesFeature = care.MigrationNamed("catalogue.county-prices")

func needPriceList(r protocol.Reader, owner care.ID) error {
	if owner != billing.CountyList {
		return needOrganisation(r, owner)
	}
	offered, err := countyPricesFeature.Reached(r)
	if err != nil {
		return err
	}
	if !offered {
		return protocol.Refuse("upgrade-unfinished", "县平台完成升级后，才能登记全县的价格").OnField("organisation")
	}
	return nil
}

// generalVisitFee is the national name of a village station's fee for a visit (国办发〔2010〕62号).
const generalVisitFee = "一般诊疗费"

// setCountyVisits takes a new 一般诊疗费 for the visit fee while the county has none, since price lists do not say so.
func setCountyVisits(d *care.Deed, p *billing.Price, whose string, isNew bool) error {
	county, err := care.ReadOrNone(d, billing.CountyVisitsKind, billing.CountyVisitsRef.ID)
	if err != nil {
		return err
	}
	if isNew && len(county.Visits) == 0 && strings.Contains(p.Name, generalVisitFee) {
		whose = cmp.Or(whose, everybodys)
	}
	if !chargeVisits(&county.Visits, p.Code, whose) {
		return nil
	}
	_, err = care.Write(d, billing.CountyVisitsKind, protocol.Draft{Ref: billing.CountyVisitsRef, Scopes: published}, &county)
	return err
}

func setOwnVisits(d *care.Deed, p *billing.Price, whose string) error {
	o, err := organisation(d, p.Organisation)
	if err != nil {
		return err
	}
	if !chargeVisits(&o.Visits, p.Code, whose) {
		return nil
	}
	_, err = care.Write(d, care.OrganisationKind, protocol.Draft{Ref: care.OrganisationKind.Ref(p.Organisation), Scopes: published}, &o)
	return err
}

// chargeVisits has some visits cost a price, in place of the one that they cost before. whose is a PriceInput.Visit.
func chargeVisits(visits *[]care.VisitPrice, code, whose string) (changed bool) {
	if whose == "" {
		return false
	}
	before, title := *visits, strings.TrimPrefix(whose, everybodys)
	*visits = slices.DeleteFunc(slices.Clone(before), func(v care.VisitPrice) bool {
		return v.Code == code || v.Title == title && whose != nobodys
	})
	if whose != nobodys {
		*visits = append(*visits, care.VisitPrice{Title: title, Code: code})
	}
	return !slices.Equal(before, *visits)
}

// visitsOf says whose visits cost a price, as PriceInput has it.
func visitsOf(r protocol.Reader, p *billing.Price) (string, error) {
	visits, err := visitPrices(r, p.Organisation)
	for _, v := range visits {
		if v.Code == p.Code {
			return cmp.Or(v.Title, everybodys), err
		}
	}
	return nobodys, err
}

func visitPrices(r protocol.Reader, owner care.ID) ([]care.VisitPrice, error) {
	if owner == billing.CountyList {
		county, err := care.ReadOrNone(r, billing.CountyVisitsKind, billing.CountyVisitsRef.ID)
		return county.Visits, err
	}
	o, err := organisation(r, owner)
	return o.Visits, err
}
