package medicine

import (
	"fmt"
	"maps"
	"strings"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/table"
)

// WorkbookColumn is a heading of the rules workbook, and the key of its cells in a WorkbookRow.
type WorkbookColumn struct {
	Head, Field string
	Needed      bool // a sheet without it is not read
}

// The columns of the workbook's two tables.
var (
	RuleColumns = []WorkbookColumn{
		{"规则编号", "id", true},
		{"级别", "grade", true},
		{"提醒", "message", true},
		{"药品", "drugs", true},
		{"触发条件", "condition", true},
		{"来源", "source", true},
		{"涉及的药（只读）", "drugsText", false},
		{"条件含义（只读）", "conditionText", false},
		{"内置级别（只读）", "builtinGrade", false},
		{"导出版本（只读）", "edition", false},
	}
	LabelColumns = []WorkbookColumn{
		{"药品编号", "medicine", true},
		{"药名（只读）", "name", false},
		{"禁用", "bans", true},
		{"慎用", "cautions", true},
		{"导出版本（只读）", "edition", false},
	}
)

// HelpSheet is the name of the workbook's instructions, which an import passes over.
const HelpSheet = "填写说明"

func newSheet(name string, columns []WorkbookColumn) table.Sheet {
	var heads []string
	for _, c := range columns {
		heads = append(heads, c.Head)
	}
	return table.Sheet{Name: name, Rows: []table.Row{{Cells: heads}}}
}

func addRow(s *table.Sheet, cells ...string) { s.Rows = append(s.Rows, table.Row{Cells: cells}) }

func productName(m *chart.Medicine) string { return m.Generic + " " + m.Strength }

func rulesFile() care.View {
	v := care.View{Name: "medicine.rules-file", Roles: readers, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (care.File, error) {
		set, err := ruleSetInForce(l)
		if err != nil {
			return care.File{}, err
		}
		medicines, err := care.All(l, chart.MedicineKind, chart.AllMedicines)
		if err != nil {
			return care.File{}, err
		}
		labels := newSheet("说明书禁忌", LabelColumns)
		sorting.SortFunc(medicines, func(a, b care.Found[chart.Medicine]) int {
			return strings.Compare(string(a.Ref.ID), string(b.Ref.ID))
		})
		for i := range medicines {
			label := set.label(medicines[i].Ref.ID)
			addRow(&labels, string(label.Medicine), productName(&medicines[i].Value), label.Bans, label.Cautions, set.edition())
		}
		data, err := table.Encode(rulesSheet(&set), labels, helpSheet())
		return care.File{Name: fmt.Sprintf("用药规则-第%d版.xlsx", set.Version), Type: table.Type, Data: data}, err
	})
}

func rulesSheet(set *RuleSet) table.Sheet {
	sheet := newSheet("规则", RuleColumns)
	rows, _ := set.table()
	builtin := BuiltinRules()
	for _, r := range rows {
		drugs, condition := explain(r)
		builtinGrade := ""
		if at := indexOfRule(builtin, r.ID); at >= 0 {
			builtinGrade = gradeLabel(builtin[at].Grade)
		}
		addRow(&sheet, r.ID, gradeLabel(r.Grade), r.Message, r.Drugs, r.Condition, r.Source, drugs, condition,
			builtinGrade, set.edition())
	}
	return sheet
}

// explain spells a rule's drugs and condition in Chinese, as the program understands them.
func explain(row Rule) (drugs, condition string) {
	a, faults := compileRules([]Rule{row})
	if len(faults) > 0 {
		return "", ""
	}
	return a.drugsText(&a.rules[0]), a.conditionText(&a.rules[0])
}

var helpRows = [][]string{
	{"项目", "写法"},
	{"改级别", "在“规则”表的“级别”里填 严重（须写理由并再次签名）、提示 或 停用。"},
	{"加规则", "在“规则”表末尾加一行。规则编号可以不填；药品、级别、提醒和来源必须填。"},
	{"去掉规则", "把级别改为 停用。表里删去的行不会改变现行规则。"},
	{"说明书禁忌", "在“说明书禁忌”表的“禁用”或“慎用”里写条件，几条之间用分号隔开，例如：孕妇；18岁以下；哮喘；eGFR<30。清空即取消。"},
	{"药品", "写成分名（华法林）、ATC 编码（C09）、药类（@nsaid）或目录里的一种药（product:药品编号）。同一组的药用顿号隔开；要同时使用才提醒的两三组药，用加号隔开。"},
	{"触发条件", "用空格隔开的条件须同时满足，用逗号隔开的满足一个即可。疾病写下列病名或 ICD-10 范围（K25-K28）。# 代表数字。"},
	{"只读的列", "供阅读，不要修改。新加的行可以不填。可以自己加一列“备注”，系统不保存它。"},
	{"生效", "导入后先核对变更，经药师或县级医师批准才生效。"},
}

// helpSheet also lists the words that cells may use.
func helpSheet() table.Sheet {
	sheet, ref := table.Sheet{Name: HelpSheet}, references()
	for _, cells := range helpRows {
		addRow(&sheet, cells...)
	}
	for _, p := range ref.phrases {
		if _, unknown := ref.parseCondition(strings.ReplaceAll(p.words, "#", "1")); unknown == "" {
			addRow(&sheet, "条件", p.words, p.term)
		}
	}
	for _, d := range clinical.AllDiseases() {
		addRow(&sheet, "疾病", d.Name, d.Code)
	}
	for _, name := range sorting.Sorted(maps.Keys(ref.sets)) {
		addRow(&sheet, "药类", name, ref.spell(ref.sets[name]))
	}
	return sheet
}
