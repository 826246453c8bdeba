package nhsa

import (
	"context"
	"encoding/json"
	"errors"
	"time"
)

// CatalogueEntry maps one of an institution's own codes to a national code.
type CatalogueEntry struct{ Code, Name, NationalCode string }

// listType is the national list that a code belongs to, by its first character. The dosage form 颗粒剂 plays no part.
func (c *Client) listType(e CatalogueEntry) string {
	switch clip(e.NationalCode, 1) {
	case "X", "Z":
		return "101" // Western and patent medicines
	case "T":
		if len(e.NationalCode) == 20 {
			return c.config.GranuleList // formula granules (配方颗粒)
		}
		return "102" // herbal pieces
	case "J":
		return "103" // an institution's own preparations
	case "C":
		return "301" // consumables
	}
	return "201" // services
}

// UploadCatalogue (3301) submits mappings that hold from a day on.
func (c *Client) UploadCatalogue(ctx context.Context, who Caller, from time.Time, entries []CatalogueEntry) error {
	var data []object
	for _, e := range entries {
		data = append(data, object{
			"fixmedins_hilist_id":   e.Code,
			"fixmedins_hilist_name": clip(e.Name, 200),
			"list_type":             c.listType(e),
			"med_list_codg":         e.NationalCode,
			"begndate":              date(from),
			"enddate":               "2099-12-31", // required, and a mapping has no end
		})
	}
	_, err := call(ctx, c, who, "", "3301", object{"data": data}, verdict("3301"))
	return err
}

// HoldsMapping (1317) reports whether the platform maps the entry's own code to its national code, and to no other.
func (c *Client) HoldsMapping(ctx context.Context, who Caller, at time.Time, e CatalogueEntry) (bool, error) {
	const pageSize = 100
	decode := func(output json.RawMessage) (held bool, _ error) {
		found, err := rows[struct {
			period
			Code         text `json:"medins_list_codg"`
			NationalCode text `json:"med_list_codg"`
		}](output, "data")
		if len(found) >= pageSize {
			return false, errors.New("reply has more than one page")
		}
		for _, row := range found {
			if string(row.Code) != e.Code || !row.includes(at) { // a platform may match a part of the code
				continue
			}
			if string(row.NationalCode) != e.NationalCode {
				return false, nil
			}
			held = true
		}
		return held, err
	}
	data := object{
		"fixmedins_code":   who.Institution,
		"medins_list_codg": e.Code,
		"vali_flag":        "1",
		"updt_time":        "2000-01-01", // required: changed since
		"page_num":         1,
		"page_size":        pageSize,
	}
	return query(ctx, c, who, "", "1317", object{"data": data}, decode)
}

// Department describes the configured department at one institution.
type Department struct {
	Head, Phone                               string
	Founded                                   time.Time
	Doctors, Pharmacists, Nurses, Technicians int
}

// UploadDepartment (3401) registers the department under which the institution's visits are settled. It has no beds.
func (c *Client) UploadDepartment(ctx context.Context, who Caller, d Department) error {
	return c.sendDepartment(ctx, who, "3401", d)
}

// ChangeDepartment (3402) replaces the details of that department. The platform refuses it for one that it lacks.
func (c *Client) ChangeDepartment(ctx context.Context, who Caller, d Department) error {
	return c.sendDepartment(ctx, who, "3402", d)
}

func (c *Client) sendDepartment(ctx context.Context, who Caller, infno string, d Department) error {
	info := object{
		"hosp_dept_codg":   c.config.Department,
		"hosp_dept_name":   c.config.DepartmentName,
		"itro":             c.config.DepartmentName,
		"caty":             c.config.Specialty,
		"poolarea_no":      c.config.Area,
		"begntime":         stamp(d.Founded),
		"dept_estbdat":     stamp(d.Founded),
		"dept_resper_name": d.Head,
		"dept_resper_tel":  d.Phone,
		"aprv_bed_cnt":     0,
		"dr_psncnt":        d.Doctors,
		"phar_psncnt":      d.Pharmacists,
		"nurs_psncnt":      d.Nurses,
		"tecn_psncnt":      d.Technicians,
	}
	_, err := call(ctx, c, who, "", infno, object{"deptinfo": info}, verdict(infno))
	return err
}
