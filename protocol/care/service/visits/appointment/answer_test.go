package appointment

import (
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

func (c *county) slotChoice(id care.ID) screen.Field {
	return caretest.Show[RequestPage](c.office, planner, requestPage.Name, ByAppointment{id}).Forms[0].Fields[0]
}

func TestEveryTimeListedAsOnRequestIsTheSchedulersDefault(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	asked := 0
	for _, site := range []*caretest.Site{c.office, c.v01, c.v02} {
		for _, row := range caretest.Show[Times](site, resident(1), chooseSlot.Name, ChooseInput{Session: session}).List.Items {
			if row.Offer != OfferAsk {
				continue
			}
			asked++
			wished := path.Base(row.Href)
			id := site.Do(resident(1), request.Name, RequestInput{Slot: care.ID(wished)}).About.ID
			c.Settle()
			if got := c.slotChoice(id).Options[0].Value; got != wished {
				t.Errorf("a request for %s defaults to %q", wished, got)
			}
			c.office.Do(planner, decline.Name, DeclineInput{id, "已满"})
			c.Settle()
		}
	}
	if asked == 0 {
		t.Fatal("no time is on request")
	}
}

func TestAnUnavailableTimeHasNoDefaultAndListsTheNearestFirst(t *testing.T) {
	c, session, _ := withoutPromptAnswers(t)
	id := c.v02.Do(resident(2), request.Name, RequestInput{Slot: slotAt(session, "0900")}).About.ID // v01 holds it
	c.Settle()
	field := c.slotChoice(id)
	if field.Options[0].Value != "" || field.Hint == "" {
		t.Errorf("another time is proposed silently: %+v", field)
	}
	if got := field.Options[1].Label; got != "2030-01-14 08:50 何样本" {
		t.Errorf("the first alternative is %s", got)
	}
	c.office.Refused("no-slot", planner, accept.Name, AcceptInput{Appointment: id})
}

func TestTheApplicantIsToldOfAnotherTime(t *testing.T) {
	for wished, changed := range map[string]bool{"0830": true, "0850": false, "any": false} {
		c, session, _ := withoutPromptAnswers(t)
		in := RequestInput{Session: session}
		if wished != "any" {
			in.Slot = slotAt(session, wished)
		}
		id := c.v01.Do(resident(1), request.Name, in).About.ID
		c.Settle()
		c.office.Do(planner, accept.Name, AcceptInput{id, slotAt(session, "0850")})
		c.Settle()
		page := newBrowser(t).open(c.v01, care.Kiosk, resident(1), "/appointment/mine/{appointment}", ByAppointment{id})
		if got := strings.Contains(page, changedWords); got != changed {
			t.Errorf("asked for %s and got 0850: the page reports a change: %v", wished, got)
		}
		rows := caretest.Show[Notices](c.v01, resident(1), noticeList.Name, Paged{}).List.Items
		if slices.ContainsFunc(rows, func(n NoticeRow) bool { return n.Title == changedWords }) != changed {
			t.Errorf("asked for %s and got 0850: the notices are %+v", wished, rows)
		}
		c.v01.Look(func(r protocol.Reader) error {
			steps, err := careSteps(r, care.ID(resident(1).ID), time.Time{})
			if slices.ContainsFunc(steps, func(s parts.CareStep) bool { return s.Changed && s.Label == changedWords }) != changed {
				t.Errorf("asked for %s and got 0850: the home page's steps are %+v", wished, steps)
			}
			return err
		})
	}
}
