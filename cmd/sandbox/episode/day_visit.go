package episode

import (
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
)

func notePath(id string) string { return "/visit/note/" + id }

// visit is one patient from the door to the hand-over.
func (d *day) visit(v plannedVisit) {
	if v.person == "" {
		v.person = d.newPatient()
	}
	note, _ := d.writeNote(v.person, v)
	d.checkout(v, note)
}

// writeNote signs a visit's note with its prescription, which the pharmacist reviews if the station is online.
func (d *day) writeNote(person string, v plannedVisit) (note, rx string) {
	desk := d.As(villageDoctor)
	note = desk.Do("/visit/new/"+person, "record.write", v.fields()).ID()
	desk.SignAt(notePath(note))
	if len(v.drugs) == 0 {
		return note, ""
	}
	rx = path.Base(desk.Sees(notePath(note)).Link(sheetPath("")))
	if !d.offline {
		d.Sign(pharmacist, chart.KindPrescription, rx)
	}
	return note, rx
}

// newPatient registers somebody over 60, with the two consents that a visit needs.
func (d *day) newPatient() string {
	n, desk := len(d.visits), d.As(villageDoctor)
	f := desk.Form("/identity/register?visit=1", "identity.register")
	for i, x := range f.Fields {
		if x.Name == "chosen" {
			f.Fields[i].Sent = strings.HasPrefix(x.Value, "basic") || strings.HasPrefix(x.Value, "health")
		}
	}
	name := string([]rune("赵钱孙李周吴郑冯")[n%8]) + "测" + string([]rune("甲乙丙丁戊")[n/8])
	birth := d.began.AddDate(-61-n%20, 0, -n).Format(time.DateOnly)
	return desk.Send(f, fields{"name": name, "sex": strconv.Itoa(1 + n%2), "birth": birth}).ID()
}

func (v *plannedVisit) fields() fields {
	out := fields{
		"complaint": v.diagnosis + "两天", "illness": "两天前起病，症状轻", "allergies": "无", "findings": "一般情况好",
		"diagnosis": v.diagnosis, "plan": "不见好转请复诊", "past": "无特殊", "rx.asked": "true",
	}
	for i, m := range v.drugs {
		line := fields{"medicine": m.name, "dose": m.dose, "often": m.often, "route": m.route, "days": strconv.Itoa(m.days)}
		if m.id == penicillin.id {
			line["test"] = "before"
		}
		if m.route != "1" {
			line["group"], line["rate"] = "1", "50"
		}
		for name, value := range line {
			out[fmt.Sprintf("rx.%d.%s", i+1, name)] = value
		}
	}
	return out
}

// column fills in the fields of one name, from the first on.
func column(f *formclient.Form, name string, values ...string) {
	for i := range f.Fields {
		if f.Fields[i].Name == name && len(values) > 0 {
			f.Fields[i].Value, values = values[0], values[1:]
		}
	}
}

// checkout presses the one button, and works out by itself what that should cost.
func (d *day) checkout(v plannedVisit, note string) {
	var button []string
	if len(v.drugs) > 0 {
		button = []string{"患者选择本站取药，收费发药"}
	}
	desk := d.As(villageDoctor)
	f := desk.Sees(notePath(note), button...).Form("prescription.checkout")
	played, values := playedVisit{note: note, fen: visitFee + v.extraFee}, fields{"paid": v.paid}
	column(f, "extra", v.extra)
	for i, m := range v.drugs {
		pieces := m.packs * m.perPack
		switch {
		case m.route != "1": // stopped by the skin test
			continue
		case i == 0 && v.pieces > 0:
			pieces = v.pieces
			column(f, "packs", "0")
			column(f, "pieces", strconv.Itoa(pieces))
		case m == paracetamol:
			d.scanned++
			played.code, values["codes"] = packCode(d.scanned), packCode(d.scanned)
		}
		d.pieces[m.id] -= pieces
		played.fen += m.price * care.Fen(pieces) / care.Fen(m.perPack) // the day's splits come to whole fen
	}
	if hasField(f, "verified") {
		values["verified"] = "已当面核实过敏史和肝肾功能"
	}
	d.tender(v.paid, played.fen, values)
	p := desk.Send(f, values)
	p.Expect(" " + played.fen.Yuan() + " 元")
	played.sale, played.order = p.Link("/prescription/sale/"), p.Link("/payment/order/")
	d.visits = append(d.visits, played)
}

// tender adds to the form what a method needs, and books the amount.
func (d *day) tender(method string, fen care.Fen, values fields) {
	const ownShare = 300
	switch method {
	case billing.SoldCash:
		d.cash(fen)
	case billing.SoldQR:
		d.takings["收款码"] += fen
	case billing.SoldOnAccount:
		d.takings["记账"] += fen
	case billing.SoldInsurance:
		delete(values, "paid")
		values["insure"] = "later"
		fund, account := fen/2, fen*3/10 // the simulated insurer's shares, once the county has claimed
		d.takings["医保统筹"] += fund
		d.takings["医保个人账户"] += account
		d.takings["记账"] += fen - fund - account
	case billing.SoldTerminal:
		values["copay"], values["settlement"] = care.Fen(ownShare).Yuan(), fmt.Sprintf("JS%04d", len(d.visits))
		d.takings["医保终端"] += fen - ownShare
		d.cash(ownShare)
	}
}

func (d *day) cash(fen care.Fen) {
	d.takings["现金"], d.drawer = d.takings["现金"]+fen, d.drawer+fen
}
