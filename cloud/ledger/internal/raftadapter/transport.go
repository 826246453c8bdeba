package raftadapter

import "github.com/hashicorp/raft"

// Transport is a network transport that offers no fast path for heartbeats, so
// that they pass raft's main loop like every other message. With the fast path
// a heartbeat of a higher term can change the term while the old leader's main
// loop is stamping an entry with it: two leaders then commit different entries
// at one index. Embedding the type keeps pre-vote and Close.
//
// The price: a heartbeat may wait behind a log fsync, which DefaultTimeouts
// allow for.
type Transport struct {
	*raft.NetworkTransport
	Log *LogEnd
}

// SetHeartbeatHandler does nothing: see Transport.
func (Transport) SetHeartbeatHandler(func(raft.RPC)) {}

// AppendEntriesPipeline returns a pipeline that rests while the group is idle.
func (t Transport) AppendEntriesPipeline(id raft.ServerID, at raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.NetworkTransport.AppendEntriesPipeline(id, at)
	if err != nil {
		return nil, err
	}
	return &idlePipeline{AppendPipeline: p, log: t.Log}, nil
}

var (
	_ raft.Transport   = Transport{}
	_ raft.WithPreVote = Transport{}
	_ raft.WithClose   = Transport{}
)
