package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Two names two records: Other is somebody's second, or not.
type Two struct {
	Person care.ID `json:"person"`
	Other  care.ID `json:"other"`
}

// Subject implements care.Subjected.
func (in Two) Subject() protocol.ID { return in.Person }

func (in Two) path(page string) string {
	return "/identity/person/" + string(in.Person) + "/" + page + "/" + string(in.Other)
}

// Link is the input of identity.same. Each Keep names the record whose value of a detail counts.
type Link struct {
	Two
	Compared      bool   `json:"compared,omitzero"` // the doctor saw the differences, and must answer each
	KeepName      string `json:"keep_name,omitzero"`
	KeepSex       string `json:"keep_sex,omitzero"`
	KeepBirth     string `json:"keep_birth,omitzero"`
	KeepPhone     string `json:"keep_phone,omitzero"`
	KeepAddress   string `json:"keep_address,omitzero"`
	KeepHousehold string `json:"keep_household,omitzero"`
	KeepGroup     string `json:"keep_group,omitzero"`
	KeepHome      string `json:"keep_home,omitzero"`

	KeepOccupation string `json:"keep_occupation,omitzero"`
}

func (in *Link) kept(detail string) care.ID {
	return care.ID(map[string]string{
		"name": in.KeepName, "sex": in.KeepSex, "birth": in.KeepBirth, "phone": in.KeepPhone,
		"address": in.KeepAddress, "household": in.KeepHousehold, "group": in.KeepGroup, "home": in.KeepHome,
		"occupation": in.KeepOccupation,
	}[detail])
}

// answers gives the chosen record for each difference. One without an answer stays open on the resident's page.
func (in *Link) answers(r protocol.Reader, records []care.Found[care.Person]) (map[string]care.ID, error) {
	open, err := differences(r, records)
	out := map[string]care.ID{}
	for _, each := range open {
		kept := in.kept(each.Name)
		if slices.ContainsFunc(each.records, func(f care.Found[care.Person]) bool { return f.Ref.ID == kept }) {
			out[each.Name] = kept
		} else if in.Compared || kept != "" {
			return nil, protocol.Refuse("choice-missing", "两份资料有不同之处，请问清本人后逐项选择").OnField("keep_" + each.Name)
		}
	}
	return out, err
}

// unite links two records as one person, or settles the differences of two that are linked. Neither record changes.
func unite() care.Action {
	return care.Do(care.Action{
		Name: "identity.same", Title: "两份资料是同一个人", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Link) error {
		c, err := readCandidates(d, in.Two)
		if err != nil {
			return err
		}
		if c.remote != nil { // a link opens the other record, and anybody can register a namesake
			return protocol.Refuse("other-unread", otherUnread)
		}
		winners, err := in.answers(d, c.records)
		if err != nil {
			return err
		}
		authority, err := care.AuthorityOver(d, d.Site(), d.Actor, in.Person, in.Other)
		if err != nil {
			return err
		}
		switch {
		case c.linked && len(winners) == 0:
			return protocol.Refuse("same-already", "这两份已经是同一个人")
		case c.linked && authority == care.AuthorityOutside:
			return protocol.Refuse("not-home", "这件事由居民所在卫生站的医生来决定")
		case authority == care.AuthorityOutside: // the other station decides on the link and on each detail
			return c.link(d, in.Two)
		case !c.linked:
			if err := c.link(d, in.Two); err != nil {
				return err
			}
		}
		if err := supersede(d, c.records, winners); err != nil {
			return err
		}
		// A session may rest on the number that was given up.
		if winners["phone"] != "" || !c.linked && slices.ContainsFunc(c.records, isDead) {
			return endSessionsOf(d, idsOf(c.records)...)
		}
		return nil
	})
}

const otherUnread = "另一份资料在别的站点，这里只有摘要。要关联，请登录县平台打开这项待办，写明原因调阅另一份资料后再办。"

func isDead(f care.Found[care.Person]) bool { return f.Value.Died != "" }

func idsOf(records []care.Found[care.Person]) (out []care.ID) {
	for _, f := range records {
		out = append(out, f.Ref.ID)
	}
	return out
}

// candidatePair is two records that a doctor compares.
type candidatePair struct {
	records []care.Found[care.Person] // of both; without the other's if it is remote
	remote  *Match                    // what the county told of the other, if the doctor cannot read it
	linked  bool
}

