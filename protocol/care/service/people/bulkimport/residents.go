package bulkimport

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/summary"
)

const residentsTable, historiesTable = "residents", "histories"

var tableTitles = map[string]string{residentsTable: "居民名册", historiesTable: "居民病史"}

// OfResidents reports whether the table's rows are ListedRows, which an Import stores.
func (t *Table) OfResidents() bool { return tableTitles[t.Name] != "" }

// The limits of a file that TakesCounty.
const (
	MaxCountyBytes = 64 << 20
	MaxCountyRows  = 1_000_000
)

// TakesCounty reports whether a file may be as large as a whole county's list.
func (t *Table) TakesCounty(inCounty bool) bool {
	return inCounty && t.OfResidents() && t.Role == care.Operator
}

var identityColumns = []Column{
	{Head: "姓名", Field: "name", Must: true},
	{
		Head:  "身份证号",
		Field: "number",
		Also:  []string{"身份证", "身份证号码", "公民身份号码", "证件号", "证件号码"},
		Note:  "单元格要设成文本格式，否则后几位会变成 0",
	},
	{Head: "性别", Field: "sex", Note: "没有身份证号时填写", Words: map[string]string{"男": "1", "女": "2"}},
	{
		Head:  "出生日期",
		Field: "birth",
		Day:   true,
		Also:  []string{"出生年月日", "生日"},
		Note:  "没有身份证号时填写，例如 1958-04-09；记不清的只写年份或年月",
	},
}

// noDocument says that a person has none. An empty number only says that the list does not give it.
var (
	noDocument    = care.Coded{Code: "none", Label: "无证件"}
	documentTypes = append(slices.Clone(care.Documents), noDocument)
)

var (
	homeColumn     = Column{Head: "所属村站", Field: "home", Note: "卫生站的名称、村名或站点编号。村医导入本村时不用填"}
	documentColumn = Column{Head: "证件类型", Field: "documentType", Note: "不是身份证时填写", Words: codes(documentTypes)}
	recordColumn   = Column{Head: "健康档案编号", Field: "recordNumber", Note: "单元格要设成文本格式，否则后几位会变成 0"}
)

// historyColumns have the name of their fact as Field. A sheet may have several of each.
var historyColumns = []Column{
	columnOf(summary.Allergy, "照原系统的文字填写。空白、无和不详都不会记成“无过敏”"),
	columnOf(summary.Condition, "几种用顿号或分号隔开，可以带 ICD-10 编码"),
	columnOf(summary.Medicine, "几种用分号隔开。用法用量只保留原文，由医生核定"),
}

func columnOf(fact summary.Fact, note string) Column {
	return Column{Head: factLabels[fact], Field: string(fact), Sense: "history-" + string(fact), Prose: true, Note: note}
}

var reactionColumn = Column{Head: "过敏反应", Field: "reaction", Note: "例如 皮疹、休克。也可以写在过敏史的括号里"}

func residents(role care.Role) Table {
	return Table{
		Name:    residentsTable,
		Title:   tableTitles[residentsTable],
		Role:    role,
		Action:  ActImportRow,
		Once:    [][]string{{"number"}, {"name", "birth"}},
		OncePer: "home",
		Note:    "再次导入只补充和更新：空白的单元格不删除内容，医生录入的资料不会被覆盖。",
		Columns: slices.Concat(identityColumns, []Column{
			{Head: "电话", Field: "phone", Also: phones, Mobile: true},
			{Head: "户号", Field: "household"},
			{Head: "村民小组", Field: "group"},
			{Head: "地址", Field: "address", Prose: true, Also: []string{"住址", "家庭住址", "现住址", "家庭地址"}},
			homeColumn,
			documentColumn,
			recordColumn,
			{Head: "医保类型", Field: "insurance", Prose: true, Note: "例如 城乡居民医保。只作记录，结算以医保平台为准"},
			{Head: "签约状态", Field: "contract", Note: "已签约、未签约、已到期或已解约，也可以填是或否"},
			{Head: "签约到期日", Field: "contractUntil", Day: true},
		}, historyColumns, []Column{reactionColumn}),
	}
}

func histories(role care.Role) Table {
	return Table{
		Name:   historiesTable,
		Title:  tableTitles[historiesTable],
		Role:   role,
		Action: ActImportRow,
		Note:   "先导入居民名册。一人一行时填过敏史、慢性病和长期用药；一项一行时填类别和内容。",
		Columns: slices.Concat(identityColumns, []Column{homeColumn, documentColumn, recordColumn}, historyColumns, []Column{
			reactionColumn,
			{Head: "类别", Field: "category", Note: "过敏史、慢性病或长期用药", Words: map[string]string{
				factLabels[summary.Allergy]:   string(summary.Allergy),
				factLabels[summary.Condition]: string(summary.Condition),
				factLabels[summary.Medicine]:  string(summary.Medicine),
			}},
			{Head: "内容", Field: "content", Note: "过敏原、病名或药名"},
			{Head: "说明", Field: "itemNote", Prose: true, Note: "过敏反应或用法用量"},
			{Head: "ICD编码", Field: "icd"},
			{Head: "疾病状态", Field: "conditionState", Note: "现患、既往史或已愈，不填按现患", Words: codes(conditionStates)},
			{Head: "末次诊断日期", Field: "diagnosed", Day: true},
			{Head: "特别保护", Field: "protected", Note: "填“是”时，这一行的病史受特别保护", Words: map[string]string{
				"是": saysYes,
				"否": saysNone,
			}},
		}),
	}
}
