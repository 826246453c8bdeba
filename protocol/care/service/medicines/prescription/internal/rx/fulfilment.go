package rx

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Fulfilment is a prescription with what has become of its lines, as of the day on which it was read.
type Fulfilment struct {
	*Case
	Balance *Balance
	Holds   []Hold

	// Remainder is the pieces of each line that are still to be handed out: the later days of a course, what the
	// policy held back until the review, and what was out of stock. It is nil if there are none. Only the visit's own
	// station hands them out, which keeps the right after using it.
	Remainder []int
}

// ReadFulfilment reads a prescription's holds, hand-outs, returns and doses.
func ReadFulfilment(r protocol.Reader, c *Case) (Fulfilment, error) {
	f, err := ReadSupply(r, c)
	if err != nil {
		return f, err
	}
	err = f.addRemainder(r)
	return f, err
}

// ReadSupply is ReadFulfilment without the Remainder, and so the same on any day.
func ReadSupply(r protocol.Reader, c *Case) (f Fulfilment, err error) {
	f.Case = c
	if f.Balance, err = CaseBalance(r, c); err != nil {
		return f, err
	}
	f.Holds, err = f.Balance.readHolds(r, c)
	return f, err
}

func (f *Fulfilment) addRemainder(r protocol.Reader) error {
	if f.Remainder = f.remainderOn(care.Midnight(r)); f.Remainder == nil {
		return nil
	}
	ending, err := care.PatientEnding(r, f.Person, nil)
	if ending.Cause != "" {
		f.Remainder = nil
	}
	return err
}