func readCandidates(r protocol.Reader, in Two) (c candidatePair, err error) {
	if _, _, err := resident(r, in.Person); err != nil {
		return c, err
	}
	if c.linked, err = care.SamePerson(r, in.Person, in.Other); err != nil {
		return c, err
	}
	_, _, unread := resident(r, in.Other)
	if unread == nil {
		c.records, err = recordsOfBoth(r, in)
		return c, err
	}
	m, err := care.ReadOrNone(r, MatchKind, matchID(r, in))
	if err != nil {
		return c, err
	}
	if _, refused := protocol.AsRefusal(unread); !refused || m.Other == "" {
		return c, unread
	}
	c.remote = &m
	c.records, err = care.StoredRecords(r, in.Person)
	return c, err
}

func (c *candidatePair) link(d *care.Deed, in Two) error {
	card := ""
	for _, f := range c.records {
		if doc := f.Value.Document; doc.Type == care.DocumentCard {
			if card != "" && card != doc.Number {
				return protocol.Refuse("two-cards", "两份资料各有一张身份证，不是同一个人。身份证号有错请先更正")
			}
			card = doc.Number
		}
	}
	main, err := care.Main(d, in.Person)
	if err != nil {
		return err
	}
	seconds, err := care.Names(d, in.Other)
	if err != nil {
		return err
	}
	for _, id := range seconds { // each then links straight to the main record
		if err := say(d, Two{main, id}, true); err != nil {
			return err
		}
	}
	return closeTwins(d, idsOf(c.records)...)
}

func say(d *care.Deed, in Two, on bool) error {
	draft := protocol.Draft{Ref: care.SameKind.Ref(in.Other), Subject: in.Person, Scopes: []protocol.Scope{protocol.PersonScope(in.Other)}}
	_, err := care.Write(d, care.SameKind, draft, &care.Same{Person: in.Person, Other: in.Other, On: on, By: d.Actor.ID, At: d.Now()})
	return err
}

// closeTasks closes the tasks of one reason that are about these residents.
func closeTasks(d *care.Deed, reason string, people ...care.ID) error {
	for _, person := range people {
		found, err := care.All(d, care.TaskKind, care.TasksByAbout.For(person))
		for i := 0; i < len(found) && err == nil; i++ {
			if found[i].Value.Reason == reason {
				err = care.DecideTask(d, found[i].Ref.ID, "decided")
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func closeTwins(d *care.Deed, people ...care.ID) error {
	return closeTasks(d, possibleDuplicate, people...)
}

// decided closes in the county what other stations asked about the same two. After a separation each record is again
// held for good at its own home only.
func decided() care.Action {
	return care.Do(care.Action{
		Name: "identity.decided", Title: "两份资料已有人看过", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Two) error {
		if err := closeTwins(d, in.Person, in.Other); err != nil {
			return err
		}
		period, err := linkPeriodOf(d, in)
		if err != nil || period.until == 0 {
			return err
		}
		if err := period.askForReview(d, in); err != nil {
			return err
		}
		return returnHome(d, in)
	})
}

func returnHome(d *care.Deed, in Two) error {
	for _, pair := range []Two{in, {in.Other, in.Person}} {
		p, _, err := resident(d, pair.Person)
		if err != nil {
			return err
		}
		if err := follow(d, pair.Person, p.Home); err != nil {
			return err
		}
		if err := returnTasks(d, pair, p.Home); err != nil {
			return err
		}
	}
	return limitSeparated(d, in)
}

// returnTasks brings home the tasks of in.Person that the county sent to the station of in.Other during their link.
// What that station opened itself stays, since the patient was there.
func returnTasks(d *care.Deed, in Two, home protocol.Site) error {
	stranger, _, err := resident(d, in.Other)
	if err != nil {
		return err
	}
	if home == "" || home == stranger.Home {
		return nil
	}
	open, err := tasksThatFollow(d, in.Person, []protocol.Site{stranger.Home})
	if err != nil {
		return err
	}
	var routed []care.Found[care.Task]
	for _, f := range open {
		history, err := d.History(f.Ref)
		if err != nil {
			return err
		}
		if len(history) > 0 && history[0].Site != stranger.Home {
			routed = append(routed, f)
		}
	}
	return transferTasks(d, routed, home)
}

func tellOthers() care.Reaction {
	return care.Reaction{Name: "same-decided", Place: care.InCounty,
		On: []protocol.ActionName{"identity.same", "identity.apart", "identity.complete-review"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			for n, w := range c.Writes {
				counts, err := care.Counts(r, w.Ref, c.Rev(n))
				if err != nil {
					return nil, err
				}
				var s care.Same
				if counts && w.Ref.Kind == care.KindSame && w.Decode(&s) == nil {
					if s.On && c.Action == "identity.apart" { // restored: the link that ended was with the first write's person
						s.Person = c.Writes[0].Subject
					}
					out = append(out, request(care.Machine("identity"), "identity.decided", &Two{s.Person, s.Other}, ""))
				}
			}
			return out, nil
		}}
}
