package hospital

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

const allClear = "都在参考范围内"

func TestSampleReportsReadCorrectly(t *testing.T) {
	for _, c := range []struct {
		file, number  string
		urgent, other int
		says          string
	}{
		{"00-control", "G00", 0, 0, "2 项里有 1 项要留意：甘油三酯"},
		{"01-no-flag", "G01", 0, 0, "486 U/L 偏高|阳性 异常"},
		{"02-no-result", "G02", 0, 0, "D-二聚体 已取消|!尚未出结果"},
		{"03-pdf", "G03", 0, 1, "报告原件（PDF） · 病理报告|未评估|!还没有传到"},
		{"04-second-panel", "G04", 1, 0, "6.9 mmol/L 过高，危急|61 U/L"},
		{"05-two-patients", "G05A", 0, 0, allClear + "|!怀孕"},
		{"06-same-time-correction", "G06", 1, 0, "7.1 mmol/L 过高，危急|已更正|!4.1"},
		{"07-critical-no-reviewer", "G07", 1, 0, "7.4 mmol/L 过高，危急|医院未审核"},
		{"08-critical-comparator", "G08", 1, 0, ">33.3 mmol/L 过高，危急"},
		{"09-critical-unit", "G09A", 2, 0, "过低，危急"},
		{"10-repeated-flag", "G10B", 1, 0, "/L 异常"},
		{"11-microbiology", "G11", 0, 1, "氨苄西林（大肠埃希菌） >=32 ug/mL 耐药|氨苄西林（粪肠球菌） <=2 ug/mL 敏感|4 ug/mL 中介"},
		{"12-false-alarm", "G12", 0, 0, allClear + "|!危急|!异常"},
		{"13-value-lost", "G13", 0, 1, "可见颗粒管型|>300 mg/L"},
		{"14-identity-type", "G14", 0, 0, allClear},
		{"15-oul", "G15", 0, 0, allClear},
		{"16-batch", "G16", 0, 0, allClear},
		{"17-many-panels", "G17", 0, 0, "…|6 项" + allClear},
		{"18-order-in-time", "G18B", 0, 0, "8.2 ng/mL 比上次高"},
		{"18-order-in-time", "G18A", 0, 0, "!比上次"},
		{"24-critical-beside-pending", "G24", 1, 0, "过高，危急|甲状腺功能 尚未出结果|医院未审核"},
		{"25-short-finding", "G25", 1, 0, "左侧基底节区脑出血 未评估"},
		{"26-blank-ack-field", "G26", 0, 0, allClear},
	} {
		t.Run(c.file, func(t *testing.T) {
			v := newVillage(t)
			v.send("AA", sample(t, c.file)...)
			v.send("AA", sample(t, c.file, "|M000", "|again")...)
			v.wantTasks(care.Doctor, c.urgent, c.other)
			v.wantTasks(care.CountyDoctor, 0, 0)
			if !strings.Contains(c.says, allClear) {
				c.says += "|!" + allClear
			}
			v.reads(v.desk(c.number), c.says)
			if v.staffSheet(c.number).Critical {
				v.handle(c.number)
				v.wantTasks(care.Doctor, c.urgent-1, c.other)
			}
			if strings.Contains(c.says, "医院未审核") {
				v.station.ShowRefused("not-ready", v.resident(wang), "report.read", report.Opening{Report: report.ReportID("c1", c.number)})
				return
			}
			v.reads(v.kiosk(c.number), c.says)
		})
	}
}

// header begins a result message that is sent at the given minute.
func header(minute int) string {
	return fmt.Sprintf("MSH|^~\\&|LIS|H|||2026122011%02d00||ORU^R01|m%d|P|2.5.1||||||UNICODE UTF-8\r", minute, minute)
}

func patient(number string) string {
	return "PID|1||" + number + "^^^MPS^NI||" + residentNames[number] + "\r"
}

func obr(number, panel, status string) string {
	return "OBR|1||" + number + "|" + panel + "|||20261220073000|||||||||||||||20261220100000||LAB|" + status + "|||||||J07\r"
}

// oru is a panel of report N. Its report time never changes.
func oru(minute int, panel, status, results string) string {
	return header(minute) + patient(wang) + obr("N", panel, status) + results
}

