package identity

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/mask"
	"xiangyi/protocol/internal/merge"
)

// KindMatch is the kind of what the county tells a station about a resident elsewhere who resembles one of its own.
const KindMatch protocol.Kind = "duplicate-match"

// Match is enough of the other record to ask the resident about it. The station gets the record only after linking.
type Match struct {
	Person   care.ID       `json:"person"`
	Other    care.ID       `json:"other"`
	Name     string        `json:"name"`
	Sex      string        `json:"sex"`
	Birth    string        `json:"birth"`
	Phone    string        `json:"phone,omitempty"`    // masked
	Document string        `json:"document,omitempty"` // masked
	Home     protocol.Site `json:"home"`
	Died     string        `json:"died,omitempty"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	MatchKind = care.Declare[Match](KindMatch, protocol.ClassPersonal, protocol.RetainOperational,
		care.Kind{Subject: "person", Merge: merge.Latest("at")})
	MatchesByPerson = MatchKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)

func matchID(r protocol.Reader, in Two) care.ID {
	return r.PersonID("match", string(in.Person+" "+in.Other))
}

const possibleDuplicate = "same-person"

func duplicateTask(site protocol.Site, person care.ID, path string) care.Task {
	return care.Task{
		Reason: possibleDuplicate, For: care.Doctor, Site: site, About: care.ResidentKind.Ref(person), Person: person, Path: path,
		Words: "新登记的居民和已有的一位资料相近。请看看是不是同一个人，以免漏看以前的记录",
	}
}

// suspect opens a task when a record from a card or an import resembles one here.
func suspect(d *care.Deed, person care.ID, p *care.Person) error {
	found, err := alike(d, person, p)
	if err != nil || len(found) == 0 {
		return err
	}
	return duplicateTask(d.Site(), person, "/identity/person/"+string(person)).Open(d, twinTask(d.Site(), person))
}

// twinTask is each site's own, so that two stations that are apart do not write one task in two ways.
func twinTask(site protocol.Site, person care.ID) care.ID {
	return "same-person-" + care.ID(site) + "-" + person
}

// alike finds other records that may be of the same person and that nobody has decided on.
func alike(r protocol.Reader, person care.ID, p *care.Person) (out []care.Found[care.Person], err error) {
	found, err := duplicates(r, p)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		if doc := f.Value.Document; p.Document.Number != "" && doc.Type == p.Document.Type && doc != p.Document {
			continue
		}
		known, err := decidedOn(r, Two{person, f.Ref.ID})
		if err != nil {
			return nil, err
		}
		if !known {
			out = append(out, f)
		}
	}
	return out, nil
}

// decidedOn reports whether two records are linked, or a doctor said that they are two people.
func decidedOn(r protocol.Reader, in Two) (bool, error) {
	if one, err := care.SamePerson(r, in.Person, in.Other); one || err != nil {
		return one, err
	}
	for _, pair := range []Two{in, {in.Other, in.Person}} {
		s, err := care.ReadOrNone(r, care.SameKind, pair.Other)
		if _, refused := protocol.AsRefusal(err); err != nil && !refused || s.Person == pair.Person {
			return err == nil, err
		}
	}
	return false, nil
}

// matchesAcrossStations is stricter than mayBeSame: a county has many people of one name and year.
func matchesAcrossStations(p, q *care.Person) bool {
	sameBirth := strings.HasPrefix(p.Birth, q.KnownBirth()) || strings.HasPrefix(q.Birth, p.KnownBirth())
	sameSex := p.Sex == q.Sex || !slices.Contains([]string{"12", "21"}, p.Sex+q.Sex)
	return p.Home != q.Home && sameSex && (sameBirth || p.Phone != "" && p.Phone == q.Phone)
}

// maxMatches bounds the tasks that one registration opens.
const maxMatches = 5

// findDuplicates compares each new or corrected resident with the other stations' in the county.
func findDuplicates() care.Reaction {
	return care.Reaction{
		Name: "identity.duplicates", Place: care.InCounty, Unread: true,
		On: []protocol.ActionName{"identity.register", "identity.card", "identity.edit"},
		Do: func(r protocol.Reader, c protocol.Change) (out []care.Request, err error) {
			if c.About().Kind != care.KindResident {
				return nil, nil
			}
			person, err := care.Main(r, c.About().ID)
			if err != nil {
				return nil, err
			}
			p, err := care.ReadOrNone(r, care.ResidentKind, person)
			if err != nil || p.Name == "" {
				return nil, err
			}
			found, err := alike(r, person, &p)
			for _, f := range found {
				if len(out) == 2*maxMatches || !matchesAcrossStations(&p, &f.Value) {
					continue
				}
				for _, pair := range []Two{{person, f.Ref.ID}, {f.Ref.ID, person}} { // either station can take it up
					out = append(out, request(care.Machine("identity"), "identity.report-match", &pair, ""))
				}
			}
			return out, err
		},
	}
}

// reportMatch tells a resident's home station.
func reportMatch() care.Action {
	return care.Do(care.Action{
		Name: "identity.report-match", Title: "发现跨站点的相近档案", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, tellOfMatch)
}

func tellOfMatch(d *care.Deed, in Two) error {
	ref := MatchKind.Ref(matchID(d, in))
	if told, err := care.Exists(d, ref); told || err != nil {
		return err
	}
	p, _, err := resident(d, in.Person)
	if err != nil || p.Home == "" {
		return err
	}
	q, _, err := resident(d, in.Other)
	if err != nil {
		return err
	}
	m := Match{
		Person: in.Person, Other: in.Other, Name: q.Name, Sex: q.Sex, Birth: q.KnownBirth(), Phone: mask.Phone(q.Phone),
		Document: documentMasked(&q), Home: q.Home, Died: q.Died, At: d.Now(),
	}
	if err := care.Put(d, MatchKind, ref.ID, &m); err != nil {
		return err
	}
	return duplicateTask(p.Home, in.Person, in.path("compare")).Open(d, "same-person-"+ref.ID)
}
