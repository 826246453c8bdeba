package payment

import (
	"maps"
	"slices"

	"xiangyi/protocol/care/internal/sorting"
)

// diagnosisMatcher gathers a list's diagnoses, and maps the codes that doctors write to them.
type diagnosisMatcher struct {
	before  DiagnosisList
	entries map[string]CodeEntry // by own code
	names   map[string]string    // own codes by folded name

	active, over map[string]ListPlace // by code
	stopped      map[string]bool
	matches      map[string]*candidates // by own code
}

func newDiagnosisMatcher(county CodesPage) *diagnosisMatcher {
	m := &diagnosisMatcher{
		before:  county.Diagnoses,
		entries: map[string]CodeEntry{},
		names:   map[string]string{},
		active:  map[string]ListPlace{},
		over:    map[string]ListPlace{},
		stopped: map[string]bool{},
		matches: map[string]*candidates{},
	}
	for _, e := range county.Entries {
		if e.Type == CodeDiagnosis {
			m.entries[e.Own], m.names[fold(e.Match)] = e, e.Own
		}
	}
	delete(m.names, "")
	return m
}

func (m *diagnosisMatcher) add(r *listRow) {
	switch {
	case r.state == rowPending:
		return
	case r.isOver():
		m.over[r.code] = r.ListPlace
		m.stopped[r.code] = m.stopped[r.code] || r.state == rowStopped
		return
	}
	m.active[r.code] = r.ListPlace
	for _, text := range []string{r.own, r.oldCode} {
		if own, ok := tidyDiagnosis(text); ok {
			m.offer(own, byStatement, r)
		}
	}
	if own := m.names[fold(r.Listed)]; own != "" && categoryOf(own) == categoryOf(r.code) {
		m.offer(own, byMatch, r)
	}
}

func (m *diagnosisMatcher) offer(own string, strength evidence, r *listRow) {
	if m.matches[own] == nil {
		m.matches[own] = &candidates{}
	}
	m.matches[own].offer(strength, r.finding("", ""))
}

// updates lists the codes that are new, and those that are newly ended.
func (m *diagnosisMatcher) updates(p *CodePreview) DiagnosisList {
	out := DiagnosisList{}
	for code := range m.active {
		if !m.stopped[code] && !m.before.holds(code) {
			out.edit(code, func(c *DiagnosisCategory) { c.Codes = append(c.Codes, code) })
			p.DiagnosesAdded++
		}
	}
	for code := range m.over {
		_, hasNewVersion := m.active[code]
		if (m.stopped[code] || !hasNewVersion) && !m.before.ended(code) {
			out.edit(code, func(c *DiagnosisCategory) { c.Ended = append(c.Ended, code) })
			p.DiagnosesEnded++
		}
	}
	return out
}

func (m *diagnosisMatcher) report(p *CodePreview) error {
	if len(m.active)+len(m.over) == 0 {
		return nil
	}
	p.updates = m.updates(p)
	after := m.before.clone()
	for _, u := range p.updates.sorted() {
		after[u.Category] = after[u.Category].updated(u)
		if err := after[u.Category].checkSize(); err != nil {
			return err
		}
	}
	owns := slices.AppendSeq(slices.Collect(maps.Keys(m.entries)), maps.Keys(m.matches))
	sorting.Sort(owns)
	for _, own := range slices.Compact(owns) {
		m.reportOne(p, after, own)
	}
	return nil
}

func (m *diagnosisMatcher) reportOne(p *CodePreview, after DiagnosisList, own string) {
	e, isEntry := m.entries[own]
	if !isEntry {
		e = CodeEntry{Type: CodeDiagnosis, Own: own, Name: own, Code: m.before.resolve(own)}
	}
	c, code, match := CodeChange{CodeEntry: e}, after.resolve(own), m.matches[own]
	if mapped := after.mapped(own); mapped != "" {
		c.Code, code = mapped, mapped
	}
	if match == nil {
		match = &candidates{}
	}
	match.found = slices.DeleteFunc(match.found, func(f *finding) bool { return !after.holds(f.code) })
	isValid := after.allows(code)
	isRestated := match.evidence == byStatement && len(match.found) > 0 && !match.has(code)
	switch _, isListed := m.active[code]; {
	case isValid && !isRestated && (code == c.Code || !isEntry):
		if isEntry && isListed {
			p.Unchanged++
		}
	case len(match.found) == 1:
		c.New, c.ListPlace = match.found[0].code, match.found[0].ListPlace
		p.Changes = append(p.Changes, c)
	case isValid && !isRestated:
		c.New, c.ListPlace = code, m.active[code]
		p.Changes = append(p.Changes, c)
	case len(match.found) > 1:
		f := match.ambiguity()
		c.ListPlace, c.Why, c.Detail = f.ListPlace, f.why, f.detail
		p.Ambiguous = append(p.Ambiguous, c)
	case c.Code == "":
	case after.mapped(own) != "":
		c.ListPlace, c.Why = m.over[c.Code], "目录里没有原编码，或已停用"
		p.Conflicts = append(p.Conflicts, c)
	default:
		c.ListPlace, c.Why = m.over[c.Code], "目录里没有原编码，或已停用。导入后这个诊断不能结算，请手工对码"
		p.Notices = append(p.Notices, c)
	}
}

// clone may be edited without changing l.
func (l DiagnosisList) clone() DiagnosisList {
	out := DiagnosisList{}
	for category, c := range l {
		c.Codes, c.Ended, c.Mapped = slices.Clip(c.Codes), slices.Clip(c.Ended), slices.Clip(c.Mapped)
		out[category] = c
	}
	return out
}

func (l DiagnosisList) edit(code string, change func(*DiagnosisCategory)) {
	c := l[categoryOf(code)]
	c.Category = categoryOf(code)
	change(&c)
	l[c.Category] = c
}

func (l DiagnosisList) addMapping(own, code string) {
	l.edit(own, func(c *DiagnosisCategory) { c.Mapped = append(c.Mapped, DiagnosisMapping{own, code}) })
}

func (l DiagnosisList) sorted() (out []DiagnosisCategory) {
	for _, category := range sorting.Sorted(maps.Keys(l)) {
		out = append(out, l[category])
	}
	return out
}
