package care

import (
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
)

// WaitingWork is the Contribution that names a role's queue in the county that is not made of tasks, so that Vacancies
// finds the rows that nobody sees.
type WaitingWork struct {
	Role  Role
	Query func(r protocol.Reader) protocol.Query
	// May tells whether a holder of the role may do a row, as a prescriber may not review their own. Nil: all may.
	May func(r protocol.Reader, row protocol.Ref, staff *Found[StaffMember]) (bool, error)
}

func (WaitingWork) IsContribution() {}

// Vacancy is waiting work of one organisation that no open account in its role reaches.
type Vacancy struct {
	Role  Role
	Place ID // may be WholeCounty's
	Count int
}

// Vacancies checks the open tasks and the WaitingWork of the LocalRoles. It reads past the user's own access rule, since
// it gives only counts. r must come from an engine in the county.
func Vacancies(r protocol.Reader, roster []Service) (out []Vacancy, _ error) {
	if g := guardOf(r); g != nil {
		r = g.records
	}
	search := vacancySearch{r: r, roster: roster, types: ownedTypesOf(roster)}
	for _, role := range LocalRoles {
		if err := search.readHolders(role); err != nil {
			return nil, fmt.Errorf("read who is a %s: %w", role, err)
		}
		tasks := WaitingWork{Role: role, Query: func(protocol.Reader) protocol.Query { return OpenTasksOf(role, "") }}
		for _, work := range append(Contributions[WaitingWork](roster), tasks) {
			if work.Role != role {
				continue
			}
			if err := search.check(work); err != nil {
				return nil, fmt.Errorf("check the work of a %s: %w", role, err)
			}
		}
	}
	return search.found, nil
}

type vacancySearch struct {
	r       protocol.Reader
	roster  []Service
	types   ownedTypes
	holders []Found[StaffMember]
	posts   []*post // of the holders
	found   []Vacancy
}

// accountsIn lists the open accounts in a role.
func accountsIn(r protocol.Reader, role Role) ([]Found[StaffMember], error) {
	staff, err := All(r, StaffKind, AllStaff)
	return slices.DeleteFunc(staff, func(f Found[StaffMember]) bool {
		return f.Value.Suspended || !allowed(f.Value.Roles, role)
	}), err
}

func (s *vacancySearch) readHolders(role Role) (err error) {
	s.holders, err = accountsIn(s.r, role)
	if err != nil {
		return err
	}
	s.posts = make([]*post, len(s.holders))
	for i := range s.holders {
		s.posts[i], err = postOf(s.r, s.holders[i].Ref.ID, role)
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *vacancySearch) check(work WaitingWork) error {
	if work.May == nil && slices.Contains(s.posts, nil) { // the usual case: the county employs one
		return nil
	}
	for rec, err := range Every(s.r, work.Query(s.r)) {
		if errors.Is(err, protocol.ErrNoIndex) { // it is being built
			return nil
		}
		if err != nil {
			return err
		}
		owners, err := s.ownersOfWork(rec.Head())
		if err != nil {
			return err
		}
		attended, err := s.attended(work, rec.Ref, owners)
		if err != nil {
			return err
		}
		if !attended {
			s.count(work.Role, owners[0])
		}
	}
	return nil
}

func (s *vacancySearch) ownersOfWork(h *protocol.Head) ([]ID, error) {
	if h.Ref.Kind == KindTask {
		switch t := DecodeOrZero[Task](h.Value); {
		case s.isCountyPage(t.Path):
			return []ID{WholeCounty.ID}, nil
		case t.Organisation != "": // see TaskInbox.MayTake
			return []ID{t.Organisation}, nil
		}
	}
	_, owners, err := s.types.ownersOf(s.r, h)
	if err != nil {
		return nil, err
	}
	if len(owners) == 0 {
		return s.types.defaultOwners(s.r, h.Subject)
	}
	return owners, nil
}

func (s *vacancySearch) isCountyPage(path string) bool {
	township := post{township: true}
	closed := func(p Page) bool { return p.Channels.Has(Portal) && p.Matches(path) && !township.mayRun(p.View) }
	return slices.ContainsFunc(s.roster, func(service Service) bool { return slices.ContainsFunc(service.Pages, closed) })
}

func (s *vacancySearch) attended(work WaitingWork, row protocol.Ref, owners []ID) (bool, error) {
	for i, p := range s.posts {
		able, err := p.includesAny(s.r, owners)
		if err != nil {
			return false, err
		}
		if able && work.May != nil {
			able, err = work.May(s.r, row, &s.holders[i])
		}
		if err != nil {
			return false, err
		}
		if able {
			return true, nil
		}
	}
	return false, nil
}

func (s *vacancySearch) count(role Role, place ID) {
	at := slices.IndexFunc(s.found, func(v Vacancy) bool { return v.Role == role && v.Place == place })
	if at < 0 {
		s.found = append(s.found, Vacancy{Role: role, Place: place, Count: 1})
		return
	}
	s.found[at].Count++
}
