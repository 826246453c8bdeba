package story

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/outsider"
)

// TestAVisitorAndALocumAtRealStations covers what the services' tests only model: the first copy of a scope, and a
// credential that joins a station's scope later.
func TestAVisitorAndALocumAtRealStations(t *testing.T) {
	c := countytest.Launch(t, county.Options{})
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	s, err := newTale(c)
	noError(t, err)
	t.Cleanup(s.close)
	for _, step := range []func(context.Context, *tale) (string, error){schedules, signIn} {
		_, err := step(ctx, s)
		noError(t, err)
	}

	type fields = map[string]string
	card, chart := s.cards[villager], "/identity/person/"+s.person(villager)
	desk := secondDesk(ctx, t, s)
	_, err = desk.Press(ctx, "/identity/register", "/do/identity.register", fields{"name": card.Name, "number": card.Number})
	noError(t, err)
	retry(ctx, t, func() error {
		p, err := desk.Open(ctx, chart)
		if err != nil {
			return err
		}
		if !strings.Contains(p.Text, "仅显示本站记录") || strings.Contains(p.Text, "既往史不详") {
			return errors.New("the banner does not show a visitor whose record has arrived")
		}
		return nil
	})

	if err := s.county.SignIn(ctx, s.atDesk, s.a.Desk, "doctor2"); err == nil {
		t.Fatal("the next village's doctor signs in without a grant")
	}
	noError(t, s.enter(ctx, s.scheduler, "supervisor"))
	grant := fields{"site": "v01", "doctor": "v12", "until": time.Now().AddDate(0, 0, 3).Format(time.DateOnly)}
	for range 2 { // the second time, the station has missed a revision of the credential
		_, err = s.scheduler.Press(ctx, "/identity/locums", "/do/identity.grant-locum", grant)
		noError(t, err)
		awaitText(ctx, t, s.scheduler, "/identity/locums", "站点已收到")
		noError(t, s.county.SignIn(ctx, s.atDesk, s.a.Desk, "doctor2"))
		awaitText(ctx, t, s.atDesk, chart, card.Name)
		_, err = s.scheduler.Press(ctx, "/identity/locums", "/do/identity.end-locum", nil)
		noError(t, err)
		awaitText(ctx, t, s.scheduler, "/identity/locums", "没有代班安排")
		p, err := s.atDesk.Open(ctx, chart)
		noError(t, err)
		if strings.Contains(p.Text, card.Name) {
			t.Error("the session outlives the cover")
		}
	}
}

// secondDesk signs the second station's doctor in there.
func secondDesk(ctx context.Context, t *testing.T, s *tale) *outsider.Browser {
	t.Helper()
	desk, err := outsider.NewBrowser(string(s.b.Desk))
	noError(t, err)
	t.Cleanup(func() { desk.Close() })
	noError(t, s.county.SignIn(ctx, desk, s.b.Desk, "doctor2"))
	return desk
}
