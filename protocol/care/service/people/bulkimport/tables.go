package bulkimport

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/codec/table"
)

// Table is a list that can be brought.
type Table struct {
	Name    string
	Title   string // zh-CN
	Role    care.Role
	Action  protocol.ActionName
	Columns []Column
	Fixed   map[string]string // form values that every row has
	Once    [][]string        // fields that together say what a row is about, the surest first: a file has each once
	OncePer string            // an optional field: rows that differ in it are never duplicates

	Preview protocol.ActionName // a view that takes the action's input and gives a chart.RowPreview; may be empty
	InOrder bool                // the rows write one record, so they run one at a time
	Note    string              // zh-CN: what comes before and after the import
	Next    string              // the page where its drafts are approved

	repeats func(*Table, []Entry) // if set, it deals with rows that agree in Once, and they are not refused
}

// Column is one column: its heading, and the field of the action's form.
type Column struct {
	Head, Field string
	Must        bool
	Note        string            // zh-CN
	Words       map[string]string // texts that stand for codes
	Also        []string          // what others call it
	Day         bool              // it holds dates
	Many        bool              // a cell may list several of Words
	Mobile      bool              // the first mobile number of all such columns is kept
	Prose       bool              // free text: of two such columns the first is read and the other reported
	Sense       string            // selects its headings in wordings.txt; empty: Field does
	Lenient     bool              // a text that is none of Words is left out with a warning
	Absent      care.Coded        // the value of every row if the file lacks the column
	UnitField   string            // takes the unit in its heading, as in 单价（元/kg）

	Fit func(table.Heading) int // of an import that finds its columns itself; nil: Head, Also and wordings.txt name it
	Key func(string) string     // is equal for cells that name the same thing; nil: they are spelt alike
}

// phones is what people call the column of telephones.
var phones = []string{"手机", "手机号", "手机号码", "联系电话", "电话号码"}

// visits are the doctors whose visits cost something: all, or those of a title.
func visits() map[string]string {
	out := codes(care.Titles)
	out["所有"], out["全部"], out["不收"] = "all", "all", "no"
	return out
}

var countyList = care.Coded{Code: string(billing.CountyList), Label: billing.CountyListName}

const pricesNote = "没有“机构”一列的价格表用于全县村卫生站，包括以后开的；卫生站自己有价格的按自己的。其中的一般诊疗费每次就诊收取"

// Tables lists them.
var Tables = []Table{
	{Name: "organisations", Title: "机构名册", Role: care.Operator, Action: "catalogue.organisation", Once: [][]string{{"id"}}, Columns: []Column{
		{Head: "编号", Field: "id", Must: true, Note: "小写字母、数字或短横线，例如 v01"}, {Head: "名称", Field: "name", Must: true},
		{Head: "类型", Field: "type", Must: true, Note: "县级医院、乡镇卫生院或村卫生站", Words: map[string]string{"县级医院": "county-hospital", "乡镇卫生院": "township", "村卫生站": "village"}},
		{Head: "站点", Field: "site", Note: "村卫生站的站点编号"}, {Head: "统一社会信用代码", Field: "code"}, {Head: "地址", Field: "address", Prose: true}, {Head: "电话", Field: "phone", Also: phones, Prose: true},
		{Head: "所属卫生院", Field: "township", Note: "乡镇卫生院的编号"}}},
	{Name: "prices", Title: "收费标准", Role: care.Operator, Action: "catalogue.price", Note: pricesNote, Once: [][]string{{"organisation", "code"}}, Columns: []Column{
		{Head: "收费编码", Field: "code", Must: true, Also: []string{"编码", "项目编码"}}, {Head: "项目名称", Field: "name", Must: true, Also: []string{"项目", "收费项目", "名称"}},
		{Head: "价格", Field: "price", Must: true, Note: "几元几角几分，例如 12.50", Also: []string{"单价", "金额"}}, {Head: "单位", Field: "unit", Also: []string{"计价单位"}},
		{Head: "机构", Field: "organisation", Note: "机构的编号。没有这一列时，用于全县村卫生站", Absent: countyList},
		{Head: "说明", Field: "note", Prose: true, Also: []string{"备注", "项目内涵"}}, {Head: "依据", Field: "basis", Prose: true, Also: []string{"文件依据"}},
		{Head: "挂号时收", Field: "visit", Note: "只有挂号费、诊查费填写：所有，或者一种职称，例如 副主任医师", Words: visits()},
		{Head: "本系统类别", Field: "type", Note: "例如 治疗、电解质。不填的，导入后在“收费标准”里核对项目类别", Words: priceTypes()}}},
	residents(care.Doctor), residents(care.Operator), histories(care.Doctor), histories(care.Operator),
	products, herbs, inserts, forOperator(products), forOperator(herbs),
	medicines,
}

// Named finds a table that a role may bring.
func Named(name string, role care.Role) (*Table, error) {
	for i := range Tables {
		if Tables[i].Name == name && Tables[i].Role == role {
			return &Tables[i], nil
		}
	}
	return nil, protocol.Refuse("no-such-table", "没有这种名册，或您不能导入").Offer("/roll")
}

// Values are the form values of one row. cell gives the text of a column of the file.
func (t *Table) Values(places []int, cell func(int) string) (map[string][]string, error) {
	out := map[string][]string{}
	for name, v := range t.Fixed {
		out[name] = []string{v}
	}
	for i := range t.Columns {
		c := &t.Columns[i]
		values, err := c.read(cell(places[i]))
		if err != nil {
			return nil, err
		}
		if places[i] < 0 && c.Absent.Code != "" {
			values = []string{c.Absent.Code}
		}
		if values != nil {
			out[c.Field] = values
		}
	}
	return out, nil
}
