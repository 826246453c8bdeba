package referral_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/referral"
)

func (f *fixture) prefilled() form {
	out := form{}
	for _, field := range caretest.Show[referral.FormPage](f.station, referrer, "referral.form", form{"person": patient.ID}).Fields {
		if field.Value != "" {
			out[field.Name] = field.Value
		}
	}
	return out
}

func (f *fixture) note(diagnosis, allergies string) {
	f.station.Do(referrer, "record.write", form{
		"person": patient.ID, "complaint": "头晕两天", "illness": "晨起加重", "past": "无", "allergies": allergies,
		"findings": "神清", "diagnosis": diagnosis, "plan": "休息",
	})
	f.Advance(time.Minute)
}

func (f *fixture) paper() string {
	return fmt.Sprint(caretest.Show[parts.Sheet](f.station, care.Machine("printing"), referral.File, form{"referral": f.id}))
}

func TestTheLetterCarriesAllergiesAndMedicinesButNothingProtected(t *testing.T) {
	f := setUp(t)
	f.note("上感", "青霉素过敏")
	f.note("高血压", "无")
	f.note("艾滋病", "无")
	for id, name := range map[care.ID]string{"t1": "氨氯地平片", "t2": "利培酮片"} {
		f.station.Seed(chart.MedicationStatementKind.Ref(id), patient.ID, &chart.MedicationStatement{Person: patient.ID, Name: name, Amount: "1 片", Until: "2199-12-31"})
	}
	texts := f.prefilled()
	paper := f.sent(texts).paper()
	for _, want := range []string{"[初步印象 高血压]", "头晕两天；晨起加重；神清", "[过敏史 青霉素过敏]", "[当前用药 氨氯地平片 1 片"} {
		if !strings.Contains(paper, want) {
			t.Errorf("the paper lacks %q: %s", want, paper)
		}
	}
	if strings.Contains(paper, "利培酮") || strings.Contains(paper, "艾滋") {
		t.Errorf("the paper discloses protected care: %s", paper)
	}

	f.Advance(24 * time.Hour)
	if texts := f.prefilled(); texts["diagnosis"] != nil || texts["allergies"] != "青霉素过敏" {
		t.Errorf("the next day's form has %v", texts)
	}
}

func TestBlankAllergiesAndMedicinesPrintAsUnknown(t *testing.T) {
	f := setUp(t)
	paper := f.sent(f.prefilled()).paper()
	if !strings.Contains(paper, "[过敏史 不详") || !strings.Contains(paper, "[当前用药 不详") {
		t.Errorf("the paper is %s", paper)
	}
}

func TestAnOpenCriticalValueProposesAnUrgentReferral(t *testing.T) {
	f := setUp(t)
	expectUrgent := func(want bool) {
		t.Helper()
		urgency := caretest.Show[referral.FormPage](f.station, referrer, "referral.form", form{"person": patient.ID}).Fields[1]
		if got := urgency.Options[1].Checked; got != want {
			t.Errorf("urgent is proposed: %t, want %t", got, want)
		}
	}
	expectUrgent(false)
	entry := form{"person": patient.ID, "systolic": 185, "diastolic": 110, "technique": "auscultation"}
	reading := f.station.Do(referrer, "exam.enter", entry).About.ID
	expectUrgent(true)
	f.station.Do(referrer, "exam.attend", form{"observation": reading, "note": "复测正常"})
	expectUrgent(false)
}

func TestSigningAnUrgentReferralClosesOnlyTheAlarmsThatItNames(t *testing.T) {
	for name, c := range map[string]struct{ urgent, ticked, rangAgain, closes bool }{
		"urgent":     {urgent: true, ticked: true, closes: true},
		"routine":    {ticked: true},
		"not ticked": {urgent: true},
		"rang again": {urgent: true, ticked: true, rangAgain: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := setUp(t)
			f.station.Cut()
			measure := func(systolic int) care.ID {
				entry := form{"person": patient.ID, "systolic": systolic, "diastolic": 110, "technique": "auscultation"}
				return f.station.Do(referrer, "exam.enter", entry).About.ID
			}
			rings := func(reading care.ID) bool {
				return caretest.Show[vitalsigns.ReadingPage](f.station, referrer, "exam.reading", form{"observation": reading}).Alarmed
			}
			reading, letter := measure(185), form{"urgent": c.urgent}
			page := caretest.Show[referral.FormPage](f.station, referrer, "referral.form", form{"person": patient.ID})
			if c.ticked {
				letter["alarms"] = []string{page.Alarms[0].Key}
			}
			if f.must(f.write(referrer, letter)); !rings(reading) {
				t.Fatal("a draft closed the alarm")
			}
			if c.rangAgain {
				ref, task := protocol.Ref{Kind: care.KindTask, ID: "alarm-" + reading}, care.Task{}
				f.station.Look(func(r protocol.Reader) (err error) {
					task, _, err = care.Read(r, care.TaskKind, ref.ID)
					return err
				})
				task.Alarm.Renewals++
				f.station.Seed(ref, patient.ID, &task)
			}
			later := measure(200)
			f.must(f.sign(referrer, referral.KindLetter))
			if rings(reading) == c.closes || !rings(later) {
				t.Errorf("the first alarm rings: %t, the later one: %t", rings(reading), rings(later))
			}
			f.must(f.withdraw()).station.Restore()
			f.Settle()
			if open := f.openTasks(); strings.Contains(open, "不再有人跟进") != (c.urgent && c.ticked) {
				t.Errorf("after the withdrawal, the tasks are %q", open)
			}
		})
	}
}

func TestThePageWarnsOfAnAllergyThatOnlyTheLetterStates(t *testing.T) {
	for written, want := range map[string]string{"庆大霉素": "庆大霉素", "无": "", "": ""} {
		f := setUp(t)
		f.note("上感", "无")
		id := f.sent(form{"allergies": written}).id
		if got := caretest.Show[referral.Sheet](f.station, referrer, "referral.sheet", form{"referral": id}).Allergies(); got != want {
			t.Errorf("a letter with %q warns of %q", written, got)
		}
	}
}
