package cluster

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"runtime"
	"strconv"
	"strings"
)

// ownerOnly guards the endpoints that take no login. It admits root and the node's own user, who can read the
// county's secrets anyway. Only Linux tells who owns the other end of a loopback connection.
func ownerOnly(do http.HandlerFunc) http.HandlerFunc {
	return here(func(w http.ResponseWriter, r *http.Request) {
		if uid := callerUID(r); runtime.GOOS == "linux" && uid != 0 && uid != os.Geteuid() {
			http.Error(w, "only root and the user that runs this node may do this: use sudo", http.StatusForbidden)
			return
		}
		do(w, r)
	})
}

const unknownUID = -1

func callerUID(r *http.Request) int {
	server, ok := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	client, err := netip.ParseAddrPort(r.RemoteAddr)
	if !ok || err != nil {
		return unknownUID
	}
	for range 3 { // the kernel may skip a row while other sockets close
		for _, path := range []string{"/proc/self/net/tcp", "/proc/self/net/tcp6"} {
			table, _ := os.ReadFile(path) // an unreadable table names nobody
			if uid := socketOwner(string(table), client, server.AddrPort()); uid != unknownUID {
				return uid
			}
		}
	}
	return unknownUID
}

// socketOwner looks a connection up in a table of proc_net(5). Closed sockets do not count: they are listed as root's.
func socketOwner(table string, local, remote netip.AddrPort) int {
	const established = "01"
	for row := range strings.Lines(table) {
		f := strings.Fields(row)
		if len(f) > 7 && f[3] == established && sameEndpoint(f[1], local) && sameEndpoint(f[2], remote) {
			if uid, err := strconv.Atoi(f[7]); err == nil {
				return uid
			}
		}
	}
	return unknownUID
}

// sameEndpoint compares with the table's notation: hexadecimal 32-bit words in host byte order, a colon and the port.
func sameEndpoint(field string, want netip.AddrPort) bool {
	words, ok := strings.CutSuffix(field, fmt.Sprintf(":%04X", want.Port()))
	var raw []byte
	for ; ok && len(words) >= 8; words = words[8:] {
		word, err := strconv.ParseUint(words[:8], 16, 32)
		raw, ok = binary.NativeEndian.AppendUint32(raw, uint32(word)), err == nil
	}
	addr, _ := netip.AddrFromSlice(raw)
	return ok && addr.Unmap() == want.Addr().Unmap()
}
