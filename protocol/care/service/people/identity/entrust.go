package identity

import (
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/mask"
)

// kinship is what somebody may be to a grown person for whom they act (GB/T 4761).
var kinship = []care.Coded{
	{"20", "儿子"}, {"30", "女儿"}, {"10", "丈夫或妻子"}, {"40", "孙子或孙女"}, {"97", "其他亲属"}, {"99", "邻居或朋友"},
}

// errands are what somebody can be asked to see to.
var errands = []care.Coded{{string(care.ErrandBooking), "预约和取号"}, {string(care.ErrandResults), "看报告和测量结果"}}

// consulting is what only the resident can entrust, never a doctor on their word. It includes results, since a case
// shows reports and ends in a prescription.
var consulting = care.Coded{Code: string(care.ErrandConsult), Label: "问医生、续药，看报告"}

// guarded is everything, which only a court gives away for a grown person.
var guarded = care.Coded{Code: string(care.ErrandWhole), Label: "所有的事"}

// lasting are how long it may go on.
var lasting = []care.Coded{{"day", "只今天"}, {"season", "三个月"}, {"year", "一年"}}

// words are how a grown person's will is known.
var words = []care.Coded{{"spoken", "本人当面说的"}, {"letter", "本人签名的委托书"}, {"court", "法院指定的监护人"}}

// Entrusting is a grown person's wish that somebody see to some things for them.
type Entrusting struct {
	Person   care.ID  `json:"person"`
	Number   string   `json:"number"` // identity number of who shall do it
	Relation string   `json:"relation"`
	Errands  []string `json:"errands"`
	Lasts    string   `json:"lasts"`
	Basis    string   `json:"basis,omitempty"` // what a doctor heard or saw
}

// Subject implements care.Subjected.
func (in Entrusting) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Entrusting) Check() error {
	if strings.TrimSpace(in.Number) == "" {
		return protocol.Refuse("helper-missing", "请填写代办人的身份证号").OnField("number")
	}
	return in.checkTerms()
}

func (in Entrusting) checkTerms() error {
	unknown := func(e string) bool {
		return care.CodedLabel(errands, e) == "" && e != guarded.Code && e != consulting.Code
	}
	switch {
	case care.CodedLabel(kinship, in.Relation) == "":
		return protocol.Refuse("relation-missing", "请选择代办人是您的什么人").OnField("relation")
	case len(in.Errands) == 0 || slices.ContainsFunc(in.Errands, unknown):
		return protocol.Refuse("errands-missing", "请选择可以代办哪些事").OnField("errands")
	case care.CodedLabel(lasting, in.Lasts) == "":
		return protocol.Refuse("lasts-missing", "请选择可以代办多久").OnField("lasts")
	}
	return nil
}

// entrust lets somebody act for a grown person, within limits. The person does it at the kiosk after a sure sign-in, or
// says it to a doctor. Whether the other is registered makes no difference: nobody learns it by trying numbers.
func entrust() care.Action {
	return care.Do(care.Action{
		Name: "identity.entrust", Title: "登记代办人", Roles: care.Roles(care.Resident, care.Doctor),
		Purpose: care.ForIdentity, Lane: protocol.Administrative, Assured: 2, Asks: care.AsksIdentity,
	}, func(d *care.Deed, in entrustInput) error {
		n, err := care.CardNumber(in.Number, d.Now(), "number")
		if err != nil {
			return err
		}
		named := strings.TrimSpace(in.Named)
		if utf8.RuneCountInString(named) > maxNamed {
			return protocol.Refuse("named-long", "称呼最多 %d 个字", maxNamed).OnField("named")
		}
		helper, _, err := care.RecordOfDocument(d, care.Document{Number: n.String()})
		if err != nil {
			return err
		}
		if n.Birth().AgeOn(idnumber.DateOf(d.Now().In(care.Zone))) < adultAge {
			return protocol.Refuse("guardian-young", "代办人要年满 18 岁").OnField("number")
		}
		if slices.Contains(in.Errands, consulting.Code) {
			if err := needFreshSignIn(d, d.Actor, in.Person, in.path()); err != nil {
				return err
			}
		}
		if err := in.grant(d, helper, mask.IDNumber(n.String()), named); err != nil {
			return err
		}
		return in.registerProxy(d)
	})
}

const (
	adultAge = 18
	maxNamed = 20 // characters of Relation.Named
)

// grant writes the relation, in place of an earlier one between the two, and tells the resident.
func (in Entrusting) grant(d *care.Deed, helper care.ID, known, named string) error {
	p, err := adult(d, in.Person)
	if err != nil {
		return err
	}
	self, err := care.SamePerson(d, helper, in.Person)
	if err != nil {
		return err
	}
	if self {
		return protocol.Refuse("helper-self", "这是本人的身份证号，请填写代办人的").OnField("number")
	}
	rel := care.Relation{Guardian: helper, Ward: in.Person, Relation: in.Relation, Basis: "self",
		Known: known, Named: named, Errands: in.granted(), Until: in.until(d.Now())}
	if err := in.heard(d, &rel); err != nil {
		return err
	}
	if err := putRelation(d, &p, rel); err != nil {
		return err
	}
	authority, err := care.AuthorityOver(d, d.Site(), d.Actor, in.Person)
	if err != nil {
		return err
	}
	if authority == care.AuthorityOutside { // the county tells them that it waits
		return nil
	}
	return care.Notify(d, care.Notice{
		Person: in.Person,
		About:  care.RelationRef(rel.Guardian, in.Person),
		Reason: "entrusted-" + d.Now().In(care.Zone).Format("20060102150405"),
		Text:   "您登记了一位代办人，可以在乡医自助机上替您办事。如果不是您本人的意思，请到村卫生站或自助机取消。",
		Path:   helpersPath,
	})
}

