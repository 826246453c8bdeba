package paper

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// What stands on paper and under a signature is in Chinese: the same bytes whoever reads them.

// SignedLines are all that a signature covers.
func SignedLines(v protocol.Value) ([]care.Line, error) {
	var p chart.Prescription
	if err := protocol.Decode(v, &p); err != nil {
		return nil, err
	}
	out := []care.Line{{Label: "开具日期", Value: p.At.In(care.Zone).Format(time.DateOnly)}, {Label: "医生", Value: string(p.By)},
		{Label: "年龄", Value: p.Age}, {Label: "诊断", Value: p.Diagnosis}, {Label: "诊断代码（ICD-10）", Value: p.Code}}
	for i, l := range p.Lines {
		l.Strength += packSize(&l) // the signer checks the quantity against it
		out = append(out, care.Line{Label: fmt.Sprint(i + 1), Value: LineInWords(&l)})
	}
	if p.Formula != nil {
		for _, part := range FormulaParts(p.Formula) {
			out = append(out, care.Line{Label: part[0], Value: part[1]})
		}
	}
	out = append(out, care.Line{Label: "有效期到", Value: p.Until().AddDate(0, 0, -1).Format(time.DateOnly)}, care.Line{Label: "超量或特殊用药的原因", Value: p.Why},
		care.Line{Label: "陪同的监护人", Value: p.Guardian}, care.Line{Label: "陪同的儿科医生", Value: string(p.With)})
	out = append(out, care.Line{Label: "体重（kg）", Value: string(p.Weight)})
	said := out[:0]
	for _, l := range out {
		if l.Value != "" {
			said = append(said, l)
		}
	}
	return said, nil
}

// LineUsage is how a line is taken: 口服，每次 0.5 g，每天 2 次，7 天. With the catalogue entry it also counts the pieces.
func LineUsage(l *chart.PrescriptionLine, m *chart.Medicine) string {
	if l.Herb {
		return strings.TrimSuffix(fmt.Sprintf("每剂 %s g，%d 剂，%s", l.Dose, l.Days, l.Prepare), "，")
	}
	dose, often := rx.DoseWords(l, m), l.FrequencyLabel()
	if limit := rx.DailyLimit(l); limit != "" {
		often += "，一天不超过 " + limit
	}
	route := rx.RouteLabel(l)
	if l.Group > 0 {
		route = fmt.Sprintf("第 %d 组，%s", l.Group, route)
	}
	if l.Rate > 0 {
		route += fmt.Sprintf("，每分钟 %d 滴", l.Rate)
	}
	return fmt.Sprintf("%s，每次 %s，%s，%d 天", route, dose, often, l.Days)
}

// formulaUsage is how a formula is taken: 共 7 剂，每天 1 剂，水煎，分 2 次内服.
func formulaUsage(f *chart.HerbalFormula) string {
	return fmt.Sprintf("共 %d 剂，每天 1 剂，%s，分 %d 次%s", f.Doses, f.Decoction, f.Portions, f.Use)
}

// HerbHeed is what a herb's instructions say beyond those of its formula.
func HerbHeed(f *chart.HerbalFormula) string {
	return strings.TrimSuffix("中药饮片，全方同用，数量按克计；"+formulaUsage(f)+"；"+f.Advice, "；")
}

// FormulaParts are the headings and texts that follow a formula's herbs.
func FormulaParts(f *chart.HerbalFormula) [][2]string {
	all := [][2]string{{"用法", formulaUsage(f)}, {"中医病名和证型", f.Pattern}, {"治法", f.Principle}, {"用药嘱托", f.Advice}}
	return slices.DeleteFunc(all, func(part [2]string) bool { return part[1] == "" })
}

// layOutHerbs makes the page a herbal prescription: three herbs to a row, each with its grams in one 剂 and its special
// handling in brackets, and then the directions for the whole.
func layOutHerbs(c *rx.Case, out *parts.Sheet) {
	const across = 3
	out.Title, out.Columns, out.Rows = "中药饮片"+out.Title, nil, nil
	for range across {
		out.Columns = append(out.Columns, parts.SheetColumn{Label: "药名和每剂用量", Width: 1})
	}
	for lines := range slices.Chunk(c.Lines, across) {
		row := make([]string, across)
		for i, l := range lines {
			if row[i] = rx.HerbName(l.Name) + " " + string(l.Dose) + " g"; l.Prepare != "" {
				row[i] += "（" + l.Prepare + "）"
			}
		}
		out.Rows = append(out.Rows, row)
	}
	out.Sections = append(FormulaParts(c.Formula), out.Sections...)
}

