package connecttest

import (
	"context"
	"encoding/base64"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	join "xiangyi/cloud/connect/hospital"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/record"
)

var physician = care.Actor{ID: "d02", Role: care.CountyDoctor, Assurance: 2, Terminal: "portal"}

func (c *county) write(diagnosis string) care.ID {
	c.t.Helper()
	c.StateReason(physician, c.person(0))
	note := c.Do(physician, "record.write", record.Written{Person: c.person(0), Words: hospitalWords(diagnosis)}).About.ID
	c.SignNote(note)
	return note
}

func hospitalWords(diagnosis string) record.Words {
	return record.Words{First: true, Complaint: "胸闷两天", Illness: "爬坡时明显", Past: "无", Allergies: "青霉素", Findings: "心律齐", Diagnosis: diagnosis, Code: "R07.4", Plan: "休息；再闷马上来"}
}

func (c *county) records(h *hospital.Hospital) join.Records {
	return join.NewRecords(join.Config{Addr: h.Addr(), Timeout: 5 * time.Second, Engine: c.Engine, Store: c.Model, Now: c.world.Now, Log: quiet, Organisation: "c1"})
}

// file runs a leader's connector for documents; the function that it gives ends it.
func (c *county) file(h *hospital.Hospital) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	l := &connect.Loop{Engine: c.Engine, Store: c.Model, Now: time.Now, Log: quiet, SaveEvery: 20, Connector: c.records(h)}
	ended := make(chan error, 1)
	go func() { ended <- connect.Run(ctx, quiet, l) }()
	return func() { cancel(); <-ended }
}

// filed lists what the hospital said of a note.
func (c *county) filed(note care.ID) (out []care.Delivery) {
	c.Look(func(r protocol.Reader) (err error) {
		out, err = care.Deliveries(r, chart.VisitNoteKind.Ref(note))
		return err
	})
	return out
}

// has leaves out overtaken versions, which are never sent: a comparison that runs just after a correction queues one.
func (c *county) has(note care.ID, n int, state care.DeliveryState) func() bool {
	return func() bool {
		all := slices.DeleteFunc(c.filed(note), func(d care.Delivery) bool { return d.State == delivery.Overtaken })
		return len(all) == n && all[n-1].State == state
	}
}

// what doctors write here stands in the hospital's own records, once, and corrections follow.
func TestADoctorsNoteStandsInTheHospitalsRecordsOnce(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	secret := c.write("艾滋病")
	note := c.write("胸痛")
	h.LoseNextDocumentAck()
	defer c.file(h)()
	c.until("the note is filed", c.has(note, 1, care.DeliveryAcknowledged))
	docs := h.Documents()
	if len(docs) != 1 || docs[0].Person != villager || docs[0].Says["DE04.01.119.00"] != "胸闷两天" || docs[0].Says["DE05.01.024.00"] != "R07.4" || docs[0].Author != "d02" {
		t.Fatalf("the hospital has %+v", docs)
	}
	if whole, err := base64.StdEncoding.DecodeString(docs[0].Whole); err != nil || !strings.Contains(string(whole), `extension="12445281000000019K"`) || !strings.Contains(string(whole), "青霉素") {
		t.Errorf("the shared document is %s, %v", whole, err)
	}
	if sent, lost := heard(h, "MDM^T02", ""); sent != 1 || lost != 1 {
		t.Errorf("sent %d times, %d answers lost", sent, lost)
	}
	if asked, _ := heard(h, "QRY^T12", ""); asked != 1 {
		t.Errorf("asked %d times about the lost answer", asked)
	}

	better := record.Correction{Note: note, Words: hospitalWords("心绞痛"), Why: "心电图回来了"}
	c.Do(physician, "record.correct", better)
	c.SignNote(note)
	c.until("the correction follows", c.has(note, 2, care.DeliveryAcknowledged))
	docs = h.Documents()
	if len(docs) != 2 || !docs[0].Replaced || docs[1].Replaces != docs[0].Number || docs[1].Says["DE05.01.025.00"] != "心绞痛" {
		t.Errorf("after the correction the hospital has %+v", docs)
	}
	c.Look(func(r protocol.Reader) error {
		rec, err := r.Get(chart.VisitNoteKind.Ref(note))
		if err != nil {
			return err
		}
		if level, _ := care.LevelOf(r, &rec); level != protocol.Delivered {
			t.Errorf("its page says level %d", level)
		}
		return nil
	})
	if len(c.filed(secret)) != 0 {
		t.Error("what is specially protected left by itself")
	}
}

func TestANoteThatTheHospitalRefusesIsParkedAndTheNextOneIsFiled(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	first, second := c.write("胸痛"), c.write("心悸")
	h.RefuseNextDocument("该医生没有在本院备案")
	defer c.file(h)()
	c.until("the first is parked", c.has(first, 1, care.DeliveryParked))
	c.until("the second is filed all the same", c.has(second, 1, care.DeliveryAcknowledged))
	d := c.filed(first)[0]
	if !strings.Contains(d.Reason, "该医生没有在本院备案") {
		t.Errorf("staff read %q", d.Reason)
	}
	c.Do(planner, "delivery.retry", map[string]string{"id": string(care.DeliveryRef(d.To, mustRev(t, d.Source)).ID)})
	c.until("it is taken at the second try", c.has(first, 1, care.DeliveryAcknowledged))
}

func TestNotesWaitForAHospitalThatTakesNoDocumentsYet(t *testing.T) {
	c := newCounty(t)
	h := open(t, c, nil)
	h.TakeDocuments(false)
	note, rs := c.write("胸痛"), c.records(h)
	defer rs.Close()
	var letter connect.Letter
	c.Look(func(r protocol.Reader) error {
		rec, err := r.Get(chart.VisitNoteKind.Ref(note))
		if err == nil {
			letter, err = rs.Letter(r, connect.Item{Rev: rec.Head().Rev, Ref: rec.Ref, Subject: rec.Head().Subject})
		}
		return err
	})
	if a, err := letter.Send(t.Context()); !errors.Is(err, connect.ErrAway) {
		t.Errorf("it answers %+v, %v: nothing may be parked", a, err)
	}
}
