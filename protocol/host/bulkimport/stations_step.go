package bulkimport

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/onboarding"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/codec/qr"
	"xiangyi/protocol/enrol"
)

// codeHours is the longest life of an enrolment code.
const codeHours = 72

// drawn is the secret that went into a request.
type drawn struct {
	password string
	code     enrol.Code
}

// request makes a call's request, with a new password or code if it needs one. A rehearsal's password is not hashed.
func (s *stations) request(
	who protocol.Actor, call onboarding.Call, rehearsal bool,
) (q care.Request, secret drawn, err error) {
	action, ok := s.Engine.Action(call.Action)
	if !ok {
		return q, secret, fmt.Errorf("roll-out: there is no action %s", call.Action)
	}
	nonce, err := s.random(16)
	if err != nil {
		return q, secret, err
	}
	set := func(field, value string) { call.Form[field] = []string{value} }
	switch call.Action {
	case onboarding.EnrolStaff:
		secret.password, err = identity.FirstPassword(s.Rand)
		set("secret.text", secret.password)
		set("secret.again", secret.password)
		set("secret.salt", nonce)
		if rehearsal {
			set("secret.salt", identity.RehearsalSalt)
		}
	case onboarding.Invite:
		secret.code, err = enrol.NewCode(s.Rand)
		set("code.name", secret.code.Kept().Name)
		set("code.key", secret.code.Kept().Key)
		set("hours", fmt.Sprint(codeHours))
	}
	if err != nil {
		return q, secret, err
	}
	q = care.Request{Actor: who, Name: call.Action, Key: "onboarding:" + nonce[:16]}
	q.Input, err = action.FromForm(call.Form)
	return q, secret, err
}

// openWork is what is left of a step for this actor. The view checks their role and session.
func (s *stations) openWork(ctx context.Context, who protocol.Actor, batch string, step onboarding.Step) (*onboarding.StepState, error) {
	input, err := json.Marshal(onboarding.BatchQuery{ID: batch})
	if err != nil {
		return nil, err
	}
	body, err := s.Engine.Show(ctx, care.Request{Actor: who, Name: onboarding.ViewBatch, Input: input})
	if err != nil {
		return nil, err
	}
	page, _ := body.(onboarding.BatchPage)
	at := slices.IndexFunc(page.Steps, func(state onboarding.StepState) bool { return state.Step == step })
	if at < 0 || len(page.Steps[at].Items) == 0 {
		return nil, onboarding.ErrNotWaiting(batch)
	}
	return &page.Steps[at], nil
}

// run does the ticked items of a step. A failure ends the run, but the page still shows the secrets made before it.
func (s *stations) run(
	r *http.Request, who protocol.Actor, batch string, step onboarding.Step, ticked func(string) bool,
) (onboarding.ResultPage, error) {
	page := onboarding.ResultPage{Batch: batch}
	state, err := s.openWork(r.Context(), who, batch, step)
	if err != nil {
		return page, err
	}
	for _, item := range state.Items {
		if !ticked(item.Pick) {
			continue
		}
		err := s.runItem(r.Context(), who, item, &page)
		if err == nil {
			page.Done++
			continue
		}
		why := s.reasonOf(err, string(step))
		page.Faults = append(page.Faults, onboarding.CellFault{Line: item.Row.Line, Cell: item.Row.Cells["site"], Text: s.text(r, why)})
		if _, refused := protocol.AsRefusal(err); !refused {
			break
		}
	}
	if !state.Decides || len(page.Faults) > 0 {
		return page, nil
	}
	decision := onboarding.Deciding{Batch: batch, Step: step, Approved: page.Done, Declined: len(state.Items) - page.Done}
	return page, s.do(r.Context(), who, onboarding.Decide, decision)
}

// runAll does a step of each batch that the form showed. A batch that came later stays undecided.
func (s *stations) runAll(r *http.Request, who protocol.Actor) (all onboarding.ResultPage, _ error) {
	for _, batch := range r.PostForm["batch"] {
		ticked := func(pick string) bool { return slices.Contains(r.PostForm["pick"], onboarding.PickIn(batch, pick)) }
		page, err := s.run(r, who, batch, onboarding.Step(r.PathValue("step")), ticked)
		all.Done += page.Done
		all.Faults = append(all.Faults, page.Faults...)
		all.Passwords, all.Codes = append(all.Passwords, page.Passwords...), append(all.Codes, page.Codes...)
		all.EnrolmentCodes = append(all.EnrolmentCodes, page.EnrolmentCodes...)
		if err != nil { // the secrets of the earlier batches must still be shown
			all.Faults = append(all.Faults, onboarding.CellFault{Text: s.text(r, s.reasonOf(err, r.PathValue("step")))})
		}
	}
	return all, nil
}

// reasonOf is a refusal as it is. Any other error is logged, and shown as an interruption.
func (s *stations) reasonOf(err error, step string) *protocol.Refusal {
	if why, refused := protocol.AsRefusal(err); refused {
		return why
	}
	s.Log.Error("a step of a roll-out stopped", "step", step, "err", err)
	return onboarding.Interrupted()
}

func (s *stations) runItem(ctx context.Context, who protocol.Actor, item onboarding.Item, page *onboarding.ResultPage) error {
	if item.Blocked != nil {
		return item.Blocked
	}
	for _, call := range item.Calls {
		q, secret, err := s.request(who, call, false)
		if err != nil {
			return err
		}
		until := s.Now().Add(codeHours * time.Hour)
		if _, err := s.Do(ctx, q); err != nil {
			return err
		}
		switch call.Action {
		case onboarding.EnrolStaff:
			page.Passwords = append(page.Passwords, onboarding.Password{Row: item.Row, Text: secret.password})
		case onboarding.AssignRoles:
			code, err := s.enrolmentCode(ctx, who, item.Row.Cells["staff"])
			if err != nil {
				return err
			}
			if code != "" {
				page.EnrolmentCodes = append(page.EnrolmentCodes, onboarding.Password{Row: item.Row, Text: code})
			}
		case onboarding.Invite:
			text := enrol.Invitation{Code: secret.code, Nodes: s.reach(ctx)}.String()
			picture, err := qr.PNG(text, 3)
			if err != nil {
				return err
			}
			source := template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(picture))
			page.Codes = append(page.Codes, onboarding.Code{Row: item.Row, Text: text, Until: screen.Stamp(until), Picture: source})
		}
	}
	return nil
}

// enrolmentCode is what an account's page shows to the security officer. It is empty once the holder has enrolled.
func (s *stations) enrolmentCode(ctx context.Context, who protocol.Actor, staff string) (string, error) {
	input, err := json.Marshal(map[string]string{"id": staff})
	if err != nil {
		return "", err
	}
	body, err := s.Engine.Show(ctx, care.Request{Actor: who, Name: "identity.staff-page", Input: input})
	page, _ := body.(identity.StaffPage)
	return page.EnrolmentCode, err
}
