package demo

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/payment"
)

// restrictedSample gets a code that the simulated platform covers only under a confirmed indication. The restriction is
// invented.
const restrictedSample = "loratadine-10"

// insuranceCodes maps the sample county to made-up national codes. Patent medicines, herbs and the hospitals' prices
// stay unmapped, to show self-paid lines.
func insuranceCodes(now time.Time) (out []care.Request) {
	var codes []payment.Mapping
	add := func(t payment.CodeType, own, format string) {
		codes = append(codes, payment.Mapping{Type: t, Own: own, Code: fmt.Sprintf(format, len(codes)+1)})
	}
	for _, place := range []string{"c1", "c2", "v01", "v02"} {
		add(payment.CodeInstitution, place, "H990101%05d")
	}
	for _, p := range People() {
		if slices.Contains(p.Roles, string(care.Pharmacist)) {
			add(payment.CodeStaff, string(p.ID), "Y990101%06d")
		} else if slices.Contains(p.Roles, string(care.Doctor)) || slices.Contains(p.Roles, string(care.CountyDoctor)) {
			add(payment.CodeStaff, string(p.ID), "D990101%06d")
		}
	}
	for _, p := range stationPrices {
		if strings.HasPrefix(p.Code, "cl-") {
			add(payment.CodeService, p.Code, "C99%017d")
		} else {
			add(payment.CodeService, p.Code, "99%013d-"+p.Code)
		}
	}
	for _, e := range entries() {
		if e.ID == restrictedSample {
			add(payment.CodeMedicine, string(e.ID), "XZ99LMT%016d")
		} else if strings.HasPrefix(e.Approval, "国药准字H") && e.Form != chart.FormHerb {
			add(payment.CodeMedicine, string(e.ID), "XZ99%019d")
		}
	}
	made := now.AddDate(-2, 0, 0).Format(time.DateOnly) // before the sample history begins
	for _, s := range sampleStock {
		lot := payment.Mapping{Type: payment.CodeLot, Own: payment.LotKey(string(s.medicine), s.batch), Code: made}
		if !slices.ContainsFunc(codes, func(m payment.Mapping) bool { return m.Own == lot.Own }) {
			codes = append(codes, lot)
		}
	}
	for some := range slices.Chunk(codes, payment.MaxMappings) {
		input, err := protocol.Encode(payment.Mappings{Codes: some})
		if err != nil {
			panic(err) // a constant of this file is wrong
		}
		who := protocol.Actor{ID: "f01", Role: care.Finance, Method: care.ByPassword}
		out = append(out, care.Request{Actor: who, Name: payment.ActMapCodes, Input: input, Key: fmt.Sprint("demo:insurance-codes:", len(out))})
	}
	return out
}
