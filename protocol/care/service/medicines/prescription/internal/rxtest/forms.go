package rxtest

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"testing"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/visits/payment"
)

func InsuredClinic(t *testing.T) *Village {
	v := Clinic(t)
	insured := care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02", Home: "v01"}
	insured.Document.Number = "990101195803020024"
	v.County.Seed(care.ResidentKind.Ref(Granny), Granny, &insured)
	v.County.Do(care.Machine("setup"), payment.ActOffer, payment.Offer{National: true})
	v.County.Do(caretest.Staff("f01", care.Finance), payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeInstitution, Own: "v01", Code: "H99010100001"},
		{Type: payment.CodeStaff, Own: string(Doctor.ID), Code: "D990101000001"},
	}})
	return v
}

// Ampoules come ten to a box of 15.00.
var Ampoules = chart.Medicine{
	Generic: "示例注射液", Strength: "10mg", Form: "16", Unit: "mg", Piece: "支", Each: "10", Pack: 10, Fen: 1500, Most: "100",
	Ingredients: []string{"example"}, Routes: []string{rx.Intramuscular},
}

func (v *Village) Approve(id care.ID) {
	v.T.Helper()
	v.V01.Do(Doctor, "people.sign", SignInput{id, prescription.AsPrescriber})
	v.Settle()
	v.County.Do(Pharmacist, "people.sign", SignInput{id, prescription.AsReviewer})
	v.Settle()
}

func (v *Village) Approved(e prescription.Entry) (note, id care.ID) {
	v.T.Helper()
	note = v.Note()
	id = v.Prescribe(note, e)
	v.Approve(id)
	return note, id
}

// Injections has a reviewed course of one ampoule a day.
func (v *Village) Injections(days int) (note, id care.ID) {
	v.T.Helper()
	v.County.Seed(chart.MedicineKind.Ref("ampoule"), "", &Ampoules)
	v.Settle()
	e := OralLine("ampoule", "10", "qd", days)
	e.Route = rx.Intramuscular
	return v.Approved(e)
}

func (v *Village) GiveDose(id, medicine care.ID, number int) {
	v.T.Helper()
	v.V01.Do(Doctor, "prescription.administer", administration.DoseEntry{Prescription: id, Medicine: medicine, Number: number, Outcome: "given"})
}

// FormOf has the fields of a visit's checkout as a browser sends them.
func (v *Village) FormOf(note care.ID) url.Values {
	page := v.Bill(note)
	form := url.Values{"shown": {fmt.Sprint(int64(page.Total))}, "paid": {"cash"}}
	for _, h := range page.Hidden {
		form.Set(h.Name, h.Value)
	}
	for _, l := range page.Medicines {
		form.Add("packs", strconv.Itoa(l.Quantity))
		form.Add("pieces", strconv.Itoa(l.Pieces))
	}
	for _, l := range page.Extras {
		form.Add("extra", l.Code)
		form.Add("count", strconv.Itoa(l.Quantity))
	}
	return form
}

func (v *Village) Submit(name protocol.ActionName, form url.Values) (care.ID, error) {
	v.T.Helper()
	action, _ := v.V01.Engine.Action(name)
	input, err := action.FromForm(form)
	if err != nil {
		return "", err
	}
	answer, err := v.V01.Engine.Do(v.T.Context(), care.Request{Actor: Doctor, Name: name, Input: input})
	return answer.About.ID, err
}

func (v *Village) MustSubmit(name protocol.ActionName, form url.Values) care.ID {
	v.T.Helper()
	id, err := v.Submit(name, form)
	if err != nil {
		v.T.Fatalf("%s %v: %v", name, form, err)
	}
	return id
}

func AnswerOf[T any](v *Village, view protocol.ActionName, in any) (out T) {
	v.T.Helper()
	if err := json.Unmarshal(caretest.Show[care.File](v.V01, Doctor, view, in).Data, &out); err != nil {
		v.T.Fatal(err)
	}
	return out
}

func (v *Village) Sale(id care.ID) (s billing.NetSale) {
	v.V01.Look(func(r protocol.Reader) (err error) {
		s, err = billing.ReadSale(r, id)
		return err
	})
	return s
}

// Untranslated are words that no language changes, names and what the fixtures say, and those of the medicine service, which has their English.
var Untranslated = func() string {
	out := []string{"石大妹", "石医生", "王医生", "余药师", "清溪村卫生站", "示范县医院", "竹溪村卫生站", `71 岁`, "2型糖尿病", "盐酸二甲双胍片", "阿莫西林胶囊", `value="没有"`,
		"病历上写着对这种药或同类药过敏：青霉素类", "第一次用之前要做皮试，结果写在处方上",
		"没有一年内的肌酐或 eGFR 结果，肾功能禁忌未核对", "用药规则为程序内置，未经临床医师或药师审定。"}
	for _, c := range chart.Routes {
		out = append(out, c.Label)
	}
	for _, choice := range chart.FrequencyChoices() {
		if f, plain := chart.FrequencyOf(choice.Code); plain {
			out = append(out, f.Label)
		}
	}
	return strings.Join(out, "|")
}()
