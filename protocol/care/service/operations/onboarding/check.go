package onboarding

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
)

// Workbook is the input of onboarding.check.
type Workbook struct {
	Rows  []Row `json:"rows"`
	Staff bool  `json:"staff,omitzero"` // it has StaffColumns
}

// Checked is a workbook with its defaults filled in, and what is wrong between its rows or against the records. What
// one action can find by itself is left to the host's rehearsal.
type Checked struct {
	Rows     []Row
	Faults   []Fault
	Warnings []Fault // these do not hold the workbook back
}

// Fault is what is wrong with a cell.
type Fault struct {
	Line  int
	Field string // of its Column
	Why   *protocol.Refusal
}

type checker struct {
	Checked
	reader        protocol.Reader
	departments   []Department
	organisations []care.Found[care.Organisation]
	maxShare      int
	stations      map[string]*Row
	seen          map[[2]string]int // the first line with a value in a column
}

func check(ports Ports) care.View {
	return care.Show(view(ViewCheck, care.Operator), func(l *care.Look, in Workbook) (Checked, error) {
		if len(in.Rows) > MaxRows {
			return Checked{}, protocol.Refuse("file-too-long", "一份名册最多 %d 行，请分成几份", MaxRows).OnField("list")
		}
		departments, err := ports.Departments(l)
		if err != nil {
			return Checked{}, err
		}
		organisations, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
		if err != nil {
			return Checked{}, err
		}
		c := checker{Checked{Rows: in.Rows}, l, departments, organisations, ports.MaxShare, map[string]*Row{}, map[[2]string]int{}}
		if in.Staff {
			err := c.roster()
			return c.Checked, err
		}
		for i := range c.Rows {
			if err := c.row(&c.Rows[i]); err != nil {
				return Checked{}, err
			}
		}
		return c.Checked, nil
	})
}

func (c *checker) refuse(r *Row, field string, why *protocol.Refusal) {
	c.Faults = append(c.Faults, Fault{r.Line, field, why})
}

func (c *checker) warn(r *Row, field string, why *protocol.Refusal) {
	c.Warnings = append(c.Warnings, Fault{r.Line, field, why})
}

// cells checks what both kinds of workbook demand of a row.
func (c *checker) cells(r *Row, columns []Column) {
	if r.Cells == nil {
		r.Cells = map[string]string{}
	}
	size := 0
	for _, column := range columns {
		if column.Must && r.Cells[column.Field] == "" {
			c.refuse(r, column.Field, protocol.Refuse("cell-missing", "这一格必须填写"))
		}
		if size += len(strconv.Quote(r.Cells[column.Field])); size > maxRowBytes {
			c.refuse(r, column.Field, protocol.Refuse("row-too-long", "这一行的内容太长，请精简"))
			size = 0
		}
	}
	r.Cells["login"] = cmp.Or(r.Cells["login"], r.Cells["staff"])
	for _, field := range []string{"staff", "login"} {
		r.Cells[field] = strings.ToLower(r.Cells[field])
	}
	for _, field := range []string{"staff", "login"} {
		key := [2]string{field, r.Cells[field]}
		if line, twice := c.seen[key]; twice && key[1] != "" {
			c.refuse(r, field, protocol.Refuse("cell-twice", "第 %d 行已经用了这个值", line))
			break
		}
		c.seen[key] = r.Line
	}
}

func (c *checker) row(r *Row) error {
	c.cells(r, Columns)
	r.Cells["site"] = strings.ToLower(r.Cells["site"])
	r.Cells["role"] = cmp.Or(r.Cells["role"], string(care.Doctor))
	if r.Cells["qualification"] != "" && !slices.Contains(care.Signers, care.Role(r.Cells["role"])) {
		c.refuse(r, "qualification", protocol.Refuse("paper-unwanted", "这一格只填医师或药师的资格证书"))
	}
	if subjects := r.Cells["licence-subjects"]; subjects != "" {
		r.Cells["licence-subjects"] = subjectCodes(subjects)
	}
	c.quota(r)
	if err := c.station(r); err != nil {
		return err
	}
	ofStation := r.Cells["contact"] == c.stations[r.Cells["site"]].Cells["telephone"]
	switch {
	case r.hasAlarmPhone():
	case r.Cells["role"] == string(care.Doctor):
		c.refuse(r, "contact", protocol.Refuse("phone-missing", "村医必须填写一个接收警报的手机号"))
	case r.Cells["contact"] != "" && !ofStation:
		c.warn(r, "contact", protocol.Refuse("not-kept", "只保存村医的一个手机号，这一格没有保存"))
	}
	for _, call := range r.papers() {
		if why := call.notInForce(c.reader.Now()); why != nil {
			c.warn(r, call.Columns[why.Field], why)
		}
	}
	return nil
}

