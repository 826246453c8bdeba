// Package stations is the service of who may be a station: which machine speaks for
// which site, the one-time codes by which a new one comes in, and how one is replaced,
// shut out or closed. Operators decide; the county's doors obey (Judge). It knows no
// line and no certificate but its fingerprint and its end.
package stations
