// Package testcluster is a county for load and fault tests: nodes of the shipped program without any simulator, and light
// stations that keep a journal in memory, send real frames and check each receipt's signature. Processes, ports and
// certificates are those of package county.
package testcluster