func potassium(value, status string) string {
	return "OBX|1|NM|K^钾||" + value + "|mmol/L|3.5-5.3||||" + status + "\r"
}

const sodium = "OBX|2|NM|NA^钠||140|mmol/L|137-147||||F\r"

func TestUpdatesOfOneReport(t *testing.T) {
	k := func(minute int, value, status string) string {
		return oru(minute, "ELE", "F", potassium(value, status))
	}
	later := strings.NewReplacer("20261220100000", "20261220103000").Replace
	sentAhead := strings.NewReplacer("|||2026122011", "|||2042122011").Replace
	issuedAhead := strings.NewReplacer("20261220100000", "20421220100000").Replace
	ahead := func(message string) string { return sentAhead(issuedAhead(message)) }
	for name, c := range map[string]struct {
		messages []string
		urgent   int
		says     string
	}{
		"future MSH-7":            {[]string{sentAhead(k(1, "4.1", "F")), k(2, "7.1", "C")}, 1, "7.1|!4.1"},
		"future OBR-22":           {[]string{issuedAhead(k(1, "4.1", "F")), k(2, "7.1", "C")}, 1, "7.1|!4.1|!2042"},
		"future, both":            {[]string{ahead(k(1, "4.1", "C")), k(2, "7.1", "C")}, 1, "7.1|!4.1"},
		"future one sent again":   {[]string{ahead(k(1, "4.1", "C")), k(2, "7.1", "C"), ahead(k(1, "4.1", "C"))}, 1, "7.1|!4.1"},
		"fast clock, reordered":   {[]string{ahead(k(3, "7.1", "C")), ahead(k(2, "4.1", "C"))}, 1, "7.1|!4.1"},
		"second correction":       {[]string{k(1, "4.1", "F"), k(2, "7.1", "C"), k(3, "6.8", "C")}, 1, "6.8|!7.1"},
		"corrected back":          {[]string{k(1, "7.1", "C"), k(2, "4.1", "C"), k(3, "7.1", "C")}, 1, "7.1|!4.1"},
		"out of order":            {[]string{k(3, "4.4", "C"), k(2, "7.1", "C"), k(1, "4.1", "F")}, 0, "4.4|!7.1"},
		"original sent again":     {[]string{k(1, "4.1", "F"), k(2, "7.1", "C"), k(3, "4.1", "F")}, 1, "7.1|!4.1"},
		"one item at a time":      {[]string{k(1, "7.1", "F"), oru(2, "ELE", "F", sodium)}, 1, "7.1 mmol/L 过高|140|沿用此前结果：钾"},
		"item deleted":            {[]string{k(1, "7.1", "F"), k(2, "7.1", "W")}, 0, "钾 已取消|!7.1"},
		"preliminary value":       {[]string{k(1, "7.1", "P")}, 1, "7.1 mmol/L 初步结果"},
		"pending filled in":       {[]string{k(1, "", "I"), k(2, "4.1", "F")}, 0, allClear},
		"replaced, not corrected": {[]string{k(1, "7.1", "F"), later(k(2, "4.1", "F"))}, 1, "钾 7.1|4.1|!" + allClear},
		"second specimen":         {[]string{k(1, "5.9", "F"), strings.Replace(k(2, "4.1", "F"), "0730", "0930", 1)}, 0, "5.9|4.1"},
		"other panel cancelled":   {[]string{k(1, "7.1", "F"), oru(2, "NA", "F", sodium), oru(3, "NA", "X", "")}, 1, "7.1|钠 已取消"},
		"older panel last":        {[]string{later(oru(2, "NA", "F", sodium)), k(1, "7.1", "F")}, 1, "7.1|140"},
		"local flag R":            {[]string{strings.Replace(k(1, "7.1", "F"), "5.3|", "5.3|R", 1)}, 1, "过高，危急|!耐药"},
		"unnamed text":            {[]string{oru(1, "CT", "F", "OBX|1|TX|||右侧气胸\r")}, 1, "报告内容：右侧气胸"},
		"finding corrected":       {[]string{oru(1, "CT", "F", "OBX|1|TX|I||脑出血\r"), oru(2, "CT", "C", "OBX|1|TX|I||气胸。"+strings.Repeat("所见", 50))}, 1, "气胸|!脑出血"},
		"flagged narrative":       {[]string{oru(1, "CT", "F", "OBX|1|TX|I^印象||"+strings.Repeat("所见", 50)+"|||AA\r")}, 1, "见结论 危急"},
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			v.send("AA", c.messages...)
			v.wantTasks(care.Doctor, c.urgent, 0)
			v.wantTasks(care.CountyDoctor, 0, 0)
			v.reads(v.desk("N"), c.says)
		})
	}
}

