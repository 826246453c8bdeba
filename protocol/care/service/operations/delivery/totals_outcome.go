package delivery

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
)

// outcome is what the totals keep of one document's Comparison for one receiver.
type outcome struct {
	receiver    int // its place among the page's receivers
	column      string
	setShown    string
	unsentSince time.Time      // see Comparison.unsentSince
	correction  *dueCorrection // nil if none is needed
}

type dueCorrection struct {
	kind       protocol.Kind
	set        string
	withdrawal bool
}

// outcomeBytes estimates an outcome with its texts.
const outcomeBytes = 160

type outcomesKey struct {
	record   protocol.Ref
	settings string
}

// settingsOf spells out all that outcomes take from the receivers.
func settingsOf(receivers []*receiver) (settings string) {
	for _, to := range receivers {
		settings += fmt.Sprintf("%q%q", to.name, to.classes)
	}
	return settings
}

// compareDocuments visits the outcomes of a period's documents, and returns the number of those documents.
func compareDocuments(
	l *care.Look, receivers []*receiver, from, to time.Time, visit func(protocol.Kind, *outcome),
) (n int, _ error) {
	settings := settingsOf(receivers)
	for _, class := range care.Contributions[parts.DocumentClass](l.Roster()) {
		for ref, err := range care.StoredRefs(l, care.AllOf(class.Kind).Since(from).Before(to)) {
			if err != nil {
				return n, err
			}
			outcomes, err := outcomesOf(l, &class, ref.ID, receivers, settings)
			if err != nil {
				return n, err
			}
			for i := range outcomes {
				visit(class.Kind, &outcomes[i])
			}
			n++
		}
	}
	return n, nil
}

// outcomesOf compares a document again only if something has changed that its last comparison read.
func outcomesOf(l *care.Look, class *parts.DocumentClass, id care.ID, receivers []*receiver, settings string) ([]outcome, error) {
	key := outcomesKey{protocol.Ref{Kind: class.Kind, ID: id}, settings}
	size := func(outcomes []outcome) int { return len(outcomes) * outcomeBytes }
	return care.DerivedCompact(l, key, size, func(r protocol.Reader) ([]outcome, error) {
		return compareWithAll(r, class, id, receivers)
	})
}

func compareWithAll(r protocol.Reader, class *parts.DocumentClass, id care.ID, receivers []*receiver) (out []outcome, _ error) {
	now, err := class.Current(r, id, "")
	unreadable := Incomplete(err)
	if err != nil && !unreadable {
		return nil, err
	}
	if !unreadable && now.Type == (cda.Type{}) { // a draft, or a case that gets no document
		return nil, nil
	}
	var doc *comparer
	for i, to := range receivers {
		switch {
		case to.name == care.HospitalRecords && !disclosure.Filed(class.Kind):
			continue
		case !slices.Contains(to.classes, disclosure.ClassName(class, now.Type)):
			out = append(out, outcome{receiver: i, column: notConfigured})
			continue
		case unreadable:
			out = append(out, outcome{receiver: i, column: outstanding})
			continue
		}
		if doc == nil {
			if doc, err = newComparer(r, class, now); err != nil {
				return nil, err
			}
		}
		c, err := doc.compare(string(to.name), Attempt{})
		if err != nil {
			return nil, err
		}
		out = append(out, c.outcome(i))
	}
	return out, nil
}

func (c *Comparison) outcome(receiver int) outcome {
	o := outcome{receiver: receiver, column: c.column(), setShown: c.setShown(), unsentSince: c.unsentSince()}
	if c.NeedsCorrection() {
		o.correction = &dueCorrection{kind: c.Last().About.Kind, set: c.Set, withdrawal: c.Withdrawn}
	}
	return o
}

// column counts a withdrawal as outstanding until it is acknowledged.
func (c *Comparison) column() string {
	inDoubt := c.Last() != nil && c.Last().State == care.DeliveryInDoubt
	switch {
	case c.Differs && c.Blocked != "":
		return withheldColumns[c.Blocked]
	case c.Differs || inDoubt:
		return outstanding
	case c.Withheld != "":
		return withheldColumns[c.Withheld]
	}
	return delivered
}
