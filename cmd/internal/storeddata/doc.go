// Package storeddata keeps the data that each release wrote, and tests that today's programs open it whole.
//
// A fixture is an archive in testdata, with a manifest beside it. The archive holds a county node's data directory, its
// backups and recovery kit, a station with unsent Changes, and their configuration files. Its keys protect nothing, and
// its people are fictional. See docs/development/migrations.md.
package storeddata
