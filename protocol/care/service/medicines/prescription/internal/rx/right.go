package rx

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/custody"
)

// KindRight is the kind of Right. ID: the pick-up code, so a prescription that is changed and approved again gets a
// new one.
const KindRight protocol.Kind = "drug-right"

// Right is the permission to dispense a prescription once. Only the site that holds it can use it, which keeps offline
// sites from dispensing twice. It has no personal data.
type Right struct {
	custody.Term
	Prescription care.ID       `json:"prescription"`
	Until        time.Time     `json:"until"`
	Used         string        `json:"used"`                // "no", "yes"
	Handout      care.ID       `json:"handout,omitempty"`   // by which it was used
	Twice        bool          `json:"twice,omitzero"`      // another hand-out stands too, after a takeover
	TwoSellers   bool          `json:"twoSellers,omitzero"` // two sites have handed out, if only to take it back
	Rest         protocol.Rest `json:",unknown"`
}

var (
	RightKind = care.Declare[Right](KindRight, protocol.ClassInternal, protocol.RetainClinical,
		care.Kind{KindSpec: protocol.KindSpec{Custody: true}, Decider: care.Pharmacist})
	RightsByHolder = RightKind.Index(protocol.Index{Name: "holder", Fields: []string{"holder", "used"}, Time: "until"})
)

func rightRef(code string) protocol.Ref { return RightKind.Ref(care.ID(code)) }

