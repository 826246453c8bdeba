package episode

import (
	"context"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/cmd/sandbox/peer/pay"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/service/prescription"
)

const (
	pharmacist  = "pharmacist1"
	renewalText = "血压一直平稳，降压药快吃完了"
	renewalWhy  = "出院小结诊断明确，病情稳定"
)

// renewal is the state of the hypertension renewal's chapters.
type renewal struct{ id, rx string }

func renewalChapters() []chapter {
	r := &renewal{}
	return []chapter{
		{"复诊续方: requested during the first uplink cut, with the hospital's discharge summary", 2 * time.Minute, r.request},
		{"复诊续方: paid once, although the payment notice is repeated", 2 * time.Minute, r.payFee},
		{"复诊续方: found eligible and signed; then the leader is killed", 3 * time.Minute, r.prescribe},
		{"复诊续方: the pharmacist rejects the prescription, and approves its correction", 2 * time.Minute, r.correct},
		{"复诊续方: paid online, and collected during the second uplink cut", 2 * time.Minute, r.collect},
		{"复诊续方: a medicine that A lacks is delivered and tracked", 2 * time.Minute, r.deliver},
		{"复诊续方: every record exists once", time.Minute, r.count},
		{"断网发药: dispensed under the county's policy, and reviewed after sync", 3 * time.Minute, dispenseOffline},
	}
}

func sheetPath(rx string) string  { return "/prescription/sheet/" + rx }
func placesPath(rx string) string { return "/prescription/places/" + rx }

func medicineFeePath(rx string) string {
	return billing.OrderPath(care.OrderID(prescription.Ref(care.ID(rx))))
}

// tellHospital steers the simulated hospital.
func (e *episode) tellHospital(ctx context.Context, route string, body any) error {
	_, err := outsider.Tell[outsider.Told](ctx, string(e.county.Plan.Hospital.Admin), route, body)
	return err
}

// discharge has the hospital send the villager's discharge summary, which diagnoses hypertension.
func (e *episode) discharge(ctx context.Context, id string) error {
	discharged := time.Now().AddDate(0, -2, 0).Format("20060102")
	summary := strings.Join([]string{
		`MSH|^~\&|HIS|COUNTY-HOSPITAL|XIANGYI|COUNTY|` + discharged + `||MDM^T02^MDM_T02|` + id + `|P|2.5.1||||||UNICODE UTF-8`,
		"EVN||" + discharged,
		"PID|1||" + e.Card().Number + "^^^MPS^NI||" + e.Card().Name,
		"PV1|1|I",
		"TXA|1|DS|TX|" + discharged + "||||||||" + id + "|||||AU",
		"OBX|1|TX|DE05.01.025.00^诊断名称||原发性高血压||||||F",
		"OBX|2|TX|^出院医嘱||氨氯地平 5 mg、缬沙坦 80 mg，每天一次||||||F",
	}, "\r")
	return e.tellHospital(ctx, "/message", fields{"text": summary})
}

func (r *renewal) request(ctx context.Context, e *episode) (string, error) {
	const address = "/consult/renew/d01"
	if err := e.discharge(ctx, "DS-1"); err != nil {
		return "", err
	}
	return "the summary arrived by HL7; the kiosk says: saved here", inOrder(
		func() error { return e.sees(ctx, kiosk, address, "原发性高血压", "10.00", "15.00") },
		func() error { return e.Cut(ctx) },
		func() error {
			_, f, err := e.form(ctx, kiosk, address, "consult.renew")
			if err != nil {
				return err
			}
			values := fields{"text": renewalText, "allergies": "无", "documents": f.Choices("documents")[0]}
			return e.request(ctx, kiosk, address, "consult.renew", values)
		},
		func() error { r.id = e.current(); return e.sees(ctx, kiosk, casePath(r.id), "已存在本站") },
		func() error { return e.Restore(ctx) },
	)
}

func (r *renewal) payFee(ctx context.Context, e *episode) (string, error) {
	const copies = 3
	var acknowledged int
	repeat := func(n int) (err error) {
		acknowledged, err = outsider.Tell[int](ctx, string(e.county.Plan.Cashier), "/admin/faults", pay.Faults{Repeat: n})
		return err
	}
	err := inOrder(
		func() error { return repeat(copies - 1) },
		func() error { return e.pay(ctx, feePath(r.id)) },
		func() error {
			return outsider.Until(ctx, func() error {
				if err := repeat(0); err != nil || acknowledged == copies-1 {
					return err
				}
				return fmt.Errorf("the county acknowledged %d repeats", acknowledged)
			})
		},
	)
	return fmt.Sprintf("the county acknowledged the notice and %d repeats", acknowledged), err
}

// create submits a form, and returns the last segment of the address that it leads to.
func (e *episode) create(ctx context.Context, who, address, action string, values fields) (string, error) {
	b, f, err := e.form(ctx, who, address, action)
	if err != nil {
		return "", err
	}
	p, err := b.Submit(ctx, f, values)
	if err := accepted(p, err); err != nil {
		return "", err
	}
	return path.Base(p.URL.Path), nil
}

