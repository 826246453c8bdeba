package othercounty

import (
	"errors"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/neighbour"
)

const (
	// keptFor is how long what another county told stays here: the visit and the evening after it.
	keptFor = 24 * time.Hour
	// freshSignIn is how long ago somebody may have shown their card or typed their PIN to have agreed by it.
	freshSignIn = 30 * time.Minute
)

// Asking is the form. Somebody who is registered here is named by their record, another by their document.
type Asking struct {
	Person care.ID        `json:"person,omitzero"`
	Type   string         `json:"type,omitzero"`
	Number string         `json:"number,omitzero"`
	County neighbour.Name `json:"county"`
	Why    string         `json:"why"`
	Leave  string         `json:"leave"`
	Words  string         `json:"words,omitzero"` // of an emergency
}

// Subject implements care.Subjected.
func (in Asking) Subject() protocol.ID { return in.Person }

// Check implements care.Checked.
func (in Asking) Check() error {
	switch {
	case in.County == "":
		return protocol.Refuse("county-missing", "请选择这个人的户口或健康档案在哪个县").OnField("county")
	case len([]rune(strings.TrimSpace(in.Why))) < 2:
		return protocol.Refuse("reason-missing", "请写明为什么要查这个人").OnField("why")
	case in.Leave == ByEmergency && len([]rune(strings.TrimSpace(in.Words))) < 4:
		return protocol.Refuse("words-missing", "请写明发生了什么，对方县事后有人核查").OnField("words")
	case in.Leave != ByCard && in.Leave != ByWord && in.Leave != ByEmergency:
		return protocol.Refuse("leave-missing", "要先当面问过本人或监护人，同意了才能查").OnField("leave")
	}
	return nil
}

// ask writes the question down. It leaves by itself when the line is there; what is told arrives as a record, and this
// place follows it for a day.
func ask() care.Action {
	return care.Do(care.Action{
		Name: AskFor, Title: "向外县查询居民资料", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Urgent, Assured: 2,
	}, func(d *care.Deed, in Asking) error {
		n, err := readNeighbour(d, in.County)
		if err != nil {
			return err
		}
		if n.Standing != Trusted {
			return protocol.Refuse("no-neighbour", "本县和这个县尚未互通，请打电话给对方的卫生站或医院").OnField("county")
		}
		a := Ask{County: in.County, Site: d.Site(), State: Open}
		if a.Document, err = in.document(d); err != nil {
			return err
		}
		if a.Person, _, err = care.RecordOfDocument(d, a.Document); err != nil {
			return err
		}
		if a.Leave, err = in.leave(d, a.Person); err != nil {
			return err
		}
		if a.Doctor, a.Place, err = whoAsks(d); err != nil {
			return err
		}
		a.Ask, a.Staff, a.Why, a.At, a.Until = d.NewID(), d.Actor.ID, strings.TrimSpace(in.Why), d.Now(), d.Now().Add(keptFor).UTC().Truncate(time.Second)
		draft := protocol.Draft{Ref: AskKind.Ref(a.Ask), Subject: a.Person}
		if d.Site() == protocol.County {
			_, err = care.Write(d, AskKind, draft, &a)
			return err
		}
		draft.Scopes = []protocol.Scope{protocol.SiteScope(d.Site())}
		if _, err := care.Write(d, AskKind, draft, &a); err != nil {
			return err
		}
		f := care.Follow{Site: d.Site(), Scope: protocol.PersonScope(a.Ask), Until: a.Until}
		_, err = care.Write(d, care.FollowKind, protocol.Draft{Ref: care.FollowRef(d.Site(), a.Ask), Scopes: draft.Scopes}, &f)
		return err
	})
}

