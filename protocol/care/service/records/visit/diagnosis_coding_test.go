package visit_test

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/records/record"
)

// savedNote submits the visit page's note, with these fields in place of its own, and reads it back.
func (c *clinic) savedNote(fields string) (n chart.Note) {
	c.t.Helper()
	id, err := c.write(fields + "&visitType=auto")
	c.must(err)
	c.station.Look(func(r protocol.Reader) (err error) {
		n, _, err = care.Read(r, chart.VisitNoteKind, id)
		return err
	})
	return n
}

func (c *clinic) firstSuggestion(typed string) map[string]string {
	var found []care.Suggestion
	c.must(json.Unmarshal(caretest.Show[care.File](c.station, doctor, "visit.diagnoses", care.SearchText{Q: typed}).Data, &found))
	return append(found, care.Suggestion{})[0].Values
}

// TestTypedDiagnoses saves each row's text without a code. Pinyin that stays uncoded is understood if its first
// suggestion is right. DIAGNOSES names another set than testdata's, and DIAGNOSIS_LIST a county's list to import first.
func TestTypedDiagnoses(t *testing.T) {
	for _, file := range strings.Fields(cmp.Or(os.Getenv("DIAGNOSES"), "testdata/diagnoses.tsv testdata/diagnoses-blind.tsv")) {
		t.Run(file, func(t *testing.T) { typedDiagnoses(t, file) })
	}
}

func typedDiagnoses(t *testing.T, file string) {
	set, err := os.ReadFile(file)
	c := newClinic(t)
	c.must(err)
	if path := os.Getenv("DIAGNOSIS_LIST"); path != "" {
		list, err := os.ReadFile(path)
		c.must(err)
		shows(t, c.upload(supervisor, string(list)), "303")
		c.Settle()
	}
	var total, understood, wrong int
	for line := range strings.Lines(string(set)) {
		typed, labels, isRow := strings.Cut(strings.TrimRight(line, "\r\n"), "\t")
		if !isRow || strings.HasPrefix(typed, "#") {
			continue
		}
		total++
		labels, _, _ = strings.Cut(labels, "\t")
		unacceptable := func(code string) bool { return !slices.Contains(strings.Split(labels, "|"), code[:3]) }
		entries := url.Values{"diagnosis": {typed}}
		if strings.Contains(typed, "药过敏") { // the allergy history must have it too
			entries.Set("allergies", typed)
		}
		code, offered := c.savedNote(entries.Encode()).Code, c.firstSuggestion(typed)["code"]
		staysUncoded, isPinyin := strings.Contains(labels, "-") || labels == "", regexp.MustCompile(`^[a-zA-Z0-9 ]+$`).MatchString(typed)
		switch {
		case code != "" && slices.ContainsFunc(strings.Split(code, ","), unacceptable):
			wrong++
			t.Errorf("wrong: %s is saved as %s, want %s", typed, code, labels)
		case code != "" || staysUncoded, isPinyin && offered != "" && !unacceptable(offered):
			understood++
		default:
			t.Logf("missed: %s, want %s; first suggestion %q", typed, labels, offered)
		}
	}
	t.Logf("%d rows: %d understood, %d wrong, %d missed", total, understood, wrong, total-understood-wrong)
	if total == 0 || understood*100 < total*95 {
		t.Error("fewer than 95 % are understood")
	}
}

