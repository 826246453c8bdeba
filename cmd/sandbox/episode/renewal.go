package episode

import (
	"fmt"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

const (
	renewalText = "血压一直平稳，降压药快吃完了"
	renewalWhy  = "出院小结诊断明确，病情稳定"
)

// renewal is the state of the hypertension renewal's steps.
type renewal struct {
	*episode
	id, rx string
}

func sheetPath(rx string) string  { return "/prescription/sheet/" + rx }
func placesPath(rx string) string { return "/prescription/places/" + rx }

func medicineFeePath(rx string) string {
	return billing.OrderPath(care.OrderID(chart.PrescriptionKind.Ref(care.ID(rx))))
}

// discharge has the hospital send the villager's discharge summary, which diagnoses hypertension.
func (e *episode) discharge(id string) {
	discharged := time.Now().AddDate(0, -2, 0).Format("20060102")
	summary := strings.Join([]string{
		`MSH|^~\&|HIS|COUNTY-HOSPITAL|XIANGYI|COUNTY|` + discharged + `||MDM^T02^MDM_T02|` + id + `|P|2.5.1||||||UNICODE UTF-8`,
		"EVN||" + discharged,
		"PID|1||" + e.Card.Number + "^^^MPS^NI||" + e.Card.Name,
		"PV1|1|I",
		"TXA|1|DS|TX|" + discharged + "||||||||" + id + "|||||AU",
		"OBX|1|TX|DE05.01.025.00^诊断名称||原发性高血压||||||F",
		"OBX|2|TX|^出院医嘱||氨氯地平 5 mg、缬沙坦 80 mg，每天一次||||||F",
	}, "\r")
	e.TellHospital("/message", fields{"text": summary})
}

// renewalFields attach the discharge summary that the form offers.
func renewalFields(f *formclient.Form) fields {
	return fields{"text": renewalText, "allergies": "无", "documents": firstChoice(f, "documents")}
}

func (r *renewal) ask() string {
	const address = "/consult/renew/d01"
	r.discharge("DS-1")
	r.As(kiosk).Sees(address, "原发性高血压", "10.00", "15.00")
	r.Cut()
	r.id = r.request(kiosk, address, "consult.renew", renewalFields(r.As(kiosk).Form(address, "consult.renew")))
	r.As(kiosk).Sees(casePath(r.id), "已存在本站")
	r.Restore()
	return "the summary arrived by HL7; the kiosk says: saved here"
}

func (r *renewal) payFee() string {
	const repeats = 2
	setRepeats := func(n int) (acknowledged int) {
		return scripted.Must(formclient.Tell[int](r.Ctx, string(r.County.Plan.Cashier), "/admin/faults", pay.Faults{Repeat: n}))
	}
	setRepeats(repeats)
	r.pay(kiosk, feePath(r.id))
	r.Eventually(func() { scripted.Expect("repeats that the county acknowledged", setRepeats(0), repeats) })
	return fmt.Sprintf("the county acknowledged the notice and %d repeats", repeats)
}

// compose saves a note's order form, and returns the draft that the form then holds. edit may name a saved prescription.
func (e *episode) compose(who, note, edit string, values fields) (rx string) {
	address := notePath(note) + "?open=true&edit=" + edit
	values["rx.asked"] = "true"
	e.As(who).Do(address, "prescription.compose", values)
	return e.As(who).Form(address, "prescription.compose").Get("prescription")
}

// onceDaily is the order form's first row.
func onceDaily(medicine, dose, days string) fields {
	return fields{"rx.1.medicine": medicine, "rx.1.dose": dose, "rx.1.route": "1", "rx.1.often": "qd", "rx.1.days": days}
}

// prescribeLongTerm writes twelve weeks of a medicine, which takes a reason and two signatures.
func (r *renewal) prescribeLongTerm(edit, medicine, dose string) (rx string) {
	order := onceDaily(medicine, dose, "84")
	order["rx.why"] = "慢性病稳定，长期用药"
	rx = r.compose(internist, r.id, edit, order)
	r.Sign(internist, chart.KindPrescription, rx)
	r.Sign(internist, chart.KindPrescription, rx)
	return rx
}

// assess has the internist accept the case, find it eligible, and sign a prescription of amlodipine.
func (r *renewal) assess(dose string) {
	evidence, doctor := "/consult/evidence/"+r.id, r.As(internist)
	r.Certify(internist)
	r.accept(internist, r.id)
	doctor.Sees(evidence, "出院医嘱：氨氯地平 5 mg")
	f := doctor.Form(evidence, "consult.eligibility")
	doctor.Send(f, fields{"eligible": "yes", "conditions": "I10", "entries": firstChoice(f, "entries"), "text": renewalWhy})
	doctor.Do("/consult/conclude/"+r.id, "consult.note", fields{"plan": "按原方服药"})
	r.rx = r.prescribeLongTerm("", "苯磺酸氨氯地平片", dose)
}

func (r *renewal) prescribe() string {
	r.assess("10")
	return r.killLeader()
}

func (r *renewal) correct() string {
	const objection = "高龄患者用了最大剂量，请核对原方"
	r.As(kiosk).Sees("/prescription/read/"+r.rx, "现在还不能取药")
	r.As(pharmacist).Do(sheetPath(r.rx), "prescription.return", fields{"why": objection})
	r.As(internist).Sees(sheetPath(r.rx), objection)
	r.prescribeLongTerm(r.rx, "苯磺酸氨氯地平片", "5")
	r.Sign(pharmacist, chart.KindPrescription, r.rx)
	r.As(kiosk).Sees("/prescription/read/"+r.rx, "请选取药地点", "20.40")
	return "10 mg became 5 mg; doctor and pharmacist signed the new text"
}

// dispense hands out the one prescription that waits, with the proposed batches. A second try must be refused.
func (e *episode) dispense(who string, values fields) {
	u := e.As(who)
	waiting := u.Links("/prescription/counter", "/prescription/counter?code=", 1)
	f := u.Form(waiting[0].Href, "prescription.hand-out")
	u.Send(f, values)
	u.Submit(f, fields{"why": "再发一次"}).Expect("已经用过")
}

func (r *renewal) collect() string {
	r.pay(kiosk, medicineFeePath(r.rx))
	r.Cut()
	r.As(kiosk).Do(placesPath(r.rx), "prescription.choose", fields{"place": "v01"})
	r.dispense(villageDoctor, nil)
	r.Restore()
	r.As(internist).Sees(sheetPath(r.rx), "已取药")
	r.As(pharmacist).Sees("/prescription/stock?place=v01", " 17 有药", " 2 近效期")
	return "3 packs left A's stock, from the batch that outlasts the course"
}

func (r *renewal) deliver() string {
	rx := r.prescribeLongTerm("", "缬沙坦胶囊", "80")
	r.As(internist).Do("/consult/conclude/"+r.id, "consult.close", nil)
	r.Sign(pharmacist, chart.KindPrescription, rx)
	r.As(kiosk).Sees(placesPath(rx), "药不够", "上次查询时有药")
	delivery := r.As(phone).Follow(placesPath(rx), "送药上门")
	r.As(phone).Do(delivery, "prescription.deliver", fields{"address": "石坝镇青石村一组8号"})
	r.pay(kiosk, medicineFeePath(rx))
	r.dispense(pharmacist, fields{"waybill": "YZ0001"})
	parcel := r.As(pharmacist).Follow(sheetPath(rx), "配送进度")
	r.As(pharmacist).Do(parcel, "prescription.track", fields{"state": "delivered", "words": "本人收下"})
	r.As(kiosk).Sees(parcel, "YZ0001", "本人收下")
	r.As("supervisor").Sees("/privacy/shares", "示例邮政")
	return "requested on the phone; the kiosk shows the waybill and who signed"
}

func (r *renewal) count() string {
	r.As(kiosk).Links(casePath(r.id), "/prescription/read/", 2)
	r.As(internist).Links(casePath(r.id), sheetPath(""), 2)
	r.As(villageDoctor).Links("/prescription/counter", "/prescription/back/", 1)
	r.As(pharmacist).Links("/prescription/counter", "/prescription/back/", 1)
	r.As(pharmacist).Links("/prescription/queue", sheetPath(""), 0)
	r.As(phone).Links("/taking", "/taking/one/", 2)
	r.As("supervisor").Sees(casePath(r.id)).Once(renewalText, "已缴费，开始排队", renewalWhy, "按原方服药")
	return "one request, payment, decision and note; two prescriptions, hand-outs and medication plans"
}

func (e *episode) dispenseOffline() string {
	policy := fields{"enabled": "true", "medicines": "loratadine-10"}
	e.As("supervisor").Do("/prescription/offline-rules", "prescription.offline-policy", policy)
	e.Certify(villageDoctor)
	e.Cut()
	desk := e.As(villageDoctor)
	note := desk.Do("/record/new/"+e.ID, "record.write", fields{
		"complaint": "皮肤痒", "illness": "两天", "allergies": "无", "findings": "风团", "diagnosis": "荨麻疹", "plan": "服药三天",
	}).ID()
	rx := e.compose(villageDoctor, note, "", onceDaily("氯雷他定片", "10", "3"))
	e.Sign(villageDoctor, chart.KindPrescription, rx)
	rx = desk.Do("/prescription/offline/"+rx, "prescription.hand-out-offline", fields{"paid": "cash"}).ID()
	e.As(kiosk).Sees("/prescription/read/"+rx, "未经药师审核")
	e.Restore()
	e.As(pharmacist).Sees("/prescription/queue", "未经药师审核")
	e.Sign(pharmacist, chart.KindPrescription, rx)
	desk.Sees(sheetPath(rx), "补审通过")
	e.As("finance").Sees(billing.OrderPath(care.OrderID(billing.BillKind.Ref(care.ID(note)))), "缴费成功")
	return "labelled as not yet reviewed until the pharmacist signed"
}
