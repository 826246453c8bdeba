package identity

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/internal/merge"
)

// KindCardCheck is the kind of records of a card that does not fit the record under its number. ID: that record's.
const KindCardCheck protocol.Kind = "card-check"

// CardCheck holds the card back until a doctor has looked at it.
type CardCheck struct {
	Person care.ID       `json:"person"`
	Name   string        `json:"name"` // on the card
	Site   protocol.Site `json:"site"` // where it was read
	Open   bool          `json:"open,omitzero"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var CardCheckKind = care.Declare[CardCheck](KindCardCheck, protocol.ClassPersonal, protocol.RetainAudit,
	care.Kind{Subject: "person", Merge: merge.Latest("at")})

const cardDisputed = "card-check"

// askTheDoctor does not say why: the card may be in other hands.
func askTheDoctor() error {
	return protocol.Refuse("see-doctor", "这次登录需要村医先核对一下，请带着身份证找村医").Offer("/identity/signin")
}

// contradicts reports whether a card is evidence against a typed record, in any of its heads.
func contradicts(rec *protocol.Record, card *care.Person) bool {
	return slices.ContainsFunc(rec.Heads, func(h protocol.Head) bool {
		var p care.Person
		if h.Decode(&p) != nil || p.Vouched == "" {
			return false
		}
		return care.FoldName(p.Name) != care.FoldName(card.Name) || p.Sex != card.Sex || p.Birth != card.Birth
	})
}

// holdCard writes the check and its task in place of a sign-in. While that is open, the card is simply refused.
func holdCard(d *care.Deed, check CardCheck, dead bool) error {
	earlier, err := care.ReadOrNone(d, CardCheckKind, check.Person)
	if err != nil {
		return err
	}
	if earlier.Open && earlier.Site == check.Site {
		return askTheDoctor()
	}
	check.Open, check.At = true, d.Now()
	rev, err := care.Write(d, CardCheckKind, protocol.Draft{Ref: CardCheckKind.Ref(check.Person), Subject: check.Person}, &check)
	if err != nil {
		return err
	}
	t := care.Task{
		Reason: cardDisputed, For: care.Doctor, Site: check.Site, About: care.ResidentKind.Ref(check.Person), Person: check.Person,
		Path: "/identity/person/" + string(check.Person) + "/card", Words: "有人刷的身份证和这个号码下登记的资料不一致，没有让他登录。请当面核对",
	}
	if dead {
		t.Words = "有人刷了已登记死亡的居民的身份证。可能是死亡登记错了人，也可能是证件在别人手里，请核实"
	}
	return t.Open(d, "card-"+rev.ID())
}

// watchCards catches a dead person's card that a station let in before it heard of the death.
func watchCards() care.Reaction {
	return care.Reaction{
		Name: "identity.cards", Place: care.InCounty, Unread: true, On: []protocol.ActionName{"identity.card"},
		Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if len(c.Writes) == 0 || c.About().Kind == KindCardCheck {
				return nil, nil
			}
			records, err := care.StoredRecords(r, c.About().ID)
			diedBefore := func(f care.Found[care.Person]) bool {
				return isDead(f) && f.Value.Died < dayOf(care.DateOfChange(&c, r.Now()))
			}
			if err != nil || !slices.ContainsFunc(records, diedBefore) {
				return nil, err
			}
			return []care.Request{request(care.Machine("identity"), "identity.card-after-death", &Visit{c.About().ID, c.Site}, "")}, nil
		},
	}
}

func dayOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

func cardAfterDeath() care.Action {
	return care.Do(care.Action{
		Name: "identity.card-after-death", Title: "已故居民的身份证被使用", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Visit) error {
		p, _, err := resident(d, in.Person)
		if err != nil {
			return err
		}
		return holdCard(d, CardCheck{Person: in.Person, Name: p.Name, Site: in.Site}, true)
	})
}

// CardFinding is the input of identity.check-card.
type CardFinding struct {
	care.AboutPerson
	Finding string `json:"finding"`
}

// What the doctor can find.
const (
	foundMistyped   = "mistyped"    // it is the holder's record
	foundOtherOwner = "other"       // the record is somebody else's, under the holder's number
	foundAlive      = "alive"       // the death was recorded in error
	foundNoChange   = "as-recorded" // the record is right
)

func findings(dead bool) []screen.Option {
	if dead {
		return []screen.Option{
			{Value: foundAlive, Label: "本人在世，死亡登记有误", Note: "撤销死亡登记，之后可以刷卡登录"},
			{Value: foundOtherOwner, Label: "这份档案是另一个人的，证件号填错了", Note: "删去档案里的证件号。持卡人再刷卡时另建档案"},
			{Value: foundNoChange, Label: "本人确已去世", Note: "档案不变，这张身份证仍然不能登录"},
		}
	}
	return []screen.Option{
		{Value: foundMistyped, Label: "是同一个人，登记时写错了", Note: "按身份证更正姓名、性别和出生日期"},
		{Value: foundOtherOwner, Label: "这份档案是另一个人的，证件号填错了", Note: "删去档案里的证件号。持卡人再刷卡时另建档案"},
		{Value: foundNoChange, Label: "没能核实，先不改", Note: "下次刷卡时会再提醒"},
	}
}

// cardCase is an open check with the record that it is about.
type cardCase struct {
	CardCheck
	stored care.Person
	whole  care.Person // with what linked records add
	dead   bool
}

func readCardCase(r protocol.Reader, person care.ID) (c cardCase, err error) {
	if c.whole, _, err = resident(r, person); err != nil {
		return c, err
	}
	if c.stored, _, err = care.StoredPerson(r, person); err != nil {
		return c, err
	}
	if c.dead, err = care.Deceased(r, person); err != nil {
		return c, err
	}
	c.CardCheck, err = care.ReadOrNone(r, CardCheckKind, person)
	return c, err
}

func (c *cardCase) options() []screen.Option {
	return slices.DeleteFunc(findings(c.dead), func(o screen.Option) bool {
		typed := c.stored.Document.Type == care.DocumentCard && !c.stored.SeenOnCard()
		return !typed && (o.Value == foundOtherOwner || o.Value == foundMistyped)
	})
}

func checkCard() care.Action {
	return care.Do(care.Action{
		Name: "identity.check-card", Title: "核对身份证", Roles: []care.Role{care.Doctor},
		Purpose: care.ForIdentity, Lane: protocol.Clinical,
	}, func(d *care.Deed, in CardFinding) error {
		c, err := readCardCase(d, in.Person)
		switch {
		case err != nil:
			return err
		case !c.Open:
			return protocol.Refuse("no-card-check", "没有要核对的身份证").Offer("/identity/person/" + string(in.Person))
		case !slices.ContainsFunc(c.options(), func(o screen.Option) bool { return o.Value == in.Finding }):
			return protocol.Refuse("finding-missing", "请选择核对的结果").OnField("finding")
		}
		if err := c.apply(d, in.Finding); err != nil {
			return err
		}
		c.Open, c.At = false, stampAfter(d, c.At)
		if _, err := care.Write(d, CardCheckKind, protocol.Draft{Ref: CardCheckKind.Ref(in.Person)}, &c.CardCheck); err != nil {
			return err
		}
		return closeTasks(d, cardDisputed, in.Person)
	})
}

func (c *cardCase) apply(d *care.Deed, finding string) error {
	if finding == foundAlive {
		return undoDeath(d, c.Person)
	}
	p, rec, err := resident(d, c.Person)
	switch {
	case err != nil || finding == foundNoChange:
		return err
	case rec.Conflicted():
		return conflictOpen()
	case finding == foundOtherOwner:
		return putWithDocument(d, c.Person, &p, care.Document{})
	}
	n, err := care.CardNumber(c.stored.Document.Number, d.Now(), "finding")
	if err != nil {
		return err
	}
	asOnCard := func(p *care.Person) {
		p.Name, p.Sex, p.Birth, p.BirthEstimate = c.Name, n.Sex().Code(), n.Birth().String(), ""
	}
	asOnCard(&p)
	return put(d, c.Person, &p, asOnCard)
}

// CardCheckPage shows the card beside the record.
type CardCheckPage struct {
	Head  screen.Person
	Table screen.Table
	Form  *Form // nil: nothing is open
}

// Frame puts the person on top of the page.
func (p CardCheckPage) Frame(c *screen.Chrome) { c.Person = &p.Head }

func cardCheckView() care.View {
	return care.Show(care.View{
		Name: "identity.card-check", Roles: []care.Role{care.Doctor}, Purpose: care.ForIdentity, Personal: true,
	}, func(l *care.Look, in care.AboutPerson) (out CardCheckPage, err error) {
		c, err := readCardCase(l, in.Person)
		if err != nil {
			return out, err
		}
		l.Saw(in.Person, 1)
		p := &c.stored
		if out.Head = HeadOf(in.Person, &c.whole, l); !c.Open {
			return out, nil
		}
		card := care.Person{Name: c.Name, Sex: p.Sex, Birth: p.Birth}
		if n, err := care.CardNumber(p.Document.Number, l.Now(), ""); err == nil {
			card.Sex, card.Birth = n.Sex().Code(), n.Birth().String()
		}
		out.Table = screen.Table{Caption: "身份证和档案对照", Columns: []screen.Column{{Label: "项目"}, {Label: "身份证上"}, {Label: "档案里"}}}
		add := func(label, onCard, recorded string, differs bool) {
			cells := []screen.Cell{{Text: label}, {Text: onCard}, {Text: recorded}}
			if differs {
				cells[0].Mark = &screen.Mark{Kind: screen.Warn, Text: "不一致||record"}
			}
			out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: cells})
		}
		for _, d := range care.Details {
			if d.Card {
				add(d.Label, detailWord(l, &d, &card), detailWord(l, &d, p), d.Value(&card) != d.Value(p))
			}
		}
		add("刷卡时间", screen.Stamp(c.At), "—", false)
		if c.dead {
			add("死亡日期", "—", c.whole.Died, true)
		}
		out.Form = &Form{
			Action: "/do/identity.check-card", Submit: screen.Button{Label: "保存", Look: screen.Primary, Icon: "check"},
			Hidden:  []screen.Hidden{{Name: "person", Value: string(in.Person)}, {Name: "next", Value: out.Head.Href}},
			Choices: []screen.Choices{{Name: "finding", Legend: "核对的结果", Options: c.options()}},
		}
		return out, nil
	})
}
