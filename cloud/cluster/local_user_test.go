package cluster

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"runtime"
	"testing"
)

func TestOwnerOnlyIdentifiesTheCallingUser(t *testing.T) {
	const table = `0: 0100007F:1F9B 0100007F:C000 01 0:0 0:0 0 999 0 1
1: 0100007F:C000 0100007F:1F9B 01 0:0 0:0 0 1000 0 2
2: 0100007F:C001 0100007F:1F9B 05 0:0 0:0 0 0 0 0
3: 0000000000000000FFFF00000100007F:C002 0000000000000000FFFF00000100007F:1F9B 01 0:0 0:0 0 1002 0 3`
	server := netip.MustParseAddrPort("127.0.0.1:8091")
	for port, want := range map[uint16]int{0xC000: 1000, 0xC001: unknownUID, 0xC002: 1002, 0xC003: unknownUID} {
		if got := socketOwner(table, netip.AddrPortFrom(server.Addr(), port), server); got != want {
			t.Errorf("port %X belongs to %d, want %d", port, got, want)
		}
	}
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/backup", nil)
	r.RemoteAddr = "127.0.0.1:49152"
	ownerOnly(func(http.ResponseWriter, *http.Request) {})(w, r)
	if runtime.GOOS == "linux" && w.Code != http.StatusForbidden {
		t.Errorf("an unidentified local user gets %d", w.Code)
	}
}
