package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// shareUrgentTasks brings a visitor's urgent tasks to both stations, whichever service opened them, and also those that
// were open when the county learned of the visit.
func shareUrgentTasks() care.Reaction {
	return care.Reaction{
		Name: "identity.urgent", Place: care.InCounty, Unread: true,
		Kinds: []protocol.Kind{care.KindProvenance, care.KindTask},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			if c.Action == "identity.share-urgent" {
				return nil, nil
			}
			for i := range c.Writes {
				tasks, err := tasksTouchedBy(r, &c.Writes[i])
				if err != nil {
					return nil, err
				}
				for _, t := range tasks {
					others, err := otherStations(r, &t.Value)
					if err != nil {
						return nil, err
					}
					if t.Value.State == "open" && len(others) > len(t.Value.Also) {
						out = append(out, request(care.Machine("identity"), "identity.share-urgent", &changeInput{t.Ref.ID}, ""))
					}
				}
			}
			return out, nil
		},
	}
}

func tasksTouchedBy(r protocol.Reader, w *protocol.Write) ([]care.Found[care.Task], error) {
	switch {
	case w.Ref.Kind == care.KindProvenance:
		return openTasksAbout(r, w.Subject)
	case w.Ref.Kind == care.KindTask && w.Subject != "":
		t, rec, err := care.Read(r, care.TaskKind, w.Ref.ID)
		return []care.Found[care.Task]{{Record: rec, Value: t}}, ignoreMissing(err)
	}
	return nil, nil
}

func openTasksAbout(r protocol.Reader, person care.ID) ([]care.Found[care.Task], error) {
	return care.All(r, care.TaskKind, care.TasksByPerson.Where(string(person), "open"))
}

// otherStations lists where a task is or must be listed, beside its own station.
func otherStations(r protocol.Reader, t *care.Task) ([]protocol.Site, error) {
	if !t.Now || t.Reason == care.CallReason || len(t.Stations()) == 0 {
		return nil, nil
	}
	stations, err := care.UrgentStations(r, t.Person)
	if err != nil {
		return nil, err
	}
	others := slices.Clone(t.Also)
	for _, site := range stations {
		if len(stations) > 1 && site != t.Site && !slices.Contains(others, site) {
			others = append(others, site)
		}
	}
	return others, nil
}

func shareUrgent() care.Action {
	return care.Do(countyAction("identity.share-urgent", "紧急待办同时发给两个站点"), func(d *care.Deed, in changeInput) error {
		t, rec, err := care.Read(d, care.TaskKind, in.Task)
		if err != nil {
			return err
		}
		if rec.Conflicted() { // the merge brings it here again
			return nil
		}
		others, err := otherStations(d, &t)
		if err != nil {
			return err
		}
		if t.State != "open" || slices.Equal(others, t.Also) {
			return nil
		}
		d.Hurry()
		t.Also = others
		_, err = care.Write(d, care.TaskKind, protocol.Draft{Ref: rec.Ref, Scopes: t.StationScopes()}, &t)
		return err
	})
}
