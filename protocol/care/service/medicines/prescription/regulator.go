package prescription

import (
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// states are the values of the review's column in the regulator's table, which is a documented format.
var states = map[medicationrequest.State]string{medicationrequest.Second: "等再次签名", medicationrequest.Sent: "等审核", medicationrequest.Returned: "已退回", medicationrequest.Good: "已审核", medicationrequest.Draft: "改动后未签名"}

var prescriptionColumns = []care.ClassColumn{
	{Key: "prescription_id", Heading: "处方编号"},
	{Key: "site", Heading: "站点"},
	{Key: "doctor_id", Heading: "医生工号"},
	{Key: "signed_at", Heading: "签名时间"},
	{Key: "pharmacist_id", Heading: "审核药师工号"},
	{Key: "reviewed_at", Heading: "审核时间"},
	{Key: "status", Heading: "状态"},
	{Key: "cancelled_at", Heading: "作废时间"},
	{Key: "fulfilment", Heading: "流转记录"},
	{Key: "lines_prescribed", Heading: "开具项数"},
	{Key: "lines_stopped", Heading: "停用项数"},
	{Key: "lines_dispensed", Heading: "实发项数"},
}

// watched tells the regulator who wrote and reviewed each prescription, and when. It names no medicine, and used names no
// doctor: together they would rank doctors by what they prescribe, which the rules forbid.
func watched(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	written := care.NewAccount("prescriptions", prescriptionColumns)
	for f, err := range care.Each(r, medicationrequest.ReviewKind, medicationrequest.AllReviews.Since(from).Before(to)) {
		if err != nil {
			return nil, err
		}
		v, id := &f.Value, f.Ref.ID
		if inSpan := !v.At.Before(from) && v.At.Before(to); f.Conflicted() && !inSpan {
			continue // each head is indexed, and the row belongs to the day of the one that counts
		}
		withheld, err := Withheld(r, id)
		if err != nil {
			return nil, err
		}
		if withheld {
			continue
		}
		s, err := care.ReadOrNone(r, rx.StopKind, id)
		if err != nil {
			return nil, err
		}
		trace, err := onwardPath(r, id)
		if err != nil {
			return nil, err
		}
		_, lines, err := rx.ReadLines(care.Unmasked(r), id)
		counts := lineCounts(lines)
		if absent := care.IsRefusal(err); absent {
			clear(counts)
		} else if err != nil {
			return nil, err
		}
		reviewed := ""
		if v.State == medicationrequest.Good || v.State == medicationrequest.Returned {
			reviewed = care.AccountTime(v.At)
		}
		row := []string{string(id), string(v.Site), string(v.By), care.AccountTime(v.Signed), string(v.Reviewer), reviewed, states[v.State], care.AccountTime(s.At), trace}
		written.Rows = append(written.Rows, append(row, counts...))
	}
	return []care.Account{written}, nil
}

// onwardPath names offline dispensing, and each courier, contract and step of a delivery. It leaves out
// waybill numbers and free text, which could identify the patient.
func onwardPath(r protocol.Reader, id care.ID) (string, error) {
	var parts []string
	offline, err := care.Exists(r, rx.OfflineKind.Ref(id))
	if err != nil {
		return "", err
	}
	if offline {
		parts = append(parts, "审核前先发药")
	}
	shipments, err := rx.ShipmentsOf(r, id)
	for i := range shipments {
		if s := &shipments[i].Value; s.Handout != "" {
			parts = append(parts, s.Courier+"（"+s.Contract+"）")
			for _, step := range s.Steps {
				parts = append(parts, care.AccountTime(step.At)+" "+care.WordOf(rx.ShipmentStates, step.State))
			}
		}
	}
	return strings.Join(parts, "；"), err
}

var medicationColumns = []care.ClassColumn{
	{Key: "medicine_id", Heading: "药品编号"},
	{Key: "generic_name", Heading: "通用名"},
	{Key: "strength", Heading: "规格"},
	{Key: "dispense_count", Heading: "发药次数"},
	{Key: "pack_quantity", Heading: "盒数"},
	{Key: "pack_unit", Heading: "单位"},
	{Key: "base_quantity", Heading: "最小单位数量"},
	{Key: "base_unit", Heading: "最小单位"},
}

// used counts what was handed out and not returned, by medicine.
func used(r protocol.Reader, from, to time.Time) ([]care.Account, error) {
	out := care.NewAccount("medication", medicationColumns)
	out.Summed = []int{3, 4, 6}
	for f, err := range care.Each(care.Unmasked(r), medicationdispense.HandoutKind, medicationdispense.AllHandouts.Since(from).Before(to)) {
		if err != nil {
			return nil, err
		}
		withheld, err := Withheld(r, f.Value.Prescription)
		if err != nil {
			return nil, err
		}
		if withheld || care.Locked(&f.Record) {
			continue
		}
		lines, err := rx.ReadHandout(r, f.Ref.ID, &f.Value)
		if err != nil {
			return nil, err
		}
		out.Rows = append(out.Rows, usedRows(lines)...)
	}
	return []care.Account{out}, nil
}

// outward is what a doctor of another county reads: what counted, and how it is taken.
func outward(r protocol.Reader, person care.ID) ([]care.Told, error) {
	// A summary has the newest only.
	found, _, err := care.First(r, chart.PrescriptionKind, chart.PrescriptionsByPerson.For(person).NewestFirst(), care.ToldMost)
	var out []care.Told
	for i := 0; i < len(found) && err == nil; i++ {
		c := rx.Case{ID: found[i].Ref.ID, Prescription: found[i].Value, Rec: found[i].Record}
		var locked bool
		if locked, err = rx.Withheld(r, c.ID); locked || err != nil {
			continue
		}
		if err = rx.LoadState(r, &c); err != nil || c.Review.State != medicationrequest.Good && !rx.IssuedOffline(&c.Offline) || !c.Stop.At.IsZero() {
			continue
		}
		t := care.Told{At: c.At, Title: "处方", Words: c.Diagnosis}
		if c.Review.State != medicationrequest.Good {
			t.Title = rx.ReviewFacts(&c).Code().Mark().Text
		}
		for n := range c.Lines {
			t.Lines = append(t.Lines, care.ToldLine{Name: c.Lines[n].Name + " " + c.Lines[n].Strength, Value: paper.LineUsage(&c.Lines[n], nil), Note: rx.OwnInstructions(&c.Lines[n])})
		}
		t.Where, err = care.PlaceName(r, c.Site)
		out = append(out, t)
	}
	return out, err
}
