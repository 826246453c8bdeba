package visit_test

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/records/correction"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/referral"
)

func (c *clinic) referP1() protocol.Ref {
	id := c.station.Do(doctor, "referral.write", values{
		"person": "p1", "department": "c1-03", "agreed": true, "urgent": true,
		"diagnosis": "冠心病？", "illness": "活动后不适", "treatment": "无", "reason": "请诊治",
	}).About.ID
	c.must(c.station.ApplySignature(c.services, doctor, protocol.Ref{Kind: referral.KindLetter, ID: id}))
	return protocol.Ref{Kind: referral.KindProgress, ID: id}
}

func (c *clinic) orderXRayForP1() protocol.Ref {
	const chestXRay = "36643-5"
	var offering care.ID
	for _, o := range order.SampleOfferings() {
		if o.Code == chestXRay && o.Org == "c1" {
			o.Doctor = expert.ID
			offering = c.County().Do(supervisor, "order.set-offering", o).About.ID
		}
	}
	for _, schedule := range order.SampleSchedules() {
		if schedule.Org == "c1" {
			c.County().Do(supervisor, "order.set-schedule", schedule)
		}
	}
	c.Settle()
	applied := c.station.Do(doctor, "order.start", values{"person": "p1", "offering": offering}).About
	var form order.Application
	c.station.Look(func(r protocol.Reader) (err error) {
		form, _, err = care.Read(r, order.ApplicationKind, applied.ID)
		return err
	})
	for _, q := range form.Answers {
		c.station.Do(doctor, "order.answer", values{"id": applied.ID, "question": q.Question, "reply": "no"})
	}
	year, month, today := c.Now().In(care.Zone).Date()
	c.station.Do(doctor, "order.submit", values{"id": applied.ID, "start": time.Date(year, month, today+3, 9, 0, 0, 0, care.Zone)})
	return servicerequest.RequestKind.Ref(applied.ID)
}

// hospitalsView is the state of a referral or test order at the county.
func (c *clinic) hospitalsView(ref protocol.Ref) (state string) {
	c.County().Look(func(r protocol.Reader) error {
		v, _, err := care.Read(r, care.As[struct {
			State  string `json:"state"`
			Status string `json:"status"`
		}](ref.Kind), ref.ID)
		state = v.State + v.Status
		return err
	})
	return state
}

func TestATickedReferralOrTestOrderEndsAtTheHospital(t *testing.T) {
	for name, kind := range map[string]struct {
		write func(c *clinic) protocol.Ref
		ended string
	}{
		"referral":   {(*clinic).referP1, string(referral.Withdrawn)},
		"test order": {(*clinic).orderXRayForP1, string(servicerequest.Cancelled)},
	} {
		for _, to := range []care.ID{"p2", ""} {
			for _, ticked := range []bool{true, false} {
				t.Run(fmt.Sprintf("%s to %q ticked %t", name, to, ticked), func(t *testing.T) {
					c := handoverClinic(t)
					c.County().Seed(care.ItemRef(order.TestItem), "", &care.Item{State: care.ItemOnline})
					c.registerRightPatient()
					note := c.saved(onWrongChart)
					ref := kind.write(c)
					c.Settle()
					want := c.hospitalsView(ref)
					shows(t, fmt.Sprint(c.movePage(note, to).Groups), ref.String())

					fields := "reason=wrong-patient&kind=visit-note&id=" + string(note) + "&to=" + string(to)
					if ticked {
						fields, want = fields+"&items="+url.QueryEscape(ref.String()), kind.ended
					}
					_, err := c.submit(correction.Withdraw, fields)
					c.must(err)
					task := "!请重新开具"
					if ticked && to != "" {
						task = "请重新开具"
					}
					shows(t, c.doctorsTasks(), task)
					if got := c.hospitalsView(ref); got != want {
						t.Errorf("the hospital sees it as %q, want %q", got, want)
					}
				})
			}
		}
	}
}
