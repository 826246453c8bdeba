package prescription

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
)

const (
	offlineReviewReason  = "offline-review"
	closedWithoutConsent = "no-consent" // the result of such a task
)

// contactTask asks the doctor to contact a patient who has medicine from a returned, edited or cancelled prescription.
func contactTask(id care.ID) protocol.Ref {
	return care.TaskKind.Ref("prescription-late-" + id)
}

// askLateReview keeps a task open for the pharmacists until one decides, however long ago the prescription expired.
func askLateReview(d *care.Deed, c *rx.Case) error {
	task := care.Task{Reason: offlineReviewReason, For: care.Pharmacist, Site: protocol.County, About: chart.PrescriptionKind.Ref(c.ID),
		Person: c.Person, Path: paths.Sheet(c.ID), Words: "村医在审核前先发了药，请补审处方"}
	consented, err := care.Consented(d, c.Person, care.ConsentHealth)
	if err != nil {
		return err
	}
	for id := offlineReviewReason + "-" + c.Offline.Handout; ; id += "-2" {
		earlier, err := care.ReadOrNone(d, care.TaskKind, id)
		if err != nil {
			return err
		}
		if !consented || earlier.Result != closedWithoutConsent {
			return task.Open(d, id)
		}
	}
}

// lateReviewsResumed lists the prescriptions whose late review waited for a consent that has now been given.
func lateReviewsResumed(r protocol.Reader, consent care.ID) (out []care.ID, _ error) {
	given, err := care.ReadOrNone(r, care.ConsentKind, consent)
	if !given.Given || given.Purpose != care.ConsentHealth {
		return nil, err
	}
	tasks, err := care.All(r, care.TaskKind, care.TasksByPerson.Where(string(given.Person), "done"))
	for _, t := range tasks {
		if t.Value.Reason == offlineReviewReason && t.Value.Result == closedWithoutConsent {
			out = append(out, t.Value.About.ID)
		}
	}
	return out, err
}

// Contact is the input of prescription.contacted.
type Contact struct {
	forms.Reason
	Continue bool `json:"continue,omitzero"` // Why is the reason for which the patient goes on with the medicine
}

func contacted() care.Action {
	a := forms.ClinicalAction("prescription.contacted", "记录联系本人的结果", care.Clinicians...)
	return care.Do(a, func(d *care.Deed, in Contact) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		tasks, err := contactTasks(d, c.ID)
		if err != nil {
			return err
		}
		tasks = slices.DeleteFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.State != "open" })
		if len(tasks) == 0 {
			return protocol.Refuse("no-task", "这张处方现在不用联系本人")
		}
		may, err := mayContact(d, &c, d.Actor)
		if err != nil {
			return err
		}
		if !may {
			return rx.NotPrescriber()
		}
		form, err := contactFormOf(d, &c)
		if err != nil {
			return err
		}
		if form.Continue && !in.Continue {
			return protocol.Refuse("still-in-use", "这张处方的药还在用。请先停用，或写明继续使用的理由").Offer(paths.Sheet(c.ID))
		}
		decision := strings.TrimSpace(in.Why)
		if form.Continue {
			decision = "继续使用：" + decision
		}
		for _, t := range tasks {
			if err := care.DecideTask(d, t.Ref.ID, decision); err != nil {
				return err
			}
		}
		return nil
	})
}

// contactTasks lists the tasks, open or done, that ask the doctor to contact the patient about a prescription.
func contactTasks(r protocol.Reader, id care.ID) (out []care.Found[care.Task], _ error) {
	for _, ref := range []protocol.Ref{contactTask(id), safety.HistoryTask(id)} {
		t, err := care.ReadOrNone(r, care.TaskKind, ref.ID)
		if err != nil {
			return nil, err
		}
		if t.State != "" {
			out = append(out, care.Found[care.Task]{Record: protocol.Record{Ref: ref}, Value: t})
		}
	}
	return out, nil
}

// contactForm ends the tasks of contactTasks.
type contactForm struct {
	Why screen.Field
	// Continue says that the patient takes a medicine of the prescription or can still collect it, so the form records why.
	Continue bool
	// NoConsent says that nobody can open the medication list to stop it. The form then records what the patient was told.
	NoConsent bool
}

