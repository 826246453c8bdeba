package identity

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// withOutsideChanges adds the county's answer to what other stations write about a resident, and its review.
func withOutsideChanges(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		care.ProvenanceKind.Kind(),
		care.IdentityChangeKind.Kind())
	s.Actions = append(s.Actions, screenChange(), reviewChange(), completeReview(), askCounty(), listEarlier(), shareUrgent(),
		checkGuardian())
	s.Views = append(s.Views, changePage(), changeList())
	// First, since the other reactions read its verdict.
	s.Reactions = slices.Concat([]care.Reaction{screenChanges()}, s.Reactions, []care.Reaction{followReviews(), shareUrgentTasks()})
	s.Pages = append(s.Pages, changePages()...)
	s.Contributes = append(s.Contributes, outsideChangeTask, misnamedGuardianTask, earlierTakeovers, outdatedForms, narrowedAccounts,
		earlierGuardians, despiteContestedName)
	sources := []func(protocol.Reader) ([]care.Request, error){s.Chores, unansweredChanges}
	s.Chores = func(r protocol.Reader) (out []care.Request, _ error) {
		for _, due := range sources {
			more, err := due(r)
			if err != nil {
				return nil, err
			}
			out = append(out, more...)
		}
		return out, nil
	}
	return s
}

func countyAction(name protocol.ActionName, title string) care.Action {
	a := phoneAction(name, title)
	a.Lane = protocol.Clinical
	return a
}

// arrival is the input of identity.screen. Without a revision, the record is only corrected.
type arrival struct {
	Target   protocol.Ref `json:"target"`
	Revision string       `json:"revision,omitzero"`
	Author   care.Actor   `json:"author,omitzero"`
}

func (in arrival) request() care.Request {
	return request(care.Machine("identity"), "identity.screen", &in, "")
}

// screenChanges looks at each write to an identity record, whichever action made it.
func screenChanges() care.Reaction {
	return care.Reaction{
		Name: "identity.screen", Place: care.InCounty, Unread: true,
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
			for n, w := range c.Writes {
				if !care.IsIdentityRecord(w.Ref.Kind) || w.Subject == "" {
					continue
				}
				in := arrival{Target: w.Ref, Revision: c.Rev(n).String(), Author: c.Actor}
				v, err := revisionOf(r, in.Target, in.Revision)
				if err != nil {
					return nil, err
				}
				stale, err := care.NeedsCorrection(r, w.Ref)
				if err != nil {
					return nil, err
				}
				if stale || withheld(&v) {
					out = append(out, in.request())
				}
			}
			return out, nil
		},
	}
}

// revisionOf gives the zero value for a revision that this site does not hold.
func revisionOf(r protocol.Reader, ref protocol.Ref, rev string) (care.IdentityRevision, error) {
	history, err := care.IdentityHistory(r, ref)
	for _, v := range history {
		if v.Rev.String() == rev {
			return v, nil
		}
	}
	return care.IdentityRevision{}, err
}

func withheld(v *care.IdentityRevision) bool {
	return v.Authority == care.AuthorityOutside && !v.Counts && !v.Earlier
}

func screenChange() care.Action {
	return care.Do(care.DespiteClockDoubt(countyAction("identity.screen", "核对站外写入的居民资料")), func(d *care.Deed, in arrival) error {
		v, err := revisionOf(d, in.Target, in.Revision)
		if err != nil {
			return err
		}
		if withheld(&v) {
			if err := in.judge(d, &v); err != nil {
				return err
			}
		}
		return care.CorrectIdentity(d, in.Target)
	})
}

// judge decides by the author of the Change, whom a record's history does not name.
func (in arrival) judge(d *care.Deed, v *care.IdentityRevision) error {
	authority, err := care.AuthorityOver(d, v.Site, in.Author, care.PeopleConcerned(v.Ref, v.Subject)...)
	if err != nil {
		return err
	}
	// A second registration never replaces the first, also if the person has moved to that station since.
	if v.Ref.Kind == care.KindResident && len(v.Parents) == 0 {
		authority = care.AuthorityOutside
	}
	if err := care.StateAuthority(d, &v.Head, authority); err != nil {
		return err
	}
	if authority != care.AuthorityOutside {
		return nil
	}
	station, err := stationOf(d, v.Site, in.Author.ID)
	if err != nil {
		return err
	}
	switch v.Ref.Kind {
	case KindCredential, KindTrait:
		return reportSignInSetUp(d, v, in.Author)
	case care.KindResident:
		if err := limitVisit(d, Visit{v.Subject, station}); err != nil {
			return err
		}
		if err := endMisnamedGuardianships(d, v, station); err != nil {
			return err
		}
		if err := reportContestedName(d, v, station); err != nil {
			return err
		}
	}
	changes, err := proposedChanges(d, v, station)
	if err != nil {
		return err
	}
	return openChanges(d, v, changes, station, in.Author.ID)
}

func limitVisit(d *care.Deed, in Visit) error {
	p, err := care.PersonOf(d, in.Person)
	if err != nil {
		return err
	}
	if p.Home == in.Site {
		return nil
	}
	return limitFollow(d, in)
}

// reportSignInSetUp ends the sessions that rest on a PIN, finger or face that does not count. The home station is told,
// but cannot accept it: only the person knows whose it is.
func reportSignInSetUp(d *care.Deed, v *care.IdentityRevision, author care.Actor) error {
	if author.Role == care.System { // the instrument's answer to an enrolment that was reported
		return nil
	}
	p, err := care.PersonOf(d, v.Subject)
	if err != nil {
		return err
	}
	a := announcement{
		Person:  v.Subject,
		Event:   eventID(v.Position, v.HLC, string(changedSignIn)),
		What:    changedSignIn,
		At:      d.Now(),
		By:      author.ID,
		Home:    p.Home,
		SignOut: true,
	}
	return a.publish(d)
}
