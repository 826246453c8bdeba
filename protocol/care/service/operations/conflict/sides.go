package conflict

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// origin is the revision by which a head is labelled: the last one from the site at which its branch began. The head
// itself may be another site's later edit, or the county's copy.
func origin(history []protocol.Head, rec *protocol.Record, head protocol.Head) protocol.Head {
	others := slices.DeleteFunc(rec.Revs(), func(rev protocol.Rev) bool { return rev == head.Rev })
	shared := protocol.Record{Heads: merge.Ancestry(history, others...)}
	sharedRevs, own := shared.Revs(), merge.Ancestry(history, head.Rev)
	var began protocol.Site
	for _, h := range own {
		if !slices.Contains(sharedRevs, h.Rev) && (began == "" || h.Site == began) {
			head, began = h, h.Site
		}
	}
	copied := slices.IndexFunc(own, func(h protocol.Head) bool { return bytes.Equal(h.Value, head.Value) })
	if len(head.Parents) > 1 && copied >= 0 {
		return own[copied]
	}
	return head
}

// sidesOf says who wrote each head, for the task's page and for the list of crossings.
func sidesOf(l *care.Look, rec *protocol.Record) (page []Side, list []care.CrossingSide, _ error) {
	history, err := care.Unmasked(l).History(rec.Ref) // none of its values is shown
	if err != nil {
		return nil, nil, err
	}
	for _, head := range rec.Heads {
		h := origin(history, rec, head)
		author, err := care.AuthorOf(l, &h)
		if err != nil {
			return nil, nil, err
		}
		if !slices.Contains(care.Staff, author.Role) {
			author.ID = ""
		}
		at := h.HLC.Time()
		h.Class = head.Class
		list = append(list, care.SideOf(&h, author.ID, at, kindLabel(rec.Ref.Kind), ""))
		page = append(page, Side{
			Rev:    head.Rev.String(),
			Site:   string(h.Site),
			When:   at.In(care.Zone).Format("2006-01-02 15:04"),
			Place:  care.SiteLabel(l, h.Site),
			Author: care.StaffLabel(l, author.ID),
		})
	}
	return page, list, nil
}

// crossingSides gives the fields that differ. It offers no button, because a choice needs its reason.
func crossingSides(l *care.Look, _ care.ID, t care.Task) ([]care.CrossingSide, error) {
	rec, err := l.Glance(t.About)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	_, sides, err := sidesOf(l, &rec)
	if err != nil {
		return nil, err
	}
	if care.Locked(&rec) {
		return sides, nil
	}
	lines, err := compare(l, &rec, care.Clearance(l.Actor.Role))
	for i := range sides {
		var parts []string
		for _, line := range lines {
			differs := line.Differ && line.Label != "" && !slices.Contains([]string{"at", "by", "changed"}, line.Name)
			if differs || line.Name == "medicine" {
				parts = append(parts, line.Label, line.Texts[i])
				if f, _ := care.FieldOf(rec.Ref.Kind, line.Name); slices.Contains([]string{"text", "name", "address"}, f.Shown) {
					sides[i].Typed += " · " + line.Texts[i]
				}
			}
		}
		sides[i].What = strings.Join(parts, " · ")
	}
	return sides, err
}
