// Package browsertest holds the browser tests of services whose other tests need few services. A browser test links
// the whole roster, and here they share one link. A service names its tests in testdata/coverage.json, so that the gate
// runs them when it changes.
package browsertest
