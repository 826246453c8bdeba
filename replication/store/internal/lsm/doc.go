// Package lsm finds damage in Badger's files, which Badger itself takes for the end of the data: its iterators, point
// reads and compactions skip a block that fails its checksum and report nothing.
//
//	check            the check of a closed directory, before Badger opens it
//	table*, memlog   the file formats, and what can be saved of a damaged file
//	encryption       the one data key of an encrypted directory, and its registry
//	loss             the key ranges whose content is unknown
//	guard            the checks while Badger runs
//	compaction*      the checks before and after a compaction commits, and the rest of idle compactors
//	tombstones       keeps a compaction from bringing deleted rows back
//	read*            point reads and iterators that verify what they use of a table
//	badger_fields    their access to Badger's memtables and lists of tables
//
// The formats are those of Badger v4. The tests write them with Badger, so an upgrade that changes one fails here.
package lsm

// ErrDamaged means that a file does not hold what was written to it.
var ErrDamaged error = damagedError{}

type damagedError struct{}

func (damagedError) Error() string { return "storage is damaged" }

// Damaged lets packages that cannot import the store recognise the error.
func (damagedError) Damaged() bool { return true }
