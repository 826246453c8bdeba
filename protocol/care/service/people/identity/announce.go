package identity

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// A number, a guardian, a home station and a link each decide who can reach a resident's record. The county announces
// changes to them from its feed, so that the rule also covers merges and every action.

// changeKind is what was changed.
type changeKind string

const (
	changedPhone    changeKind = "phone"
	changedGuardian changeKind = "guardian"
	changedHome     changeKind = "home"
	changedDeath    changeKind = "death"
	changedLink     changeKind = "link"
	changedPIN      changeKind = "pin"     // or a finger or face, of a resident without a home station
	changedSignIn   changeKind = "sign-in" // it does not count, nor does the next
	changeProposed  changeKind = "proposed"
)

// announcementTexts are for the resident, and taskTexts for the doctor of their home station.
var (
	announcementTexts = map[changeKind]string{
		changedPhone:    "您在乡医登记的手机号改了。不是您本人的意思，请马上找村医。",
		changedGuardian: "有医生为您登记了监护人或代办人。不是您本人的意思，请马上找村医。",
		changedHome:     "您的档案迁到了另一个卫生站。不是您本人的意思，请马上找原来的村医。",
		changedPIN:      "有人在卫生站给您设了登录密码、指纹或人脸。不是您本人的意思，请马上找村医。",
		changedSignIn:   "有人在别的卫生站给您设了密码、指纹或人脸，没有生效。不是您本人的意思，请马上找村医。",
		changeProposed:  "别的卫生站要改您的登记资料，核实以后才算数。不是您本人的意思，请马上找村医。",
		changedLink:     "您的档案和另一个卫生站登记的一份档案合成了一份。不是您本人的意思，请马上找村医。",
	}
	taskTexts = map[changeKind]string{
		changedPhone:    "外站人员修改了本站居民的手机号，请向本人核实",
		changedGuardian: "外站人员为本站居民登记了监护人或代办人，请向本人核实",
		changedHome:     "外站人员登记了本站居民迁出，请向本人核实",
		changedDeath:    "外站人员登记了本站居民死亡，请核实",
		changedSignIn:   "有人在外站未刷身份证就为本站居民设置了登录方式，已作废，请向本人核实",
		changeProposed:  "外站提交了本站居民的不同资料，尚未生效，请逐项核实（也可在县平台办理）",
		changedLink:     "外站人员把本站居民和另一份档案关联为同一个人，请向本人核实",
	}
)

const (
	// formerNumbersFor is how long a replaced number is still told: whoever takes an account over changes it first.
	formerNumbersFor = 7 * 24 * time.Hour
	maxNumbersTold   = 3
	announcementFor  = 3 * 24 * time.Hour // after which an SMS to a former number is no longer sent
)

// announcement is the input of identity.announce.
type announcement struct {
	Person   care.ID       `json:"person"`
	Event    care.ID       `json:"event"` // the same for every run on one Change
	What     changeKind    `json:"what"`
	At       time.Time     `json:"at"`
	By       care.ID       `json:"by"`
	Home     protocol.Site `json:"home,omitzero"`     // before the change; set only if it came from outside
	Replaced string        `json:"replaced,omitzero"` // the number that another took the place of
	SignOut  bool          `json:"signOut,omitzero"`  // sessions must end, and the Change did not end them

	// ForCounty means that a station's staff changed a resident who has no home station to check it.
	ForCounty bool `json:"forCounty,omitzero"`
}

// countyTaskTexts are for supervisors.
var countyTaskTexts = map[changeKind]string{
	changedPhone:    "卫生站修改了一位没有所属卫生站的居民的手机号，已经生效，请向本人核实",
	changedGuardian: "卫生站为一位没有所属卫生站的居民登记了监护人或代办人，已经生效，请向本人核实",
	changedPIN:      "有人在卫生站未刷身份证就为一位没有所属卫生站的居民设置了登录方式，已经生效，请向本人核实",
	changedHome:     "卫生站为一位没有所属卫生站的居民登记了迁入，已经生效，请向本人核实",
}

func (a *announcement) isChecked() bool { return a.Home != "" || a.ForCounty }

func announceChanges() care.Reaction {
	return care.Reaction{
		Name: "identity.announce", Place: care.InCounty, Unread: true, Do: announcementsOf,
		// The last Changes of the history may be unannounced. Anything before them is for earlierTakeovers.
		OnHistory: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if c.Actor.Role == care.System || c.Action == "identity.register" || setsUpSignIn(&c) {
				return nil, nil
			}
			return announcementsOf(r, c)
		},
	}
}

// eventID is the same for every run on one Change. A restored station can repeat a position, but not its time.
func eventID(change protocol.Position, at protocol.HLC, parts ...string) care.ID {
	all := [][]byte{[]byte(change.String()), []byte(at.Time().UTC().Format(time.RFC3339Nano))}
	for _, part := range parts {
		all = append(all, []byte(part))
	}
	return care.ID(seal.Sum(all...).String()[:24])
}

