package identity

import (
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Two names two records: Other is somebody's second, or not.
type Two struct {
	Person care.ID `json:"person"`
	Other  care.ID `json:"other"`
}

// Subject implements care.Subjected.
func (in Two) Subject() protocol.ID { return in.Person }

// unite is a doctor's word that two records are one person: somebody was registered without a
// card, and came with it later. Each stays as it is; what is asked for of one is found under both.
func unite() care.Action {
	return care.Do(care.Action{
		Name: "identity.same", Title: "两份资料是同一个人", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Two) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		o, _, err := resident(d, in.Other)
		if err != nil {
			return err
		}
		main, err := care.Main(d, in.Person)
		if err != nil {
			return err
		}
		second, err := care.Main(d, in.Other)
		switch {
		case err != nil:
			return err
		case main == second:
			return protocol.Refuse("same-already", "这两份已经是同一个人")
		case p.Document.Type == care.DocumentCard && o.Document.Type == care.DocumentCard && p.Document.Number != o.Document.Number:
			return protocol.Refuse("two-cards", "两份资料各有一张身份证，不是同一个人。身份证号有错请先更正")
		}
		if err := say(d, Two{main, second}, true); err != nil {
			return err
		}
		others, err := care.Collect[care.Same](d, protocol.Query{Kind: care.KindSame, Index: "person", Match: []string{string(second)}})
		for _, s := range others { // who was the second's is the first's now
			if err == nil && s.Value.On && s.Value.Other != main {
				err = say(d, Two{main, s.Value.Other}, true)
			}
		}
		if err != nil {
			return err
		}
		return closeTwins(d, main, second)
	})
}

// part takes it back, or says of two that look alike that they are not one.
func part() care.Action {
	return care.Do(care.Action{
		Name: "identity.apart", Title: "两份资料是两个人", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Two) error {
		if _, _, err := resident(d, in.Other); err != nil {
			return err
		}
		for _, pair := range []Two{in, {in.Other, in.Person}} {
			s, _, err := care.Read[care.Same](d, care.SameRef(pair.Other))
			if err != nil && !errors.Is(err, protocol.ErrNotFound) {
				return err
			}
			if s.On && s.Person != pair.Person {
				continue // it is somebody else's second, and stays so
			}
			if err := say(d, pair, false); err != nil {
				return err
			}
			return closeTwins(d, in.Person, in.Other)
		}
		return protocol.Refuse("same-others", "这两份各自和别的资料是同一个人，请打开那两份再选")
	})
}

func say(d *care.Deed, in Two, on bool) error {
	_, err := care.Write(d, protocol.Draft{Ref: care.SameRef(in.Other), Subject: in.Person, Scopes: []protocol.Scope{protocol.PersonScope(in.Other)}},
		&care.Same{Person: in.Person, Other: in.Other, On: on, By: d.Actor.ID, At: d.Now()})
	return err
}

// twinTask is each site's own: two stations that find the same two people apart write two tasks, not one in two ways.
func twinTask(site protocol.Site, person care.ID) care.ID {
	return "same-person-" + care.ID(site) + "-" + person
}

// suspect opens a task when a record from a card or an import resembles an existing one.
func suspect(d *care.Deed, person care.ID, p *care.Person) error {
	found, err := alike(d, person, p)
	if err != nil || len(found) == 0 {
		return err
	}
	return care.Task{Reason: "same-person", For: care.Doctor, Site: d.Site(), About: care.ResidentRef(person), Person: person, Path: "/identity/person/" + string(person),
		Words: "新登记的居民和已有的一位资料相近。请看看是不是同一个人，以免漏看以前的记录"}.Open(d, twinTask(d.Site(), person))
}

// alike finds other records that may be of the same person and that nobody looked at yet.
func alike(r protocol.Reader, person care.ID, p *care.Person) (out []care.Found[care.Person], err error) {
	found, err := duplicates(r, p)
	for _, f := range found {
		twoCards := p.Document.Number != "" && f.Value.Document.Type == p.Document.Type
		if f.Ref.ID == person || twoCards {
			continue
		}
		looked := false
		for _, pair := range []Two{{person, f.Ref.ID}, {f.Ref.ID, person}} {
			s, _, err := care.Read[care.Same](r, care.SameRef(pair.Other))
			if err != nil && !errors.Is(err, protocol.ErrNotFound) {
				return nil, err
			}
			looked = looked || s.Person == pair.Person
		}
		if !looked {
			out = append(out, f)
		}
	}
	return out, err
}

