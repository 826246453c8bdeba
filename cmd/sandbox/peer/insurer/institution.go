package insurer

import (
	"errors"
	"strings"
)

// mapCatalogue takes all rows or none.
func (p *Platform) mapCatalogue(c call) (object, error) {
	rows := c.input.rows("data[]")
	for _, row := range rows {
		code := row.text("med_list_codg")
		switch {
		case !catalogueCode.MatchString(code) || strings.Contains(code, Delisted):
			return nil, errors.New("医疗目录编码不存在或已失效")
		case p.books.Catalogue[c.institution+" "+row.text("fixmedins_hilist_id")] == code:
			return nil, errors.New("目录对照已存在")
		}
	}
	for _, row := range rows {
		p.books.Catalogue[c.institution+" "+row.text("fixmedins_hilist_id")] = row.text("med_list_codg")
	}
	return nil, nil
}

func (p *Platform) readCatalogue(c call) (object, error) {
	own := c.data.text("medins_list_codg")
	var rows []object
	if code := p.books.Catalogue[c.institution+" "+own]; code != "" {
		rows = append(rows, object{"fixmedins_code": c.institution, "medins_list_codg": own, "med_list_codg": code})
	}
	return object{"data": rows}, nil
}

func (p *Platform) changeDepartment(c call) (object, error) {
	info := c.input.node("deptinfo")
	key := c.institution + " " + info.text("hosp_dept_codg")
	if p.books.Departments[key] == "" {
		return nil, errors.New("科室信息不存在")
	}
	p.books.Departments[key] = info.text("dept_resper_name")
	return nil, nil
}

func (p *Platform) addDepartment(c call) (object, error) {
	info := c.input.node("deptinfo")
	key := c.institution + " " + info.text("hosp_dept_codg")
	if p.books.Departments[key] != "" {
		return nil, errors.New("科室信息已存在")
	}
	p.books.Departments[key] = info.text("dept_resper_name")
	return nil, nil
}
