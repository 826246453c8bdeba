package care

import (
	"slices"
	"strings"

	"xiangyi/protocol"
)

// Staff of a village or township work for their employer's places. Three things are limited to those:
//
//   - which actions and views they run, by the reach column of each service's access.txt;
//   - what they change, wherever the action runs (access_reach_write.go);
//   - what the LocalRoles read in the county. Doctors go by care relationships instead.
//
// The three administrators serve the whole county and see no patients. See docs/reference/security.md#what-staff-reach.

// LocalRoles are those who read only their employer's records in the county.
var LocalRoles = []Role{Scheduler, Pharmacist, Supervisor, Finance, Director}

// Reach is a set of organisations. The nil Reach is the whole county.
type Reach map[ID]bool

// Has reports whether an organisation is within the reach.
func (r Reach) Has(organisation ID) bool { return r == nil || r[organisation] }

// TotalLabel is the zh-CN name of a sum over the reach.
func (r Reach) TotalLabel() string {
	if r == nil {
		return "全县合计"
	}
	return "本单位合计"
}

// ReachHere is what the user of a view or action reads. For any other reader it is the whole county.
func ReachHere(r protocol.Reader) Reach {
	if g := guardOf(r); g != nil {
		return g.reach
	}
	return nil
}

// ActsForCounty reports whether the user of a view or action may do what concerns the whole county, by their employer or
// a cover, so that a page can leave out what they may not. It is true for any other reader.
func ActsForCounty(r protocol.Reader) bool {
	g := guardOf(r)
	return g == nil || g.post.actsForCounty()
}

// ReachOf is what a member of staff reads in a role.
func ReachOf(r protocol.Reader, staff ID, role Role) (Reach, error) {
	p, err := postOf(r, staff, role)
	if err != nil {
		return nil, err
	}
	return p.readable(r, role)
}

// post is where a member of staff of a village or township works in one role. The nil post is the whole county.
type post struct {
	employer ID
	township bool // the employer is one
	covered  []ID // by a Cover, and at a station that station
	hasCover bool
}

// employedPost is the post that an employer gives, without covers.
func employedPost(r protocol.Reader, employer ID) (*post, error) {
	place, err := ReadOrNone(r, OrganisationKind, employer)
	if err != nil {
		return nil, err
	}
	if !place.IsLocal() {
		return nil, nil
	}
	return &post{employer: employer, township: place.IsTownship()}, nil
}

func postOf(r protocol.Reader, staff ID, role Role) (*post, error) {
	if !allowed(Staff, role) || allowed(Apart, role) {
		return nil, nil
	}
	member, err := ReadOrNone(r, StaffKind, staff)
	if err != nil {
		return nil, err
	}
	p, err := employedPost(r, member.Organisation)
	if err != nil {
		return nil, err
	}
	if p == nil {
		return nil, nil
	}
	cover, err := coverOf(r, staff, role)
	if err != nil {
		return nil, err
	}
	if cover.Whole {
		return nil, nil
	}
	p.covered, p.hasCover = cover.Places, len(cover.Places) > 0
	if r.Site() != protocol.County { // RolesHere has decided that they work here, as a locum does
		here, _, err := OrganisationAt(r, r.Site())
		if err != nil {
			return nil, err
		}
		p.covered = append(p.covered, here)
	}
	return p, nil
}

func (p *post) includes(id ID, place *Organisation) bool {
	return p == nil || id == p.employer || place.Township == p.employer || slices.Contains(p.covered, id)
}

func (p *post) actsForCounty() bool { return p == nil || slices.Contains(p.covered, WholeCounty.ID) }

// includesAny reports whether one of the organisations is the post's.
func (p *post) includesAny(r protocol.Reader, organisations []ID) (bool, error) {
	for _, id := range organisations {
		place, err := ReadOrNone(r, OrganisationKind, id)
		if err != nil {
			return false, err
		}
		if p.includes(id, &place) {
			return true, nil
		}
	}
	return false, nil
}

func (p *post) readable(r protocol.Reader, role Role) (Reach, error) {
	if p == nil || r.Site() != protocol.County || !allowed(LocalRoles, role) {
		return nil, nil
	}
	places, err := All(r, OrganisationKind, AllOrganisations)
	if err != nil {
		return nil, err
	}
	reach := Reach{}
	for i := range places {
		if p.includes(places[i].Ref.ID, &places[i].Value) {
			reach[places[i].Ref.ID] = true
		}
	}
	if p.actsForCounty() {
		reach[WholeCounty.ID] = true
	}
	return reach, nil
}