// skinTestWords is a line's recorded result, or else what the prescriber wrote.
func skinTestWords(c *rx.Case, all []care.Found[chart.SkinTest], l *chart.PrescriptionLine) string {
	t := rx.DecisiveTest(c, all, l.Medicine)
	if t.Result == "" {
		return care.WordOf(rx.SkinTestChoices, l.Test)
	}
	return fmt.Sprintf("%s（%s，%s）", care.WordOf(administration.SkinResults, t.Result), t.Read.In(care.Zone).Format("2006-01-02 15:04"), t.Reader)
}

// LineInWords is a line in words.
func LineInWords(l *chart.PrescriptionLine) string {
	quantity := strconv.Itoa(l.Packs) // a line without Piece is signed as a bare number of packs
	if l.Piece != "" {
		quantity = rx.QuantityWords(l)
	}
	out := fmt.Sprintf("%s %s × %s；%s", l.Name, l.Strength, quantity, LineUsage(l, nil))
	if l.Test != "" {
		out += "；" + care.WordOf(rx.SkinTestChoices, l.Test)
	}
	if heed := rx.OwnInstructions(l); heed != "" {
		out += "；" + heed
	}
	return out
}

// checkPath is where a paper sends whoever wants to know whether it is real.
func checkPath(code string) string { return "/prescription/check?code=" + code }

// layOut is the prescription on A4, with the parts that 处方管理办法 asks for.
func (c *prescriptionPaper) layOut() parts.Sheet {
	code := care.ShowPaperCode(c.Review.Code)
	out := parts.Sheet{Title: "处方笺", Organisation: c.place, Number: code, Code: code, QR: checkPath(c.Review.Code), Created: c.Review.At, FileName: "prescription-" + code + ".pdf",
		Facts:   paperFacts(c.header, c.Case),
		Columns: []parts.SheetColumn{{Label: "药品", Width: 3.4}, {Label: "用法", Width: 4.2}, {Label: "数量", Width: 1, Right: true}, {Label: "金额（元）", Width: 1.2, Right: true}},
		QRLines: []string{"扫码或在村卫生站输入取药码，核对真伪", "取药码 " + code, "只能用一次"}, Footer: "用药有疑问，请问医生或药师"}
	if c.weight != "" {
		out.Facts = append(out.Facts, [2]string{"体重", c.weight + " kg"})
	}
	out.Rows = c.rows()
	signed := "医生 " + c.doctor + "（电子签名 " + c.Review.Signed.In(care.Zone).Format("2006-01-02 15:04") + "）；"
	if c.Review.State == medicationrequest.Good {
		signed += "审核药师 " + c.pharmacist + "（电子签名 " + c.Review.At.In(care.Zone).Format("2006-01-02 15:04") + "）"
	} else { // dispensed offline: there is no pick-up code
		review := rx.ReviewFacts(c.Case).Code().Mark().Text
		signed += review
		out.Title, out.FileName = "处方笺（"+review+"）", "prescription.pdf"
		out.Number, out.Code, out.QR, out.QRLines = string(c.ID), "", "", nil
	}
	out.Sections = [][2]string{{"药费合计", rx.FeeOf(&c.Prescription).Yuan() + " 元"}, {"签名", signed}}
	if handed := c.Balance.HandedOut(); handed != nil {
		out.Sections = append(out.Sections, [2]string{"实发", handedWords(handed)})
	}
	if c.state.Paper() != "" && c.Review.State == medicationrequest.Good {
		out.QRLines = []string{c.state.Paper(), "扫码可以核对真伪"}
	}
	if c.Why != "" {
		out.Sections = append(out.Sections, [2]string{"超量或特殊用药的原因", c.Why})
	}
	c.addStatutoryItems(&out)
	out.Facts = append(out.Facts, [2]string{"过敏史", cmp.Or(c.allergies, "记录不全，请询问")})
	if c.Formula != nil {
		layOutHerbs(c.Case, &out)
	}
	out.Title = c.header.Title(out.Title)
	return out
}

// InstitutionOf is where the prescription was written. The county's site serves several, so there it is the prescriber's.
func InstitutionOf(r protocol.Reader, c *rx.Case) (string, error) {
	if c.Site != protocol.County {
		return care.PlaceName(r, c.Site)
	}
	id, err := employerAt(r, c.By, c.At)
	if err != nil {
		return "", err
	}
	place, err := care.ReadOrNone(r, care.OrganisationKind, id)
	return place.Name, err
}

