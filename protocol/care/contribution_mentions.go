package care

import "xiangyi/protocol"

// Mentions lists the county's records that are about a person but have no subject, so that Reader.AllAbout misses them.
// They join the person's copy and are destroyed with the person's records, in the order given.
type Mentions func(r protocol.Reader, person ID) ([]protocol.Ref, error)

func (Mentions) IsContribution() {}

// ErasedView tells a host, for an AboutPerson, the time.Time of that person's latest account closure, granted erasure
// or destruction. The host then deletes what it keeps about them outside the records, such as drafts.
const ErasedView protocol.ActionName = "privacy.erased"
