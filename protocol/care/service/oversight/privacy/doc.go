// Package privacy is what people can ask about their data, and what the county must be
// able to answer: which data it holds and why, who else gets some, what was asked and
// answered in time, how long the law has things kept, and what was destroyed. It reads
// the data ledger and the kinds of the whole roster, and knows no other service.
package privacy
