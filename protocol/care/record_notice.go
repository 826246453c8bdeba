package care

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/internal/merge"
)

// KindNotice is the kind of messages to people: the outbox that the in-app
// list shows and that the SMS connector follows.
const KindNotice protocol.Kind = "notice"

// Notice is a message to one person. Its ID is derived from what it is about
// and why, so that a sender that restarts writes the same record again, not a
// second one. Texts hold no diagnosis, result or department.
type Notice struct {
	Person ID           `json:"person"`
	About  protocol.Ref `json:"about"`
	Reason string       `json:"reason"` // "booked", "stopped", "cancelled", ...
	Text   string       `json:"text"`   // zh-CN, as the SMS says it
	Path   string       `json:"path,omitempty"`
	At     time.Time    `json:"at"`
	SMS    bool         `json:"sms,omitzero"` // the person wants it by SMS
	Read   time.Time    `json:"read,omitzero"`
	Until  time.Time    `json:"until,omitzero"` // of what the person asked for this minute: it goes by SMS alone, whatever they wish else, and not after this
	Stale  time.Time    `json:"stale,omitzero"` // from when on it would mislead: it is neither sent nor listed any more

	// Routine marks a notice that can wait in the in-app list once the person's SMS of the day are used up.
	Routine bool `json:"routine,omitzero"`
	// Reminder marks a notice that the calendar prompts, and no event in the person's care. See MayRemind.
	Reminder bool `json:"reminder,omitzero"`
	// Phone is the number that it goes to, in place of the person's. See NotifyNumber.
	Phone string `json:"phone,omitempty"`
	// Errand is what a relative must be entrusted with to be told; ErrandWhole leaves it to guardians. Notify takes it
	// from the page at Path, unless the caller has set it. A notice without one is relayed to nobody.
	Errand Errand `json:"errand,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

// NoticeRef names the notice about a record for a reason.
func NoticeRef(about protocol.Ref, reason string) protocol.Ref {
	return NoticeKind.Ref(about.ID + "." + ID(reason))
}

// Notify writes a notice into a deed. Writing it twice is one notice. The deceased get none. The county relays it to
// those who act for the person, unless it goes by SMS alone.
func Notify(d *Deed, n Notice) error {
	ref := NoticeRef(n.About, n.Reason)
	if there, err := Exists(d, ref); there || err != nil {
		return err
	}
	if dead, err := Deceased(d, n.Person); dead || err != nil {
		return err
	}
	if paused, err := n.Paused(d); paused || err != nil {
		return err
	}
	person, _, err := Read(d, ResidentKind, n.Person)
	if err != nil {
		return err
	}
	if n.Errand == "" && n.Until.IsZero() {
		n.Errand = errandOfPage(d.Roster(), n.Path)
	}
	if n.SMS, err = n.goesBySMS(d, &person, d.Actor.Role == Resident); err != nil {
		return err
	}
	return n.writeOnce(d, ref)
}

// Paused reports whether the notice is, or relays, a reminder that must not go out now. Connectors ask too, since a
// station may have written it before it learned of the report.
func (n *Notice) Paused(r protocol.Reader) (bool, error) {
	if n.Relayed() {
		original, err := ReadOrNone(scopeOf(r).linked(), NoticeKind, n.About.ID)
		if err != nil {
			return false, err
		}
		n = &original
	}
	if !n.Reminder {
		return false, nil
	}
	may, err := MayRemind(r, n.Person)
	return !may, err
}

func (n *Notice) writeOnce(d *Deed, ref protocol.Ref) error {
	if there, err := Exists(d, ref); there || err != nil {
		return err
	}
	n.At = d.Now()
	return Put(d, NoticeKind, ref.ID, n)
}

// goesBySMS applies the recipient's wishes and quota. byResident says that a resident's action caused the notice.
func (n *Notice) goesBySMS(d *Deed, to *Person, byResident bool) (bool, error) {
	wanted := to.Notices.SMS || !n.Until.IsZero()
	if to.Phone == "" || !wanted {
		return false, nil
	}
	return n.withinSMSQuota(d, byResident)
}

// SMS to one person in 24 hours. Providers have a quota for each number. These limits leave room in it for sign-in
// codes and for notices from clinicians, which are never held back.
const (
	maxRoutineSMS  = 20
	maxResidentSMS = 30 // beyond this many of any sort, a resident's own actions send no more
)

func (n *Notice) withinSMSQuota(d *Deed, byResident bool) (bool, error) {
	if !n.Until.IsZero() || !n.Routine && !byResident {
		return true, nil
	}
	earlier, err := All(d, NoticeKind, NoticesByPerson.For(n.Person).Since(d.Now().Add(-24*time.Hour)))
	var sent, routine int
	for _, e := range earlier {
		if e.Value.SMS && e.Value.Until.IsZero() {
			sent++
			if e.Value.Routine {
				routine++
			}
		}
	}
	return (!n.Routine || routine < maxRoutineSMS) && (!byResident || sent < maxResidentSMS), err
}

// telling are words in a hospital's name that say what somebody goes there for.
var telling = []string{"精神", "心理", "脑科", "康宁", "传染", "感染", "结核", "胸科", "性病", "皮肤", "肿瘤", "癌", "妇产", "妇幼", "生殖", "计划生育", "戒毒", "职业病"}

// Discreet is an organisation's name as a message may say it, which a neighbour may read too.
func Discreet(name string) string {
	if name == "" || slices.ContainsFunc(telling, func(word string) bool { return strings.Contains(name, word) }) {
		return "医院"
	}
	return name
}

// mergeNotices keeps the later notice. It counts as read if the person has read the same text.
var mergeNotices = merge.Decoded(func(x, y *Notice) (*Notice, bool) {
	if y.At.After(x.At) {
		x, y = y, x
	}
	if x.Text == y.Text {
		x.Read, x.SMS = cmp.Or(x.Read, y.Read), x.SMS || y.SMS
	}
	return x, true
})

var noticeEdits = MergeRules{Together: [][]string{{"text", "path"}}}

var (
	NoticeKind = Declare[Notice](KindNotice, protocol.ClassPersonal, protocol.RetainOperational,
		Kind{Subject: "person", Edits: noticeEdits, Merge: mergeNotices})
	NoticesByPerson = NoticeKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "at"})
)
