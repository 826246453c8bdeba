package main

import (
	"fmt"
	"strings"

	"xiangyi/protocol/codec/gb18030"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/codec/table/tabletest"
)

// The files of a county's offices, with their own titles, headings and totals. None follows a template of ours.

const staffRoster = `示例县医共体人员花名册
填报单位：示例县医共体
序号,工号,姓名,性别,单位,科室,岗位,职称,手机号码
1,supervisor,赵示例,女,示例县人民医院,质控科,质控督导,主治医师,13800000901
2,scheduler,钱示例,女,示例县人民医院,门诊部,排班员,,13800000902
3,physician,孙示例,男,示例县人民医院,内科,医生,主治医师,13800000903
4,finance,李示例,女,示例县人民医院,财务科,会计,,13800000904
5,pharmacist,周示例,男,示例县人民医院,药剂科,药师,主管药师,13800000905
6,pharmacist2,吴示例,女,示例县人民医院,药剂科,药师,药师,13800000906
`

const priceList = `村卫生站医疗服务价格表
序号,项目编码,项目名称,计价单位,单价（元）,国家医保编码
1,990100001,一般诊疗费,次,10,990000000000001-ybzlf
2,990400001,肌肉注射,次,2,990000000000002-jrzs
`

const residentList = `示例村居民健康档案一览表
序号,姓名,性别,身份证号,出生日期,联系电话,现住址,户主姓名,医保类型,慢性病,药物过敏史,长期用药,是否签约,健康档案编号
1,梁示例,男,99010119550406001X,1955/4/6,13800000921,示例村一组1号,梁示例,城乡居民医保,高血压,青霉素,华法林3mg qd,是,99010110199900001
合计,1人
`

// products are a name, specification, form, unit, price and kind of approval. The starter formulary lacks the last two.
var products = [][6]string{
	{"苯磺酸氨氯地平片", "5mg*14片/盒", "片剂", "盒", "4.2", "H"},
	{"阿莫西林胶囊", "0.25g*24粒/盒", "胶囊剂", "盒", "6", "H"},
	{"布洛芬缓释胶囊", "0.3g*20粒/盒", "胶囊剂", "盒", "9", "H"},
	{"保济口服液", "10ml*10支/盒", "合剂", "盒", "15", "Z"},
	{"华法林钠片", "3mg*100片/瓶", "片剂", "瓶", "20", "H"},
}

func workbook(lines string) []byte {
	sheet := table.Sheet{Name: "Sheet1"}
	for line := range strings.Lines(lines) {
		sheet.Rows = append(sheet.Rows, table.Row{Cells: strings.Split(strings.TrimSpace(line), ",")})
	}
	return tabletest.Workbook(sheet)
}

func stationsFile() []byte {
	return workbook("站点编号,卫生站名称,地址,工号,姓名,角色,联系电话,资格证号,资格取得日期,执业证号,执业注册日期," +
		"机构许可证号,诊疗科目,许可起始日期,许可有效期至,所属卫生院\n" +
		"v01,示例村卫生站,示例镇示例村,shi,石示例,乡村医生,13800000911,SL-Z-1,2012/9/14,SL-R-1,2013/3/21," +
		"SL-X-1,全科医疗科,2024/2/1," + daysAhead(700) + ",示例镇卫生院\n")
}

func (n *newcomer) medicinesFile() []byte {
	file := "药品编码,药品名称,规格,剂型,单位,生产厂家,进价,零售价,批准文号,国家医保编码,医保类别\r\n"
	for i, p := range products {
		file += fmt.Sprintf("Y%d,%s,示例制药厂,%s,%[3]s,国药准字%s9903%04[1]d,XZ99%019[1]d,甲类\r\n", i, strings.Join(p[:4], ","), p[4], p[5])
	}
	raw, lost := gb18030.Encode(file)
	if len(lost) > 0 {
		n.Fatalf("GB 18030 lacks %v", lost)
	}
	return raw
}

func stockFile() []byte {
	file := "示例村卫生站药品盘点表\n序号,药品名称,规格,生产厂家,单位,批号,有效期,库存数量,进价,生产日期\n"
	for i, p := range products {
		file += fmt.Sprintf("%d,%s,%s,示例制药厂,%s,B0%[1]d,%[5]s,20,%s,%s\n", i+1, p[0], p[1], p[3], daysAhead(500), p[4], daysAhead(-100))
	}
	return workbook(file + "合计,,,,,,,100\n")
}
