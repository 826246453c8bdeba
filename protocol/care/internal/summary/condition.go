package summary

import (
	"regexp"
	"slices"
	"time"

	"xiangyi/protocol/clinical/diagnosis"
)

// acuteDays is how long a diagnosis that is known to be self-limiting stays on the problem list.
const acuteDays = 90

var contactCodes = regexp.MustCompile(`^(Z(0[0-2]|71|76)[^,]*,?)+$`)

// ContactOnly reports whether ICD-10 codes give only a reason for a visit: examination, counselling or a refill.
func ContactOnly(codes string) bool { return contactCodes.MatchString(codes) }

// addCondition keeps a condition active while any current statement asserts it.
func (s *Summary) addCondition(e Entry) {
	holding := e.Holding()
	if len(holding) == 0 {
		// One note's mistake does not erase that another note's diagnosis was true.
		e.Statement = *prefer(e.Current, func(c *Statement) bool { return c.Status == Resolved })[0]
		s.Ended = append(s.Ended, e)
		return
	}
	diagnosed := prefer(prefer(prefer(holding, filed), unprotected), func(c *Statement) bool { return !c.History })
	e.Statement = *prefer(prefer(diagnosed, confirmed), func(c *Statement) bool { return c.Status == Active })[0]
	s.Conditions = append(s.Conditions, e)
}

// ICD is a condition's code: the doctor's or, for a listed name without one, that of the list.
func (s *Statement) ICD() string {
	if s.Code == "" && s.Key != s.Name {
		return s.Key
	}
	return s.Code
}

func (s *Statement) course() diagnosis.Course {
	return diagnosis.CourseOf(diagnosis.Entry{Code: s.ICD(), Name: s.Name})
}

// Problems is the problem list: the chronic conditions, then the other diagnoses that may still last.
func (s *Summary) Problems() (chronic, other []Entry) {
	for _, e := range s.Conditions {
		lasting := filter(e.Holding(), func(c *Statement) bool {
			over := c.course() == diagnosis.Acute && c.At.AddDate(0, 0, acuteDays).Format(time.DateOnly) <= s.Today
			return !over && !c.History
		})
		switch {
		case e.Name == "" || ContactOnly(e.Code):
		case e.course() == diagnosis.Chronic:
			chronic = append(chronic, e)
		case len(lasting) > 0:
			e.Statement = *prefer(lasting, unprotected)[0]
			other = append(other, e)
		}
	}
	return chronic, other
}

// ConditionHistory lists, newest first, every wording of the conditions that the patient has or had. Checks need them
// all, since a wording can say more than its code. Those of a resolved condition have the status Resolved.
func (s *Summary) ConditionHistory() (out []*Statement) {
	for _, e := range slices.Concat(s.Conditions, s.Ended) {
		if e.Fact != Condition {
			continue
		}
		out = append(out, e.Holding()...)
		for _, decision := range e.Current {
			out = append(out, e.upheldBy(decision)...)
		}
	}
	slices.SortFunc(out, newestFirst)
	return out
}

// upheldBy lists the statements that a decision replaced without denying them, with the decision's status.
func (e *Entry) upheldBy(decision *Statement) (out []*Statement) {
	if !decision.Holds() && decision.Status != Resolved {
		return nil
	}
	reached := []*Statement{decision}
	for i := 0; i < len(reached); i++ {
		if len(reached[i].Replaces) == 0 {
			continue
		}
		for _, s := range e.earlier {
			if slices.Contains(reached[i].Replaces, s.ID) && !slices.Contains(reached, s) {
				reached = append(reached, s)
			}
		}
	}
	for _, s := range filter(reached[1:], (*Statement).Holds) {
		upheld := *s
		upheld.Status = decision.Status
		out = append(out, &upheld)
	}
	if len(out) == 0 && decision.Status == Resolved {
		out = append(out, decision)
	}
	return out
}
