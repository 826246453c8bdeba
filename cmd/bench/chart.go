package main

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
)

// patientChart times the chart of a patient with ten years of records, over HTTP from a station process. It includes
// the durable entry in the access log.
func patientChart(r *run) error {
	b, err := newBox(r)
	if err != nil {
		return err
	}
	defer b.stop()
	person, err := b.fillHistory(r)
	if err != nil {
		return fmt.Errorf("fill: %w", err)
	}
	c, err := b.openDesk(r.ctx)
	if err != nil {
		return err
	}
	var took []time.Duration
	for range 200 {
		began := time.Now()
		page, err := c.Fetch(r.ctx, "/identity/person/"+string(person))
		if err != nil {
			return err
		}
		took = append(took, time.Since(began))
		for _, want := range []string{"E11.9", "二甲双胍", "<polyline", "更早的记录"} {
			if !strings.Contains(string(page), want) {
				return fmt.Errorf("chart without %s", want)
			}
		}
	}
	r.emit(Figure{Bench: "edge.chart", Metric: "p50_ms", Value: percentile(took, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "edge.chart", Metric: "p95_ms", Value: percentile(took, 0.95), Unit: "ms"})
	return nil
}

func (b *box) fillHistory(r *run) (care.ID, error) {
	db, err := b.records()
	if err != nil {
		return "", err
	}
	defer db.Close()
	engine, err := seededEngine(r.ctx, db)
	if err != nil {
		return "", err
	}
	who, err := demo.Villager(r.ctx, engine, 0)
	if err != nil {
		return "", err
	}
	return who.ID, spread(3653, func(daysAgo int) error {
		return writeHistory(r.ctx, db, func(tx protocol.Tx) error { return writeHistoryDay(tx, who.ID, daysAgo) })
	})
}

// writeHistoryDay is a reading every day, a visit with three medicines every four weeks and a report every quarter.
func writeHistoryDay(tx protocol.Tx, person care.ID, daysAgo int) (err error) {
	at := tx.Now().AddDate(0, 0, -daysAgo)
	put := func(kind protocol.Kind, value any) protocol.Ref {
		ref := protocol.Ref{Kind: kind, ID: tx.NewID()}
		_, writeErr := care.Write(tx, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: person}, &value)
		err = cmp.Or(err, writeErr)
		return ref
	}
	value := func(code, unit string, n int) observation.Value {
		return observation.Value{Code: code, Unit: unit, Value: protocol.Decimal(fmt.Sprint(n + daysAgo%3)), Quality: observation.OK}
	}
	put(observation.KindObservation, &observation.Observation{
		Person: person, Site: "v01", ObservedAt: at, Received: at, Status: observation.Final, Quality: observation.OK,
		Values: []observation.Value{
			value("8480-6", "mm[Hg]", 135), value("8462-4", "mm[Hg]", 82), value("8867-4", "/min", 70),
			value("14743-9", "mmol/L", 6), value("29463-7", "kg", 60),
		},
	})
	if daysAgo%91 == 0 {
		put(diagnosticreport.KindReport, &diagnosticreport.Report{Person: person, Content: diagnosticreport.Content{
			Title: "电解质", Version: 1, Issued: at, Reviewer: "r1", Status: diagnosticreport.Final, Category: diagnosticreport.Lab,
			Items: []diagnosticreport.Item{{Code: "2823-3", Name: "钾", Value: "4.1", Unit: "mmol/L", Range: "3.5-5.3"}},
		}})
	}
	if daysAgo%28 != 0 {
		return err
	}
	note := put(chart.KindVisitNote, &chart.Note{Person: person, Site: "v01", By: "v11", At: at, NoteText: chart.NoteText{
		Complaint: "复诊配药", Illness: strings.Repeat("规律服药，无头晕胸闷。", 8), Allergies: "青霉素", Findings: "心肺未见异常",
		Diagnosis: "原发性高血压；2型糖尿病", Code: "I10,E11.9", Plan: "按时服药，四周后复诊",
	}})
	p := chart.Prescription{Person: person, Site: "v01", By: "v11", At: at, Note: note.ID}
	for i, name := range []string{"苯磺酸氨氯地平片", "盐酸二甲双胍片", "阿托伐他汀钙片"} {
		dosage := chart.Dosage{Medicine: care.ID(fmt.Sprint("m", i)), Dose: "1", Route: "1", Often: "qd", Days: 28}
		p.Lines = append(p.Lines, chart.PrescriptionLine{Dosage: dosage, Name: name})
	}
	rx, until := put(chart.KindPrescription, &p), at.AddDate(0, 0, 27).Format(time.DateOnly)
	for _, l := range p.Lines {
		put(chart.KindMedicationStatement, &chart.MedicationStatement{Person: person, Dosage: l.Dosage, Name: l.Name, At: at, Until: until, Because: rx})
	}
	return err
}