// station refuses what would overwrite a station, or would be dropped from a later row of one.
func (c *checker) station(r *Row) error {
	site := r.Cells["site"]
	first := c.stations[site]
	if r.More = first != nil && site != ""; r.More {
		for _, column := range Columns {
			if text := r.Cells[column.Field]; column.Station && text != "" && text != first.Cells[column.Field] {
				c.refuse(r, column.Field, protocol.Refuse("cell-differs", "和同一站点的第 %d 行不一致", first.Line))
			}
		}
		return nil
	}
	c.stations[site] = r
	c.township(r)
	r.Cells["telephone"] = cmp.Or(r.Cells["telephone"], r.Cells["contact"])
	r.Cells["owner"] = cmp.Or(r.Cells["owner"], care.OwnerPrimaryCare)
	usual := strings.Join([]string{care.CanReadCard, care.CanPrintA4, care.CanPrintSlip, care.CanMeasure}, " ")
	r.Cells["capabilities"] = cmp.Or(r.Cells["capabilities"], usual)
	if !care.ID(site).Valid() {
		return nil // the rehearsal says what a number looks like
	}
	for _, ref := range []protocol.Ref{care.OrganisationKind.Ref(care.ID(site)), care.TerminalKind.Ref(care.ID(r.terminalID()))} {
		there, err := care.Exists(c.reader, ref)
		if there || site == string(protocol.County) {
			c.refuse(r, "site", protocol.Refuse("site-taken", "这个编号已经登记过。请删去这一行，或换一个编号"))
		}
		if there || err != nil {
			return err
		}
	}
	return nil
}

// quota replaces the departments' names with their IDs, and adds up the shares, which a rehearsal cannot.
func (c *checker) quota(r *Row) {
	names := strings.FieldsFunc(r.Cells["departments"], separatesNames)
	if len(names) == 0 && r.Cells["share"] == "" {
		return
	}
	delete(r.Cells, "departments")
	share, err := normal.Int(strings.TrimSuffix(normal.Text(r.Cells["share"]), "%"))
	if len(names) == 0 {
		c.refuse(r, "departments", protocol.Refuse("cell-missing", "填了份额，就要填写科室"))
	}
	if err != nil || share < 1 || share > int64(c.maxShare) {
		c.refuse(r, "share", protocol.Refuse("share-wrong", "份额是 1 到 %d 的整数，例如 2 表示百分之二", c.maxShare))
		return
	}
	var ids []string
	site := protocol.Site(r.Cells["site"])
	for _, name := range names {
		d, why := c.department(name)
		if why != nil {
			c.refuse(r, "departments", why)
			continue
		}
		if earlier := d.Shares[site]; earlier != 0 && earlier != int(share) {
			c.refuse(r, "share", protocol.Refuse("share-twice", "该站在科室 %s 已经有另一个份额", name))
			continue
		}
		d.Shares[site] = int(share)
		total := 0
		for _, s := range d.Shares {
			total += s
		}
		if total > c.maxShare {
			c.refuse(r, "share", protocol.Refuse("over-allotted", "到这一行，科室 %s 的份额合计 %d%%，不能超过 %d%%", name, total, c.maxShare))
			continue
		}
		ids = append(ids, string(d.ID))
	}
	r.Cells["departments"], r.Cells["share"] = strings.Join(ids, " "), strconv.FormatInt(share, 10)
}

func (c *checker) department(name string) (*Department, *protocol.Refusal) {
	found := slices.DeleteFunc(slices.Clone(c.departments), func(d Department) bool {
		return d.Name != name && !strings.EqualFold(string(d.ID), name)
	})
	if len(found) == 0 {
		return nil, protocol.Refuse("no-department", "没有科室 %s，请排班员先在“科室设置”里建立", name)
	}
	if len(found) == 1 {
		return &found[0], nil
	}
	var ids []string
	for _, d := range found {
		ids = append(ids, string(d.ID))
	}
	return nil, protocol.Refuse("department-unclear", "有几个科室都叫 %s，请改写编号：%s", name, strings.Join(ids, " / "))
}