// GrantRight creates the right to dispense an approved prescription. The prescribing site holds it until a place is
// chosen, which a renewal's request may have done. The home station can read it, so that it knows the code.
func GrantRight(d *care.Deed, c *Case) error {
	who, err := care.ReadOrNone(d, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	holder, err := applyRequestedPlace(d, c)
	if err != nil {
		return err
	}
	r := Right{Prescription: c.ID, Until: c.Until(), Used: "no"}
	r.lend(holder)
	scopes := []protocol.Scope{protocol.SiteScope(holder)}
	if c.Site == protocol.County && who.Home != "" && who.Home != holder {
		scopes = append(scopes, protocol.SiteScope(who.Home))
	}
	_, err = care.Write(d, RightKind, r.Draft(rightRef(c.Review.Code), scopes), &r)
	return err
}

// TakeRight has the county move a right without its holder. The higher fence outranks what that holder writes meanwhile.
func TakeRight(d *care.Deed, t *Right, rec *protocol.Record, to protocol.Site) error {
	scopes := []protocol.Scope{protocol.SiteScope(to)}
	for _, h := range rec.Heads {
		scopes = append(scopes, h.Scopes...)
	}
	sorting.Sort(scopes)
	draft := t.Take(rec, "unreachable", slices.Compact(scopes)) // the typed reason may be personal: see Choice.Why
	t.lend(to)
	draft.Custodian = to
	_, err := care.Write(d, RightKind, draft, t)
	return err
}

// InTransit tells a counter why it cannot dispense what the patient wants to collect there.
const InTransit = "发药权还没有转到这里。联网时几秒就到；一直不到，是有卫生站断网了，急用请县医院药师转移发药权"

func (t *Right) lend(to protocol.Site) {
	if t.Return(); to != protocol.County {
		t.Lend(to, t.Until)
	}
}

// RightOf reads a right. If cloned stations have written conflicting versions, the one that used it counts.
func RightOf(r protocol.Reader, code string) (out Right, rec protocol.Record, err error) {
	rec, err = r.Get(rightRef(code))
	if errors.Is(err, protocol.ErrNotFound) {
		return out, rec, protocol.Refuse("no-right", "这里没有这个取药码。请看看有没有输错；刚审核的处方可能尚未传到这里")
	}
	if err != nil {
		return out, rec, err
	}
	standing := withoutSecondGrant(custody.Standing(&rec))
	for i := range standing.Heads {
		var v Right
		if err := standing.Heads[i].Decode(&v); err != nil {
			return out, rec, err
		}
		if i == 0 || v.Used == "yes" && out.Used != "yes" {
			out = v
		}
	}
	return out, rec, nil
}

// KnownRight is the right as far as this site can tell, for reading only. A right replicates only to its holders, so
// any other station learns of its use from the patient's hand-outs.
func KnownRight(r protocol.Reader, c *Case) (Right, error) {
	right, _, err := RightOf(r, c.Review.Code)
	if _, missing := protocol.AsRefusal(err); err != nil && !missing {
		return right, err
	}
	if right.Twice {
		return withKeptSupply(r, c, right)
	}
	if c.Review.Code == "" || right.Used == "yes" || r.Site() == protocol.County || right.Holder == r.Site() {
		return right, nil
	}
	from := c.At.AddDate(0, 0, -1) // the other site's clock may differ
	q := medicationdispense.HandoutsByPerson.For(c.Person).Since(from).Before(c.Until().AddDate(0, 0, 1))
	given, err := care.All(r, medicationdispense.HandoutKind, q)
	if _, unreadable := protocol.AsRefusal(err); unreadable {
		return right, nil
	}
	for _, h := range given {
		if h.Value.Code == c.Review.Code && h.Value.Back.IsZero() && h.Value.First == "" {
			right.Used, right.Handout = "yes", h.Ref.ID
		}
	}
	return right, err
}

// StandingHandouts lists a prescription's first hand-outs that were not taken back. Only a takeover allows several.
func StandingHandouts(r protocol.Reader, person, id care.ID) ([]care.Found[medicationdispense.Handout], error) {
	all, err := firstHandouts(r, person, id)
	return slices.DeleteFunc(all, func(h care.Found[medicationdispense.Handout]) bool { return !h.Value.Back.IsZero() }), err
}

// HandedOutAtTwoSites also counts the hand-outs that were taken back.
func HandedOutAtTwoSites(r protocol.Reader, person, id care.ID) (bool, error) {
	all, err := firstHandouts(r, person, id)
	return slices.ContainsFunc(all, func(h care.Found[medicationdispense.Handout]) bool { return h.Value.Site != all[0].Value.Site }), err
}

func firstHandouts(r protocol.Reader, person, id care.ID) ([]care.Found[medicationdispense.Handout], error) {
	all, err := care.All(care.Unmasked(r), medicationdispense.HandoutKind, medicationdispense.HandoutsByPerson.For(person))
	return slices.DeleteFunc(all, func(h care.Found[medicationdispense.Handout]) bool {
		return h.Value.Prescription != id || h.Value.First != ""
	}), err
}

// withKeptSupply points a right that was used twice at the first supply that has not been returned in full, if any.
func withKeptSupply(r protocol.Reader, c *Case, right Right) (Right, error) {
	given, err := StandingHandouts(r, c.Person, c.ID)
	for _, h := range given {
		b, err := ReadBalance(r, c.Lines, h.Ref.ID)
		if err != nil {
			return right, forms.UnlessRefusal(err)
		}
		if slices.ContainsFunc(b.Lines, func(l LineBalance) bool { return l.Handed > l.Returned }) {
			right.Handout = h.Ref.ID
			break
		}
	}
	return right, forms.UnlessRefusal(err)
}

// NeedUsableRight refuses what may not be handed out here and now.
func NeedUsableRight(r protocol.Reader, t *Right) error {
	if t.Used == "yes" {
		return protocol.Refuse("used", "这个取药码已经用过，药已经发出")
	}
	switch t.Use(r, t.Until) {
	case custody.Elsewhere:
		return protocol.Refuse("elsewhere", InTransit)
	case custody.Frozen:
		return protocol.Refuse("custody-frozen", "县里刚从备份恢复，正在和各村站核对，请稍后再试")
	case custody.ClockSuspect:
		return protocol.Refuse("clock-suspect", "本站的时钟需要核对，核对好以前不能凭处方发药")
	case custody.PastCutoff:
		return protocol.Refuse("void", "这张处方已过有效期，请另开一张")
	}
	if !r.Now().Before(t.Until) {
		return protocol.Refuse("void", "这张处方已过有效期，请另开一张")
	}
	return nil
}

// PassRight hands the right on to where the person wants to collect. Only its holder can.
func PassRight(d *care.Deed, t *Right, rec *protocol.Record, to protocol.Site) error {
	if t.Holder == to || t.Holder != d.Site() || t.Used == "yes" {
		return nil
	}
	if issue, err := care.ReadOrNone(d, OfflineKind, t.Prescription); err != nil || IssuedOffline(&issue) {
		return err
	}
	if stopped, err := hasStoppedLine(d, t.Prescription); err != nil || stopped {
		return err
	}
	t.lend(to)
	scopes := slices.Clone(rec.Head().Scopes)
	if s := protocol.SiteScope(to); !slices.Contains(scopes, s) {
		scopes = append(scopes, s)
	}
	return WriteRight(d, t, rec, scopes)
}