func TestHandledValueAlertsAgainOnlyWhenItChanges(t *testing.T) {
	v := newVillage(t)
	v.send("AA", oru(1, "K", "P", potassium("7.1", "P")))
	v.handle("N")
	v.send("AA", oru(2, "K", "F", potassium("7.1", "F")), oru(3, "NA", "F", sodium))
	v.wantTasks(care.Doctor, 0, 0)
	v.reads(v.desk("N"), "危急值已处理")
	v.reads(v.kiosk("N"), "7.1|140")
	v.send("AA", oru(4, "K", "C", potassium("8.1", "C")))
	v.wantTasks(care.Doctor, 1, 0)
	v.reads(v.kiosk("N"), "旧结果|!8.1")
}

func TestDoctorDecidesBetweenUnmarkedVersions(t *testing.T) {
	v := newVillage(t)
	for i, value := range []string{"4.1", "4.3", "7.1"} {
		v.send("AA", oru(i, "K", "F", potassium(value, "F")))
	}
	v.wantTasks(care.CountyDoctor, 1, 1)
	v.wantTasks(care.Doctor, 1, 0)
	v.reads(v.kiosk("N"), "4.1|!"+allClear)
	v.County().Do(countyDoctor, "report.attach", report.Attach{Held: v.held()[0].ID, Person: v.ids[wang]})
	v.Settle()
	v.reads(v.desk("N"), "7.1 mmol/L 过高，危急|已更正")
}

func TestUnmatchedCriticalValueIsUrgent(t *testing.T) {
	v := newVillage(t)
	v.send("AA", sample(t, "19-critical-unmatched")...)
	v.wantTasks(care.CountyDoctor, 1, 0)
	page := caretest.Show[report.MatchPage](v.County(), countyDoctor, "report.matching", map[string]any{"held": v.held()[0].ID})
	v.reads(v.render("report/match", page), "钾 7.6 mmol/L|系统不会通知医院。请先打电话")
}

func TestRefusedMessageStillAlerts(t *testing.T) {
	good := oru(1, "K", "F", potassium("7.7", "F"))
	swap := func(old, with string) string { return strings.Replace(good, old, with, 1) }
	for name, message := range map[string]string{
		"no status": swap("LAB|F", "LAB|"), "bad time": swap("20261220073000", "昨天"), "no number": swap("||N|", "|||"),
		"no order": swap("OBR|", "ZBR|"), "other type": swap("ORU^R01", "ORU^R30"), "no control id": swap("|m1|", "||"),
		"bad bytes": good + "NTE|1||\xff\r", "broken line": good + "second line\r", "charset": swap("UNICODE UTF-8", "EBCDIC"),
		"too many items": swap("OBX|", strings.Repeat(sodium, 300)+"OBX|"), "bad item": good + "OBX|2|NM|||1\r",
		"too long": good + strings.Repeat("OBX|1|ST|X^"+strings.Repeat("项", 200)+"||1\r", 150),
	} {
		t.Run(name, func(t *testing.T) {
			v := newVillage(t)
			v.send("AE", message, message)
			v.wantTasks(care.Doctor, 1, 0)
			v.wantTasks(care.CountyDoctor, 1, 0)
			id := v.held()[0].ID
			page := caretest.Show[report.MatchPage](v.station, villageDoctor, "report.matching", map[string]any{"held": id})
			v.reads(v.render("report/match", page), "被拒收|王样例|钾 7.7 mmol/L")
			v.station.Refused("refused-message", villageDoctor, "report.attach", report.Attach{Held: id, Person: v.ids[wang]})
			v.station.Do(villageDoctor, "report.return", report.Return{Held: id, Reason: "已告知检验科"})
			v.Settle()
			v.wantTasks(care.CountyDoctor, 0, 0)
		})
	}
}