// The values of the reach column that admit more than the county's own staff.
const (
	siteReach     = "site"
	townshipReach = "township"
)

// declaredReaches reads the first and the last column of an access table.
func declaredReaches(table string) map[protocol.ActionName]string {
	reaches := map[protocol.ActionName]string{}
	for line := range strings.Lines(table) {
		if cells := strings.Fields(line); len(cells) > 1 && !strings.HasPrefix(line, "#") {
			reaches[protocol.ActionName(cells[0])] = cells[len(cells)-1]
		}
	}
	return reaches
}

// mayRun treats a name without a declared reach as the county's.
func (p *post) mayRun(name protocol.ActionName) bool {
	if p.actsForCounty() {
		return true
	}
	switch registry.reaches[name] {
	case siteReach:
		return true
	case townshipReach:
		return p.township || p.hasCover
	}
	return false
}

func (g *guard) mayRun(name protocol.ActionName) bool { return g == nil || g.post.mayRun(name) }

// limitReach reads the actor's reach at the start of a request whose input has the named IDs.
func (g *guard) limitReach(name protocol.ActionName, named []ID) (err error) {
	if g == nil {
		return nil
	}
	g.post, err = postOf(g.records, g.who.ID, g.who.Role)
	if err != nil {
		return err
	}
	g.reach, err = g.post.readable(g.records, g.who.Role)
	if err != nil {
		return err
	}
	g.named, g.admitted = named, map[ID]bool{}
	if g.mayRun(name) {
		return nil
	}
	if registry.reaches[name] == townshipReach {
		return protocol.Refuse("township-wide", "这一项由卫生院或县级单位的工作人员办理")
	}
	return CountyOnly()
}

// CountyOnly refuses staff of a village or township what concerns the whole county.
func CountyOnly() error {
	return protocol.Refuse("county-wide", "这一项涉及全县，由县级单位的工作人员办理。县里没有人办时，请安全管理员安排代管")
}

// beyondReach refuses a record of the given owners.
func beyondReach(owners []ID) error {
	if slices.Equal(owners, []ID{WholeCounty.ID}) {
		return CountyOnly()
	}
	return protocol.Refuse("other-employer", "这条记录属于其他单位，您只能办理本单位和所辖卫生站的业务")
}

// checkReach refuses a record that belongs to another employer. One that is within reach admits its patient for the
// rest of the request, so that a prescription is judged with everything that the patient takes. That never admits a
// record that the input names, or that a list across patients has found (listed).
func (g *guard) checkReach(h *protocol.Head, listed bool) (err error) {
	if g.reach == nil || h.Subject == g.who.ID || isReferenceData(h) {
		return nil
	}
	person := h.Subject
	if person != "" {
		if person, err = Main(g.records, person); err != nil {
			return err
		}
	}
	admitted := g.admitted[person]
	named := slices.ContainsFunc(g.named, func(id ID) bool { return id == h.Ref.ID || OrderSource(id) == h.Ref })
	judgedAlone := listed || named && !g.admitted[h.Ref.ID]
	if admitted && (!judgedAlone || h.Ref.Kind == KindResident) {
		return nil
	}
	declared, owners, err := g.ownersOf(g.records, h)
	if err != nil {
		return err
	}
	if declared.Public && person == "" {
		return nil
	}
	booksAnybody := g.who.Role == Scheduler && person != ""
	if booksAnybody && (len(owners) == 0 || h.Ref.Kind == KindResident) {
		return nil
	}
	if len(owners) == 0 && !admitted {
		if owners, err = g.defaultOwners(g.records, person); err != nil {
			return err
		}
	}
	if len(owners) > 0 && !slices.ContainsFunc(owners, g.reach.Has) {
		if !listed {
		}
		return beyondReach(owners)
	}
	if person != "" {
		g.admitted[person], g.admitted[h.Ref.ID] = true, true
	}
	return nil
}

// checkListed is checkReach for a row of a scan across patients, which may have come without its value.
func (g *guard) checkListed(rec protocol.Record, q *protocol.Query) (err error) {
	namesAdmitted := func(id string) bool { return g.admitted[ID(id)] || g.admitted[OrderSource(ID(id)).ID] }
	if g.reach == nil || slices.ContainsFunc(q.Match, namesAdmitted) { // such as the sales of one order
		return nil
	}
	if q.Shut {
		if rec, err = g.records.Get(rec.Ref); err != nil {
			return err
		}
	}
	return g.checkReach(rec.Head(), true)
}
