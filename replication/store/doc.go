// Package store keeps records and their journal on Badger. It interprets a kind's KindSpec and nothing else of a
// record, and does no networking. DESIGN.md has the guarantees, row formats and recovery steps.
//
// Core is the layer that station and county share. One transaction stores a Change whole or not at all.
//
//	core, batch, snapshot, scan      transactions and reads
//	run, tx, overlay, read_set       running an action to produce a Change
//	validate, apply*, kind_specs     storing a Change
//	row_*, engine*, cache_*          row formats, Badger and its in-memory twin, read caches
//	health, internal/lsm             detection of damaged files, and what is reported about them
//	checks, index_check*             background and complete checks of tables and index rows
//	index*, feed*                    secondary indexes and the ordered feed
//	encryption, key_*, retention     encryption at rest, key rotation, lawful destruction
//
// DB is the station's protocol.Store on top of Core.
//
//	db, commit*, receipts            group commit, and how far each Change has travelled
//	journal*, witness, recover       the hash chain, and detection of a lost tail
//	downlink*, scope_*               what the station follows and receives
//	fork*, restore_*                 recovery from a cloned station or a restored county
//	repair*                          replacing a damaged store, and saving its unsent Changes
//	datadir_owner, free_space        guards on the data directory
//	internal/disk                    free-space thresholds, ballast and sync calls
package store
