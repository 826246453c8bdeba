package othercounty

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
)

// Names of the actions and views that hosts run or follow.
const (
	ShowCard  protocol.ActionName = "away.card"
	Introduce protocol.ActionName = "away.introduce"
	Trust     protocol.ActionName = "away.trust"
	Part      protocol.ActionName = "away.part"
	AskFor    protocol.ActionName = "away.ask"
	Note      protocol.ActionName = "away.note"
	WriteHome protocol.ActionName = "away.write-home"
	Hear      protocol.ActionName = "away.hear"
	Judge                         = care.OutsideAsks
	Tell      protocol.ActionName = "away.tell"
	Come      protocol.ActionName = "away.come"
)

// readNeighbour finds a county; one that nobody introduced has no standing.
func readNeighbour(r protocol.Reader, name neighbour.Name) (Neighbour, error) {
	return care.ReadOrNone(r, NeighbourKind, NeighbourRef(name).ID)
}

// Neighbours lists all counties that this one knows, itself among them.
func Neighbours(r protocol.Reader) ([]Neighbour, error) {
	found, err := care.All(r, NeighbourKind, AllNeighbours)
	var out []Neighbour
	for i := range found {
		out = append(out, found[i].Value)
	}
	return out, err
}

// partners are the counties that are trusted.
func partners(r protocol.Reader) (out []care.Partner, err error) {
	all, err := Neighbours(r)
	for i := range all {
		if n := &all[i]; n.Standing == Trusted {
			out = append(out, care.Partner{Name: care.NeighbourPartner(string(n.Name)), Title: n.Title})
		}
	}
	return out, err
}

func (n *Neighbour) write(d *care.Deed) error {
	n.By, n.At = d.Actor.ID, d.Now()
	draft := protocol.Draft{Ref: NeighbourRef(n.Name), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err := care.Write(d, NeighbourKind, draft, n)
	return err
}

// CardText is a card as Print wrote it.
type CardText struct {
	Text string `json:"text"`
}

// showCard keeps this county's own card, which its host prints.
func showCard() care.Action {
	return care.Do(care.Action{
		Name: ShowCard, Title: "更新本县的介绍信", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in CardText) error {
		card, err := neighbour.ParseCard(in.Text)
		if err != nil {
			return errCard()
		}
		return (&Neighbour{Card: card, Standing: Own, Text: in.Text}).write(d)
	})
}

func errCard() error {
	return protocol.Refuse("bad-card", "这不是完整的介绍信。请让对方县重新复制，从 XYC1 开始，一个字母也不能少").OnField("text")
}

// introduce takes another county's card. Nothing is asked or answered before a security officer has compared the
// fingerprint with somebody there: a card can be exchanged on its way.
func introduce() care.Action {
	return care.Do(care.Action{
		Name: Introduce, Title: "登记邻县", Roles: []care.Role{care.Operator},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in CardText) error {
		card, err := neighbour.ParseCard(in.Text)
		if err != nil {
			return errCard()
		}
		all, err := Neighbours(d)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(n Neighbour) bool { return n.Standing == Own }) {
			return protocol.Refuse("no-line", "本县尚未接通邻县网络：请先在节点的配置里填写 neighbours").Offer("/away/neighbours")
		}
		was, err := readNeighbour(d, card.Name)
		if err != nil {
			return err
		}
		switch {
		case was.Standing == Own:
			return protocol.Refuse("own-card", "这是本县自己的介绍信，请粘贴对方县的；如果对方县用了同一个简称，请他们改一个").OnField("text")
		case was.Standing == Trusted && was.Fingerprint() == card.Fingerprint():
			return protocol.Refuse("already-known", "已经登记过这个县，介绍信没有变").Offer("/away/neighbours")
		}
		return (&Neighbour{Card: card, Standing: Introduced}).write(d)
	})
}

// Compared is the input of away.trust: what somebody in the other county read out.
type Compared struct {
	County neighbour.Name `json:"county"`
	Read   string         `json:"read"`
}

// trust lets two counties speak. The officer types what they heard, and does not only press a button.
func trust() care.Action {
	return care.Do(care.Action{
		Name: Trust, Title: "确认邻县", Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Compared) error {
		n, err := other(d, in.County)
		if err != nil {
			return err
		}
		if plain(in.Read) != plain(n.Fingerprint()) {
			return protocol.Refuse("other-fingerprint", "和介绍信的核对码不一样。请打对方县公开的电话，请他们再念一遍；还不一样，就是介绍信在路上被换过，请重新要一份").OnField("read")
		}
		n.Standing, n.Why = Trusted, ""
		return n.write(d)
	})
}

// plain leaves the letters and digits that people read out.
func plain(text string) string {
	return strings.NewReplacer("-", "", " ", "", "O", "0", "I", "1", "L", "1").Replace(strings.ToUpper(strings.TrimSpace(text)))
}

func other(r protocol.Reader, name neighbour.Name) (Neighbour, error) {
	n, err := readNeighbour(r, name)
	if err == nil && (n.Standing == "" || n.Standing == Own) {
		err = protocol.Refuse("no-neighbour", "没有登记过这个县").Offer("/away/neighbours")
	}
	return n, err
}

// Parting is the input of away.part.
type Parting struct {
	County neighbour.Name `json:"county"`
	Why    string         `json:"why"`
}

// part ends all dealings with a county, at once.
func part() care.Action {
	return care.Do(care.Action{
		Name: Part, Title: "停止与邻县互通", Roles: []care.Role{care.Security},
		Purpose: care.ForOperations, Lane: protocol.Urgent, Place: care.InCounty, Assured: 2,
	}, func(d *care.Deed, in Parting) error {
		n, err := other(d, in.County)
		if err != nil {
			return err
		}
		if n.Why = strings.TrimSpace(in.Why); len([]rune(n.Why)) < 2 {
			return protocol.Refuse("reason-missing", "请写明为什么停止").OnField("why")
		}
		n.Standing = Parted
		return n.write(d)
	})
}
