package payment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// maxCandidates bounds the codes that are kept for an entry that many fit.
const maxCandidates = 5

// evidence is why a row's code is offered for an entry. Only the strongest counts.
type evidence int

const (
	byDoubtfulMatch evidence = iota + 1
	byMatch                  // name, or approval number and pack size
	byStatement              // the row names the entry's own code, or its old national one
)

// finding is a row that bears on an entry.
type finding struct {
	ListPlace
	code, why, detail string
}

func (r *listRow) finding(why, detail string) *finding {
	return &finding{r.ListPlace, r.code, why, detail}
}

// candidates are the distinct codes with the strongest evidence.
type candidates struct {
	evidence evidence
	found    []*finding
}

func (c *candidates) offer(e evidence, f *finding) {
	if e > c.evidence {
		c.evidence, c.found = e, nil
	}
	if e == c.evidence && len(c.found) < maxCandidates && !c.has(f.code) {
		c.found = append(c.found, f)
	}
}

func (c *candidates) has(code string) bool {
	return slices.ContainsFunc(c.found, func(f *finding) bool { return f.code == code })
}

func (c *candidates) codes() string {
	var codes []string
	for _, f := range c.found {
		codes = append(codes, f.code)
	}
	return strings.Join(codes, " ")
}

// entryMatch gathers what a list says about one entry.
type entryMatch struct {
	CodeEntry
	candidates
	excluded *finding // a row that would fit, but for its state or institution

	// About the entry's present code.
	inForce, confirmed        bool
	ended, ending, mismatched *finding
}

func (e *entryMatch) change(f *finding) CodeChange {
	return CodeChange{CodeEntry: e.CodeEntry, ListPlace: f.ListPlace, Why: f.why, Detail: f.detail}
}

// entryMatcher matches rows to medicines, services, staff and institutions. It keeps nothing of other rows but the
// codes that they stop.
type entryMatcher struct {
	all                  []*entryMatch
	byOwn, byKey, byCode map[string][]*entryMatch
	stopped              map[string]bool
}

func newEntryMatcher(entries []CodeEntry) *entryMatcher {
	type index = map[string][]*entryMatch
	m := &entryMatcher{byOwn: index{}, byKey: index{}, byCode: index{}, stopped: map[string]bool{}}
	for _, entry := range entries {
		if entry.Type == CodeLot || entry.Type == CodeDiagnosis {
			continue
		}
		e := &entryMatch{CodeEntry: entry}
		m.all = append(m.all, e)
		m.byOwn[fold(e.Own)] = append(m.byOwn[fold(e.Own)], e)
		m.byKey[fold(e.Match)] = append(m.byKey[fold(e.Match)], e)
		m.byCode[e.Code] = append(m.byCode[e.Code], e)
	}
	for _, x := range []index{m.byOwn, m.byKey, m.byCode} {
		delete(x, "")
	}
	return m
}

func (r *listRow) mayBe(t CodeType) bool {
	return r.codeType == t || r.codeType == "" && (t == CodeMedicine || t == CodeService)
}

func (m *entryMatcher) add(r *listRow) {
	if r.state == rowStopped {
		m.stopped[r.code] = true
	}
	for _, e := range m.byCode[r.code] {
		e.noteRowOfCode(r)
	}
	if r.oldCode != r.code && r.state == rowActive {
		for _, e := range m.byCode[r.oldCode] {
			why, detail := e.mismatch(r)
			e.offer(byStatement, r.finding(cmp.Or(why, r.doubt), detail))
		}
	}
	stated := false
	for _, e := range m.byOwn[fold(r.own)] {
		if r.mayBe(e.Type) {
			stated = true
			e.consider(r, byStatement, r.finding(r.doubt, ""))
		}
	}
	if stated {
		return
	}
	for _, e := range slices.Concat(m.byKey[fold(r.approval)], m.byKey[fold(r.Listed)]) {
		if r.mayBe(e.Type) {
			e.match(r)
		}
	}
}

func (e *entryMatch) noteRowOfCode(r *listRow) {
	switch {
	case r.isOver():
		e.ended = r.finding("目录已停用原编码", r.end)
	case r.state == rowEnding:
		e.ending = r.finding("目录将停用原编码，到期后请再导入一次", r.end)
	case r.state == rowActive:
		e.inForce = true
	}
	why, detail := e.mismatch(r)
	if why == "" || fold(r.own) == fold(e.Own) {
		e.confirmed = true
	} else {
		e.mismatched = r.finding(why, detail)
	}
}

// mismatch says how a row describes something other than the entry.
func (e *entryMatch) mismatch(r *listRow) (why, detail string) {
	switch {
	case e.byApproval() && r.approval != "" && e.Match != "" && fold(r.approval) != fold(e.Match):
		return "目录里的批准文号不同", r.approval
	case e.byApproval() && r.pack > 0 && r.pack != float64(e.Pack):
		return "目录里的包装数量不同", fmt.Sprint(r.pack)
	case !e.byApproval() && r.Listed != "" && fold(r.Listed) != fold(e.Match):
		return "目录里的名称不同", ""
	case e.Type == CodeStaff && e.workplace(r) == elsewhere:
		return "目录里的执业机构不同", cmp.Or(r.institution, r.institutionCode)
	}
	return "", ""
}

func (e *CodeEntry) byApproval() bool { return e.Type == CodeMedicine && e.Pack > 0 }

// workplaceMatch compares a row's institution with a member of staff's.
type workplaceMatch int

