package consult

import (
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
)

func retractions() care.Service {
	return care.Service{Actions: []care.Action{reviewedAction()}, Contributes: []care.Contribution{
		care.Retractable{
			Kind: consultation.KindCase, Label: "问诊记录", Mode: care.RetractWorkflow, Cancel: retractCase,
			Parts: []protocol.Kind{KindInvitation, KindOpinion},
			ActedOn: func(r protocol.Reader, id care.ID) (bool, error) { // an alarm, which a clinician must be able to close
				tasks, err := care.All(r, care.TaskKind, care.TasksByAbout.For(id))
				return slices.ContainsFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Now && f.Value.State == "open" }), err
			},
		},
		care.Retractable{Kind: KindInterpretation, Label: "报告解读", DependsOn: consultation.KindCase},
		care.Retractable{Kind: KindDecision, Label: "会诊后的处理", DependsOn: consultation.KindCase, DependsBy: "case"},
		care.Retractable{Kind: documentreference.KindHospitalDocument, Label: "既往就诊资料"},
		care.AfterRetraction(flagCases),
	}}
}

func retractCase(d *care.Deed, w *care.Retracting) error {
	c, err := Load(d, w.Record.Ref.ID)
	if err != nil || c.State == consultation.Closed {
		return err
	}
	return stopCase(d, c, consultation.Cancelled, "")
}

// flagCases follows a retraction. A withdrawn case gets a revision, for the connectors to retract its document.
func flagCases(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != consultation.KindCase {
		return flagCitingCases(d, t.Person, t.About)
	}
	found, err := care.All(d, consultation.CaseKind, consultation.CasesByPerson.For(t.Person))
	if err != nil {
		return err
	}
	for i := range found {
		if found[i].Ref == t.About {
			return saveCase(d, &found[i].Value)
		}
	}
	return nil
}

// flagCitingCases tells the doctors who relied on a withdrawn record.
func flagCitingCases(d *care.Deed, person care.ID, withdrawn protocol.Ref) error {
	cases, err := casesOf(d, person)
	if err != nil {
		return err
	}
	for _, c := range cases {
		if c.Accepted.IsZero() {
			continue // nobody has read it, and the page marks the attachment
		}
		entries, err := entriesOf(d, c)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.About == withdrawn }) {
			continue
		}
		if err := askForReview(d, c, "一次问诊所附的资料录入有误，已经作废。请核对当时的意见，需要时联系居民"); err != nil {
			return err
		}
	}
	return nil
}

const taskRetracted = "retracted-evidence"

// askForReview gives the case's doctor a task, unless one is open.
func askForReview(d *care.Deed, c *consultation.Case, words string) error {
	id, _, err := reviewTask(d, c.ID)
	if err != nil {
		return err
	}
	return care.Task{
		Reason:       taskRetracted,
		For:          care.CountyDoctor,
		About:        consultation.CaseKind.Ref(c.ID),
		Person:       c.Person,
		Path:         c.Path(),
		Words:        words,
		Staff:        c.Doctor,
		Organisation: c.Organisation,
	}.Open(d, id)
}

// reviewTask names a case's open review, or else its next one. A task that has ended cannot be opened again.
func reviewTask(r protocol.Reader, caseID care.ID) (id care.ID, open bool, _ error) {
	id = "retracted-" + caseID
	for n := 2; ; n++ {
		task, err := care.ReadOrNone(r, care.TaskKind, id)
		if err != nil {
			return "", false, err
		}
		if task.State == "" || task.State == "open" {
			return id, task.State == "open", nil
		}
		id = care.ID(fmt.Sprintf("retracted-%s.%d", caseID, n))
	}
}

func reviewedAction() care.Action {
	a := careAction("consult.reviewed", "已核对当时的意见", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		if _, err := Load(d, in.Case); err != nil {
			return err
		}
		id, open, err := reviewTask(d, in.Case)
		if err != nil {
			return err
		}
		if !open {
			return nil // a second press
		}
		return care.DecideTask(d, id, "reviewed")
	})
}

// addOutdated warns if an attached record has changed since a doctor first wrote or signed something in the case. The
// page shows attachments as they are now.
func (p *CasePage) addOutdated(l *care.Look) error {
	var written time.Time
	for _, at := range []time.Time{p.Signed, p.Answered, p.Closed} {
		if !at.IsZero() && (written.IsZero() || at.Before(written)) {
			written = at
		}
	}
	if l.Actor.Role == care.CountyDoctor {
		_, open, err := reviewTask(l, p.ID)
		if err != nil {
			return err
		}
		p.ToReview = open
	}
	if written.IsZero() || p.Accepted.IsZero() {
		return nil
	}
	for i := range p.Items {
		if about := p.Items[i].About; about.ID != "" && !p.Items[i].Event {
			revised, err := care.RevisedSince(l, about, written)
			if err != nil && !isRefusal(err) {
				return err
			}
			p.Outdated = p.Outdated || revised
		}
	}
	return nil
}

// outdated reports whether a report is no longer the version that was interpreted.
func (e *Explanation) outdated(r protocol.Reader) (bool, error) {
	for _, v := range e.Reports {
		now, err := care.ReadOrNone(care.Unmasked(r), diagnosticreport.ReportKind, v.ID)
		if err != nil && !isRefusal(err) {
			return false, err
		}
		if now.Version != v.Version {
			return true, nil
		}
	}
	return false, nil
}