// compose saves a note's order form, and returns the draft that the form then holds. edit may name a saved prescription.
func (e *episode) compose(ctx context.Context, who, note, edit string, values fields) (string, error) {
	address := notePath(note) + "?open=true&edit=" + edit
	values["rx.asked"] = "true"
	if err := e.do(ctx, who, address, "prescription.compose", values); err != nil {
		return "", err
	}
	_, saved, err := e.form(ctx, who, address, "prescription.compose")
	if err != nil {
		return "", err
	}
	return saved.Get("prescription"), nil
}

// onceDaily is the order form's first row.
func onceDaily(medicine, dose, days string) fields {
	return fields{"rx.1.medicine": medicine, "rx.1.dose": dose, "rx.1.route": "1", "rx.1.often": "qd", "rx.1.days": days}
}

// prescribeLongTerm writes twelve weeks of a medicine, which takes a reason and two signatures.
func (r *renewal) prescribeLongTerm(ctx context.Context, e *episode, edit, medicine, dose string) (string, error) {
	order := onceDaily(medicine, dose, "84")
	order["rx.why"] = "慢性病稳定，长期用药"
	rx, err := e.compose(ctx, internist, r.id, edit, order)
	if err != nil {
		return "", err
	}
	sign := func() error { return e.sign(ctx, internist, "prescription", rx) }
	return rx, inOrder(sign, sign)
}

// assess has the internist accept the case, find it eligible, and sign a prescription of amlodipine.
func (r *renewal) assess(ctx context.Context, e *episode, dose string) error {
	evidence := "/consult/evidence/" + r.id
	return inOrder(
		func() error { return e.certify(ctx, internist) },
		func() error { return e.accept(ctx, internist, r.id) },
		func() error { return e.sees(ctx, internist, evidence, "出院医嘱：氨氯地平 5 mg") },
		func() error {
			b, f, err := e.form(ctx, internist, evidence, "consult.eligibility")
			if err != nil {
				return err
			}
			return accepted(b.Submit(ctx, f, fields{"eligible": "yes", "conditions": "I10", "entries": f.Choices("entries")[0], "text": renewalWhy}))
		},
		func() error {
			return e.do(ctx, internist, "/consult/conclude/"+r.id, "consult.note", fields{"plan": "按原方服药"})
		},
		func() (err error) {
			r.rx, err = r.prescribeLongTerm(ctx, e, "", "苯磺酸氨氯地平片", dose)
			return err
		},
	)
}

func (r *renewal) prescribe(ctx context.Context, e *episode) (string, error) {
	if err := r.assess(ctx, e, "10"); err != nil {
		return "", err
	}
	return e.killLeader(ctx)
}

func (r *renewal) correct(ctx context.Context, e *episode) (string, error) {
	const objection = "高龄患者用了最大剂量，请核对原方"
	sheet := sheetPath(r.rx)
	return "10 mg became 5 mg; doctor and pharmacist signed the new text", inOrder(
		func() error { return e.sees(ctx, kiosk, "/prescription/read/"+r.rx, "现在还不能取药") },
		func() error { return e.do(ctx, pharmacist, sheet, "prescription.return", fields{"why": objection}) },
		func() error { return e.sees(ctx, internist, sheet, objection) },
		func() error {
			_, err := r.prescribeLongTerm(ctx, e, r.rx, "苯磺酸氨氯地平片", "5")
			return err
		},
		func() error { return e.sign(ctx, pharmacist, "prescription", r.rx) },
		func() error { return e.sees(ctx, kiosk, "/prescription/read/"+r.rx, "请选取药地点", "20.40") },
	)
}

// links waits until a page has exactly n links that begin with a prefix.
func (e *episode) links(ctx context.Context, who, address, prefix string, n int) (found []outsider.Link, err error) {
	b, err := e.browser(ctx, who)
	if err == nil {
		_, err = b.Await(ctx, address, func(p *outsider.Page) error {
			if found = p.LinksTo(prefix); len(found) != n {
				return fmt.Errorf("%s has %d links to %s, want %d", address, len(found), prefix, n)
			}
			return nil
		})
	}
	return found, err
}

// dispense hands out the one prescription that waits, with the proposed batches. A second try must be refused.
func (e *episode) dispense(ctx context.Context, who string, values fields) error {
	waiting, err := e.links(ctx, who, "/prescription/counter", "/prescription/counter?code=", 1)
	if err != nil {
		return err
	}
	b, f, err := e.form(ctx, who, waiting[0].Href, "prescription.hand-out")
	if err == nil {
		err = accepted(b.Submit(ctx, f, values))
	}
	if err != nil {
		return err
	}
	p, err := b.Submit(ctx, f, fields{"why": "再发一次"})
	if err == nil && !p.Says("已经用过") {
		err = errors.New("the pick-up code worked twice: " + p.Short())
	}
	return err
}

