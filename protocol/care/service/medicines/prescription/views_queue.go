package prescription

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/screen/workqueue"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

const queuePath = "/prescription/queue"

// Waiting is one prescription in the pharmacists' queue.
type Waiting struct {
	ID    care.ID
	Name  string
	Drugs int
	Place string
	Waits time.Duration
	Own   bool // the looker wrote it: somebody else reviews it

	Dispensed bool // offline, before review

	OverLimit bool // the doctor signed twice, for a long course or a serious alert
	Closed    bool // its sheet needs a consent or an opening first
	Quoted    bool // a note mentions a possible reaction to one of its medicines
}

// QueuePage is what waits for a pharmacist, who has waited longest first.
type QueuePage struct {
	Rows      []Waiting
	Capped    bool
	Shortened bool // the queue's own page lists more
}

// None stands where nobody waits.
func (QueuePage) None() screen.Empty {
	return screen.Empty{Icon: "check-check", Title: "暂无待审核处方", Text: "医生签名后的处方按提交时间排列"}
}

// QueuePane implements workqueue.Page.
func (p QueuePage) QueuePane() *workqueue.Pane {
	var items []workqueue.Item
	for _, row := range p.Rows {
		items = append(items, row.item())
	}
	list := workqueue.List{Label: "待审核处方", Groups: []workqueue.Group{{Items: items}}, Empty: p.None(), Capped: p.Capped}
	if p.Shortened {
		list.Links = []screen.Button{{Label: "打开列表", Href: queuePath}}
	}
	list.Links = append(list.Links, screen.Button{Label: "续方批量审核", Href: RefillsPath})
	return &workqueue.Pane{Path: queuePath, List: &list}
}

func (w Waiting) item() workqueue.Item {
	item := workqueue.Item{
		Href:   paths.Sheet(w.ID),
		Title:  cmp.Or(w.Name, "未同步的居民"),
		Notes:  []string{cmp.Or(w.Place, "县里")},
		Waited: w.Waits,
		Skip:   w.Own || w.Closed,
	}
	if w.Dispensed {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Warn, Text: "已发药，未经药师审核"})
	}
	if w.OverLimit {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Warn, Text: "超量或有警示"})
	}
	if w.Quoted {
		item.Marks = append(item.Marks, screen.Mark{Kind: screen.Warn, Text: "病历提到疑似过敏"})
	}
	if w.Own {
		item.Notes = append(item.Notes, "自己开的处方要由别人审核")
	}
	return item
}

// besideRows bounds the queue beside a prescription. Every review rebuilds it, with an access check for each row.
const besideRows = 30

type queueInput struct {
	Beside bool `json:"beside,omitzero"` // see workqueue.BesideParam
}

func queue() care.View {
	view := care.View{Name: "prescription.queue", Roles: []care.Role{care.Pharmacist}, Purpose: care.ForCare, Personal: true}
	return care.Show(view, func(l *care.Look, in queueInput) (out QueuePage, _ error) {
		waiting, err := sent(l, in.Beside)
		if err != nil {
			return out, fmt.Errorf("list prescriptions: %w", err)
		}
		waiting, out.Capped = screen.QueueHead(waiting)
		if in.Beside && len(waiting) > besideRows {
			waiting, out.Capped, out.Shortened = waiting[:besideRows], true, true
		}
		for i := range waiting {
			row, err := waitingRow(l, &waiting[i])
			if err != nil {
				return out, err
			}
			out.Rows = append(out.Rows, row)
			l.Saw(waiting[i].Person, 1)
		}
		return out, nil
	})
}

func waitingRow(l *care.Look, c *rx.Case) (row Waiting, err error) {
	row = Waiting{
		ID:        c.ID,
		Drugs:     len(c.Lines),
		Waits:     l.Now().Sub(c.Review.At),
		Own:       c.By == l.Actor.ID,
		Dispensed: rx.Unreviewed(c),
		OverLimit: !c.Review.Again.IsZero(),
	}
	if row.Name, err = forms.PatientName(l, c.Person); err != nil {
		return row, fmt.Errorf("read patient: %w", err)
	}
	if row.Place, err = care.PlaceName(l, c.Site); err != nil {
		return row, fmt.Errorf("read station: %w", err)
	}
	consented, err := l.MayShow(c.Person, care.ConsentHealth)
	if err != nil {
		return row, fmt.Errorf("read consent: %w", err)
	}
	row.Closed = !consented || care.Locked(&c.Rec)
	row.Quoted = c.Review.Quoted && !row.Closed
	return row, nil
}

