package desk

import (
	"context"
	"fmt"
	"path"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/sample"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

const (
	signAction = "signature.sign"
	// maxSignatures of a doctor in one visit: a long course or an alert takes a second.
	maxSignatures = 2
)

var signingPassword = map[string]string{"password.text": county.SigningPassword}

// encounter is a visit under way.
type encounter struct {
	sample.DeskVisit
	site   *site
	doctor *workplace
	page   *formclient.Page // that the doctor sees
}

// visit plays the day's n-th visit, from the door to the doctor's home page.
func (s *site) visit(ctx context.Context, n int, v sample.DeskVisit) error {
	if s.reception != nil {
		if err := s.checkIn(ctx, v.Person); err != nil {
			return err
		}
	}
	e := &encounter{DeskVisit: v, site: s, doctor: s.doctors[n%len(s.doctors)]}
	if err := e.step(ctx, Chart, link("/identity/person/"+string(v.Person))); err != nil {
		return err
	}
	if err := e.step(ctx, Opening, link("/visit/new/"+string(v.Person))); err != nil {
		return err
	}
	if err := e.step(ctx, Saving, submit(e.page, "record.write", v.Fields)); err != nil {
		return err
	}
	if err := e.sign(ctx); err != nil {
		return err
	}
	if err := e.review(ctx); err != nil {
		return fmt.Errorf("review: %w", err)
	}
	if err := e.step(ctx, Checkout, submit(e.page, "prescription.checkout", map[string]string{"paid": billing.SoldCash})); err != nil {
		return err
	}
	if _, err := e.page.Link("/prescription/sale/"); err != nil {
		return fmt.Errorf("find the sale: %w", err)
	}
	return e.step(ctx, Home, link("/"))
}

// step measures a request of the doctor's, with what the station goes on to do for it.
func (e *encounter) step(ctx context.Context, step Step, r request) error {
	s := e.site
	before := s.cpu()
	page, wait, err := e.doctor.navigate(ctx, r)
	if err != nil {
		return fmt.Errorf("%s: %w", step, err)
	}
	if err := s.settleStep(ctx); err != nil {
		return err
	}
	cpu := s.cpu() - before
	if step == Signing {
		wait, cpu, s.hashed = wait-s.hashing, cpu-s.hashing, s.hashed+s.hashing
	}
	e.page = page
	s.day.Samples = append(s.day.Samples, Sample{Step: step, LongTerm: e.LongTerm, Wait: wait, CPU: cpu})
	return nil
}

func (s *site) settleStep(ctx context.Context) error {
	return s.settle(ctx, 15*time.Millisecond, 300*time.Millisecond)
}

func (e *encounter) sign(ctx context.Context) error {
	for range maxSignatures {
		if err := e.step(ctx, Signing, submit(e.page, signAction, signingPassword)); err != nil {
			return err
		}
		if offersSignature(e.page) != nil {
			return nil
		}
	}
	return fmt.Errorf("the visit still asks for a signature: %s", e.page.Short())
}

func offersSignature(p *formclient.Page) error {
	_, err := p.Form("/do/" + signAction)
	return err
}

// review has the pharmacist approve the prescription, and the doctor reload the visit once that has arrived.
func (e *encounter) review(ctx context.Context) error {
	s := e.site
	sheet, err := e.page.Link("/prescription/sheet/")
	if err != nil {
		return err
	}
	p, err := s.reviewer.await(ctx, "/signature/of/prescription/"+path.Base(sheet.Href), offersSignature)
	if err != nil {
		return err
	}
	if _, _, err := s.reviewer.navigate(ctx, submit(p, signAction, signingPassword)); err != nil {
		return err
	}
	if s.name == township {
		s.hashed += s.hashing
		if _, err := s.reviewer.open(ctx, "/"); err != nil {
			return err
		}
	}
	if err := s.settle(ctx, 60*time.Millisecond, time.Second); err != nil {
		return err
	}
	e.page, err = e.doctor.await(ctx, e.page.URL.Path, func(p *formclient.Page) error {
		if !p.Says("患者选择本站取药，收费发药") && !p.Says("核对并发药") {
			return fmt.Errorf("the visit does not offer to dispense: %s", p.Text)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return s.settleStep(ctx)
}

// checkIn gives a patient a number at the reception, which then returns to its home page.
func (s *site) checkIn(ctx context.Context, person care.ID) error {
	home, err := s.reception.open(ctx, "/")
	if err != nil {
		return err
	}
	if _, _, err := s.reception.navigate(ctx, checkInForm(home, person)); err != nil {
		return fmt.Errorf("check in: %w", err)
	}
	return s.settleStep(ctx)
}

func checkInForm(home *formclient.Page, person care.ID) request {
	return submit(home, "visit.check-in", map[string]string{"person": string(person), "next": "/"})
}
