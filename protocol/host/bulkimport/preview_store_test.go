package bulkimport

import (
	"crypto/rand"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
)

func mustPut(t *testing.T, p *previews[[]byte], user care.ID, bytes int) string {
	t.Helper()
	token, err := p.put(user, make([]byte, bytes))
	if err != nil {
		t.Fatal(err)
	}
	return token
}

func TestOnlyAUsersOwnPreviewsDisplaceOne(t *testing.T) {
	p := newPreviews[[]byte](rand.Reader)
	mine, theirFirst := mustPut(t, p, "pharmacist", 100), mustPut(t, p, "doctor", 100)
	for range 10 {
		mustPut(t, p, "doctor", 20<<20)
	}
	if _, ok := p.get("doctor", theirFirst); ok {
		t.Error("one user holds more than their share")
	}
	mustPut(t, p, "nurse", 20<<20)
	_, err := p.put("operator", make([]byte, 20<<20))
	if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != "uploads-busy" {
		t.Errorf("beyond the host's bound: %v", err)
	}
	if _, ok := p.get("pharmacist", mine); !ok {
		t.Error("colleagues' previews discarded mine")
	}
	if _, ok := p.get("doctor", mine); ok {
		t.Error("a colleague can confirm my preview")
	}
}

func TestPreviewsGiveTheirRoomBackWhenUsedOrOld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPreviews[[]byte](rand.Reader)
		p.shrink("doctor", mustPut(t, p, "doctor", 40<<20), nil)
		token := mustPut(t, p, "nurse", 40<<20)
		time.Sleep(previewAge + time.Minute)
		if _, ok := p.get("nurse", token); ok {
			t.Error("the preview outlived its age")
		}
		mustPut(t, p, "operator", 40<<20)
		time.Sleep(2 * previewAge)
	})
}

func TestImportedRowsAreReleased(t *testing.T) {
	l, imported := list{}, map[int]bool{}
	for line := range 1000 {
		l.rows = append(l.rows, row{Row: table.Row{Line: line}, request: care.Request{Input: make([]byte, 500)}})
		imported[line] = line != 7
	}
	l.release(imported, bulkimport.Outcome{Good: 999})
	if bytes := cache.SizeOf(0, l); len(l.rows) != 1 || l.rows[0].Line != 7 || bytes > 4000 {
		t.Errorf("%d rows and %d bytes are left", len(l.rows), bytes)
	}
}
