// Package connect takes what happened in the county to the systems of others,
// and keeps what they said of it. A Connector knows one far side; the Loop
// knows patience: it runs on the leader only, follows the feed from where it
// stopped, writes down that it is about to send before it sends, and asks
// before it repeats. One item that a far side refuses is parked where a person
// sees it, and nothing behind it waits.
//
// What may go wrong at which moment, and what follows:
//
//	its contract or assessment ended    the same as the next; the pages say why, and it goes on with the renewal
//	the disclosure rule says no         withheld, and listed with the reason; it leaves when the resident consents
//	the far side cannot be reached      all items wait, longer each time; the console shows the backlog
//	after "sent", before sending        the next leader asks; never heard of, so it is sent
//	the answer is lost                  asked; if it acted, its answer is taken and nothing is sent
//	it answers "not now"                this patient's items wait, in order; the others go on
//	it keeps failing on one item        parked or in doubt, once it has answered others or its responses are unreadable
//	it refuses                          parked, with its reason, until a person lets it be tried again
//	it cannot be asked                  in doubt, until a person says so
//	our own record makes no message     parked after a few tries
//	the county is back from a backup    only urgent items leave until the operator resumes; what the lost one may
//	                                    have sent is asked about first
//	before the receipt is written       asked, acted upon and written again: both do nothing twice
//	in the middle of a batch            the next leader asks about each of its items that has no receipt; see Batching
package connect
