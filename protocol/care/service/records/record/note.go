package record

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

// Words is what a doctor writes. chart.NoteSections describes its texts.
type Words chart.NoteText

// Text is the words as the kit's table of sections reads them.
func (w *Words) Text() *chart.NoteText { return (*chart.NoteText)(w) }

// wordsOf is the note's own text, so that a change of it changes the note.
func wordsOf(n *chart.Note) *Words { return (*Words)(&n.NoteText) }

const mostWords = 2000

// Check implements care.Checked: no note without the parts that the rules ask for.
func (w Words) Check() error {
	var errs []error
	for _, s := range chart.NoteSections {
		text := strings.TrimSpace(*s.Text(w.Text()))
		required := !s.Optional || s.Name == "past" && w.First
		switch {
		case len([]rune(text)) > mostWords:
			errs = append(errs, protocol.Refuse("words-long", "请写在 2000 字以内").OnField(s.Name))
		case strings.Contains(text, "【待填】"):
			errs = append(errs, protocol.Refuse("template-blank", "模板里还有待填的内容，请补全或删去").OnField(s.Name))
		case text == "" && s.Name == "allergies":
			errs = append(errs, protocol.Refuse("part-missing", "请填写过敏史：先看姓名旁的过敏提示，再问患者").OnField(s.Name))
		case text == "" && required:
			errs = append(errs, protocol.Refuse("part-missing", "病历缺一项，请补上；没有就写“无”").OnField(s.Name))
		}
	}
	if _, ok := clinical.ParseICD10(w.Code); !ok && !normal.Blank(w.Code) {
		errs = append(errs, protocol.Refuse("code-form", "这不是 ICD-10 编码。请照 J06.9 或 I10.x00 的样子写，不知道可以不填").OnField("code"))
	}
	if _, err := normal.Day(w.Onset); err != nil && !normal.Blank(w.Onset) {
		errs = append(errs, badOnset())
	}
	return errors.Join(errs...)
}

func badOnset() error {
	return protocol.Refuse("onset-wrong", "发病日期请按年、月、日填写，不能晚于就诊日期；不清楚可以不填").OnField("onset")
}

// checkOnset refuses a day of onset after the visit.
func checkOnset(n *chart.Note) error {
	if n.Onset > n.At.In(care.Zone).Format(time.DateOnly) {
		return badOnset()
	}
	return nil
}

func (w Words) trimmed() Words {
	for _, s := range chart.NoteSections {
		text := s.Text(w.Text())
		*text = strings.TrimSpace(*text)
	}
	w.Onset, _ = normal.Day(w.Onset) // Check has refused what is no day
	codes, _ := clinical.ParseICD10(w.Code)
	w.Code = strings.Join(codes, ",")
	return w
}

func kinds() []care.Kind {
	author := care.Signing{As: "author", Title: "病历签名", Roles: care.Clinicians, Lines: lines}
	return []care.Kind{
		AllergiesKind.Kind(),
		chart.VisitNoteKind.Kind().WithSigns(author),
		PrintKind.Kind(),
		DrawKind.Kind(),
		ReviewKind.Kind(),
	}
}

// lines are all that a signature covers.
func lines(v protocol.Value) ([]care.Line, error) {
	var n chart.Note
	if err := protocol.Decode(v, &n); err != nil {
		return nil, err
	}
	out := []care.Line{{Label: "就诊时间", Value: n.At.In(care.Zone).Format("2006-01-02 15:04")}, {Label: "医生", Value: string(n.By)}}
	return slices.Concat(out, n.Lines(), certificateLines(&n)), nil
}

func find(r protocol.Reader, id care.ID) (chart.Note, protocol.Record, error) {
	n, rec, err := care.Read(r, chart.VisitNoteKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		err = protocol.Refuse("not-found", "没有找到这份病历")
	}
	return n, rec, err
}
