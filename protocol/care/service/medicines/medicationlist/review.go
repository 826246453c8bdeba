package medicationlist

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/sides"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/medicationadministration"
)

const actReview protocol.ActionName = "taking.review"

var summaryKinds = sync.OnceValue(func() []protocol.Kind {
	kinds := chart.SummaryKinds(summary.Allergy, summary.Condition, summary.Medicine, summary.Pregnancy, summary.Result)
	return append(kinds, medicationadministration.KindDose)
})

type reviewInput struct {
	care.AboutPerson
	Since protocol.HLC  `json:"since,omitzero"` // an alert that stood before it opens no task
	Site  protocol.Site `json:"site,omitempty"` // that wrote the Change
	// Reopen gives every standing cause a task, however old: a station wrote one, or the consent has changed.
	Reopen bool `json:"reopen,omitzero"`
}

// reviewAfter is the county's reaction to a change of a summary.
func reviewAfter(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
	isNew, err := importsNewResident(r, &c)
	if err != nil {
		return nil, err
	}
	if isNew {
		return nil, nil
	}
	since, reopen := changedSummaries(c), map[care.ID]bool{}
	for _, w := range c.Writes {
		reopens, err := reopensReview(r, c.Site, &w)
		if err != nil {
			return nil, err
		}
		if !reopens {
			continue
		}
		reopen[w.Subject] = true
		if _, listed := since[w.Subject]; !listed {
			since[w.Subject] = 0
		}
	}
	return reviewRequests(r, c, since, reopen)
}

// importsNewResident reports an imported row that is all that is known of its resident. They have no consent yet, so a
// review would build their summary and write nothing; see onlyImportedBeforeConsent.
func importsNewResident(r protocol.Reader, c *protocol.Change) (bool, error) {
	if c.Action != residentlist.ActImportRow || c.About().Kind != care.KindResident {
		return false, nil
	}
	all, err := r.AllAbout(c.About().ID)
	if err != nil {
		return false, err
	}
	return !slices.ContainsFunc(all, func(h protocol.Head) bool { return h.Position != c.Position }), nil
}

// changedSummaries gives the reviewInput.Since of each person whose summary a Change may have changed.
func changedSummaries(c protocol.Change) map[care.ID]protocol.HLC {
	since := map[care.ID]protocol.HLC{}
	for _, w := range c.Writes {
		withdrawn, _ := care.RetractedRef(w.Ref)
		switch _, listed := since[w.Subject]; {
		case w.Subject == "":
		case w.Ref.Kind == care.KindSame: // asOf rewinds neither a link nor a withdrawal
			since[w.Subject], since[w.Ref.ID] = 0, 0
		case w.Ref.Kind == care.KindRetraction && slices.Contains(summaryKinds(), withdrawn.Kind):
			since[w.Subject] = 0
		case !listed && slices.Contains(summaryKinds(), w.Ref.Kind):
			since[w.Subject] = c.HLC
		}
	}
	return since
}

// reviewRequests leaves out the reviews that would write nothing.
func reviewRequests(
	r protocol.Reader, c protocol.Change, since map[care.ID]protocol.HLC, reopen map[care.ID]bool,
) (out []care.Request, _ error) {
	for _, person := range sorting.Sorted(maps.Keys(since)) {
		in := reviewInput{
			AboutPerson: care.AboutPerson{Person: person},
			Since:       since[person],
			Site:        c.Site,
			Reopen:      reopen[person],
		}
		input, err := protocol.Encode(&in)
		if err != nil {
			return nil, err
		}
		key := summary.DerivedID(care.ID(actReview), c.Position.String(), string(person))
		if r.Site() != protocol.County { // the county reviews the same Change
			key = summary.DerivedID(care.ID(actReview), string(key), string(r.Site()))
		}
		q := care.Request{Actor: care.Machine("taking"), Name: actReview, Input: input, Key: string(key)}
		due, err := care.WouldWrite(r, q)
		if err != nil {
			return nil, fmt.Errorf("review the medicines in use: %w", err)
		}
		if due {
			out = append(out, q)
		}
	}
	return out, nil
}

