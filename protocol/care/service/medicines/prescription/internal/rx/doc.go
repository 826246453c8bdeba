// Package rx has a prescription's records and what follows from them: its review, the right to dispense, hand-outs,
// doses, skin test holds and each line's balance. It declares no action or page. Start at Case in review.go.
package rx
