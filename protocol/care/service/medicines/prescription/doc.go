// Package prescription is the service for a visit's orders (处方), from writing them to the medicine in the patient's hand.
//
//	draft → signed → reviewed → place chosen → handed out
//	  ↑        │        │
//	  └────────┴ returned with a reason, or changed: every signature is void
//
// A doctor writes each line; no program does. What the law forbids is refused, and what exceeds a limit needs a reason.
// A pharmacist signs the same bytes. Until it expires or is cancelled, it can be handed out once in the whole county.
// Each step is a record of its own, and where two sites disagree, the version that holds the medicine back counts.
//
// This package has the order form, signing, review, the resident's pages and the uploads. It also derives a visit's
// state (visit_state.go). The other jobs are below internal, and each imports only those above it in this list:
//
//	sig, quote, status  pure: typed doses, prices, states and their words
//	paths, forms        shared addresses, inputs and fields
//	rx                  the records, and each line's balance
//	safety              checks and alerts
//	stock               the ledger of batches
//	administration      skin tests, doses, treatments and bedside tests
//	encounter           a visit's records as one value
//	counter             checkout, hand-out and return
//	shipping            deliveries
//	paper               printing
//	appraisal           scoring a sample
//
// The templates and English words of all of them are in screens and words.
package prescription