// reopensReview reports a change of consent, and a station's write of a task. The station may have closed it without
// knowing every cause, or opened it for a visitor.
func reopensReview(r protocol.Reader, site protocol.Site, w *protocol.Write) (bool, error) {
	if w.Subject == "" {
		return false, nil
	}
	if w.Ref == care.ConsentRef(w.Subject, care.ConsentHealth) {
		return true, nil
	}
	if w.Ref.Kind != care.KindTask || site == protocol.County {
		return false, nil
	}
	t, err := care.ReadOrNone(r, care.TaskKind, w.Ref.ID)
	return t.Reason == alertTask.Reason || t.Reason == disputeTask.Reason, err
}

// causes lists what keeps the task of alerts open, and what keeps that of disputes open.
func (k checker) causes(r protocol.Reader, roster []care.Service, person care.ID, s *summary.Summary) (alerts, disputes []alert, _ error) {
	all, err := k.openAlerts(r, roster, person, s)
	alerts, disputes = splitByStop(s, all)
	return alerts, append(disputes, disputesIn(s)...), err
}

// disputesIn gives each disputed medicine as an alert without a finding.
func disputesIn(s *summary.Summary) (out []alert) {
	for _, e := range s.Medicines {
		if e.Disputed {
			out = append(out, alert{orders: e.Current})
		}
	}
	return out
}

// review keeps one task for a person's disputes and one for their alerts. A third tells of medicine that went out
// against another site's record, if neither of those covers it.
func (k checker) review(d *care.Deed, in reviewInput) error {
	s, err := chart.SummaryOf(d, in.Person, summary.Medicine)
	if err != nil {
		return err
	}
	waits, err := onlyImportedBeforeConsent(d, in.Person, &s)
	if err != nil {
		return err
	}
	if waits {
		return nil
	}
	return k.reviewSummary(d, in, s)
}

// onlyImportedBeforeConsent reports medicines that no page can decide on yet. The consent reopens the review, so a
// county's import rings no alarm for each resident at once.
func onlyImportedBeforeConsent(r protocol.Reader, person care.ID, s *summary.Summary) (bool, error) {
	other := func(e summary.Entry) bool {
		return slices.ContainsFunc(e.Statements(), func(o *summary.Statement) bool { return !o.Imported() })
	}
	if len(s.Medicines) == 0 || slices.ContainsFunc(s.Entries(), other) {
		return false, nil
	}
	given, err := care.Consented(r, person, care.ConsentHealth)
	return !given, err
}

func (k checker) reviewSummary(d *care.Deed, in reviewInput, s summary.Summary) error {
	alerts, disputes, err := k.causes(d, d.Roster(), in.Person, &s)
	if err != nil {
		return err
	}
	var old []alert
	if len(alerts) > 0 && in.Since != 0 {
		then, err := k.patient(asOf{Reader: d, before: in.Since}, d.Roster(), in.Person)
		if err != nil {
			return err
		}
		if old, err = then.alerts(then.orders()); err != nil {
			return err
		}
		old, _ = splitByStop(&then.course.Facts.Summary, old)
	}
	if d.Site() != protocol.County {
		return in.reviewAtStation(d, alerts, old)
	}
	withdrawn, err := consentWithdrawn(d, in.Person)
	if err != nil {
		return err
	}
	if withdrawn { // no page can decide on the medicines, but the patient can still be told
		if err := in.keepTask(d, givenTask, slices.Concat(alerts, disputes), old, 0); err != nil {
			return err
		}
		alerts, disputes = nil, nil
	}
	// Every dispute is news, since inferred statements never disagree among themselves.
	if err := in.keepTask(d, disputeTask, disputes, nil, 0); err != nil {
		return err
	}
	exposures, err := k.exposures(d, d.Roster(), in.Person, in.Since)
	if err != nil {
		return err
	}
	var crossed protocol.HLC
	var given []alert
	apart, err := sides.WorkedApart(d, in.Site, in.Since.Time())
	if err != nil {
		return err
	}
	if apart && in.Since != 0 { // the late fact may be against what another site gave earlier in the outage
		crossed = protocol.MakeHLC(in.Since.Time().Add(-sides.AssumedOutage), 0)
	}
	for _, x := range exposures {
		covers := func(a alert) bool { return a.concerns(x.order) }
		switch {
		case !apart && !x.stopped && !x.unaware, stopDisputed(&s, x.order):
		case slices.ContainsFunc(alerts, covers):
			crossed, old = cmp.Or(crossed, in.Since), nil
		default:
			objection := chart.Finding{Basis: []care.FactSource{x.sides[1].Source}}
			given = append(given, alert{Finding: objection, orders: []*summary.Statement{x.order}})
		}
	}
	if err := in.keepTask(d, givenTask, given, nil, in.Since); err != nil {
		return err
	}
	return in.keepTask(d, alertTask, alerts, old, crossed)
}