func closeTwins(d *care.Deed, all ...care.ID) error {
	for _, person := range all {
		found, err := care.Collect[care.Task](d, protocol.Query{Kind: care.KindTask, Index: "about", Match: []string{string(person)}})
		for i := 0; i < len(found) && err == nil; i++ {
			if found[i].Value.Reason == "same-person" {
				err = care.CloseTask(d, found[i].Ref.ID, "decided")
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// decided closes in the county what other stations asked about the same two: each has a task of its own.
func decided() care.Action {
	return care.Do(care.Action{
		Name: "identity.decided", Title: "两份资料已有人看过", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Two) error { return closeTwins(d, in.Person, in.Other) })
}

func tellOthers() care.Reaction {
	return care.Reaction{Name: "same-decided", Place: care.InCounty, On: []protocol.ActionName{"identity.same", "identity.apart"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			s, _, err := care.Read[care.Same](r, c.About())
			return []care.Request{request(care.Machine("identity"), "identity.decided", &Two{s.Person, s.Other}, "")}, err
		}}
}

// Twin is another record on somebody's page: of the same person, or one that may be.
type Twin struct {
	Name, Note string
	Href       string
	One        bool
	Fields     []screen.Hidden // of the forms that say so, or not
}

// twins lists them for a person's page.
func twins(l *care.Look, person care.ID, p *care.Person) ([]Twin, error) {
	var out []Twin
	add := func(main, other, shown care.ID, q *care.Person, one bool) {
		out = append(out, Twin{Name: q.Name, Note: care.Born(q.Birth, l.Now()), Href: "/identity/person/" + string(shown), One: one,
			Fields: []screen.Hidden{{Name: "person", Value: string(main)}, {Name: "other", Value: string(other)}}})
	}
	for _, index := range []string{"person", "other"} {
		found, err := care.Collect[care.Same](l, protocol.Query{Kind: care.KindSame, Index: index, Match: []string{string(person)}})
		if err != nil {
			return nil, err
		}
		for _, s := range found {
			shown := s.Value.Other
			if index == "other" {
				shown = s.Value.Person
			}
			q, _, err := care.Read[care.Person](l, care.ResidentRef(shown))
			if errors.Is(err, protocol.ErrNotFound) || err == nil && !s.Value.On {
				continue
			}
			if err != nil {
				return nil, err
			}
			add(s.Value.Person, s.Value.Other, shown, &q, true)
		}
	}
	found, err := alike(l, person, p)
	for i := range found {
		main, other := person, found[i].Ref.ID
		if p.Document.Number == "" && found[i].Value.Document.Number != "" {
			main, other = other, main // who has a card is found by it
		}
		add(main, other, found[i].Ref.ID, &found[i].Value, false)
	}
	return out, err
}

// alsoHere has the stations that hold one of two records hold the other.
func alsoHere() care.Reaction {
	return care.Reaction{Name: "same-person", Place: care.InCounty, On: []protocol.ActionName{"identity.same"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			s, _, err := care.Read[care.Same](r, c.About())
			if err != nil {
				return nil, err
			}
			places, err := care.All[care.Organisation](r, protocol.Query{Kind: care.KindOrganisation, Index: "all"})
			if err != nil {
				return nil, err
			}
			for _, p := range places {
				if p.Value.Site == "" {
					continue
				}
				var holds [2]bool
				for i, id := range []care.ID{s.Person, s.Other} {
					f, _, err := care.Read[protocol.Follow](r, followRef(p.Value.Site, id))
					if err != nil && !errors.Is(err, protocol.ErrNotFound) {
						return nil, err
					}
					holds[i] = err == nil && !f.Ended && f.Until.IsZero()
				}
				for i, id := range []care.ID{s.Person, s.Other} {
					if !holds[i] && slices.Contains(holds[:], true) {
						out = append(out, request(care.Machine("identity"), "identity.hold", &Holding{p.Value.Site, id}, ""))
					}
				}
			}
			return out, nil
		}}
}

// Holding is the input of identity.hold.
type Holding struct {
	Site   protocol.Site `json:"site"`
	Person care.ID       `json:"person"`
}

func hold() care.Action {
	return care.Do(care.Action{
		Name: "identity.hold", Title: "村站保存同一个人的两份资料", Roles: []care.Role{care.System}, Place: care.InCounty,
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Holding) error {
		f := protocol.Follow{Site: in.Site, Scope: protocol.PersonScope(in.Person)}
		_, err := care.Write(d, protocol.Draft{Ref: followRef(in.Site, in.Person), Scopes: []protocol.Scope{protocol.SiteScope(in.Site)}}, &f)
		return err
	})
}