func TestSavingAddsCodesAndKeepsTheDoctorsOwn(t *testing.T) {
	c := newClinic(t)
	for _, row := range [][4]string{
		{"牙疼", "", "牙痛", "K08.8"},
		{"拉肚子了，发烧；嗓子发炎", "", "腹泻；发热；急性咽炎", "A09.900x007,R50.9,J02.9"},
		{"右手指割伤；高血压3级；干咳；拉肚子3天", "", "右手指割伤；高血压3级；干咳；拉肚子3天", "S61.0,I10,R05,A09.900x007"},
		{"gxy", "", "原发性高血压", "I10"},
		{"感冒，咳嗽", "", "感冒；咳嗽", "J00,R05"},
		{"牙痛；高血压", "I10.x05", "牙痛；高血压", "K08.8,I10.x05"},
		{"感冒；高血压", "J06.9", "感冒；高血压", "J06.9"},
		{"胸痛待查; 乏力原因不明", "", "胸痛待查；乏力原因不明", "R07.4,R53"},
		{"肺炎？; 高血压待查", "", "肺炎？; 高血压待查", ""},
	} {
		n := c.savedNote(url.Values{"diagnosis": {row[0]}, "code": {row[1]}}.Encode())
		if n.Diagnosis != row[2] || n.Code != row[3] {
			t.Errorf("%v is saved as %s %s", row, n.Diagnosis, n.Code)
		}
	}
	if n := c.savedNote("diagnosis=牙痛&visitType="); n.Code != "" || n.First {
		t.Errorf("a released client's note is changed: %+v", n.NoteText)
	}
	if found := c.firstSuggestion("肺炎？"); found != nil {
		t.Errorf("a doubted diagnosis is offered as %v", found)
	}
}

func TestATypedCodeThatContradictsTheDiagnosisIsRefused(t *testing.T) {
	c := newClinic(t)
	_, err := c.write("diagnosis=感冒&code=C34.9&visitType=auto")
	if why, _ := protocol.AsRefusal(err); why == nil || why.Code != "code-contradicts" {
		t.Errorf("a new note: %v", err)
	}
	id, err := c.write("diagnosis=2型糖尿病&visitType=auto")
	c.must(err)
	_, err = c.submit("record.correct", "note="+string(id)+"&why=写错了&complaint=复诊&illness=同前&allergies=青霉素"+
		"&findings=神清&diagnosis=2型糖尿病&code=J06.9&plan=复诊")
	if why, _ := protocol.AsRefusal(err); why == nil || why.Code != "code-contradicts" {
		t.Errorf("a correction: %v", err)
	}
}

func TestEverydayNamesGetTheCountysCodes(t *testing.T) {
	c := newClinic(t)
	shows(t, c.upload(supervisor, "code,name\nK08.802,牙槽嵴裂\nK08.801,牙齿的疼\nI10.x09,原发性高血压\nA09.901,胃肠炎\n"+
		"A09.900x007,泻\nQ21.000,室间隔缺损\n"), "303")
	c.Settle()
	c.station.Cut()
	for typed, want := range map[string]string{
		"牙痛": "K08.801", "高血压病": "I10.x09", "拉肚子": "A09.900x007", "室间隔缺损": "Q21.000", "落枕": "M43.6",
	} {
		if saved, offered := c.savedNote("diagnosis="+typed).Code, c.firstSuggestion(typed)["code"]; saved != want || offered != want {
			t.Errorf("%s is saved as %s and offered as %s, want %s", typed, saved, offered, want)
		}
	}
}

func TestADerivedFirstVisitCanBeCorrectedWithoutAPastHistory(t *testing.T) {
	for visitType, accepted := range map[string]bool{"auto": true, "return": false} {
		c := newClinic(t)
		id, err := c.write("diagnosis=牙痛&visitType=" + visitType)
		c.must(err)
		_, err = c.submit("record.correct", "note="+string(id)+"&first=true&why=写错了&complaint=牙痛&illness=两天"+
			"&allergies=青霉素&findings=龋齿&diagnosis=牙痛&plan=复诊")
		if (err == nil) != accepted {
			t.Errorf("after %s: %v", visitType, err)
		}
	}
}

