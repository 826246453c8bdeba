package rx

import (
	"cmp"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
)

// precedence ranks the reviews of one revision. Nobody signs a revision twice, so a return of it is final.
var precedence = map[medicationrequest.State]int{medicationrequest.Second: 1, medicationrequest.Sent: 2, medicationrequest.Good: 3, medicationrequest.Returned: 4}

// loadReview reads the review that counts. It needs c.Offline.
func loadReview(r protocol.Reader, c *Case) error {
	c.Review = medicationrequest.Review{}
	rec, err := r.Get(medicationrequest.ReviewKind.Ref(c.ID))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := rec.Head().Decode(&c.Review); err != nil {
		return err
	}
	if signedBeforeMerge(c) { // no pharmacist can review that revision, so the prescriber signs again
		c.Review = medicationrequest.Review{}
		return nil
	}
	forked := c.Review.Crossed || rec.Conflicted() || len(rec.Head().Parents) > 1
	// A hand-out before review writes no Review, so an edit crosses it without a fork.
	issued := IssuedOffline(&c.Offline) && c.Offline.Revision != ""
	edited := issued && (c.Review.State == medicationrequest.Draft || c.Review.Revision != c.Offline.Revision)
	if forked || edited {
		_, err = SettleReview(r, c)
	}
	return err
}

// signedBeforeMerge reports that two sites moved the prescription with its visit, and that the copy of one of them
// awaits review although the two have since been merged.
func signedBeforeMerge(c *Case) bool {
	movedTwice := c.Offline.Moved && c.Offline.Revision == ""
	awaitsReview := c.Review.State == medicationrequest.Sent || c.Review.State == medicationrequest.Second
	return movedTwice && awaitsReview && c.Review.Revision != c.Rec.Head().String()
}

// MergeReviews lets the county's resolver store what every reader derives, so that nobody has to decide.
func MergeReviews(r protocol.Reader, rec *protocol.Record) (protocol.Value, error) {
	c, err := Read(r, rec.Ref.ID)
	if err != nil {
		return nil, err
	}
	return protocol.Encode(&c.Review)
}

// Dispensing is a prescription's first hand-out under one approval, or before review.
type Dispensing struct {
	medicationdispense.Handout
	Revision string // of the prescription
}

// SettleReview derives c.Review from all that any site has signed or decided, in whatever order it arrived. Only one
// revision counts: that of the first hand-out that it lists, or else the current one.
func SettleReview(r protocol.Reader, c *Case) ([]Dispensing, error) {
	history, err := r.History(medicationrequest.ReviewKind.Ref(c.ID))
	if err != nil {
		return nil, err
	}
	reviews := make([]medicationrequest.Review, len(history))
	for i := range history {
		if err := history[i].Decode(&reviews[i]); err != nil {
			return nil, err
		}
	}
	given, err := dispensings(r, c, reviews)
	if err != nil {
		return nil, err
	}
	var counts Dispensing
	if len(given) > 0 {
		counts = given[0]
	} else if !c.Rec.Conflicted() {
		counts.Revision = c.Rec.Head().String()
	}
	best := c.Review
	best.State, best.Code, best.Reviewer, best.Alerts = medicationrequest.Draft, "", "", nil
	for _, v := range reviews {
		signedAgain := v.State == best.State && v.Again.After(best.Again)
		if v.Revision == counts.Revision && (precedence[v.State] > precedence[best.State] || signedAgain) {
			best = v
		}
	}
	best.Code, best.Crossed = cmp.Or(counts.Code, best.Code), true
	c.Review = best
	return given, nil
}

// dispensings lists the hand-outs that stand: one before review first, and then by time.
func dispensings(r protocol.Reader, c *Case, reviews []medicationrequest.Review) (out []Dispensing, _ error) {
	q := medicationdispense.HandoutsByPerson.For(c.Person)
	found, err := care.All(care.Unmasked(r), medicationdispense.HandoutKind, q)
	if _, unreadable := protocol.AsRefusal(err); err != nil && !unreadable {
		return nil, err
	}
	if IssuedOffline(&c.Offline) {
		out = append(out, Dispensing{Revision: c.Offline.Revision})
	}
	for _, f := range found {
		h := f.Value
		approval := slices.IndexFunc(reviews, func(v medicationrequest.Review) bool { return v.State == medicationrequest.Good && v.Code == h.Code })
		if IssuedOffline(&c.Offline) && f.Ref.ID == c.Offline.Handout {
			out[0].Handout = h
		} else if approval >= 0 && h.First == "" && h.Back.IsZero() {
			out = append(out, Dispensing{h, reviews[approval].Revision})
		}
	}
	return out, nil
}

// FirstWritten is the revision in which a site signed or decided so, before any merge repeated it.
func FirstWritten(r protocol.Reader, id care.ID, review *medicationrequest.Review) (*protocol.Head, error) {
	history, err := r.History(medicationrequest.ReviewKind.Ref(id))
	for i := range history {
		var v medicationrequest.Review
		if err := history[i].Decode(&v); err != nil {
			return nil, err
		}
		if v.State == review.State && v.Revision == review.Revision {
			return &history[i], nil
		}
	}
	return nil, cmp.Or(err, protocol.ErrNotFound)
}
