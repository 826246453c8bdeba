package bulkimport

import (
	"os"
	"testing"
	"testing/fstest"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

func TestColumnsAreFoundWhereverTheyStand(t *testing.T) {
	people, err := Named("residents", care.Doctor)
	if err != nil {
		t.Fatal(err)
	}
	places, err := people.Places([]string{"电话", "备注", "姓 名", "性别"})
	if err != nil {
		t.Fatal(err)
	}
	row := []string{"13800138000", "x", "张试用", "女"}
	got, err := people.Values(places, func(n int) string {
		if n < 0 {
			return ""
		}
		return row[n]
	})
	if err != nil || got["name"][0] != "张试用" || got["phone"][0] != "13800138000" || got["sex"][0] != "2" || len(got) != 3 {
		t.Errorf("the row is %v", got)
	}
	_, err = people.Places([]string{"电话"})
	if refusal, refused := protocol.AsRefusal(err); !refused || refusal.Code != "columns-missing" {
		t.Errorf("without names: %v", err)
	}
	if _, err := Named("residents", care.Pharmacist); err == nil {
		t.Error("a pharmacist may bring residents")
	}
}

func TestACellIsReadAsItWasMeantOrNotAtAll(t *testing.T) {
	people, err := Named("residents", care.Doctor)
	if err != nil {
		t.Fatal(err)
	}
	places, err := people.Places([]string{"户号", "出生年月日", "身份证号码 *"})
	if refusal, _ := protocol.AsRefusal(err); refusal == nil || places[1] < 0 {
		t.Fatalf("places %v, %v", places, err)
	}
	field := map[int]string{places[1]: "number", places[3]: "birth", places[5]: "household"}
	for _, c := range []struct {
		column        int
		written, read string // "" is refused
	}{
		{0, "0012", "0012"}, {0, "12.0", "12"}, {0, "１２Ａ", "12A"}, {0, "1.2E+3", ""}, {0, "#N/A", ""}, {0, "3-2", "3-2"},
		{1, "1958-4-9", "1958-04-09"}, {1, "1958/04/09", "1958-04-09"}, {1, "1958.4.9", "1958-04-09"}, {1, "1958年4月9日", "1958-04-09"}, {1, "19580409", "1958-04-09"},
		{1, "1958-04-09T00:00:00Z", "1958-04-09"}, {1, "1958-04-09 00:00:00", "1958-04-09"},
		{1, "4/9/1958", "4/9/1958"}, {1, "21284", "21284"}, // of which the form asks for another
		{2, "990101195003071028", "990101195003071028"}, {2, "9.90101195003071E+17", ""},
	} {
		got, err := people.Values(places, func(n int) string {
			if n == c.column {
				return c.written
			}
			return ""
		})
		if c.read == "" {
			if refusal, refused := protocol.AsRefusal(err); !refused || refusal.Code != "cell-altered" {
				t.Errorf("%q is read as %v, %v", c.written, got, err)
			}
			continue
		}
		if err != nil || got[field[c.column]] == nil || got[field[c.column]][0] != c.read {
			t.Errorf("%q is read as %v, %v; want %q", c.written, got, err, c.read)
		}
	}
}

func TestALineThatSaysTheSameAgainIsNamedWithTheFirst(t *testing.T) {
	people, err := Named("residents", care.Doctor)
	if err != nil {
		t.Fatal(err)
	}
	seen := Twice{}
	for n, c := range []struct {
		number, name, birth string
		before              int // the line that it repeats
	}{
		{"990101195003071028", "张三", "1950-03-07", 0}, {"99010119500307102x", "张三", "1950-03-07", 0}, // two people of one name and day
		{"99010119500307102X", "李四", "", 2}, {"", "王 五", "1960-01-02", 0}, {"", "王五", "1960-01-02", 4}, {"", "王五", "", 0}, {"", "王五", "", 0},
	} {
		values := map[string][]string{}
		for field, text := range map[string]string{"number": c.number, "name": c.name, "birth": c.birth} {
			if text != "" {
				values[field] = []string{text}
			}
		}
		refusal, _ := protocol.AsRefusal(seen.Row(people, n+1, values))
		if (refusal == nil) != (c.before == 0) || refusal != nil && refusal.Args[0] != c.before {
			t.Errorf("line %d: %v, want it to repeat %d", n+1, refusal, c.before)
		}
	}
}

func TestEveryWordHasEnglish(t *testing.T) {
	caretest.SoundScreens(t, screens, os.DirFS("."), negation.String(), unitStatement.String(), noteNumber.String(), currency, villageWord)

	refusals := fstest.MapFS{} // of the table reader, which have their English here
	for _, name := range []string{"marks_meaning.go", "explain.go"} {
		source, err := os.ReadFile("../../../../codec/table/" + name)
		if err != nil {
			t.Fatal(err)
		}
		refusals[name] = &fstest.MapFile{Data: source}
	}
	caretest.SoundScreens(t, screens, refusals, "停用", "作废", "废止", "注销", "删除", "不未无非可")
}

func TestADeliveryNoteHasABatchOnceForEachPlace(t *testing.T) {
	table, seen := stock(care.Pharmacist), Twice{}
	for line, place := range []string{"v01", "v02", "", "v02"} {
		row := map[string][]string{"name": {"布洛芬片"}, "batch": {"A"}, "document": {"N1"}, "place": {place}}
		if err := seen.Row(&table, line, row); (err != nil) != (line == 3) {
			t.Errorf("row %d for %q: %v", line, place, err)
		}
	}
}