func TestOversizedFrameStillAlerts(t *testing.T) {
	if testing.Short() {
		t.Skip("sends 16 MiB")
	}
	c := newCounty(t)
	l := dial(t, c.inbox(t))
	// Parsing 16 MiB is slow under the race detector.
	if err := l.conn.SetDeadline(time.Now().Add(5 * time.Minute)); err != nil {
		t.Fatal(err)
	}
	message := "\v" + oru(1, "K", "F", potassium("7.7", "F")) + "OBX|2|ED|D||"
	if _, err := l.conn.Write([]byte(message + strings.Repeat("A", hl7.MaxMessage+2-len(message)))); err != nil {
		t.Fatal(err)
	}
	answer := said(l.hear())
	if rows := caretest.Show[report.HeldList](c.Site, countyDoctor, "report.held", nil).Rows; len(rows) != 1 || !rows[0].Critical {
		t.Errorf("answered %s, listed %+v", answer, rows)
	}
}

func TestOneBadReportDoesNotHoldUpOthers(t *testing.T) {
	v := newVillage(t)
	v.send("AE", "BHS|^~\\&\r"+oru(1, "NA", "F", sodium)+
		header(2)+patient(zhang)+obr("bad", "NA", "?")+sodium+patient(wang)+obr("good", "NA", "F")+sodium+"BTS|2")
	v.reads(v.kiosk("N"), "140")
	v.reads(v.kiosk("good"), "140")
	v.wantTasks(care.CountyDoctor, 0, 1)
	for i, who := range []string{wang, zhang, wang} {
		v.send("AE", strings.Replace(header(i), "ORU^R01", "ADT^A08", 1)+patient(who))
	}
	v.wantTasks(care.CountyDoctor, 0, 2)
}

func TestPDFReachesTheStationWhole(t *testing.T) {
	pdf := func(n int) []byte { return []byte("%PDF-1.4\n" + strings.Repeat("1234567", n/7) + "\n%%EOF\n") }
	message := func(minute int, data []byte) string {
		return oru(minute, "PATH", "C", "OBX|1|ED|DOC^病理||^AP^PDF^Base64^"+base64.StdEncoding.EncodeToString(data)+"\r")
	}
	v, in := newVillage(t), report.AttachmentInput{Report: "c1.N"}
	shows := func(want []byte) {
		t.Helper()
		for _, who := range []care.Actor{v.resident(wang), villageDoctor} {
			if got := caretest.Show[care.File](v.station, who, report.AttachmentView, in); !bytes.Equal(got.Data, want) {
				t.Errorf("%s gets %d bytes, want %d", who.Role, len(got.Data), len(want))
			}
		}
	}
	v.send("AA", strings.Replace(message(1, pdf(100_000)), "王样例", "王样列", 1))
	v.County().Do(countyDoctor, "report.attach", report.Attach{Held: v.held()[0].ID, Person: v.ids[wang]})
	v.Settle()
	shows(pdf(100_000))
	v.station.ShowRefused("not-yours", v.resident(zhang), report.AttachmentView, in)
	v.send("AA", message(2, pdf(50_000)))
	shows(pdf(50_000))
	for i, unusable := range [][]byte{pdf(report.MaxAttachmentBytes), pdf(5000)[:4000], []byte("<html>")} {
		v.send("AA", message(3+i, unusable))
		v.reads(v.kiosk("N"), "无法在这里显示|!报告原件|!"+allClear)
	}
}

