package serviceregistry_test

import (
	"bytes"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
)

// withUnlabelledHeads gives each protected document a newer, concurrent head with the same markers, but neither the
// label nor a protected term: an edit by a site that had not heard of a doctor's mark.
func (w *scene) withUnlabelledHeads() *scene {
	out, forked := w.clone(), map[protocol.Ref]bool{}
	for i, h := range slices.Backward(w.records) {
		if !care.Protected(&h) || !w.documents[h.Ref.Kind] || forked[h.Ref] {
			continue
		}
		forked[h.Ref] = true
		h.Rev = protocol.Rev{Position: protocol.Position{Site: "concurrent", Incarnation: 1, Seq: protocol.Seq(i + 1)}}
		h.Class, h.HLC = w.kinds[h.Ref.Kind].Class, h.HLC+1
		h.Value = bytes.ReplaceAll(h.Value, []byte(protectedCondition), nil)
		w.edit(&h, func(members map[string]any) { delete(members, "allergies") }) // they warn without an opening
		out.records = append(out.records, h)
	}
	return out
}

// tryTransferred repeats a village doctor's request at the station that they have since been transferred from.
func (b *bench) tryTransferred(r *row, s *caretest.Sample) {
	who := s.Request.Actor
	if who.Role != care.Doctor || s.Site == protocol.County {
		return
	}
	w := b.scene(s)
	w.records = slices.DeleteFunc(w.records, func(h protocol.Head) bool { return h.Ref.Kind == care.KindLocum })
	employ := func(site protocol.Site) protocol.Head {
		place := care.ID("at-" + site)
		w.put(care.OrganisationKind.Ref(place), "", &care.Organisation{Name: "卫生站", Type: "village", Site: site})
		w.put(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "村医", Roles: []care.Role{who.Role}, Organisation: place})
		return w.records[len(w.records)-1]
	}
	former := employ(s.Site)
	if b.run(r, w, who).err != nil {
		return
	}
	present := employ("v99")
	present.Parents, present.HLC = []protocol.Rev{former.Rev}, former.HLC+1
	w.records = append(w.records[:len(w.records)-1], former, present)
	if b.run(r, w, who).err == nil {
		b.report("%s: a transferred doctor is served at the former station", r.name)
	}
}