func adult(r protocol.Reader, person care.ID) (care.Person, error) {
	p, _, err := resident(r, person)
	if err == nil && p.Child(r.Now()) {
		err = protocol.Refuse("is-a-child", "未满 14 岁由监护人办理，请带户口簿找村医登记监护人")
	}
	return p, err
}

func (in Entrusting) granted() (out []care.Errand) {
	for _, e := range in.Errands {
		if out = append(out, care.Errand(e)); e == consulting.Code {
			out = append(out, care.ErrandResults)
		}
	}
	sorting.Sort(out)
	return slices.Compact(out)
}

// path is the page on which these terms were chosen.
func (in Entrusting) path() string {
	query := url.Values{"relation": {in.Relation}, "errands": {strings.Join(in.Errands, ",")}, "lasts": {in.Lasts}}
	return helperPath + "?" + query.Encode()
}

// needFreshSignIn refuses unless the person themself has just signed in surely at this terminal. back is where they
// go on after signing in again.
func needFreshSignIn(r protocol.Reader, who care.Actor, person care.ID, back string) error {
	self, err := care.SamePerson(r, who.ID, person)
	if err != nil {
		return err
	}
	if !self || who.Role != care.Resident {
		return protocol.Refuse("in-person", "这一项要由本人登录后自己登记")
	}
	last, err := care.ReadOrNone(r, care.SignInKind, who.ID)
	if err != nil {
		return err
	}
	here := last.By == "" && last.Terminal == who.Terminal && last.Method == who.Method
	if who.Assurance < 2 || !here || r.Now().Sub(last.At).Abs() > freshSignIn {
		return protocol.Refuse("sign-in-again", "为了确认是您本人，请再登录一次。登录不了的，请村医在电脑上登记").
			Offer("/identity/signin?back=" + url.QueryEscape(back))
	}
	return nil
}

// heard adds how the person's will is known. A court's word stands until somebody ends it; nobody gives everything away
// without one.
func (in Entrusting) heard(d *care.Deed, rel *care.Relation) error {
	if d.Actor.Role == care.Doctor {
		rel.Basis = in.Basis
		if care.CodedLabel(words, in.Basis) == "" {
			return protocol.Refuse("basis-missing", "请选择本人是怎么表示的").OnField("basis")
		}
	}
	switch court := rel.Basis == "court"; {
	case rel.Guards() && !court:
		return protocol.Refuse("no-court", "“所有的事”只能由法院指定的监护人办理，请选择具体的事").OnField("errands")
	case court:
		rel.Errands, rel.Until = []care.Errand{care.ErrandWhole}, time.Time{}
	}
	return nil
}

// until is the end of the last day.
func (in Entrusting) until(now time.Time) time.Time {
	y, m, d := now.In(care.Zone).Date()
	switch in.Lasts {
	case "season":
		m += 3
	case "year":
		y++
	}
	return time.Date(y, m, d+1, 0, 0, 0, 0, care.Zone)
}

// putRelation writes a relation where either of the two is at home.
func putRelation(d *care.Deed, ward *care.Person, r care.Relation) error {
	if err := care.NeedNoDeath(d, r.Ward); err != nil {
		return err
	}
	r.At, r.Called = d.Now(), mask.Call(ward.Name)
	if r.Basis == care.BasisUndocumented {
		r.Until = time.Unix(0, 0).UTC() // past by any site's clock
	}
	if d.Actor.Role != care.Resident {
		r.Verified = d.Actor.ID
	}
	draft := protocol.Draft{
		Ref:     care.RelationRef(r.Guardian, r.Ward),
		Subject: r.Ward,
		Scopes:  []protocol.Scope{protocol.PersonScope(r.Guardian)},
	}
	_, err := care.Write(d, care.RelationKind, draft, &r)
	if err != nil {
		return err
	}
	return endLinkedRelations(d, Pair{r.Guardian, r.Ward})
}

// fetchWard brings the record of whom somebody acts for to this station for a day: they live elsewhere.
func fetchWard() care.Action {
	return care.Do(care.Action{
		Name: "identity.fetch-ward", Title: "取来家人的资料", Roles: []care.Role{care.Resident},
		Purpose: care.ForIdentity, Lane: protocol.Urgent, Place: care.AtStation,
	}, func(d *care.Deed, in OnBehalf) error {
		all, err := standing(d, care.RelationsByGuardian, d.Actor.ID)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(r care.Relation) bool { return r.Ward == in.Ward }) {
			return protocol.Refuse("not-guardian", "没有登记您可以替这个人办理").Offer("/identity/wards")
		}
		return followUntil(d, Visit{in.Ward, d.Site()}, care.FollowProxy, d.Now().Add(lookFor).UTC().Truncate(time.Second))
	})
}