// document is by what the other county knows the person: identifiers differ between counties.
func (in Asking) document(d *care.Deed) (care.Document, error) {
	if in.Person == "" {
		doc, err := care.ReadDocument(in.Type, in.Number, d.Now())
		if err != nil && doc.Type == care.DocumentCard {
			err = protocol.Refuse("id-form", "身份证号有误，请对照证件再看一遍").OnField("number")
		}
		return doc, err
	}
	p, _, err := care.Read(d, care.ResidentKind, in.Person)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && p.Document.Number == "" {
		return care.Document{}, protocol.Refuse("no-document", "这个人没有登记证件，外县查不到。请输入证件号码").OnField("number")
	}
	return p.Document, err
}

// leave finds what shows that the person agreed: a card or PIN that they used here minutes ago weighs more than a
// doctor's word.
func (in Asking) leave(d *care.Deed, person care.ID) (Leave, error) {
	out := Leave{How: in.Leave, At: d.Now(), Text: leaveText, Words: strings.TrimSpace(in.Words)}
	if in.Leave != ByCard {
		return out, nil
	}
	s, _, err := care.Read(d, care.SignInKind, person)
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return out, err
	}
	age := d.Now().Sub(s.At)
	own := err == nil && s.By == "" // a relative who acts for them leaves a sign-in with the relative's method
	switch {
	case !own || age < 0 || age > freshSignIn || s.Method != care.ByCard && s.Method != care.ByPassword:
		return out, protocol.Refuse("not-signed-in", "半小时内没有这个人刷卡或用密码登录的记录。请本人先在自助机上登录，或当面问过后选“当面问过，同意”").OnField("leave")
	case s.Method == care.ByPassword:
		out.How = ByPIN
	}
	out.At = s.At
	return out, nil
}

// whoAsks gives the doctor and the place as the other county reads them.
func whoAsks(d *care.Deed) (doctor, place string, err error) {
	s, _, err := care.Read(d, care.StaffKind, d.Actor.ID)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && (s.Suspended || s.Name == "") {
		return "", "", protocol.Refuse("no-account", "本站尚无您的工作人员资料，外县不会回答。请等线路通了再试")
	}
	if err != nil {
		return "", "", err
	}
	o, _, err := care.Read(d, care.OrganisationKind, s.Organisation)
	if errors.Is(err, protocol.ErrNotFound) {
		return s.Name, string(s.Organisation), nil
	}
	return s.Name, o.Name, err
}

// Noting is the input of away.note.
type Noting struct {
	Ask  care.ID `json:"ask"`
	Note string  `json:"note"`
}

// note adds a word to the doctor at home. It goes with what was measured and reported on the visit.
func note() care.Action {
	return care.Do(care.Action{
		Name: Note, Title: "写给家乡医生", Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical, Assured: 2,
	}, func(d *care.Deed, in Noting) error {
		a, err := asked(d, d.Actor, in.Ask)
		if err != nil {
			return err
		}
		in.Note = strings.TrimSpace(in.Note)
		if n := len([]rune(in.Note)); n < 2 || n > 1000 {
			return protocol.Refuse("note-missing", "请写 2 到 1000 个字").OnField("note")
		}
		if d.Now().After(a.Until.Add(late)) {
			return protocol.Refuse("over", "这次就诊已经结束，不再发送").Offer("/away")
		}
		a.Note = in.Note
		return care.Put(d, AskKind, in.Ask, &a)
	})
}

// open reports whether somebody may go on with a question: whoever works where it was asked, and in the county's offices
// only who asked it.
func (a *Ask) open(r protocol.Reader, who protocol.Actor) bool {
	return a.Site == r.Site() && (r.Site() != protocol.County || a.Staff == who.ID)
}

// asked finds a question that somebody may go on with.
func asked(r protocol.Reader, who protocol.Actor, id care.ID) (Ask, error) {
	a, _, err := care.Read(r, AskKind, id)
	if errors.Is(err, protocol.ErrNotFound) || err == nil && !a.open(r, who) {
		return Ask{}, protocol.Refuse("no-ask", "没有这次查询，或者不是在这里查的").Offer("/away")
	}
	return a, err
}