const (
	unstated workplaceMatch = iota
	elsewhere
	similarName
	sameWorkplace
)

func (e *entryMatch) workplace(r *listRow) workplaceMatch {
	name, code, best := fold(r.institution), r.institutionCode, unstated
	for _, place := range e.Workplaces {
		own := fold(place.Name)
		switch {
		case code != "" && code == place.Code:
			return sameWorkplace
		case code != "" && place.Code != "":
			best = max(best, elsewhere)
		case name == "" || own == "":
		case name == own:
			return sameWorkplace
		case strings.Contains(name, own), strings.Contains(own, name):
			best = max(best, similarName)
		default:
			best = max(best, elsewhere)
		}
	}
	return best
}

// match weighs a row that has the entry's name or approval number.
func (e *entryMatch) match(r *listRow) {
	isHerb := e.Type == CodeMedicine && !e.byApproval()
	if e.byApproval() && fold(r.approval) != fold(e.Match) {
		return
	}
	if isHerb && typeOfCode(r.code) != "" && r.code[0] != 'T' { // a patent medicine of the same name
		return
	}
	if why, detail := e.mismatch(r); why != "" {
		e.excluded = r.finding(why, detail)
		return
	}
	f := r.finding(r.doubt, "")
	switch {
	case isHerb && isGranuleCode(r.code) && !strings.Contains(e.Name, granules):
		f.why = "这是配方颗粒的编码，本地的名称像是饮片"
	case e.byApproval() && r.pack <= 0:
		f.why = "只有批准文号相同，无法核对包装数量"
	case e.Type == CodeStaff && e.workplace(r) == unstated:
		f.why = "只有姓名相同，无法核对执业机构"
	case e.Type == CodeStaff && e.workplace(r) == similarName:
		f.why, f.detail = "执业机构的名称相近，但不相同", r.institution
	}
	if f.why != "" {
		e.consider(r, byDoubtfulMatch, f)
		return
	}
	e.consider(r, byMatch, f)
}

func (e *entryMatch) consider(r *listRow, strength evidence, f *finding) {
	switch r.state {
	case rowActive:
		e.offer(strength, f)
	case rowPending:
		e.excluded = r.finding("目录里的编码尚未生效，生效后请再导入一次", r.code)
	default:
		e.excluded = r.finding("目录里的编码已停用或即将停用", r.code)
	}
}

// objection is the row that ends or contradicts the entry's present code, or nil.
func (m *entryMatcher) objection(e *entryMatch) *finding {
	switch {
	case e.ended != nil && !e.inForce:
		return e.ended
	case e.ended != nil && m.stopped[e.Code]:
		return &finding{ListPlace: e.ended.ListPlace, why: stoppedAndActive}
	case !e.confirmed:
		return e.mismatched
	}
	return nil
}

const stoppedAndActive = "这个编码在目录里既有效又停用"

func (m *entryMatcher) report(p *CodePreview) {
	claimants := map[string]int{} // entries that a code is matched to
	for _, e := range m.all {
		for _, f := range e.found {
			claimants[f.code]++
		}
	}
	for _, e := range m.all {
		objection := m.objection(e)
		isRestated := e.evidence == byStatement && !e.has(e.Code)
		if objection == nil && e.confirmed && e.inForce && !isRestated {
			if p.Unchanged++; e.ending != nil {
				p.Notices = append(p.Notices, e.change(e.ending))
			}
			continue
		}
		e.found = slices.DeleteFunc(e.found, func(f *finding) bool { return f.code == e.Code })
		switch {
		case len(e.found) == 1 && (claimants[e.found[0].code] == 1 || e.evidence == byStatement || e.mayShareCode()):
			m.propose(p, e, objection)
		case objection != nil:
			p.Conflicts = append(p.Conflicts, e.change(objection))
		case len(e.found) > 0:
			p.Ambiguous = append(p.Ambiguous, e.change(e.ambiguity()))
		case e.ending != nil:
			p.Notices = append(p.Notices, e.change(e.ending))
		case e.excluded != nil && e.Code == "":
			p.Notices = append(p.Notices, e.change(e.excluded))
		}
	}
}

// mayShareCode is false for namesakes, and for two pack sizes of one approval number.
func (e *CodeEntry) mayShareCode() bool {
	return e.Type == CodeService || e.Type == CodeMedicine && !e.byApproval()
}

func (c *candidates) ambiguity() *finding {
	if len(c.found) == 1 {
		return &finding{ListPlace: c.found[0].ListPlace, why: "本地有几项都符合这个编码", detail: c.codes()}
	}
	return &finding{ListPlace: c.found[0].ListPlace, why: "目录里有几个编码都符合", detail: c.codes()}
}

func (m *entryMatcher) propose(p *CodePreview, e *entryMatch, objection *finding) {
	f := e.found[0]
	c := e.change(f)
	c.New = f.code
	// One approval number and pack size can have several codes, and other counties have villages of the same name.
	mayBeAnother := e.byApproval() || e.Type == CodeInstitution || len(f.code) != len(e.Code)
	switch {
	case c.Why != "":
	case m.stopped[f.code]:
		c.Why = stoppedAndActive
	case e.Code != "" && objection == nil && e.ending == nil && e.evidence != byStatement && mayBeAnother:
		c.Why = "目录没有提到原编码，原编码可能仍然有效"
	}
	if c.Why != "" {
		p.Unsure = append(p.Unsure, c)
		return
	}
	p.Changes = append(p.Changes, c)
}
