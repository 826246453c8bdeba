package correction_test

import (
	"fmt"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// storeObsoleteTask stores a task as release 0.6 wrote it.
func (c *clinic) storeObsoleteTask(at *caretest.Site, id, reason string) {
	stored := `{"about":{"id":"p1","kind":"resident"},"for":"doctor","now":true,"opened":"2026-01-05T01:00:00Z",` +
		`"path":"/medicine","person":"p1","reason":%q,"site":"v01","state":"open","words":"本站程序较旧"}`
	_, err := at.Model.Do(c.t.Context(), protocol.Order{Action: "test.store"}, func(tx protocol.Tx) error {
		_, err := tx.Put(protocol.Draft{
			Ref:     protocol.Ref{Kind: care.KindTask, ID: care.ID("old-release-" + id)},
			Subject: "p1",
			Scopes:  []protocol.Scope{protocol.SiteScope("v01")},
			Value:   protocol.Value(fmt.Sprintf(stored, reason)),
		})
		return err
	})
	c.must(err)
}

func (c *clinic) expectNoOpenTask(sites ...*caretest.Site) {
	c.t.Helper()
	for _, at := range sites {
		at.Look(func(r protocol.Reader) error {
			n, err := care.Tally(r, care.TasksByFor.Where(string(care.Doctor), "open"))
			if n != 0 {
				c.t.Errorf("%s counts %d open tasks: %s", r.Site(), n, taskWords(at, care.Doctor))
			}
			return err
		})
	}
}

func TestStoredTasksForOlderStationsClose(t *testing.T) {
	for _, reason := range []string{"old-release", "old-release-7", "old-release-0.4"} {
		t.Run(reason, func(t *testing.T) {
			c := newClinic(t)
			c.station.Cut()
			c.storeObsoleteTask(c.county, "in-the-county", reason)
			c.storeObsoleteTask(c.station, "at-the-station", reason)
			shows(t, taskWords(c.county, care.Doctor), reason+":")
			c.Chores()
			c.expectNoOpenTask(c.county, c.station)

			c.station.Restore()
			c.storeObsoleteTask(c.station, "late", reason)
			c.Settle()
			c.expectNoOpenTask(c.county, c.station)
		})
	}
}
