package consult

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/projection"
)

func retractions() care.Service {
	return care.Service{Actions: []care.Action{reviewedAction()}, Contributes: []care.Contribution{
		care.Retractable{
			Kind: KindCase, Label: "问诊记录", Mode: care.RetractWorkflow, Cancel: retractCase,
			Parts: []protocol.Kind{KindInvitation, KindOpinion},
			ActedOn: func(r protocol.Reader, id care.ID) (bool, error) { // an alarm, which a clinician must be able to close
				tasks, err := care.All[care.Task](r, protocol.Query{Kind: care.KindTask, Index: "about", Match: []string{string(id)}})
				return slices.ContainsFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Now && f.Value.State == "open" }), err
			},
		},
		care.Retractable{Kind: KindInterpretation, Label: "报告解读", DependsOn: KindCase},
		care.Retractable{Kind: KindDecision, Label: "会诊后的处理", DependsOn: KindCase, DependsBy: "case"},
		care.Retractable{Kind: KindHospitalDocument, Label: "既往就诊资料"},
		care.AfterRetraction(flagCases),
	}}
}

func retractCase(d *care.Deed, w *care.Retracting) error {
	c, err := Load(d, w.Record.Ref.ID)
	if err != nil || c.State == Closed {
		return err
	}
	return c.stop(d, Cancelled, "")
}

// flagCases tells the doctors who relied on a withdrawn record. A withdrawn case gets a revision, for the connectors to
// retract its document.
func flagCases(d *care.Deed, t *care.Retraction) error {
	found, err := care.All[Case](d, protocol.Query{Kind: KindCase, Index: "person", Match: []string{string(t.Person)}})
	if err != nil {
		return err
	}
	for i := range found {
		c := &found[i].Value
		if found[i].Ref == t.About {
			return c.save(d)
		}
		if c.Accepted.IsZero() || t.About.Kind == KindCase {
			continue // nobody has read it, and the page marks the attachment
		}
		entries, err := c.entries(d)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(entries, func(e care.Found[Entry]) bool { return e.Value.About == t.About }) {
			continue
		}
		task := care.Task{
			Reason: taskRetracted, For: care.CountyDoctor, About: Ref(c.ID), Person: c.Person, Path: "/consult/case/" + string(c.ID),
			Words: "一次问诊所附的资料录入有误，已经作废。请核对当时的意见，需要时联系居民",
			Staff: c.Doctor, Organisation: c.Organisation,
		}
		if err := task.Open(d, retractedTask(c.ID)); err != nil {
			return err
		}
	}
	return nil
}

const taskRetracted = "retracted-evidence"

func retractedTask(id care.ID) care.ID { return "retracted-" + id }

func reviewedAction() care.Action {
	a := careAction("consult.reviewed", "已核对当时的意见", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in ByCase) error {
		if _, err := Load(d, in.Case); err != nil {
			return err
		}
		return care.DecideTask(d, retractedTask(in.Case), "reviewed")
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
		task, err := care.ReadOrNone[care.Task](l, protocol.Ref{Kind: care.KindTask, ID: retractedTask(p.ID)})
		if err != nil {
			return err
		}
		p.ToReview = task.State == "open"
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
		now, err := care.ReadOrNone[projection.Report](care.Unmasked(r), protocol.Ref{Kind: reportKind, ID: v.ID})
		if err != nil && !isRefusal(err) {
			return false, err
		}
		if now.Version != v.Version {
			return true, nil
		}
	}
	return false, nil
}
