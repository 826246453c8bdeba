package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// personHeader is what the chart and the pages beside it share.
type personHeader struct {
	ID       care.ID
	Head     screen.Person
	Tabs     []personTab
	Doctor   bool           // may change things here
	Deceased *screen.Notice // or has moved out of the county
}

type personTab struct {
	Label, Href string
	Current     bool
}

// The pages beside the chart, as suffixes of its path.
const (
	registrationTab = "/registration"
	consentsTab     = "/consents"
	endingsTab      = "/endings"
)

func chartPath(person care.ID) string { return "/identity/person/" + string(person) }

// Frame puts the person on top of the page.
func (h personHeader) Frame(c *screen.Chrome) {
	c.Person = &h.Head
	if !h.Tabs[0].Current {
		c.Back = h.Head.Href
	}
}

// headerOf takes the current tab, which is empty for the chart.
func headerOf(l *care.Look, id care.ID, p *care.Person, current string) (personHeader, error) {
	l.Saw(id, 1)
	h := personHeader{ID: id, Head: HeadOf(id, p, l), Doctor: l.Actor.Role == care.Doctor}
	tab := func(label, suffix string) {
		h.Tabs = append(h.Tabs, personTab{Label: label, Href: chartPath(id) + suffix, Current: suffix == current})
	}
	if contains(care.Clinicians, l.Actor.Role) {
		tab("诊疗记录||tab", "")
		tab("登记信息", registrationTab)
	} else { // who sees no chart has the registration in its place
		tab("登记信息", "")
		h.Tabs[0].Current = current != consentsTab
	}
	tab("同意与代办", consentsTab)
	if h.Doctor {
		tab("迁居与死亡", endingsTab)
	}
	var err error
	h.Deceased, err = endingNotice(l, id)
	return h, err
}

// PersonPage is the chart at desk and portal. Staff who are no clinicians get the registration in its place.
type PersonPage struct {
	personHeader
	Chart        *Chart
	Registration *RegistrationPage
	Pregnancy    screen.Summary
	Links, More  []screen.Tile // to other services' pages; More are folded

	Outside   *screen.Notice
	Conflict  bool
	Twins     []Twin          // other records of this person, or that may be
	Open      *screen.Choices // terminals that the doctor can open for them
	Waiting   *screen.Notice  // one is being opened
	Emergency *screen.Button  // opens the record though they did not agree
}

func personView() care.View {
	return care.Show(care.View{
		Name: "identity.person", Reads: 5, Roles: atDesks, Purpose: care.ForCare, Personal: true,
	}, func(l *care.Look, in chartInput) (out PersonPage, _ error) {
		p, rec, err := resident(l, in.Person)
		if err != nil {
			return out, err
		}
		out.Conflict = rec.Conflicted()
		if out.personHeader, err = headerOf(l, in.Person, &p, ""); err != nil {
			return out, err
		}
		if out.Chart, err = chartOf(l, in, p.Died == ""); err != nil {
			return out, err
		}
		if out.Chart == nil {
			l.LogPurpose(care.ForIdentity)
			out.Registration = &RegistrationPage{personHeader: out.personHeader}
			if err := out.Registration.fill(l, &p, &rec); err != nil {
				return out, err
			}
		}
		if p.Died == "" {
			if out.Pregnancy.Rows, err = pregnancyRows(l, in.Person); err != nil {
				return out, err
			}
		}
		if err := out.addLinks(l, &p); err != nil {
			return out, err
		}
		if out.Outside, err = outsideNotice(l, in.Person, &p); err != nil {
			return out, err
		}
		if out.Twins, err = twins(l, in.Person, &p); err != nil {
			return out, err
		}
		agreed, err := care.Consented(l, in.Person, care.ConsentHealth)
		if err != nil {
			return out, err
		}
		if !agreed && out.Chart != nil {
			href := "/identity/emergency?person=" + string(in.Person)
			out.Emergency = &screen.Button{Label: "紧急查阅", Icon: "triangle-alert", Look: screen.Quiet, Href: href}
		}
		if out.Doctor && l.Site() != protocol.County {
			err = out.terminals(l)
		}
		return out, err
	})
}

// HeadOf is the line above every page of somebody's record.
func HeadOf(id care.ID, p *care.Person, r protocol.Reader) screen.Person {
	return screen.Person{Name: p.Name, Sex: care.SexWord(p.Sex), Age: age(p, r), ID: documentMasked(p), Href: chartPath(id)}
}

func (p *PersonPage) terminals(l *care.Look) error {
	found, err := care.All(l, care.TerminalKind, care.TerminalsBySite.Where(string(l.Site())))
	if err != nil {
		return err
	}
	ask := screen.Choices{Name: "terminal", Legend: "选择自助机"}
	for _, t := range found {
		if t.Value.Retired {
			continue
		}
		k, err := care.ReadOrNone(l, KioskKind, t.Ref.ID)
		if err != nil {
			return err
		}
		o := screen.Option{Value: string(t.Ref.ID), Label: t.Value.Name, Note: t.Value.Room, Icon: "smartphone"}
		if k.serves(l.Now()) && k.Person != p.ID {
			o.Closed = "正在为别人服务"
		}
		if k.Person == p.ID && (k.waits(l) || k.serves(l.Now())) {
			terminal := []screen.Hidden{{Name: "terminal", Value: o.Value}}
			p.Waiting = &screen.Notice{Kind: screen.Calm, Title: "已授权本人使用自助机", Text: "请本人走到自助机前。",
				Action: &screen.Button{Label: "让自助机退出", Action: "/do/identity.close-kiosk", Fields: terminal}}
		}
		ask.Options = append(ask.Options, o)
	}
	if len(ask.Options) == 1 {
		ask.Options[0].Checked = ask.Options[0].Closed == ""
	}
	if len(ask.Options) > 0 {
		p.Open = &ask
	}
	return nil
}