func (r *renewal) collect(ctx context.Context, e *episode) (string, error) {
	return "3 packs left A's stock, from the batch that outlasts the course", inOrder(
		func() error { return e.pay(ctx, medicineFeePath(r.rx)) },
		func() error { return e.Cut(ctx) },
		func() error { return e.do(ctx, kiosk, placesPath(r.rx), "prescription.choose", fields{"place": "v01"}) },
		func() error { return e.dispense(ctx, villageDoctor, nil) },
		func() error { return e.Restore(ctx) },
		func() error { return e.sees(ctx, internist, sheetPath(r.rx), "已取药") },
		func() error {
			return e.sees(ctx, pharmacist, "/prescription/stock?place=v01", " 17 有药", " 2 近效期")
		},
	)
}

func (r *renewal) deliver(ctx context.Context, e *episode) (string, error) {
	rx, err := r.prescribeLongTerm(ctx, e, "", "缬沙坦胶囊", "80")
	if err != nil {
		return "", err
	}
	var next string
	return "requested on the phone; the kiosk shows the waybill and who signed", inOrder(
		func() error { return e.do(ctx, internist, "/consult/conclude/"+r.id, "consult.close", nil) },
		func() error { return e.sign(ctx, pharmacist, "prescription", rx) },
		func() error { return e.sees(ctx, kiosk, placesPath(rx), "药不够", "上次查询时有药") },
		func() (err error) { next, err = e.follow(ctx, phone, placesPath(rx), "送药上门"); return err },
		func() error {
			return e.do(ctx, phone, next, "prescription.deliver", fields{"address": "石坝镇青石村一组8号"})
		},
		func() error { return e.pay(ctx, medicineFeePath(rx)) },
		func() error { return e.dispense(ctx, pharmacist, fields{"waybill": "YZ0001"}) },
		func() (err error) { next, err = e.follow(ctx, pharmacist, sheetPath(rx), "配送进度"); return err },
		func() error {
			return e.do(ctx, pharmacist, next, "prescription.track", fields{"state": "delivered", "words": "本人收下"})
		},
		func() error { return e.sees(ctx, kiosk, next, "YZ0001", "本人收下") },
		func() error { return e.sees(ctx, "supervisor", "/privacy/shares", "示例邮政") },
	)
}

func (r *renewal) count(ctx context.Context, e *episode) (string, error) {
	for _, want := range []struct {
		who, address, prefix string
		n                    int
	}{
		{kiosk, casePath(r.id), "/prescription/read/", 2},
		{internist, casePath(r.id), sheetPath(""), 2},
		{villageDoctor, "/prescription/counter", "/prescription/back/", 1},
		{pharmacist, "/prescription/counter", "/prescription/back/", 1},
		{pharmacist, "/prescription/queue", sheetPath(""), 0},
		{phone, "/taking", "/taking/one/", 2},
	} {
		if _, err := e.links(ctx, want.who, want.address, want.prefix, want.n); err != nil {
			return "", err
		}
	}
	p, err := e.page(ctx, "supervisor", casePath(r.id))
	if err != nil {
		return "", err
	}
	return "one request, payment, decision and note; two prescriptions, hand-outs and medication plans",
		once(p, renewalText, "已缴费，开始排队", renewalWhy, "按原方服药")
}

func dispenseOffline(ctx context.Context, e *episode) (string, error) {
	policy := fields{"enabled": "true", "medicines": "loratadine-10"}
	note := fields{"complaint": "皮肤痒", "illness": "两天", "allergies": "无", "findings": "风团", "diagnosis": "荨麻疹", "plan": "服药三天"}
	var id, bill string
	create := func(address, action string, values fields) (err error) {
		id, err = e.create(ctx, villageDoctor, address, action, values)
		return err
	}
	return "labelled as not yet reviewed until the pharmacist signed", inOrder(
		func() error {
			return e.do(ctx, "supervisor", "/prescription/offline-rules", "prescription.offline-policy", policy)
		},
		func() error { return e.certify(ctx, villageDoctor) },
		func() error { return e.Cut(ctx) },
		func() error { return create("/record/new/"+e.Person(), "record.write", note) },
		func() (err error) {
			bill = billing.OrderPath(care.OrderID(billing.BillRef(care.ID(id))))
			id, err = e.compose(ctx, villageDoctor, id, "", onceDaily("氯雷他定片", "10", "3"))
			return err
		},
		func() error { return e.sign(ctx, villageDoctor, "prescription", id) },
		func() error {
			return create("/prescription/offline/"+id, "prescription.hand-out-offline", fields{"paid": "cash"})
		},
		func() error { return e.sees(ctx, kiosk, "/prescription/read/"+id, "未经药师审核") },
		func() error { return e.Restore(ctx) },
		func() error { return e.sees(ctx, pharmacist, "/prescription/queue", "未经药师审核") },
		func() error { return e.sign(ctx, pharmacist, "prescription", id) },
		func() error { return e.sees(ctx, villageDoctor, sheetPath(id), "补审通过") },
		func() error { return e.sees(ctx, "finance", bill, "缴费成功") },
	)
}
