package payment

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	sheet "xiangyi/protocol/codec/table"
	"xiangyi/protocol/codec/table/tabletest"
)

const smallPack, largePack = "XA10BAE021A001010100001", "XA10BAE021A001010200001"

// sampleCodes is a county whose entries have the given codes, as own=code.
func sampleCodes(mapped string) CodesPage {
	station := [2]Workplace{{"青石村卫生站", "H99010100002"}, {Name: "示范镇卫生院"}}
	entries := []CodeEntry{
		{Type: CodeMedicine, Own: "metformin", Match: "国药准字H20000001", Pack: 20},
		{Type: CodeMedicine, Own: "unapproved", Pack: 10},
		{Type: CodeService, Own: "FEE", Match: "普通门诊诊查费"},
		{Type: CodeStaff, Own: "zeng", Match: "曾内科", Workplaces: station},
		{Type: CodeStaff, Own: "d1", Match: "区村医", Workplaces: station},
		{Type: CodeStaff, Own: "d2", Match: "区村医", Workplaces: [2]Workplace{{Name: "竹溪村卫生站"}}},
		{Type: CodeInstitution, Own: "v01", Match: "青石村卫生站"},
	}
	for _, herb := range []string{"甘草", "黄芪", "当归", "茯苓"} {
		entries = append(entries, CodeEntry{Type: CodeMedicine, Own: herb, Name: herb, Match: herb})
	}
	for _, pair := range strings.Fields(mapped) {
		own, code, _ := strings.Cut(pair, "=")
		entries[slices.IndexFunc(entries, func(e CodeEntry) bool { return e.Own == own })].Code = code
	}
	return CodesPage{Entries: entries, Today: "2026-06-15"}
}

// outline words a preview, or the code of its refusal.
func outline(p *CodePreview, err error) string {
	if refusal, ok := protocol.AsRefusal(err); ok {
		return string(refusal.Code)
	}
	var out []string
	add := func(part string, changes []CodeChange) {
		for _, c := range changes {
			out = append(out, strings.TrimSpace(part+" "+c.Own+" "+c.New))
		}
	}
	add("save", p.Changes)
	add("unsure", p.Unsure)
	add("conflict", p.Conflicts)
	add("ambiguous", p.Ambiguous)
	add("notice", p.Notices)
	for _, r := range p.Unread {
		out = append(out, fmt.Sprintf("unread %d %.5s", r.Line, r.Why))
	}
	return strings.Join(out, "; ")
}