func contactFormOf(r protocol.Reader, c *rx.Case) (contactForm, error) {
	form := contactForm{Why: screen.Field{Name: "why", Apart: "-contact", Label: "联系本人的结果", MaxLength: 200}}
	consent, asked, err := care.ConsentOf(r, c.Person, care.ConsentHealth)
	if err != nil {
		return form, err
	}
	if form.NoConsent = asked && !consent.Given; form.NoConsent {
		return form, nil
	}
	use, err := rx.ReadUse(r, c)
	if err != nil {
		return form, err
	}
	if form.Continue = use.InUse || safety.AwaitsHandout(c); form.Continue {
		form.Why.Label = "继续使用的理由"
	}
	return form, nil
}

func (p *SheetPage) showContact(l *care.Look, c *rx.Case) error {
	tasks, err := contactTasks(l, c.ID)
	if err != nil {
		return err
	}
	may, err := mayContact(l, c, l.Actor)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(tasks, func(t care.Found[care.Task]) bool { return t.Value.ByRule }) {
		outcome, typed, err := toldOfStop(l, c)
		if err := forms.UnlessRefusal(err); err != nil {
			return err
		}
		p.addFact("联系本人的结果", outcome, typed)
	}
	for _, t := range tasks {
		if t.Value.ByRule { // the records have ended it, and nobody need have called
			ownWords := t.Value.Result == mergedResult || slices.Contains(rx.Endings, t.Value.Result)
			p.addFact("待办结束的原因", t.Value.Result, !ownWords)
		} else {
			p.addFact("联系本人的结果", t.Value.Result, true)
		}
		if t.Value.State != "open" || !may || p.Contact != nil {
			continue
		}
		form, err := contactFormOf(l, c)
		if err != nil {
			return err
		}
		form.Why.Hint = t.Value.Words
		p.Contact = &form
	}
	return nil
}

// mayContact reports whether a task of contactTasks is open, and who is the prescriber, stands in for them at a
// station, or may take the task.
func mayContact(r protocol.Reader, c *rx.Case, who care.Actor) (bool, error) {
	if !slices.Contains(care.Clinicians, who.Role) {
		return false, nil
	}
	tasks, err := contactTasks(r, c.ID)
	if err != nil {
		return false, err
	}
	for _, t := range tasks {
		if t.Value.State != "open" {
			continue
		}
		if c.By == who.ID || r.Site() != protocol.County {
			return true, nil
		}
		inbox, err := care.NewTaskInbox(r, nil, who)
		if err != nil {
			return false, err
		}
		if inbox.MayTake(t.Value) {
			return true, nil
		}
	}
	return false, nil
}

// showFollowUp adds to the sheet what is left to do after a hand-out.
func (p *SheetPage) showFollowUp(l *care.Look, c *rx.Case) error {
	if err := p.showContact(l, c); err != nil {
		return err
	}
	if !rx.IssuedOffline(&c.Offline) {
		return nil
	}
	rest, err := counter.RemainderPickup(l, c)
	if err != nil {
		return err
	}
	if rest != nil && rest.Blocked == nil && l.Actor.Role == care.Doctor && l.Site() == c.Site {
		p.Next = &screen.Notice{Kind: screen.Info, Title: status.RemainderDue.Mark().Text, Action: &screen.Button{Label: "收费发药", Href: paths.Checkout(c.ID)}}
	}
	if l.Actor.Role == care.Doctor && l.Site() != protocol.County {
		p.Papers = []screen.Button{paper.PrintButton(c.ID)}
	}
	h, err := care.ReadOrNone(l, medicationdispense.HandoutKind, c.Offline.Handout)
	p.addFact("审核前先发药", screen.Stamp(h.At), false)
	p.addFact("核实情况", h.Verified, true)
	return err
}

func (p *SheetPage) addFact(key, value string, typed bool) {
	if value != "" {
		p.Facts.Rows = append(p.Facts.Rows, screen.SummaryRow{Key: key, Value: value, Recorded: typed})
	}
}