func awaitingReview(r protocol.Reader) protocol.Query {
	oldest := r.Now().AddDate(0, 0, -rx.MaxValidDays-1)
	return medicationrequest.ReviewsByState.Where(string(medicationrequest.Sent)).Since(oldest)
}

// mayBeReviewer leaves out the prescriber and assistant pharmacists.
func mayBeReviewer(r protocol.Reader, row protocol.Ref, staff *care.Found[care.StaffMember]) (bool, error) {
	if staff.Value.IsAssistantPharmacist() {
		return false, nil
	}
	written, err := care.ReadOrNone(r, chart.PrescriptionKind, row.ID)
	return written.By != staff.Ref.ID, err
}

// sent lists the prescriptions that wait for a pharmacist, as far as the queue shows them. Those dispensed offline come
// first, and only they outlast their validity.
func sent(l *care.Look, beside bool) (out []rx.Case, _ error) {
	seen := map[care.ID]bool{}
	for _, q := range []protocol.Query{care.OpenTasksOf(care.Pharmacist, ""), awaitingReview(l)} {
		for rec, err := range care.Every(l, q) {
			if err != nil {
				return nil, err
			}
			id, err := toReview(&rec)
			if err != nil {
				return nil, err
			}
			if id == "" || seen[id] {
				continue
			}
			seen[id] = true
			c, err := glance(l, id)
			if err != nil {
				return nil, err
			}
			if c.State == medicationrequest.Sent || rx.Unreviewed(&c) {
				out = append(out, c)
			}
			if screen.QueueFull(out) || beside && len(out) > besideRows {
				return out, nil
			}
		}
	}
	return out, nil
}

// toReview names the prescription of a Review, or of a task to review it. It is empty for any other task.
func toReview(rec *protocol.Record) (care.ID, error) {
	if rec.Ref.Kind == medicationrequest.KindReview {
		return rec.Ref.ID, nil
	}
	var task care.Task
	if err := rec.Head().Decode(&task); err != nil {
		return "", err
	}
	if task.Reason != offlineReviewReason {
		return "", nil
	}
	return task.About.ID, nil
}

// glance reads a prescription for a list.
func glance(l *care.Look, id care.ID) (c rx.Case, err error) {
	c.ID = id
	if c.Rec, err = l.Glance(chart.PrescriptionKind.Ref(id)); err != nil {
		return c, err
	}
	if err := c.Rec.Head().Decode(&c.Prescription); err != nil {
		return c, err
	}
	err = rx.LoadState(l, &c)
	return c, err
}

func homeRow(c *rx.Case, words, path string) care.Task {
	return care.Task{About: chart.PrescriptionKind.Ref(c.ID), Person: c.Person, Site: c.Site, Words: words, Path: path, Opened: c.Review.At}
}

func reviewRows(k *safety.Checker) func(*care.Look) ([]care.Task, error) {
	return func(l *care.Look) (out []care.Task, _ error) {
		if err := needReviewerTitle(l, l.Actor); err != nil {
			return nil, forms.UnlessRefusal(err)
		}
		waiting, err := sent(l, false)
		if err != nil {
			return nil, err
		}
		for i := range waiting {
			c := &waiting[i]
			elsewhere := l.Site() != protocol.County && c.Site != l.Site()
			if c.By == l.Actor.ID || elsewhere {
				continue
			}
			row := homeRow(c, "待审核处方", paths.Sheet(c.ID))
			if row.Now, err = dispensedAgainstAlert(k, l, c); err != nil {
				return nil, err
			}
			if row.Now {
				row.Words = "已发药，未经药师审核，有严重用药警示"
			}
			out = append(out, row)
		}
		return out, nil
	}
}

// dispensedAgainstAlert goes by today's records, since the fact may have arrived after the hand-out.
func dispensedAgainstAlert(k *safety.Checker, r protocol.Reader, c *rx.Case) (bool, error) {
	if !rx.Unreviewed(c) {
		return false, nil
	}
	found, err := k.Findings(care.Unmasked(r), c)
	serious := func(f chart.Finding) bool { return f.Grade != chart.GradeInfo && !f.Unchecked }
	return slices.ContainsFunc(found, serious), forms.UnlessRefusal(err)
}

func returnedRows(l *care.Look) (out []care.Task, _ error) {
	ids, err := care.IDs(l, returnedTo(l))
	for _, id := range ids {
		c, err := glance(l, id)
		if err != nil {
			return nil, err
		}
		if c.State == medicationrequest.Returned {
			row := homeRow(&c, "药师退回的处方", formPath(&c.Prescription, id))
			row.Subject = c.Review.Why
			out = append(out, row)
		}
	}
	return out, err
}
