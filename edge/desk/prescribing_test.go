package desk_test

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/host/web/webtest"
)

// toddler makes p1 a child who was just weighed, and stocks paracetamol.
func (r *room) toddler() {
	r.Helper()
	now := time.Now()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.plant", Purpose: care.ForOperations}
	_, err := r.store.Do(r.Context(), order, func(tx protocol.Tx) error {
		child := care.Person{Name: "王样例", Sex: "2", Birth: now.AddDate(-3, 0, 0).Format(time.DateOnly), Home: "v01"}
		if _, err := care.Write(tx, care.ResidentKind, protocol.Draft{Ref: care.ResidentKind.Ref("p1"), Subject: "p1"}, &child); err != nil {
			return err
		}
		weight := observation.Observation{Person: "p1", Site: "v01", ObservedAt: now, Status: observation.Final,
			Values: []observation.Value{{Code: "29463-7", Value: "11", Unit: "kg", Quality: observation.OK}}}
		ref := protocol.Ref{Kind: observation.KindObservation, ID: tx.NewID()}
		if err := care.Put(tx, observation.ObservationKind, ref.ID, &weight); err != nil {
			return err
		}
		return care.Put(tx, chart.MedicineKind, "paracetamol", &chart.Medicine{
			Generic: "对乙酰氨基酚片", Form: "01", Strength: "0.5g", Unit: "g", Piece: "片", Each: "0.5", Pack: 10,
			Ingredients: []string{"paracetamol"}, Routes: []string{"1"}, Usual: "0.5", Often: "tid", Most: "2",
			Keys: pinyin.Index("对乙酰氨基酚片"),
		})
	})
	if err != nil {
		r.Fatal(err)
	}
}

func TestPrescribingShowsAlertsAndGaps(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	r.noted("p1", "不详", time.Now().AddDate(0, -1, 0))
	r.toddler()
	send := func(action, script string) string {
		return leads(t, tab, script+`;document.querySelector('form[action="/do/`+action+`"]').requestSubmit()`)
	}
	look := func(name string) {
		fits(t, tab)
		picture(t, tab, "prescribing-"+name)
	}
	webtest.Open(t, tab, at+"/record/new/p1")
	has(t, "bad code", send("record.write", `
		for (const f of ['complaint', 'illness', 'findings', 'diagnosis', 'plan']) type('f-' + f, '发热');
		type('f-allergies', '泰诺林、某某灵'); type('f-code', '乱写123');
		document.querySelector('[value=penicillins]').click()`), "不是 ICD-10", "过敏史待核实：不详")
	webtest.Eval[bool](t, tab, `document.getElementById('f-allergens').scrollIntoView({block: 'center'}), true`)
	look("note")
	has(t, "note", send("record.write", `type('f-code', 'r50.9')`), "R50.9", "对乙酰氨基酚、青霉素类", "未能识别")
	leads(t, tab, `document.querySelector('[href$="?open=true"]').click()`)
	const save = `;document.querySelector('.visit-bar .primary').click()`
	has(t, "no number", leads(t, tab, `type('f-rx.1.medicine', '对乙酰氨基酚片'); type('f-rx.1.dose', '一些');
		type('f-rx.1.route', '1'); type('f-rx.1.often', 'tid'); type('f-rx.1.days', '3')`+save), "单次剂量")
	look("line")
	has(t, "sheet", leads(t, tab, `type('f-rx.1.dose', '．３')`+save), "同类药过敏", "分不出 0.3 g", "每天 81.8 mg/kg",
		"严重 · 一次用量超过这位患者的上限（15 mg/kg）", "未能自动核对")
	id := webtest.Eval[string](t, tab, `document.querySelector('#edit [name=prescription]').value`)
	look("sheet")
	webtest.Open(t, tab, at+"/medicine/rules")
	look("rules")
	webtest.Open(t, tab, at+"/prescription/sheet/"+id)
	has(t, "English", leads(t, tab, `[...document.querySelectorAll('a,button')].find(e => e.textContent.includes('English')).click()`),
		"cannot be divided into 0.3 g", "Not checked automatically")
	look("english")
}