// announcementsOf compares the established records before and after a Change. What waits for acceptance has changed
// nothing yet, and is announced by taskFor.
func announcementsOf(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	for n, w := range c.Writes {
		setUp, err := unwitnessedSignInSetUp(r, &c, &w)
		if err != nil {
			return nil, err
		}
		if setUp {
			a := announcement{Person: w.Subject, What: changedPIN, By: c.Actor.ID, ForCounty: true}
			a.Event, a.At = eventID(c.Position, c.HLC, string(changedPIN)), care.DateOfChange(&c, r.Now())
			out = append(out, request(care.Machine("identity"), "identity.announce", &a, ""))
		}
		if !slices.Contains([]protocol.Kind{care.KindResident, care.KindRelation, care.KindSame}, w.Ref.Kind) {
			continue
		}
		unclaimed, err := importBeforeConsent(r, &c, w.Subject)
		if err != nil {
			return nil, err
		}
		if unclaimed {
			continue
		}
		v, err := revisionOf(r, w.Ref, c.Rev(n).String())
		if err != nil {
			return nil, err
		}
		changed, err := changesIn(r, &c, &v)
		if err != nil {
			return nil, err
		}
		outside, err := unknownAtHome(r, &c, &v)
		if err != nil {
			return nil, err
		}
		for _, a := range changed {
			a.Event, a.At, a.By = eventID(c.Position, c.HLC), care.DateOfChange(&c, r.Now()), c.Actor.ID
			if len(out) > 0 {
				a.Event = eventID(c.Position, c.HLC, string(a.Person), string(a.What))
			}
			withoutHome := a.Home == "" || a.Home == protocol.County
			byStation := c.Site != protocol.County && slices.Contains(care.Staff, c.Actor.Role)
			a.ForCounty = withoutHome && byStation && countyTaskTexts[a.What] != ""
			if !outside || a.Home == protocol.County || a.Home == c.Site {
				a.Home = ""
			}
			a.SignOut = a.SignOut && !writesKind(&c, care.KindWayIn)
			if a.isChecked() || a.Replaced != "" || a.SignOut {
				out = append(out, request(care.Machine("identity"), "identity.announce", &a, ""))
			}
		}
	}
	return out, nil
}

// unwitnessedSignInSetUp reports whether a station gave a PIN, finger or face to a resident without a home station, who
// had not put their card on its reader.
func unwitnessedSignInSetUp(r protocol.Reader, c *protocol.Change, w *protocol.Write) (bool, error) {
	setsUp := setsUpSignIn(c) && (w.Ref.Kind == KindCredential || w.Ref.Kind == KindTrait)
	if !setsUp || c.Site == protocol.County || c.Actor.Method == care.ByCard {
		return false, nil
	}
	p, err := care.PersonOf(r, w.Subject)
	if err != nil {
		return false, ignoreMissing(err)
	}
	return p.Home == "" || p.Home == protocol.County, nil
}

func setsUpSignIn(c *protocol.Change) bool {
	return c.Action == "identity.set-pin" || c.Action == "identity.enrol-trait"
}

func writesKind(c *protocol.Change, kind protocol.Kind) bool {
	return slices.ContainsFunc(c.Writes, func(w protocol.Write) bool { return w.Ref.Kind == kind })
}

// unknownAtHome reports whether staff of another station or of the county made a change that nobody has reviewed.
func unknownAtHome(r protocol.Reader, c *protocol.Change, v *care.IdentityRevision) (bool, error) {
	if !slices.Contains(care.Staff, c.Actor.Role) || writesKind(c, care.KindIdentityChange) {
		return false, nil
	}
	if c.Site == protocol.County && c.Actor.Role != care.Doctor { // also if their township has a node
		return true, nil
	}
	station, err := stationOf(r, c.Site, c.Actor.ID)
	return station == "" || v.Authority == care.AuthorityOutside, err
}

func changesIn(r protocol.Reader, c *protocol.Change, v *care.IdentityRevision) (out []announcement, _ error) {
	if v.After == nil || v.Authority == care.AuthorityCorrection {
		return nil, nil
	}
	if v.Ref.Kind == care.KindResident {
		return residentChanges(r, c, v)
	}
	what, err := grantIn(v)
	if what == "" {
		return nil, err
	}
	for _, person := range care.PeopleConcerned(v.Ref, v.Subject) {
		p, _, err := care.StoredPerson(r, person)
		if ignoreMissing(err) != nil {
			return nil, err
		}
		out = append(out, announcement{Person: person, What: what, Home: p.Home})
	}
	return out, nil
}

// grantIn tells whether a revision lets a guardian or a link count.
func grantIn(v *care.IdentityRevision) (changeKind, error) {
	if !v.Counts {
		return "", nil
	}
	if v.Ref.Kind == care.KindSame {
		was, now, err := decodeBoth[care.Same](v)
		if was.On || !now.On {
			return "", err
		}
		return changedLink, err
	}
	_, now, err := decodeBoth[care.Relation](v)
	if !now.Ended.IsZero() {
		return "", err
	}
	return changedGuardian, err
}