func TestPreviewCodes(t *testing.T) {
	file := func(name string) string {
		raw, err := os.ReadFile("testdata/lists/" + name + ".csv")
		if err != nil {
			t.Fatal(err)
		}
		return string(raw)
	}
	workbook := func(sheets ...string) string { // each is its name, and lines of CSV
		var all []sheet.Sheet
		for _, text := range sheets {
			lines := strings.Split(text, "\n")
			s := sheet.Sheet{Name: lines[0]}
			for _, line := range lines[1:] {
				s.Rows = append(s.Rows, sheet.Row{Cells: strings.Split(line, ",")})
			}
			all = append(all, s)
		}
		return string(tabletest.Workbook(all...))
	}
	const herbs, dated = "医保编码,名称\n", "医保编码,名称,开始日期,结束日期,有效标志\n"
	const drugs, doctors = "药品目录\n序号,药品代码,批准文号,最小包装数量\n", "定点医疗机构代码,定点医疗机构名称,医保医师代码,姓名\n"
	far := strings.Repeat(",", 77)
	for _, c := range []struct{ name, mapped, list, want string }{
		{"15 digits", "", file("service-code"), "save FEE 011199990010000"},
		{"local part", "", "名称,编码\n普通 门诊诊查费,001101000010000-1101a\n", "save FEE 001101000010000-1101a"},
		{"granules for a herb", "", file("granule-code"), "unsure 茯苓 T9911306000010100099"},
		{"pieces before granules", "", file("granule-code") + "T001799905,茯苓\n", "save 茯苓 T001799905"},
		{"patent medicine of a herb's name", "", herbs + "ZH01AAB0066010100716,茯苓\n", ""},
		{"unknown shape", "", "医疗目录编码,名称\n011102020010000T,普通门诊诊查费\n", "save FEE 011102020010000T"},
		{"perhaps a price list's code", "", "项目编码,名称\n110200001,普通门诊诊查费\n", "unsure FEE 110200001"},
		{"lost zero", "", herbs + "11199990010000,普通门诊诊查费\n", "unsure FEE 11199990010000"},
		{"national before provincial", "", "项目编码,医保目录编码,名称\n1102,011199990010000,普通门诊诊查费\n", "save FEE 011199990010000"},

		{"raw herb's column", "", file("other-column"), ""},
		{"contradicted", "甘草=T001799901", file("other-column"), "conflict 甘草"},
		{"repaired", "甘草=T001799901", file("other-column") + "T001799900,甘草,甘草\n", "save 甘草 T001799900"},
		{"confirmed among several", "甘草=T001799900", herbs + "T001799906,甘草\nT001799900,甘草\n", ""},
		{"several", "", herbs + "T001799906,甘草\nT001799900,甘草\n", "ambiguous 甘草"},
		{"old and new", "", file("old-and-new"), "save 当归 T001799904"},
		{"old code leads to new", "metformin=" + largePack, "原医保编码,新医保编码\n" + largePack + "," + smallPack, "save metformin " + smallPack},

		{"stopped", "", file("stopped"), "notice 黄芪"},
		{"stopped and mapped", "黄芪=T001799902", file("stopped"), "conflict 黄芪"},
		{"stopped and replaced", "黄芪=T001799902", file("stopped") + "新增,T001799907,黄芪,2025-03-22,,1\n", "save 黄芪 T001799907"},
		{"stopped and added", "", file("stopped") + "新增,T001799902,黄芪,2025-03-22,,1\n", "unsure 黄芪 T001799902"},
		{"to be stopped", "黄芪=T001799902", "操作,医保编码,名称,结束时间\n停用,T001799902,黄芪,2026-07-01\n", "notice 黄芪"},
		{"sheet of stopped codes", "黄芪=T001799902", workbook("新增\n"+herbs+"T001799900,甘草", "停用12\n"+herbs+"T001799902,黄芪", "说明\n无"),
			"save 甘草 T001799900; conflict 黄芪; unread 0 这个工作表"},
		{"last day", "", dated + "T001799902,黄芪,2026/6/15,2026-06-15 23:59:59,1\n", "save 黄芪 T001799902"},
		{"expired", "", dated + "T001799902,黄芪,,20260614,1\n", "notice 黄芪"},
		{"not yet in force", "", dated + "T001799902,黄芪,2026年6月16日,,1\n", "notice 黄芪"},
		{"new version", "黄芪=T001799902", dated + "T001799902,黄芪,,2025-01-01,0\nT001799902,黄芪,2025-01-02,,1\n", ""},
		{"flag in column 79", "黄芪=T001799902", "医疗目录编码,注册名称" + far + "有效标志\nT001799902,黄芪" + far + "0\n", "conflict 黄芪"},
		{"stop flag", "", "医保编码,名称,停用标志\nT001799902,黄芪,1\nT001799900,甘草,0\n", "save 甘草 T001799900; notice 黄芪"},

		{"pack size", "", drugs + "2," + largePack + ",国药准字H20000001,60\n3," + smallPack + ",H20000001,20\n", "save metformin " + smallPack},
		{"no pack size", "", drugs + "3," + smallPack + ",H20000001,一盒\n", "unsure metformin " + smallPack},
		{"wrong pack size", "metformin=" + largePack, drugs + "2," + largePack + ",H20000001,60\n", "conflict metformin"},
		{"second code of a pack", "metformin=" + largePack, drugs + "3," + smallPack + ",H20000001,20\n", "unsure metformin " + smallPack},

		{"namesake elsewhere", "", file("namesake"), "notice zeng"},
		{"mapped to a namesake", "zeng=D990202000777", file("namesake"), "conflict zeng"},
		{"doctor repaired", "zeng=D990202000777", doctors + ",示范镇卫生院,D990101000002,曾内科\n", "save zeng D990101000002"},
		{"namesakes by institution", "", doctors + "H99010100002,某站,D990101000001,区村医\n,示范县竹溪村卫生站,D990101000003,区村医\n",
			"save d1 D990101000001; unsure d2 D990101000003"},
		{"name alone", "", "姓名,医保医师代码\n区村医,D990101000001\n曾内科,D990101000002\n", "unsure zeng D990101000002; ambiguous d1; ambiguous d2"},
		{"own code", "", "姓名,医保医师代码,院内编码\n区村医,d990101000001,D2\n", "save d2 D990101000001"},
		{"own code replaces", "v01=H99010100002", "本地编码,编码\nv01,H99010100009\n", "save v01 H99010100009"},
		{"institution by name", "v01=H99010100002", "机构名称,机构编码\n青石村卫生站,H99010100009\n", "unsure v01 H99010100009"},

		{"unread rows", "", dated + "1.101E+12,甲\n国家未赋码,乙\n,丙\nT001799900,甘草,,3/4/2026\nT001799900,甘草,,,待定\n合计,5\n",
			"unread 2 编码被电子; unread 3 不是编码; unread 4 没有编码; unread 5 读不懂日期; unread 6 读不懂状态"},
		{"two codes in a cell", "", herbs + "T001799900 T001799901,甘草\n", "unread 2 不是编码"},
		{"flag with a point", "", dated + "T001799900,甘草,,,1.0\n", "save 甘草 T001799900"},
		{"two columns of codes", "", "医保编码,医保代码,名称\nT001799900,T001799901,甘草\n", "unread 2 有两列都是"},
		{"no headings", "", "T001799900\t甘草\nT001799902\t黄芪\n", "columns-missing"},
		{"lost quote", "", herbs + "\"T001799900,甘草\n", "file-format"},
	} {
		if got := outline(PreviewCodes(sampleCodes(c.mapped), []byte(c.list), nil)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestEveryUnreadRowIsCounted(t *testing.T) {
	p, err := PreviewCodes(sampleCodes(""), []byte("医保编码,名称\n"+strings.Repeat("未赋码,甲\n", 250)), nil)
	if err != nil || p.UnreadCount != 250 || len(p.Unread) != maxShownRows {
		t.Errorf("%+v, %v", p, err)
	}
}

func TestStalePreviewIsRefused(t *testing.T) {
	p, err := PreviewCodes(sampleCodes(""), []byte("医保编码,名称\nT001799900,甘草\n"), nil)
	if err != nil {
		t.Fatal(err)
	}
	for mapped, stale := range map[string]bool{"": false, "甘草=T001799900": false, "甘草=T001799901": true} {
		if _, err := p.Inputs(sampleCodes(mapped), p.Changes); (err != nil) != stale {
			t.Errorf("with %q: %v", mapped, err)
		}
	}
}

func TestPreviewIsRefusedAfterItsEntryChanged(t *testing.T) {
	list := "原医保编码,新医保编码,批准文号,最小包装数量\n" + largePack + "," + smallPack + ",国药准字H20000001,20\n"
	p, err := PreviewCodes(sampleCodes("metformin="+largePack), []byte(list), nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(*CodeEntry){
		"nothing":         func(*CodeEntry) {},
		"approval number": func(e *CodeEntry) { e.Match = "国药准字H20000002" },
		"pack":            func(e *CodeEntry) { e.Pack = 40 },
		"unmapped":        func(e *CodeEntry) { e.Code = "" },
		"withdrawn":       func(e *CodeEntry) { *e = CodeEntry{} },
	} {
		county := sampleCodes("metformin=" + largePack)
		change(&county.Entries[0])
		if _, err := p.Inputs(county, p.Changes); (err == nil) != (name == "nothing") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestMatchCodesTakesNoDatedRow(t *testing.T) {
	m, err := MatchCodes(sampleCodes("").Entries, []byte("医保编码,名称,结束日期\nT001799900,甘草,\nT001799902,黄芪,2001-01-01\n"))
	if err != nil || len(m.Codes) != 1 || m.Codes[0].Own != "甘草" {
		t.Errorf("%+v, %v", m, err)
	}
}

// largeList has 16 columns of shared strings, of which 5 differ in every row. Its last row is the county's medicine.
func largeList(t *testing.T, rows int) []byte {
	var out, texts, cells bytes.Buffer
	index := map[string]int{}
	for n := 1; n <= rows+1; n++ {
		row := []string{fmt.Sprintf("XA%021d", n), fmt.Sprint("示例药品", n), fmt.Sprintf("国药准字H1%07d", n), "20", "2020-01-01", "1"}
		if n == rows+1 {
			row[0], row[2] = smallPack, "国药准字H20000001"
		} else if n == 1 {
			row = []string{"医疗目录编码", "注册名称", "批准文号", "最小包装数量", "开始日期", "有效标志"}
		}
		row = append(append(row, fmt.Sprint("本位码", n), fmt.Sprint("记录号", n)), strings.Fields("片剂 盒 片 铝塑 甲 国产 口服 示例制药有限公司")...)
		fmt.Fprintf(&cells, `<row r="%d" spans="1:16">`, n)
		for column, text := range row {
			if _, known := index[text]; !known {
				index[text] = len(index)
				fmt.Fprintf(&texts, "<si><t>%s</t></si>", text)
			}
			fmt.Fprintf(&cells, `<c r="%c%d" s="1" t="s"><v>%d</v></c>`, 'A'+column, n, index[text])
		}
		cells.WriteString("</row>")
	}
	z := zip.NewWriter(&out)
	for name, text := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet name="药品" id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Target="sheet.xml"/></Relationships>`,
		"xl/sharedStrings.xml":       "<sst>" + texts.String() + "</sst>",
		"xl/sheet.xml":               "<worksheet><sheetData>" + cells.String() + "</sheetData></worksheet>",
	} {
		w, err := z.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write([]byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestLargeWorkbookIsStreamed(t *testing.T) {
	if testing.Short() {
		t.Skip("reads 120,000 rows")
	}
	const rows, maxHeld = 120_000, 32 << 20
	raw := largeList(t, rows)
	if _, err := sheet.ReadUpTo(raw, rows); err == nil {
		t.Fatal("the list is within the limits of Read")
	}
	p, err := PreviewCodes(sampleCodes(""), raw, nil)
	if got := outline(p, err); got != "save metformin "+smallPack || p.Rows != rows {
		t.Fatalf("got %q", got)
	}
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}
	before, held := heap(), 0
	err = sheet.Scan(raw, codeListLimits, func(_ string, r sheet.Row) {
		if r.Line == rows {
			held = heap() - before
		}
	})
	if t.Logf("a file of %d bytes holds %d", len(raw), held); err != nil || held == 0 || held > maxHeld {
		t.Errorf("%d bytes are held at the last row: %v", held, err)
	}
}

func TestRefusalNamesTheLimitThatWasExceeded(t *testing.T) {
	for err, want := range map[error]string{
		sheet.ErrSize: "300000 行", sheet.ErrUnpacked: "解压后超过 512 MB", sheet.ErrSharedText: "文字超过 64 MB",
	} {
		r := sheet.Explain(err, codeListLimits)
		if got := fmt.Sprintf(r.Words, r.Args...); !strings.Contains(got, want) {
			t.Errorf("%v: %s", err, got)
		}
	}
}
