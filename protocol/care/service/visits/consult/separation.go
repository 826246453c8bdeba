package consult

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/seal"
)

// While two residents' records are linked by mistake, a doctor sees one chart. At their separation, the doctor of each
// case from that time is asked to review it.

const flagSeparated protocol.ActionName = "consult.flag-separated"

// labelMisattached marks a case with another person's record, which its own patient has no right to look up.
const labelMisattached = "所附的资料是另一位居民的"

func separations() care.Service {
	return care.Service{
		Actions:   []care.Action{flagSeparatedAction()},
		Reactions: []care.Reaction{{Name: "consult-separation", Place: care.InCounty, Unread: true, Do: followSeparations}},
	}
}

func followSeparations(r protocol.Reader, change protocol.Change) (out []care.Request, _ error) {
	var seen []care.ID
	for n, w := range change.Writes {
		if w.Ref.Kind != care.KindSame {
			continue
		}
		link, err := endedLink(r, w.Ref, change.Rev(n))
		if err != nil {
			return nil, err
		}
		if !link.On {
			continue
		}
		cases, err := casesDuring(r, &link)
		if err != nil {
			return nil, err
		}
		for _, c := range cases {
			if slices.Contains(seen, c.ID) {
				continue
			}
			seen = append(seen, c.ID)
			input, err := protocol.Encode(ByCase{c.ID})
			if err != nil {
				return nil, err
			}
			// The default key would shift if the list has changed by the next run.
			key := "separated:" + seal.Sum([]byte(change.Position.String()), []byte(c.ID)).String()[:32]
			out = append(out, care.Request{Actor: care.Machine("consult"), Name: flagSeparated, Input: input, Key: key})
		}
	}
	return out, nil
}

// endedLink gives the link that a revision replaced, as it was first made. It is zero if the two are still one person.
func endedLink(r protocol.Reader, ref protocol.Ref, rev protocol.Rev) (link care.Same, _ error) {
	history, err := care.IdentityHistory(r, ref)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return link, err
	}
	at := slices.IndexFunc(history, func(h care.IdentityRevision) bool { return h.Rev == rev && h.Counts })
	for i := range at {
		var s care.Same
		if err := protocol.Decode(history[i].Value, &s); err != nil {
			return care.Same{}, err
		}
		if history[i].Counts && (s.On != link.On || s.Person != link.Person) {
			link = s
		}
	}
	if !link.On {
		return care.Same{}, nil
	}
	linked, err := care.SamePerson(r, link.Person, link.Other)
	if err != nil {
		return care.Same{}, err
	}
	if linked {
		return care.Same{}, nil
	}
	return link, nil
}

// casesDuring lists the accepted cases of two residents that had not ended when they were linked.
func casesDuring(r protocol.Reader, link *care.Same) (out []*consultation.Case, _ error) {
	for _, person := range []care.ID{link.Person, link.Other} {
		cases, err := casesOf(r, person)
		if err != nil {
			return nil, err
		}
		out = append(out, slices.DeleteFunc(cases, func(c *consultation.Case) bool { return !c.ActiveSince(link.At) })...)
	}
	return out, nil
}

func flagSeparatedAction() care.Action {
	return care.Do(careAction(flagSeparated, "档案拆分后核对问诊", care.InCounty, system), func(d *care.Deed, in ByCase) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		misattached, err := hasOthersRecord(d, c)
		if err != nil {
			return err
		}
		if misattached {
			if err := postEntry(d, c, Entry{Event: true, Label: labelMisattached}); err != nil {
				return err
			}
		}
		return askForReview(d, c, "问诊时这位居民的档案和别人的关联在一起，现已拆分。请核对当时的意见和病历，需要时更正并联系居民")
	})
}

func hasOthersRecord(r protocol.Reader, c *consultation.Case) (bool, error) {
	entries, err := entriesOf(r, c)
	if err != nil {
		return false, err
	}
	for i := range entries {
		e := &entries[i].Value
		if e.Event || e.About.ID == "" {
			continue
		}
		rec, err := r.Get(e.About)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return false, err
		}
		own, err := c.Concerns(r, rec.Head().Subject)
		if err != nil {
			return false, err
		}
		if !own {
			return true, nil
		}
	}
	return false, nil
}

// withholdMisattached warns of advice that rests on another person's record. In an interpretation all that the doctor
// wrote is about that record, so the patient no longer gets it.
func (p *CasePage) withholdMisattached() {
	if !slices.ContainsFunc(p.Items, func(e TimelineItem) bool { return e.Event && e.Label == labelMisattached }) {
		return
	}
	p.Outdated = true
	if p.Type != consultation.Interpretation || p.Viewer != care.Resident {
		return
	}
	p.Advice = ""
	p.Panels = slices.DeleteFunc(p.Panels, func(panel *Panel) bool { return panel.Title == explanationTitle })
	for i := range p.Items {
		e := &p.Items[i]
		if e.Event && e.Label == labelMisattached {
			return // the doctor wrote the rest knowing it
		}
		if e.Role == care.CountyDoctor && !e.Event {
			e.Text, e.Absent = "", labelMisattached
		}
	}
}
