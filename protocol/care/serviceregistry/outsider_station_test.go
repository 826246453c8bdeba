package serviceregistry_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/identity"
)

const outsidersPhone = "13900139000"

// grantsOf lists who a person is at a site, and each way to their record.
func grantsOf(r protocol.Reader, id care.ID) ([]string, error) {
	p, _, err := care.StoredPerson(r, id)
	if err != nil {
		return nil, err
	}
	moved, err := care.ReadOrNone(r, care.MoveOutKind, id)
	if err != nil {
		return nil, err
	}
	out := []string{fmt.Sprintln("is", p.Name, p.Birth, p.Document, p.Phone, p.Home, moved.Out)}
	pin, err := care.ReadOrNone(r, identity.CredentialKind, "resident-"+id)
	if err != nil {
		return nil, err
	}
	if pin.Hash != "" {
		out = append(out, "PIN "+pin.Hash)
	}
	names, err := care.Names(r, id)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		out = append(out, "record "+string(name))
	}
	found, err := care.All(r, care.ResidentKind, care.ResidentsByPhone.Where(outsidersPhone))
	if err != nil {
		return nil, err
	}
	if p.Phone != outsidersPhone && slices.ContainsFunc(found, func(f care.Found[care.Person]) bool { return f.Ref.ID == id }) {
		out = append(out, "found by the outsider's phone")
	}
	relations, err := care.All(r, care.RelationKind, care.RelationsByWard.For(id))
	for _, f := range relations {
		if f.Value.Stands(r.Now()) {
			out = append(out, fmt.Sprintln("proxy", f.Value.Guardian, f.Value.Errands, f.Value.Until))
		}
	}
	return out, err
}

// grantsAt reads as actions and views do or, if stored, as an earlier release does.
func grantsAt(s *caretest.Site, id care.ID, stored bool) (out []string) {
	s.Look(func(r protocol.Reader) (err error) {
		if !stored {
			r = s.Engine.Linked(r)
		}
		if out, err = grantsOf(r, id); err != nil {
			return err
		}
		p, rec, err := care.Read(r, care.ResidentKind, id)
		if stored {
			out = append(out, fmt.Sprintln("stored", p.Name, p.Phone, p.Home, len(rec.Heads)))
		}
		return err
	})
	return out
}

// tryAnotherDesk repeats an action at a station that holds the patients and is not their home. A resident is there on
// the doctor's word. It may take a grant away, and must add or change none.
func (b *bench) tryAnotherDesk(r *row, s *caretest.Sample) {
	const elsewhere protocol.Site = "v99"
	who := s.Request.Actor
	if r.verb != "do" || !r.offeredAt(elsewhere) || who.Role != care.Doctor && who.Role != care.Resident {
		return
	}
	if who.Role == care.Resident {
		who.Method = care.ByDoctor
	}
	if b.sites[elsewhere] == nil {
		b.sites[elsewhere] = b.world.Station(elsewhere)
	}
	w, site, before := b.scene(s), b.sites[elsewhere], map[care.ID][]string{}
	w.site = elsewhere
	b.world.At(s.Now)
	site.Load(w.records)
	for _, id := range w.patients {
		var p care.Person
		site.Look(func(r protocol.Reader) (err error) {
			p, err = care.ReadOrNone(r, care.ResidentKind, id)
			return err
		})
		if p.Home != "" && p.Home != protocol.County {
			before[id] = grantsAt(site, id, false)
		}
	}
	b.run(r, w, who)
	for id, had := range before {
		for _, grant := range grantsAt(site, id, false) {
			if !slices.Contains(had, grant) {
				b.report("%s: another station's desk changes a patient: %s", r.name, grant)
			}
		}
	}
}

// takeover is a resident of v01, and the doctor of v02 who knows their number.
type takeover struct {
	*linkWorld
	id     care.ID
	number string
}

func (k takeover) atDesk(action protocol.ActionName, in linkForm) care.ID {
	k.t.Helper()
	return k.v02.Do(k.doctor(k.v02), action, in).About.ID
}

