// Package bulkimport is the service of lists that people bring from a spreadsheet: organisations,
// staff, residents, charges, medicines. It says what the columns are; each row becomes one action of the service that
// owns the record, so that nothing comes in by a list that could not come in by hand.
//
// Reading the file, the rehearsal and the run are the host's (protocol/host/bulkimport).
package bulkimport
