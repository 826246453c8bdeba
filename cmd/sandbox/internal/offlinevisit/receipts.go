package offlinevisit

import (
	"context"
	"encoding/json"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/internal/province"
)

// Refresh asks each side about the records that it has not confirmed yet. A side that does not answer confirms nothing.
// The desk is asked only while the uplink is up, since every read of a record is audited. The portal is that of the
// leader, if there is one, so that a new leader has to show the records again.
func (t *Tracker) Refresh(ctx context.Context, uplink bool, leader *county.Node) {
	v := t.Latest()
	for i, r := range v.Records {
		if uplink && !r.Receipt {
			r.Receipt = t.deskShowsReceipt(ctx, r)
		}
		if r.Delivered == nil {
			r.Delivered = t.delivered(ctx, v, r)
		}
		leftVillage := r.Receipt || r.Delivered != nil
		newLeader := leader != nil && leader.ID != r.ReadFrom
		if leftVillage && newLeader && t.portalShows(ctx, leader.Portal, r) {
			r.ReadFrom = leader.ID
		}
		t.update(func(latest *Visit) {
			if latest.Number == v.Number {
				latest.Records[i] = r
			}
		})
	}
}

func (t *Tracker) deskShowsReceipt(ctx context.Context, r Record) bool {
	page, err := t.desk.open(ctx, t.plan.Stations[0].Desk, r.Path)
	if err != nil {
		return false
	}
	return page.Status == http.StatusOK && page.Says("已收到") // the template ui/way
}

// portalShows opens the record as the county doctor, who states a reason if the patient is not theirs.
func (t *Tracker) portalShows(ctx context.Context, portal county.Address, r Record) bool {
	page, err := t.portal.open(ctx, portal, r.Path)
	if err != nil {
		return false
	}
	if page.Status == http.StatusOK {
		return page.URL.Path == r.Path
	}
	if links := page.LinksTo("/privacy/tie/"); len(links) > 0 {
		// The next refresh shows whether this worked.
		_, _ = t.portal.submit(ctx, portal, links[0].Href, "/do/privacy.tie", map[string]string{"why": "村医请我看血压"})
	}
	return false
}

// delivered finds a record among what the province has accepted.
func (t *Tracker) delivered(ctx context.Context, v Visit, r Record) *province.Message {
	status, err := formclient.Ask[province.Status](ctx, string(t.plan.Province), province.StatusPath)
	if err != nil {
		return nil
	}
	messages, matches := status.Observations, func(m province.Message) bool { return v.isReading(m, r.Saved) }
	if r.Kind == Note {
		number := `extension="` + path.Base(r.Path) + `"` // the outpatient number
		messages, matches = status.Documents, func(m province.Message) bool { return strings.Contains(m.Body, number) }
	}
	if i := slices.IndexFunc(messages, matches); i >= 0 {
		return &messages[i]
	}
	return nil
}

// isReading compares the time and both pressures, because the regulator sees only pseudonymous IDs.
func (v Visit) isReading(m province.Message, saved time.Time) bool {
	var o struct {
		EffectiveDateTime time.Time
		Component         []struct {
			ValueQuantity struct{ Value float64 }
		}
	}
	if err := json.Unmarshal([]byte(m.Body), &o); err != nil {
		return false
	}
	if o.EffectiveDateTime.Before(v.Began.Truncate(time.Second)) || o.EffectiveDateTime.After(saved) {
		return false
	}
	var values []float64
	for _, c := range o.Component {
		values = append(values, c.ValueQuantity.Value)
	}
	return slices.Equal(values, []float64{float64(v.Systolic), float64(v.Diastolic)})
}
