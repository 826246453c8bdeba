// Package interop checks the payment and SMS adapters and their simulators against independent implementations: the
// npm SDKs pinned in package.json, and openssl. Install them with
//
//	npm ci --ignore-scripts --prefix cmd/internal/interop
//
// The tests skip without them and under -short, unless REQUIRE_PEERS=1. Every SDK is pointed at loopback.
//
// It also holds the manifests and drivers of the peers of "make interop" and "make bench BENCH=peers".
package interop