// randomResult builds an OBX from a known truth: whether it is a final result that the message shows to be in range.
func randomResult(r *rand.Rand, code string) (obx string, inRange bool) {
	pick := func(from ...string) string { return from[r.IntN(len(from))] }
	low := 2 + r.IntN(100)
	high := low + 1 + r.IntN(100)
	kind, value, flag, status := pick("NM", "ST"), fmt.Sprint(low+r.IntN(high-low+1)), pick("", "N"), pick("", "F")
	interval := fmt.Sprintf(pick("%d-%d", "%d～%d", "%d -- %d", "男:0-999 女:%d-%d"), low, high)
	switch r.IntN(30) {
	case 0:
		value = fmt.Sprint(high, ".01")
	case 1:
		value = fmt.Sprint(low-1, ".99")
	case 2:
		kind, value = "SN", pick("<", ">", ">=")+"^"+value
	case 3:
		interval, flag = pick("", "见报告", "儿童 0-999", "男 0-999", "999-0"), ""
	case 4:
		value = pick("", `""`, "溶血", "***", "NaN", value+"~999")
	case 5:
		status = pick("X", "I", "P", "D", "W")
	case 6:
		flag = pick("H", "N~L", "~AA", "?", "R", "S")
	case 7:
		value, interval = pick("阳性", "弱阳性", "±", "2+", "阴性转阳性"), pick("阴性", "-", "")
	case 8:
		kind, value, interval = pick("TX", "FT", "CWE", "ED", "RP"), strings.Repeat("可见阴影", 1+r.IntN(30)), ""
	case 9:
		value, interval, inRange = pick("阴性", "(-)", "Negative"), "阴性", true
	default:
		inRange = true
	}
	return fmt.Sprintf("OBX|1|%s|%s||%s|U/L|%s|%s|||%s\r", kind, code, value, interval, flag, status), inRange
}

func TestReportIsNormalOnlyIfEveryItemIsKnownInRange(t *testing.T) {
	counts := map[bool]int{}
	for seed := range uint64(300) {
		r, v, want := rand.New(rand.NewPCG(seed, 1)), newVillage(t), true
		var messages []string
		for panel := range 1 + r.IntN(3) {
			if panel == 0 || r.IntN(2) == 0 {
				messages = append(messages, header(panel)+patient(wang))
			}
			m := &messages[len(messages)-1]
			*m += obr("N", fmt.Sprint("P", panel), "F")
			for item := range 1 + r.IntN(2) {
				obx, inRange := randomResult(r, fmt.Sprint("X", item))
				*m, want = *m+obx, want && inRange
			}
		}
		r.Shuffle(len(messages), func(i, j int) { messages[i], messages[j] = messages[j], messages[i] })
		v.send("AA", messages...)
		if counts[want]++; v.staffSheet("N").AllNormal != want {
			t.Fatalf("seed %d: want all normal %v for %q", seed, want, messages)
		}
	}
	if counts[true] < 50 || counts[false] < 50 {
		t.Errorf("lopsided cases: %v", counts)
	}
}

func TestNoSegmentCrossesPatients(t *testing.T) {
	segments := []string{
		"NTE|1||@\r", "OBX|1|ST|@|1|@\r", "OBX|1|NM|@|1|4|||R\r", "ORC|RE||@\r", "SPM|1|||@\r", "PV1|1|@\r",
		obr("shared", "@", "F"), obr("", "@", "F"), obr("@", "@", "P"),
	}
	for seed := range uint64(1000) {
		r := rand.New(rand.NewPCG(seed, 2))
		raw := strings.Replace(header(1), "ORU^R01", []string{"ORU^R01", "OUL^R22"}[r.IntN(2)], 1)
		for p := range 2 + r.IntN(3) {
			own := "PID|1||" + []string{wang, ""}[r.IntN(2)] + "||@\r"
			for range r.IntN(8) {
				own += segments[r.IntN(len(segments))]
			}
			raw += strings.ReplaceAll(own, "@", fmt.Sprint("owner", p))
		}
		m, err := hl7.Decode([]byte(raw))
		if err != nil {
			t.Fatal(err)
		}
		items := 0
		for _, o := range readOrders(m, sender{"c1", "H"}) {
			items += len(o.report.Items)
			if all := fmt.Sprint(o.report); strings.Count(all, "owner") != strings.Count(all, o.report.Name) {
				t.Fatalf("seed %d: %s", seed, all)
			}
		}
		if want := len(m.All("OBX")); items != want {
			t.Fatalf("seed %d: %d of %d results are read", seed, items, want)
		}
	}
}
