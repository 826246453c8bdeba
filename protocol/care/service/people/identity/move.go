package identity

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// Move is the input of identity.move.
type Move struct {
	Person  care.ID       `json:"person"`
	Home    protocol.Site `json:"home"`
	Address string        `json:"address,omitzero"` // empty keeps the present one
}

// Subject implements care.Subjected.
func (in Move) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Move) Check() error { return checkResidence(in.Address, "", "") }

// move makes another station responsible for a resident. Either station may record it, also offline; the new one's
// entry waits for the home station.
func move() care.Action {
	return care.Do(care.Action{
		Name: "identity.move", Title: "登记迁居", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Move) error {
		stations, err := stationField(d, "")
		if err != nil {
			return err
		}
		chosen := func(o screen.Option) bool { return o.Value == string(in.Home) }
		if in.Home == "" || in.Home == protocol.County || !slices.ContainsFunc(stations.Options, chosen) {
			return protocol.Refuse("no-such-station", "请选择迁入的卫生站").OnField("home")
		}
		if err := care.NeedLiving(d, in.Person); err != nil {
			return err
		}
		p, rec, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		if rec.Conflicted() {
			return conflictOpen()
		}
		p.Home, p.Moved = in.Home, stampAfter(d, p.Moved)
		p.Address = cmp.Or(strings.TrimSpace(in.Address), p.Address)
		if err := put(d, in.Person, &p); err != nil {
			return err
		}
		if p, _, err = resident(d, in.Person); err != nil {
			return err
		}
		return follow(d, in.Person, p.Home)
	})
}

// followMoves completes a move in the county, and again after a merge, which may have chosen between two moves.
func followMoves() care.Reaction {
	return care.Reaction{
		Name: "identity.moves", Place: care.InCounty,
		On: []protocol.ActionName{"identity.move", "identity.review-change", "conflict.resolve", "conflict.decide"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			for n, w := range c.Writes {
				counts, err := care.Counts(r, w.Ref, c.Rev(n))
				if err != nil {
					return nil, err
				}
				var p care.Person
				if counts && w.Ref.Kind == care.KindResident && w.Decode(&p) == nil && !p.Moved.IsZero() {
					in := care.AboutPerson{Person: w.Ref.ID}
					out = append(out, request(care.Machine("identity"), "identity.transfer", &in, ""))
				}
			}
			return out, nil
		},
	}
}

// transfer gives the new station the record and the open tasks. Former stations keep the record as after a visit,
// and share its urgent tasks.
func transfer() care.Action {
	return care.Do(care.Action{
		Name: "identity.transfer", Title: "向迁入站点移交档案", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in care.AboutPerson) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		records, err := care.StoredRecords(d, in.Person)
		if err != nil {
			return err
		}
		former, err := formerHomes(d, records, p.Home)
		if err != nil {
			return err
		}
		for _, id := range idsOf(records) {
			for _, site := range former {
				if err := limitFollow(d, Visit{id, site}); err != nil {
					return err
				}
			}
			if err := follow(d, id, p.Home); err != nil {
				return err
			}
		}
		open, err := tasksThatFollow(d, in.Person, former)
		if err != nil {
			return err
		}
		return handOverTasks(d, open, p.Home)
	})
}

func formerHomes(r protocol.Reader, records []care.Found[care.Person], home protocol.Site) (former []protocol.Site, err error) {
	for _, f := range records {
		history, err := care.IdentityHistory(r, f.Ref)
		if err != nil {
			return nil, err
		}
		for i := range history {
			var was care.Person
			if err := protocol.Decode(history[i].After, &was); err != nil {
				return nil, err
			}
			if was.Home != "" && was.Home != home && !slices.Contains(former, was.Home) {
				former = append(former, was.Home)
			}
		}
	}
	return former, nil
}

// maxTransferredTasks keeps a transfer within protocol.MaxWrites. After a move, movedTasks sends on the rest.
const maxTransferredTasks = 48

// tasksThatFollow lists a person's open tasks at some stations whose type follows a move.
func tasksThatFollow(d *care.Deed, person care.ID, from []protocol.Site) ([]care.Found[care.Task], error) {
	open, err := openTasksAbout(d, person)
	types := care.TaskTypesOf(d.Roster())
	return slices.DeleteFunc(open, func(f care.Found[care.Task]) bool {
		return !types.Of(f.Value).FollowsMove || f.Value.For != care.Doctor || !slices.Contains(from, f.Value.Site)
	}), err
}

func transferTasks(d *care.Deed, open []care.Found[care.Task], to protocol.Site) (err error) {
	for i := 0; i < min(len(open), maxTransferredTasks) && err == nil; i++ {
		open[i].Value.MoveTo(to)
		_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: open[i].Ref}, &open[i].Value)
	}
	return err
}

func moveForm() care.View {
	view := care.View{Name: "identity.move-form", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity}
	return factForm(endingsTab, view, func(l *care.Look, _ care.ID, p *care.Person, f *Form) error {
		home, err := stationField(l, "")
		home.Label, home.Optional, home.Options[0].Label = "迁入站点", false, "请选择"
		home.Options = slices.DeleteFunc(home.Options, func(o screen.Option) bool {
			return o.Value == string(protocol.County)
		})
		if l.Site() != p.Home && l.Site() != protocol.County {
			home.Value = string(l.Site())
		}
		f.Action, f.Submit.Label = "/do/identity.move", "登记迁居"
		f.Note = &screen.Notice{Kind: screen.Info, Text: "联网后，档案、用药提醒和危急值转由迁入站点负责。原站点还能查看一个月。"}
		if home.Value != "" && p.Home != "" {
			f.Note.Text = "原卫生站核实后，迁居才生效。在这之前，危急值两个站都会收到。"
		}
		f.Fields = []screen.Field{home, {Name: "address", Label: "新住址", Optional: true, MaxLength: 100}}
		return err
	})
}