// employerAt goes by the oldest revision that this site holds, if none is early enough.
func employerAt(r protocol.Reader, staff care.ID, at time.Time) (employer care.ID, _ error) {
	history, err := care.Unmasked(r).History(care.StaffKind.Ref(staff))
	if errors.Is(err, protocol.ErrNotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	for i := range history {
		if i == 0 || !care.DateOf(&history[i]).After(at) {
			employer = care.DecodeOrZero[care.StaffMember](history[i].Value).Organisation
		}
	}
	return employer, nil
}

// PackSize is empty for a herb and for a pack of one piece.
func packSize(l *chart.PrescriptionLine) string {
	if l.PerPack <= 1 || l.Piece == "" || l.Herb {
		return ""
	}
	return fmt.Sprintf("（%d %s装）", l.PerPack, l.Piece)
}

// rows gives each line's medicine, usage, quantity and price.
func (c *prescriptionPaper) rows() (rows [][]string) {
	for i := range c.Lines {
		l := &c.Lines[i]
		skinTest := skinTestWords(c.Case, c.skinTests, l)
		if slices.Contains(c.allergic, l.Medicine) && rx.DecisiveTest(c.Case, c.skinTests, l.Medicine).Result == "" {
			skinTest = "有过敏史，未经医师确认不得使用"
		}
		use := LineUsage(l, &c.Balance.Lines[i].Entry)
		for _, more := range []string{skinTest, rx.OwnInstructions(l), c.list.HospitalDoubt(i)} {
			if more != "" {
				use += "；" + more
			}
		}
		rows = append(rows, []string{l.Name + " " + l.Strength + packSize(l), use, rx.QuantityWords(l), rx.LineFee(l).Yuan()})
	}
	return rows
}

// SlipOf makes the slip with which the medicine is collected, as things stand now. It does not say what for.
func SlipOf(r protocol.Reader, id care.ID) (out parts.Slip, err error) {
	c, err := rx.Read(r, id)
	if err == nil {
		err = rx.NeedCollectable(&c)
	}
	if err != nil {
		return out, err
	}
	want, err := rx.ReadChoice(r, id)
	if err != nil {
		return out, err
	}
	header, err := parts.ReadPaperHeader(r, c.Person, "", c.At) // the pick-up code is this slip's number
	if err != nil {
		return out, err
	}
	if want.Shipment != "" {
		s, err := rx.FindShipment(r, want.Shipment)
		facts := append(header.SlipFacts(), [][2]string{{"收件地址", s.Address}, {"配送单位", s.Courier}, {"药费", rx.FeeOf(&c.Prescription).Yuan() + " 元"}}...)
		return parts.Slip{Title: "送药上门", Level: "药师已审核", Facts: facts, Notes: []string{"请留意配送员的电话。"}}, err
	}
	place, err := care.ReadOrNone(r, care.OrganisationKind, want.Place)
	if err != nil {
		return out, err
	}
	right, _, err := rx.RightOf(r, c.Review.Code)
	if err != nil {
		return out, err
	}
	last := c.Until().AddDate(0, 0, -1)
	out = parts.Slip{
		Title:  "取药凭条",
		Number: "取药码 " + rx.PickupNumber(c.Review.Code),
		QR:     checkPath(c.Review.Code),
		Level:  "药师已审核",
		Facts:  append(header.SlipFacts(), [][2]string{{"取药地点", place.Name}, {"药费", rx.FeeOf(&c.Prescription).Yuan() + " 元"}}...),
		Notes:  []string{"最晚" + last.In(care.Zone).Format("1月2日") + "取，当天还能取", "取药时出示本凭条，只能用一次"},
	}
	if want.Place == "" {
		out.Facts[len(header.SlipFacts())][1] = "还没有选，请在自助机上选"
	} else if right.Holder != want.Site {
		out.Notes = append(out.Notes, "等网络恢复后才能在那里取药，去之前请问村医")
	}
	order, err := counter.PickupOrder(r, &c, &want)
	if err != nil {
		return out, err
	}
	out.Facts = append(out.Facts, [2]string{"缴费", cmp.Or(order.SlipWords(), "取药时请问窗口")})
	instruction, err := rx.Instruction(r, &c)
	out.Notes = append(parts.CareStep{ToDo: care.ToDo{Instruction: instruction}}.SlipNotes(), out.Notes...)
	return out, err
}

// handedWords states a partial hand-over.
func handedWords(handed []billing.BillLine) string {
	var pieces []string
	for i := range handed {
		pieces = append(pieces, handed[i].Name+" "+quote.Words(&handed[i]))
	}
	return strings.Join(pieces, "；") + "。实发药费 " + (&billing.Sale{Lines: handed}).Total().Yuan() + " 元"
}
