package hospital

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
)

// factVillage has one product. reported lists the resident's summary as the station may show it.
func factVillage(t *testing.T) (v *village, reported func(want string)) {
	v, _ = documentVillage(t)
	v.County().Seed(chart.MedicineKind.Ref("asa"), "", &chart.Medicine{
		Generic: "阿司匹林肠溶片", Strength: "100mg", Unit: "mg", Piece: "片", Each: "100", Pack: 30,
		Ingredients: []string{"acetylsalicylic-acid"}, Routes: []string{"1"},
	})
	return v, func(want string) {
		t.Helper()
		var got []string
		v.station.Look(func(r protocol.Reader) error {
			s, err := chart.ShownSummary(r, r.PersonID("01", wang))
			for _, e := range s.Entries() {
				o := e.Order
				words := strings.Join([]string{e.Name, e.Detail, string(o.Medicine), o.Amount, e.Until}, " ")
				if o.Dose != "" {
					words += " [" + o.Route + "/" + o.Often + "]"
				}
				got = append(got, strings.Join(strings.Fields(words), " "))
			}
			return err
		})
		if slices.Sort(got); strings.Join(got, "; ") != want {
			t.Errorf("the summary has %q, want %q", got, want)
		}
	}
}

func TestDischargeProseBecomesReports(t *testing.T) {
	const aspirin = "阿司匹林肠溶片 asa 1 片 [1/qd]"
	v, reported := factVillage(t)
	for _, tc := range [][2]string{
		{"出院带药：阿司匹林肠溶片 100mg 口服 每日一次", aspirin},
		{"【出院带药】阿司匹林肠溶片（１００ｍｇ×３０片），每次１片，每日１次", aspirin},
		{"出院医嘱：1、低盐饮食 2、继续口服阿司匹林肠溶片0.1g qd，氯吡格雷75mg qd 3、复查胸片", "氯吡格雷 75 mg [/qd]; " + aspirin},
		{"出院带药：阿司匹林肠溶片 25mg*100片 3片 qd", "阿司匹林肠溶片"},
		{"出院带药：阿司匹林肠溶片 1片 qd", "阿司匹林肠溶片 1 片 [/qd]"},
		{"出院带药：华法~林 2.5mg qd", "华法林 2.5 mg [/qd]"},
		{"出院带药：头孢克肟 0.1g bid×7天", "头孢克肟 0.1 g 2029-11-08 [/bid]"},
		{"出院带药：泼尼松 30mg qd，一周后减至 20mg", "泼尼松"},
		{"出院带药：二甲双胍 1g 每日分2次", "二甲双胍"},
		{"出院带药：某某安神胶囊 1-2粒 qn", "某某安神胶囊"},
		{"出院医嘱：停用华法林、地高辛；避免使用布洛芬", "华法林; 地高辛; 布洛芬"},
		{"诊疗经过：予肝素抗凝。过敏史：否认药物过敏史。入院诊断：胸痛。出院带药：无", "肝素"},
		{"过敏史：青霉素（皮疹）~出院诊断：1.冠心病 2.2型糖尿病 3.肺栓塞已排除~治疗结果：好转", "2型糖尿病; 冠心病; 青霉素 皮疹"},
		{"出院带药：抗凝：华法林：3mg qd", "华法林 3 mg [/qd]"},
		{"出院诊断：肺栓塞，已排除", ""},
		{"过敏史：无~神志清楚", ""},
		{"出院诊断：冠心病，高血压出院医嘱：随诊", "冠心病; 高血压"},
		{"诊疗经过：对头孢曲松过敏", "头孢曲松"},
		{"出院诊断：艾滋病 出院带药：阿司匹林", ""}, // protected
	} {
		v.send("AA", mdm("DG1", "ZG1", "低盐", tc[0]))
		reported(tc[1])
	}
}

func TestReportsFollowTheirDocument(t *testing.T) {
	v, reported := factVillage(t)
	const orders = "AL1|1||^青霉素\rORC|NW\rRXE||^阿司匹林肠溶片100mg*30片|100||mg\rTQ1|1||QD\rRXR|PO\rORC|DC\rRXE||^华法林|3||mg\r"
	inpatient := "ORC|NW" + strings.Repeat("|", 28) + "I\rRXE||^肝素\r"
	v.send("AA", mdm()+orders+inpatient, mdm("M1", "M2")+orders+inpatient)
	reported("阿司匹林肠溶片 asa 1 片 [1/qd]; 青霉素; 高血压")
	v.send("AA", mdm("T02", "T08", "|DS|", "|HP|")+orders)
	reported("青霉素; 高血压")
	v.send("AA", mdm("T02", "T10", "D1|", "D2|D1", "20291101", "20281101", "I10^高血压", "^胃炎")+orders)
	reported("胃炎; 青霉素") // too old for its medicines
	v.send("AA", mdm("T02", "T11", "D1", "D2"))
	v.send("AE", mdm("D1", "D3")+strings.Repeat("DG1|1||^胃炎\r", 100))
	reported("")
}

func TestADTReportsAllergiesAndFinalDiagnoses(t *testing.T) {
	v, reported := factVillage(t)
	adt := func(event, hour, segments string) string {
		return msh("ADT^"+event, "M1", "UNICODE UTF-8") + "EVN||20291102" + hour + "\rPID|1||" + wang + "^^^MPS^NI||王样例\r" +
			"PV1|1|I" + strings.Repeat("|", 17) + "V1\r" + segments
	}
	v.send("AA", adt("A01", "01", "AL1|1||NKDA\rAL1|2||^No Known Allergies\rAL1|3||^无||无\rAL1|4||^未发现|SV\rDG1|1||^胸痛|||A"))
	reported("")
	v.send("AA", adt("A01", "02", "AL1|1||P^青霉素||皮疹"), adt("A03", "03", "DG1|1||^胸痛|||A\rDG1|2||I25.1^冠心病|||F"))
	reported("冠心病; 青霉素 皮疹")
	v.send("AA", adt("A13", "04", ""), adt("A60", "06", "IAM|1||P^青霉素|||D"), adt("A02", "05", "AL1|1||P^青霉素"))
	reported("")
	v.send("AA", adt("A60", "07", "IAM|1||P^青霉素|||A"), adt("A03", "08", "DG1|1||^胃炎"))
	reported("胃炎; 青霉素")
}

func TestDischargeMedicinesInABrowser(t *testing.T) {
	if testing.Short() {
		t.Skip("needs a browser")
	}
	l, _ := factVillage(t)
	var person care.ID
	l.station.Look(func(r protocol.Reader) error { person = r.PersonID("01", wang); return nil })
	l.send("AA", mdm("低盐", "出院带药：氯吡格雷 75mg qd；某某安神胶囊 1-2粒 睡前"))
	l.Settle()
	l.station.Cut()
	services := serviceregistry.Services()
	taking := services[slices.IndexFunc(services, func(s care.Service) bool { return s.Name == "taking" })]
	page := l.serveService(taking, care.Desk, villageDoctor) + "/taking/person/" + string(person)
	tab := webtest.Browser(t, 1366, 900)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		webtest.Open(t, tab, fmt.Sprint(page, "?lang=", lang))
		l.reads(webtest.Eval[string](t, tab, "document.body.innerText"), "氯吡格雷|某某安神胶囊")
		webtest.Clean(t, tab)
		if dir := os.Getenv("SHOTS"); dir != "" {
			webtest.Shot(t, tab, filepath.Join(dir, fmt.Sprintf("discharge-%s.png", lang)))
		}
	}
}
