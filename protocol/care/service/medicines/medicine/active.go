package medicine

import (
	"bytes"
	"errors"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// activeRules is the rule set that a site applies.
type activeRules struct {
	RuleSet
	stored   protocol.Value
	compiled *aid
	unusable int
}

// lastActive saves compiling the rules for each check. It is keyed by content, so sites in one process can share it.
var lastActive atomic.Pointer[activeRules]

func active(r protocol.Reader) (*activeRules, error) {
	rec, err := r.Get(ruleSetRef)
	if errors.Is(err, protocol.ErrNotFound) {
		return &activeRules{compiled: tables()}, nil
	}
	if err != nil {
		return nil, err
	}
	if last := lastActive.Load(); last != nil && bytes.Equal(last.stored, rec.Head().Value) {
		return last, nil
	}
	a := &activeRules{stored: bytes.Clone(rec.Head().Value)}
	if err := protocol.Decode(a.stored, &a.RuleSet); err != nil {
		return nil, err
	}
	a.compiled, a.unusable = a.compile()
	if a.Builtin != builtinDigest() { // the county's approver has not seen these built-in exceptions
		a.compiled = &aid{reference: a.compiled.reference, rules: a.compiled.rules}
	}
	lastActive.Store(a)
	return a, nil
}

// Judge is chart.CheckMedicines, under the rules that the county approved or else the built-in ones.
func Judge(r protocol.Reader, c chart.Course) ([]chart.Finding, error) {
	a, err := active(r)
	if err != nil {
		return nil, err
	}
	found, err := check(r, a.compiled, c)
	if a.unusable > 0 {
		found = append(found, chart.Finding{
			Code: "rules-unchecked", Grade: chart.GradeInfo, Unchecked: true, Words: unusableWords, Args: []any{a.unusable},
		})
	}
	return found, err
}

const unusableWords = "本县规则中有 %d 条在本机的程序版本上不能使用，未核对"

// ruleSetStatus is chart.RuleSetStatus.
func ruleSetStatus(r protocol.Reader) ([]care.Sentence, error) {
	a, err := active(r)
	if err != nil {
		return nil, err
	}
	return a.status(), nil
}

func (s *RuleSet) status() []care.Sentence {
	if s.Version == 0 {
		return []care.Sentence{{Words: "用药规则为程序内置，未经临床医师或药师审定。"}}
	}
	words := "用药规则第 %d 版，由药师 %s 于 %s 批准。"
	if s.Role != care.Pharmacist {
		words = "用药规则第 %d 版，由医师 %s 于 %s 批准。"
	}
	out := []care.Sentence{{Words: words, Args: []any{s.Version, s.Approver, s.At.In(care.Zone).Format(time.DateOnly)}}}
	if s.Builtin != builtinDigest() {
		out = append(out, care.Sentence{Words: "本机程序的内置规则与批准时不同，不同之处未经临床审定。"})
	}
	return out
}