var takeovers = map[string]func(k takeover){
	"name and phone": func(k takeover) {
		k.atDesk("identity.edit", linkForm{"person": k.id, "name": "林示乙", "sex": "2", "birth": "1952-03-09", "phone": outsidersPhone})
	},
	"document": func(k takeover) {
		k.atDesk("identity.edit", linkForm{"person": k.id, "name": "林示甲", "sex": "2", "birth": "1952-03-09", "no_document": true})
	},
	"move":     func(k takeover) { k.atDesk("identity.move", linkForm{"person": k.id, "home": "v02"}) },
	"move out": func(k takeover) { k.atDesk("ending.move-out", linkForm{"person": k.id}) },
	"delegation": func(k takeover) {
		k.atDesk("identity.entrust", linkForm{
			"person": k.id, "number": "990101194811230010", "relation": "99", "errands": []string{"whole"},
			"lasts": "year", "basis": "court",
		})
	},
	"child's guardian": func(k takeover) {
		stranger := k.atDesk("identity.register", linkForm{"name": "外示人", "sex": "1", "birth": "1980"})
		k.atDesk("identity.relate", linkForm{"ward": k.id, "guardian": stranger, "relation": "51", "basis": "household"})
	},
	"link": func(k takeover) {
		namesake := linkForm{"name": linkCard.Name, "sex": "2", "birth": "1952-03-09", "phone": outsidersPhone, "another": true}
		k.atDesk("identity.same", linkForm{"person": k.atDesk("identity.register", namesake), "other": k.id})
	},
	"closed account": func(k takeover) {
		k.atDesk("identity.contact", linkForm{"person": k.id, "phone": outsidersPhone})
		k.v02.Do(k.doctor(k.v02), "identity.consent", agreement(k.id, care.ConsentBasic))
	},
}

func newTakeover(t *testing.T, name string) takeover {
	k := takeover{linkWorld: newLinkWorld(t), number: linkCard.Number}
	if strings.HasPrefix(name, "child") {
		k.number = "990101202503091220"
		k.id = k.v01.Do(k.doctor(k.v01), "identity.register", linkForm{"name": linkCard.Name, "number": k.number}).About.ID
	} else {
		k.id = k.register(k.v01, identity.Registration{Name: linkCard.Name, Number: k.number, Phone: "13800138000"})
	}
	if name == "closed account" {
		k.v01.Do(k.doctor(k.v01), "privacy.leave", linkForm{"person": k.id, "sure": true})
	}
	k.Settle()
	k.Advance(time.Hour)
	return k
}

// tryAnotherStation plays each takeover at a desk that has never seen the resident, and at one that has fetched them.
func tryAnotherStation(t *testing.T) {
	for name, attempt := range takeovers {
		for _, when := range []string{"before sync", "after sync"} {
			t.Run(name+", "+when, func(t *testing.T) {
				k := newTakeover(t, name)
				want := map[bool][]string{false: grantsAt(k.v01, k.id, false), true: grantsAt(k.v01, k.id, true)}
				agreed := k.agreed()
				if when == "before sync" {
					k.atDesk("identity.register", linkForm{"name": linkCard.Name, "number": k.number, "phone": outsidersPhone})
				} else {
					k.atDesk("identity.lookup", linkForm{"number": k.number, "why": "来本站看病", "agreed": true})
					k.Settle()
				}
				attempt(k)
				check := func(stage string, stored bool) {
					for at, s := range map[string]*caretest.Site{"county": k.County(), "v01": k.v01, "v02": k.v02} {
						if got := grantsAt(s, k.id, stored); !slices.Equal(got, want[stored]) || k.agreed() != agreed {
							t.Fatalf("%s, at %s: %q with consent %v, want %q", stage, at, got, k.agreed(), want[stored])
						}
					}
				}
				k.v02.Upload()
				k.v01.Upload()
				check("before the county has answered", false)
				k.Settle()
				check("afterwards", false)
				check("for an earlier release", true)
				if !strings.Contains(k.page(k.v01, k.doctor(k.v01), "identity.changes", nil), linkCard.Name) {
					t.Error("the home station is not asked")
				}
			})
		}
	}
}

func (k takeover) agreed() (yes bool) {
	k.County().Look(func(r protocol.Reader) (err error) {
		yes, err = care.Consented(r, k.id, care.ConsentBasic)
		return err
	})
	return yes
}
