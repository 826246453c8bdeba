// Package ledger is the county's replicated store. It implements protocol.Store on a raft group whose state machine is
// the Core of replication/store.
//
// It orders frames and checks high-water marks, dependencies and custody. It does not interpret records, and no
// clinical code runs in it. DESIGN.md has the guarantees, formats and recovery steps.
//
// Files, by job:
//
//	ledger, options, status, store  opening a node; the protocol.Store methods
//	submit*, propose, command*      from a station's frame or a county action to a log entry
//	fsm*, decoder                   the state machine and its rows
//	quarantine*, repair, journal_*  Changes that cannot be applied; lost or disowned journal tails
//	raft, transport*, leader, hlc   consensus, its connections, and the leader's duties
//	log_retention                   how much of the raft log is kept
//	membership, rejoin, failover    adding, replacing and losing nodes
//	datadir*, snapshot_*            the data directory and state transfer
//	backup*, restore*               backups, and recovery of a whole county
//	county_incarnation              positions that do not repeat after a return to an older disk image
//	proof_*, audit*, *check*        the Merkle log and integrity checks
//	key_*, format_level             key rotation and erasure; rolling upgrades
//	simulation_*, offline_access    the state machine without raft, for the simulator and benchmarks
//	internal/dump                   the stream format of snapshots and backups
//	internal/raftadapter            wrappers around raft's logger, log store and transport
package ledger