// splitByStop sets apart the alerts against a medicine whose stop is disputed. They belong to the dispute's task, and
// become news if the medicine is kept.
func splitByStop(s *summary.Summary, all []alert) (others, disputed []alert) {
	for _, a := range all {
		if a.ofDisputedStop(s) {
			disputed = append(disputed, a)
		} else {
			others = append(others, a)
		}
	}
	return others, disputed
}

func (a alert) ofDisputedStop(s *summary.Summary) bool {
	return slices.ContainsFunc(a.orders, func(o *summary.Statement) bool { return stopDisputed(s, o) })
}

// keepTask opens a task if a cause is not among the old ones.
func (in reviewInput) keepTask(d *care.Deed, tt care.TaskType, causes, old []alert, crossed protocol.HLC) error {
	news := slices.ContainsFunc(causes, func(a alert) bool { return !a.among(old) })
	reopens := in.Reopen && len(causes) > 0
	if !news && !reopens {
		return nil
	}
	p, err := care.ReadOrNone(d, care.ResidentKind, in.Person)
	if err != nil {
		return err
	}
	site, inCounty := d.Site(), d.Site() == protocol.County
	if inCounty {
		site = homeOf(&p)
	}
	open, err := openTasks(d, tt.Reason, in.Person)
	if err != nil {
		return err
	}
	if tt.Reason == alertTask.Reason { // a visited station's task gives way to the home station's
		open = slices.DeleteFunc(open, func(t care.Found[care.Task]) bool { return t.Value.Site != site })
	}
	wanted, err := taskID(d, tt, site, causes, crossed != 0)
	if err != nil {
		return err
	}
	if len(open) > 0 {
		// The task of disputes cannot tell a new one, and a review without Since takes every cause for news.
		renews := news && in.Since != 0 && tt.Reason != disputeTask.Reason && open[0].Ref.ID != wanted
		if !renews || !inCounty {
			return nil
		}
		return renewTask(d, &open[0], crossed)
	}
	if p.Died != "" {
		return nil
	}
	return tt.Open(d, wanted, care.Task{
		Site:    site,
		Person:  in.Person,
		About:   care.ResidentKind.Ref(in.Person),
		Path:    personPath(in.Person),
		Now:     true,
		Crossed: crossed,
		Words:   taskWords[tt.Reason],
	})
}

func homeOf(p *care.Person) protocol.Site { return cmp.Or(p.Home, protocol.County) }

// renewTask gives a task with a new cause back to everybody, also if it was taken or closed at a station meanwhile.
func renewTask(d *care.Deed, f *care.Found[care.Task], crossed protocol.HLC) error {
	t := f.Value
	if t.Crossed == 0 || crossed != 0 && crossed < t.Crossed {
		t.Crossed = crossed
	}
	return t.Ring(d, f.Ref.ID, "")
}

func openTasks(r protocol.Reader, reason string, person care.ID) ([]care.Found[care.Task], error) {
	q := care.TasksByPerson.Where(string(person), "open")
	tasks, err := care.All(r, care.TaskKind, q)
	return slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.Reason != reason }), err
}

// taskID is the same while the causes are, unless its task has ended. A call-back that was made is not asked for
// again. It derives from record IDs, since the digest of a diagnosis could be guessed.
func taskID(r protocol.Reader, tt care.TaskType, site protocol.Site, causes []alert, crossed bool) (care.ID, error) {
	parts := []string{strconv.FormatBool(crossed)}
	if tt.Reason == alertTask.Reason { // a merge of two stations' tasks could keep the visited one's
		parts = append(parts, string(site))
	}
	for _, a := range causes {
		for _, source := range a.sources() {
			parts = append(parts, source.Ref.String())
		}
	}
	for {
		id := summary.DerivedID(care.ID(tt.Reason), parts...)
		t, err := care.ReadOrNone(r, care.TaskKind, id)
		if err != nil {
			return "", err
		}
		called := tt.Reason == givenTask.Reason && t.Result != care.TaskObsolete
		if t.State != "done" || called {
			return id, nil
		}
		parts = append(parts, "again")
	}
}
