package payment

import (
	"regexp"
	"slices"

	sheet "xiangyi/protocol/codec/table"
)

// The columns of a bureau's list, as indexes into CodeListFields.
const (
	columnCode = iota
	columnOldCode
	columnName
	columnOwn
	columnClinicalCode
	columnApproval
	columnPack
	columnInstitution
	columnInstitutionCode
	columnStatus
	columnStopFlag
	columnStart
	columnEnd
)

// Parts of headings. They follow the platform's catalogues 1301 to 1307 as public clients name the columns, and
// published lists. 药材名称 is no name: it is the raw herb that several processed ones share.
const (
	codeWord    = `(编码|代码|编号|码)`
	insurerWord = `(国家医保|医保|国家|国标|医疗目录|医保目录|贯标)(版[\d.v]*)?`
	staffWord   = `(医师|医生|药师|护士|医护人员|医务人员|人员)`
	diseaseWord = `(诊断|疾病|疾病诊断|icd(10)?)`
	goodsWord   = `(药品|(中药)?饮片|(中药)?配方颗粒|制剂|(医疗)?(服务|诊疗|收费)?项目|(医用)?耗材|目录)`
	placeWord   = `((定点|执业|所在|所属|主要执业)?(医疗|医药)?机构|(工作|执业)?单位|执业地点|医院)`
)

// CodeListHeads has a heading for each of CodeListFields.
var CodeListHeads = []string{
	columnCode:            "医保编码",
	columnOldCode:         "原医保编码",
	columnName:            "名称",
	columnOwn:             "本地编码",
	columnClinicalCode:    "国临版编码",
	columnApproval:        "批准文号",
	columnPack:            "最小包装数量",
	columnInstitution:     "执业机构",
	columnInstitutionCode: "机构编码",
	columnStatus:          "状态",
	columnStopFlag:        "停用标志",
	columnStart:           "开始日期",
	columnEnd:             "结束日期",
}

// CodeListFields are the columns of a bureau's list.
var CodeListFields = []sheet.Field{
	columnCode: {Required: true, Fit: sheet.Named(
		`(新|现|变更后|调整后)(`+insurerWord+`)?(`+goodsWord+`|`+diseaseWord+`|`+staffWord+`)?`+codeWord,
		`(`+insurerWord+`)?`+staffWord+`(医保)?`+codeWord,
		`(国家医保|国家|国标)(`+goodsWord+`|`+diseaseWord+`)?`+codeWord,
		insurerWord+`(`+goodsWord+`|`+diseaseWord+`)?`+codeWord+`|`+goodsWord+`(医保|国家)`+codeWord+`|(medlistcodg|hilistcode)`,
		`(`+goodsWord+`|`+diseaseWord+`)(编码|代码)`,
		`编码|代码`,
		`(`+insurerWord+`)?`+placeWord+`(医保)?`+codeWord,
	)},
	columnOldCode: {Fit: sheet.Named(`(原|旧|变更前|调整前)(` + insurerWord + `)?(` + goodsWord + `|` + diseaseWord + `|` +
		staffWord + `)?` + codeWord)},
	columnName: {Fit: sheet.Named(
		`(医保)?`+staffWord+`(姓名|名称)|姓名`,
		`(新|变更后|调整后)(`+goodsWord+`)?名称`,
		`(中药)?饮片名称|单味药名称|注册名称`,
		`(`+insurerWord+`)?(`+goodsWord+`|`+diseaseWord+`)名称|`+insurerWord+`名称|hilistname`,
		`名称|(药品|医保)?通用名称?|品名`,
		placeWord+`名称`,
	)},
	columnOwn:             {Fit: sheet.Named(`(本地|院内|本院|his|医药机构目录|定点医药机构目录)(项目|药品|诊断)?(编码|代码|编号)`)},
	columnClinicalCode:    {Fit: sheet.Named(`(国临|国家临床|临床)版[\d.v]*(诊断|疾病)?` + codeWord)},
	columnApproval:        {Fit: sheet.Named(`(药品)?批准文号`)},
	columnPack:            {Fit: sheet.Named(`最小包装数量`, `包装数量`)},
	columnInstitution:     {Fit: sheet.Named(placeWord+`名称`, placeWord)},
	columnInstitutionCode: {Fit: sheet.Named(`(` + insurerWord + `)?` + placeWord + `(医保)?` + codeWord)},
	columnStatus:          {Fit: sheet.Named(`(操作|变更|调整|更新)(类型|类别)|操作|(使用|启用|数据|执业|服务)?状态|(有效|启用)标[志识记]|是否有效`)},
	columnStopFlag:        {Fit: sheet.Named(`(停用|作废|删除)标[志识记]|是否停用`)},
	columnStart:           {Fit: sheet.Named(`(开始|生效|启用|起始|执行)(日期|时间)|begin(date)?|begndate`)},
	columnEnd:             {Fit: sheet.Named(`(结束|失效|停用|终止|截止|废止)(日期|时间)|有效期至|enddate`)},
}

var (
	// nationalHeading says that its column holds the insurer's codes. 项目编码 may be a price list's own.
	nationalHeading = regexp.MustCompile(`医保|国家|国标|医疗目录|贯标|listcod`)

	typeHeadings = []struct {
		codeType CodeType
		words    *regexp.Regexp
	}{
		{CodeStaff, regexp.MustCompile(staffWord + `|姓名`)},
		{CodeDiagnosis, regexp.MustCompile(diseaseWord)},
		{CodeMedicine, regexp.MustCompile(`药品|饮片|颗粒|制剂|单味药`)},
		{CodeService, regexp.MustCompile(`项目|耗材`)},
		{CodeInstitution, regexp.MustCompile(placeWord)},
	}
)

// Words in cells and in the names of sheets.
const (
	notStopped     = "未停用"
	noEnd          = "长期"
	granules       = "颗粒"
	approvalPrefix = "国药准字"
)

var (
	stopWord   = regexp.MustCompile(`停用|停止|暂停|中止|终止|删除|作废|废止|注销|调出|取消`)
	voidWord   = regexp.MustCompile(`^(0(\.0+)?|否|n|false|无效|失效|已失效|未启用)$`)
	activeWord = regexp.MustCompile(`^(1(\.0+)?|是|y|true|有效|正常|在用|在职|在岗|已?启用|使用中|保留|恢复|.?(新增|增加|调入|变更|修改|调整|更新))$`)
	yesWord    = regexp.MustCompile(`^(1(\.0+)?|是|y|true)$`)
)

// listHeader is how to read the rows of one sheet.
type listHeader struct {
	sheet.Header
	headings sheet.Row
	national bool
	ended    bool     // other headings have followed
	codeType CodeType // of a code of unknown shape; empty if the headings do not say
}

// findListHeader gives a reason if the sheet cannot be read.
func findListHeader(top []sheet.Row) (h listHeader, why string) {
	h.Header = sheet.FindHeader(top, CodeListFields)
	has := func(column int) bool { return h.Column(column) >= 0 }
	switch {
	case h.Missing != nil:
		return h, noCodeColumn
	case !slices.ContainsFunc([]int{columnName, columnOwn, columnApproval, columnOldCode}, has):
		return h, noNameColumn
	}
	h.headings = top[h.Row]
	code := sheet.ReadHeading(h.headings.Cell(h.Column(columnCode))).Name
	name := sheet.ReadHeading(h.headings.Cell(h.Column(columnName))).Name
	h.national = nationalHeading.MatchString(code)
	for _, t := range typeHeadings {
		if t.words.MatchString(code + " " + name) {
			h.codeType = t.codeType
			break
		}
	}
	return h, ""
}
