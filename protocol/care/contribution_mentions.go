package care

import "xiangyi/protocol"

// Mentions lists the county's records that are about a person but have no subject, so that Reader.AllAbout misses them.
// They join the person's copy and are destroyed with the person's records, in the order given.
type Mentions func(r protocol.Reader, person ID) ([]protocol.Ref, error)

func (Mentions) contribution() {}
