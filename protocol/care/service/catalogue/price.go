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
	Organisation care.ID `json:"organisation"`
	Code         string  `json:"code" form:"code"`
	Name         string  `json:"name"`
	Unit         string  `json:"unit,omitzero"`
	Price        string  `json:"price"` // in yuan, as people write it
	Note         string  `json:"note,omitzero"`
	Basis        string  `json:"basis,omitzero"`
	Stopped      bool    `json:"stopped,omitzero"`
	Visit        string  `json:"visit,omitzero"` // whose visits cost it: everybodys, the code of a title, or nobodys; none leaves it as it is
	Type         string  `json:"type,omitzero"`  // none: as it is, or by name and unit if one of them is new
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
		if err := needOrganisation(d, in.Organisation); err != nil {
			return err
		}
		ref := billing.PriceRef(in.Organisation, in.Code)
		p, _, err := care.Read[billing.Price](d, ref)
		if err != nil && !errors.Is(err, protocol.ErrNotFound) {
			return err
		}
		if p.Name != strings.TrimSpace(in.Name) || p.Unit != strings.TrimSpace(in.Unit) {
			p.Type = ""
		}
		p.Organisation, p.Code, p.Name = in.Organisation, strings.ToUpper(string(in.id())), strings.TrimSpace(in.Name)
		p.Unit, p.Note, p.Basis, p.Stopped = strings.TrimSpace(in.Unit), strings.TrimSpace(in.Note), strings.TrimSpace(in.Basis), in.Stopped
		p.Fen, _ = care.ParseYuan(in.Price)
		p.Type = cmp.Or(in.Type, feetype.Of(&p).Code)
		p.Keys = pinyin.Index(p.Name)
		if _, err := care.Write(d, protocol.Draft{Ref: ref, Scopes: published}, &p); err != nil || in.Visit == "" {
			return err
		}
		return forVisits(d, &p, in.Visit)
	})
}

// forVisits has a place charge one of its prices for visits. It takes the place of the price that did so before.
func forVisits(d *care.Deed, p *billing.Price, whose string) error {
	o, err := organisation(d, p.Organisation)
	if err != nil {
		return err
	}
	before := slices.Clone(o.Visits)
	title := strings.TrimPrefix(whose, everybodys)
	o.Visits = slices.DeleteFunc(o.Visits, func(v care.VisitPrice) bool { return v.Code == p.Code || v.Title == title && whose != nobodys })
	if whose != nobodys {
		o.Visits = append(o.Visits, care.VisitPrice{Title: title, Code: p.Code})
	}
	if slices.Equal(before, o.Visits) {
		return nil
	}
	_, err = care.Write(d, protocol.Draft{Ref: care.OrganisationRef(p.Organisation), Scopes: published}, &o)
	return err
}

// visitsOf says whose visits cost a price, as PriceInput has it.
func visitsOf(o *care.Organisation, code string) string {
	for _, v := range o.Visits {
		if v.Code == code {
			return cmp.Or(v.Title, everybodys)
		}
	}
	return nobodys
}