func TestCodesFollowACorrectedDiagnosis(t *testing.T) {
	c := newClinic(t)
	for _, row := range []struct{ was, wasCode, typed, typedCode, want, dropped string }{
		{"急性扁桃体炎", "J03.9", "急性支气管炎", "J03.9", "急性支气管炎 J20.9", ""},
		{"急性扁桃体炎", "J03.9", "急性支气管炎", "J40", "急性支气管炎 J40", ""},
		{"急性扁桃体炎", "J03.9", "急性扁桃体炎", "J03.9", "急性扁桃体炎 J03.9", ""},
		{"急性扁桃体炎", "J03.9", "扁桃体红肿待查", "J03.9", "扁桃体红肿待查 ", "J03.9"},
		{"高血压", "I10.x05", "高血压3级", "I10.x05", "高血压3级 I10.x05", ""},
		{"高血压；咳嗽", "I10.x05,R05", "发烧；高血压", "I10.x05,R05", "发热；高血压 R50.9,I10.x05", ""},
		{"高血压；咳嗽", "I10.x05,R05", "咳嗽", "I10.x05,R05", "咳嗽 R05", ""},
		{"高血压、咳嗽", "I10.x05,R05", "高血压、某病", "I10.x05,R05", "高血压、某病 I10.x05", "R05"},
		{"某病；咳嗽", "Q21.0,R05", "某病；牙痛", "Q21.0,R05", "某病；牙痛 Q21.0,K08.8", ""},
		{"咳嗽", "R05", "待查：发热；牙痛", "R05", "待查：发热；牙痛 ", "R05"},
		{"咳嗽；某病", "R05,Q21.0", "待查：咳嗽；某病", "R05,Q21.0", "待查：咳嗽；某病 ", "R05,Q21.0"},
		{"甲病；乙病", "Q21.0", "甲病；乙病；咳嗽", "Q21.0", "甲病；乙病；咳嗽 Q21.0", ""},
		{"甲病；乙病", "Q21.0", "甲病；咳嗽", "Q21.0", "甲病；咳嗽 R05", "Q21.0"},
		{"某病", "", "咳嗽", "", "咳嗽 ", ""},
	} {
		id, err := c.write(url.Values{"diagnosis": {row.was}, "code": {row.wasCode}}.Encode())
		c.must(err)
		c.correctDiagnosis(id, row.typed, row.typedCode)
		c.station.Look(func(r protocol.Reader) error {
			n, _, err := care.Read(r, chart.VisitNoteKind, id)
			if got := n.Diagnosis + " " + n.Code; got != row.want {
				t.Errorf("%v is saved as %q", row, got)
			}
			return err
		})
		page := caretest.Show[record.NotePage](c.station, doctor, "record.note", map[string]any{"note": id})
		if page.DroppedCodes != row.dropped {
			t.Errorf("%v: the page reports %q as removed", row, page.DroppedCodes)
		}
	}
}

func (c *clinic) correctDiagnosis(note care.ID, diagnosis, code string) {
	c.t.Helper()
	_, err := c.submit("record.correct", "why=写错了&complaint=复诊&illness=同前&allergies=青霉素&findings=神清&plan=按时服药&"+
		url.Values{"note": {string(note)}, "diagnosis": {diagnosis}, "code": {code}}.Encode())
	c.must(err)
}

func TestTheNotePageAfterACorrectedDiagnosis(t *testing.T) {
	c := newClinic(t)
	id, err := c.write("diagnosis=急性上呼吸道感染&code=J06.9")
	c.must(err)
	page := func() string { return c.get(care.Desk, doctor, "/record/note/"+string(id)) }
	c.correctDiagnosis(id, "咽部不适待查", "J06.9")
	shows(t, page(), "更正后的诊断缺少代码")
	c.correctDiagnosis(id, "咽部不适待查", "J06.9")
	shows(t, page(), "!更正后的诊断缺少代码")
	c.correctDiagnosis(id, "二期梅毒", "J06.9")
	saved := httptest.NewRecorder()
	c.serve(care.Desk, doctor)(saved, httptest.NewRequest(http.MethodGet, "/record/note/"+string(id), nil))
	shows(t, saved.Body.String(), "病历已保存", "资料受特别保护", "!暂不可办理", "!编号 special")
	c.station.Do(doctor, "privacy.open-special", map[string]any{"person": "p1", "why": "核对更正结果"})
	shows(t, page(), "通知接收方撤回", `!value="J06.9"`)
}
