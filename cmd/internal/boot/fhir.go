package boot

import (
	"net"
	"net/url"
)

// FHIRWarning is empty unless an https address would be answered in plain HTTP, as every connection from loopback is.
// That is no error, since a TLS proxy on the same machine needs it.
func FHIRWarning(listen, address string) string {
	origin, err := url.Parse(address)
	if err != nil || origin.Scheme != "https" {
		return ""
	}
	host, _, _ := net.SplitHostPort(listen) // the node refuses a malformed one
	if !isLoopback(host) && !isLoopback(origin.Hostname()) {
		return ""
	}
	return "fhir.address is https, but connections from this machine are answered in plain HTTP: " +
		"put a TLS proxy in front, or use an http:// address for a trial on this machine"
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }
