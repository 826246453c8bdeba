package appointment

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/parts"
)

// NoticeRow is one message in a person's list.
type NoticeRow struct {
	ID    care.ID
	Title string
	Text  string
	At    time.Time
	Read  bool
	Href  string
	About billing.Topic

	Next     *parts.Pending // how the errand stands now; only on its newest notice
	Ward     care.ID        // whose it is, if not the reader's
	WardName string

	relays care.ID // the ward's notice that this one tells of
}

// Notices is a person's list of messages, newest first.
type Notices struct {
	List    List[NoticeRow]
	MayMark bool // as read, which a delegate may not
}

// noticeTitles says what a message is about, by its reason. Other services'
// messages have their own text and no title here.
var noticeTitles = map[string]string{
	"booked": "预约成功", "requested": "申请已收到", "accepted": "申请已同意", "declined": "申请未能安排", "cancelled": "预约已取消",
	"rescheduled": "改约成功", "displaced": "请改约其他时间", "new-doctor": "就诊医生有变动", "dearer": "挂号费有调整",
	acceptedChanged: changedWords, rescheduledChanged: changedWords,
}

// onScreen drops from an SMS text where to look, since the reader is there.
var onScreen = strings.NewReplacer("在自助机或手机上", "", "在自助机上", "")

// noticesNamed bounds the reads of one page: older notices show their text alone.
const noticesNamed = 100

var noticeList = care.Show(care.View{
	Name: "appointment.notices", Roles: []care.Role{care.Resident}, Purpose: care.ForNotice, Errand: care.ErrandAny, Personal: true,
	Reads: 4, // the name of the medicine or test
}, func(l *care.Look, in Paged) (Notices, error) {
	rows, err := noticeRows(l)
	if err != nil {
		return Notices{}, err
	}
	err = l.ForWards("appointment.notices", func(ward *care.Look) error {
		more, err := noticeRows(ward)
		if err != nil {
			return err
		}
		person, err := care.ReadOrNone(ward, care.ResidentKind, ward.Actor.For)
		for _, row := range more {
			row.Ward, row.WardName = ward.Actor.For, person.Name
			rows = append(rows, row)
		}
		return err
	})
	if err != nil {
		return Notices{}, err
	}
	listed := map[care.ID]bool{}
	for _, row := range rows {
		listed[row.ID] = true
	}
	rows = slices.DeleteFunc(rows, func(row NoticeRow) bool { return listed[row.relays] })
	sorting.SortStableFunc(rows, func(a, b NoticeRow) int { return b.At.Compare(a.At) })
	mayMark, err := l.Decides()
	return Notices{List[NoticeRow]{rows, in.Page, "/appointment/notices"}, mayMark}, err
})

// noticeRows lists the notices of the person for whom the viewer acts.
func noticeRows(l *care.Look) (rows []NoticeRow, _ error) {
	person := care.Self(l.Actor)
	all, err := care.All(l, care.NoticeKind, care.NoticesByPerson.For(person).Since(l.Now().Add(-shownBack)).NewestFirst())
	if err != nil {
		return nil, err
	}
	steps, err := parts.ToDosOf(l, person)
	if unlessRefused(err) != nil {
		return nil, err
	}
	books := person == l.Actor.ID || care.MayActFor(l, l.Actor.ID, person, care.ErrandBooking) == nil
	ended := map[string]bool{}
	for _, n := range all {
		if n.Value.Errand == "" && !books {
			continue // the engine leaves out a notice of another errand, but this one names none
		}
		if !n.Value.Until.IsZero() || !n.Value.Stale.IsZero() && !l.Now().Before(n.Value.Stale) {
			continue // it was for the telephone alone, or its hour is over
		}
		reason, _, _ := strings.Cut(n.Value.Reason, ".")
		title := cmp.Or(noticeTitles[n.Value.Reason], noticeTitles[reason])
		row := NoticeRow{
			ID: n.Ref.ID, Title: title, Text: shortenNumber(onScreen.Replace(n.Value.Text)),
			At: n.Value.At, Read: !n.Value.Read.IsZero(), Href: n.Value.Path,
		}
		if n.Value.Relayed() && n.Value.Phone == "" {
			row.relays = n.Value.About.ID
		}
		if row.Title == "" && len(rows) < noticesNamed {
			if row.About, err = billing.TopicOf(l, n.Value.About); err != nil {
				return nil, err
			}
		}
		if at := slices.IndexFunc(steps, func(s parts.Pending) bool { return s.Path == row.Href }); at >= 0 && !ended[row.Href] {
			row.Next, ended[row.Href] = &steps[at], true
		}
		row.Title = cmp.Or(row.Title, row.About.Title, care.KindLabelOf(n.Value.About.Kind).Name, "通知")
		if !l.MayOpen(row.Href) {
			row.Href = ""
		}
		rows = append(rows, row)
	}
	l.Saw(person, len(all))
	return rows, nil
}