// residentChanges compares with each value that counted, since a merge has several before it.
func residentChanges(r protocol.Reader, c *protocol.Change, v *care.IdentityRevision) (out []announcement, _ error) {
	var now care.Person
	if err := protocol.Decode(v.After, &now); err != nil {
		return nil, err
	}
	linkedPhone, err := replacedPhone(r, c)
	if err != nil {
		return nil, err
	}
	for _, h := range v.Replaces {
		var was care.Person
		if err := h.Decode(&was); err != nil {
			return nil, err
		}
		if v.Counts && linkedPhone != "" && linkedPhone != now.Phone {
			was.Phone = linkedPhone
		}
		add := func(a announcement) {
			a.Person, a.Home = v.Subject, was.Home
			if !slices.ContainsFunc(out, func(o announcement) bool { return o.What == a.What }) {
				out = append(out, a)
			}
		}
		if was.Phone != now.Phone {
			a := announcement{What: changedPhone, SignOut: was.Phone != ""}
			if now.Phone != "" {
				a.Replaced = was.Phone
			}
			add(a)
		}
		if was.Died == "" && now.Died != "" {
			add(announcement{What: changedDeath, SignOut: true})
		}
		if was.Home != now.Home {
			add(announcement{What: changedHome})
		}
	}
	return out, nil
}

// stationOf is the station for which a member of staff acted at a site. It is empty for the county's own staff.
func stationOf(r protocol.Reader, site protocol.Site, staff care.ID) (protocol.Site, error) {
	if site != protocol.County {
		return site, nil
	}
	member, err := care.ReadOrNone(r, care.StaffKind, staff)
	if err != nil || member.Organisation == "" {
		return "", err
	}
	place, err := care.ReadOrNone(r, care.OrganisationKind, member.Organisation)
	return place.Site, err
}

func announce() care.Action {
	return care.Do(care.Action{
		Name: "identity.announce", Title: "通知资料变更", Roles: []care.Role{care.System},
		Purpose: care.ForIdentity, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in announcement) error { return in.publish(d) })
}

func (a *announcement) publish(d *care.Deed) error {
	if a.SignOut {
		if err := endSessions(d, a.Person); err != nil {
			return err
		}
	}
	if a.isChecked() {
		if err := a.openTask(d); err != nil {
			return err
		}
	}
	return a.tellResident(d)
}

func (a *announcement) tellResident(d *care.Deed) error {
	text := announcementTexts[a.What]
	if dead, err := care.Deceased(d, a.Person); dead || err != nil || text == "" {
		return err
	}
	numbers, err := a.numbers(d)
	if err != nil {
		return err
	}
	if a.isChecked() && len(numbers) == 0 {
		numbers = []string{""} // for the list of notices alone
	}
	for i, number := range numbers {
		n := care.Notice{
			Person: a.Person,
			Phone:  number,
			About:  care.ResidentKind.Ref(a.Person),
			Reason: "changed-" + string(a.Event) + "-" + strconv.Itoa(i),
			Path:   "/identity/me",
			Text:   text,
		}
		if i > 0 || !a.isChecked() {
			n.Until = d.Now().Add(announcementFor) // by SMS alone
		}
		if err := care.NotifyNumber(d, n); err != nil {
			return err
		}
	}
	return nil
}

// numbers lists where the SMS goes. Staff cannot silence it by withdrawing the consent to SMS; the resident can.
func (a *announcement) numbers(r protocol.Reader) ([]string, error) {
	consent, _, err := care.ConsentOf(r, a.Person, care.ConsentNotice)
	if err != nil || !consent.Given && consent.Witness == "" {
		return nil, err
	}
	if !a.isChecked() {
		return slices.DeleteFunc([]string{a.Replaced}, func(number string) bool { return number == "" }), nil
	}
	history, err := care.IdentityHistory(r, care.ResidentKind.Ref(a.Person))
	if err != nil {
		return nil, err
	}
	var numbers []string
	names, err := care.Names(r, a.Person)
	if err != nil {
		return nil, err
	}
	if len(names) > 1 { // the number, or the one that it replaced, may be another record's
		p, _, err := resident(r, a.Person)
		if err != nil {
			return nil, err
		}
		numbers = slices.Compact(slices.DeleteFunc([]string{a.Replaced, p.Phone}, func(number string) bool { return number == "" }))
	}
	for i := range history {
		if i+1 < len(history) && a.At.Sub(history[i+1].HLC.Time()) > formerNumbersFor {
			continue
		}
		var p care.Person
		if err := protocol.Decode(history[i].After, &p); err != nil {
			return nil, err
		}
		if p.Phone != "" && !slices.Contains(numbers, p.Phone) {
			numbers = append(numbers, p.Phone)
		}
	}
	// The oldest stays, so that a run of changes cannot push the resident's own number out.
	if extra := len(numbers) - maxNumbersTold; extra > 0 {
		numbers = slices.Delete(numbers, 1, 1+extra)
	}
	return numbers, nil
}
