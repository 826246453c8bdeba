package workday

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// pharmacists review the county's prescriptions between them.
const pharmacists = 8

func reviewers() (ids []care.ID) {
	for n := range pharmacists {
		ids = append(ids, care.ID(fmt.Sprintf("y%d", 11+n)))
	}
	return ids
}

// consultants are the sample county's doctors who take questions online.
var consultants = []care.ID{"d01", "d02", "d05"}

// staff are the portal sessions of those who work on what stations send. A session is taken from its channel for one
// piece of work.
type staff struct {
	pharmacists chan *formclient.Browser
	consultants map[care.ID]chan *formclient.Browser
	all         []*formclient.Browser
}

// stayAfterSigning does not follow the redirect after a signature. That leads to the queue's next item, and whoever
// takes that item up opens it.
type stayAfterSigning struct{ http.Transport }

func (t *stayAfterSigning) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := t.Transport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if r.URL.Path == signPath && answer.StatusCode == http.StatusSeeOther {
		answer.StatusCode = http.StatusOK
	}
	return answer, nil
}

func signIn(ctx context.Context, portal, login string) (*formclient.Browser, error) {
	b, err := formclient.NewBrowserBy(portal, &stayAfterSigning{http.Transport{DisableCompression: true}})
	if err != nil {
		return nil, err
	}
	if _, err := b.SignIn(ctx, login, password); err != nil {
		b.Close()
		return nil, fmt.Errorf("sign %s in: %w", login, err)
	}
	return b, nil
}

func signInStaff(ctx context.Context, portal string) (*staff, error) {
	s := &staff{pharmacists: make(chan *formclient.Browser, pharmacists), consultants: map[care.ID]chan *formclient.Browser{}}
	add := func(login string, to chan *formclient.Browser) error {
		b, err := signIn(ctx, portal, login)
		if err != nil {
			s.close()
			return err
		}
		s.all = append(s.all, b)
		to <- b
		return nil
	}
	for _, id := range reviewers() {
		if err := add(string(id), s.pharmacists); err != nil {
			return nil, err
		}
	}
	for _, p := range demo.People() {
		if !slices.Contains(consultants, p.ID) {
			continue
		}
		s.consultants[p.ID] = make(chan *formclient.Browser, 1)
		if err := add(p.Login, s.consultants[p.ID]); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (s *staff) close() {
	for _, b := range s.all {
		b.Close()
	}
}

// SignIn opens a portal session for a role, at the leader. It ends when the county stops.
func (c *County) SignIn(ctx context.Context, role care.Role) (*formclient.Browser, error) {
	login := string(c.stations[0].Doctor.ID)
	if role != care.Doctor {
		people := demo.People()
		i := slices.IndexFunc(people, func(p demo.Person) bool { return p.Roles[0] == string(role) })
		if i < 0 {
			return nil, fmt.Errorf("the sample county has no %s", role)
		}
		login = people[i].Login
	}
	b, err := signIn(ctx, c.Leader.Portal, login)
	if err != nil {
		return nil, err
	}
	c.staff.all = append(c.staff.all, b)
	return b, nil
}

const (
	sheetPath = "/prescription/sheet/"
	signPath  = "/do/signature.sign"
)

// review has the next free pharmacist open a prescription and pass it.
func (s *staff) review(ctx context.Context, prescription care.ID) error {
	b := <-s.pharmacists
	defer func() { s.pharmacists <- b }()
	values := map[string]string{"password.text": signingPassword}
	if _, err := b.Press(ctx, sheetPath+string(prescription), signPath, values); err != nil {
		return fmt.Errorf("review a prescription: %w", err)
	}
	return nil
}

// answer has a county doctor accept a consultation, reply, close it and sign its note.
func (s *staff) answer(ctx context.Context, doctor, id care.ID) error {
	b := <-s.consultants[doctor]
	defer func() { s.consultants[doctor] <- b }()
	const advice = "每天盐不超过5克，咸菜腊肉少吃，多吃新鲜蔬菜。"
	path := "/consult/case/" + string(id)
	if err := accept(ctx, b, path); err != nil {
		return fmt.Errorf("accept a consultation: %w", err)
	}
	if _, err := b.Press(ctx, path, "/do/consult.send", map[string]string{"text": advice}); err != nil {
		return fmt.Errorf("answer a consultation: %w", err)
	}
	if err := conclude(ctx, b, id, advice); err != nil {
		return fmt.Errorf("close a consultation: %w", err)
	}
	note := "/signature/of/" + string(chart.KindVisitNote) + "/" + string(id)
	if _, err := b.Press(ctx, note, signPath, map[string]string{"password.text": signingPassword}); err != nil {
		return fmt.Errorf("sign a consultation's note: %w", err)
	}
	return nil
}

// conclude closes a case with advice, and lets the patient's medicines continue if the form asks about them.
func conclude(ctx context.Context, b *formclient.Browser, id care.ID, advice string) error {
	p, err := b.Open(ctx, "/consult/conclude/"+string(id))
	if err != nil {
		return err
	}
	f, err := p.Form("/do/consult.close")
	if err != nil {
		return err
	}
	values := map[string]string{"plan": advice}
	if len(f.Choices("medicines")) > 0 {
		values["medicines"] = "keep"
	}
	if p, err = b.Submit(ctx, f, values); err != nil {
		return err
	}
	return p.OK()
}

// accept waits until the workbench lists a case, which takes the county's reactions, and passes the real-name check by
// certificate.
func accept(ctx context.Context, b *formclient.Browser, path string) error {
	const field = "again.password"
	return poll(ctx, 500*time.Millisecond, func() (bool, error) {
		p, err := b.Open(ctx, "/consult/workbench")
		if err != nil {
			return false, err
		}
		if len(p.LinksTo(path)) == 0 {
			return false, p.OK()
		}
		if p, err = b.Open(ctx, path); err != nil {
			return false, err
		}
		for _, f := range p.Forms {
			if !slices.ContainsFunc(f.Fields, func(x formclient.Field) bool { return x.Name == field }) {
				continue
			}
			if p, err = b.Submit(ctx, f, map[string]string{field: signingPassword}); err != nil {
				return false, err
			}
			return true, p.OK()
		}
		return false, nil
	})
}
