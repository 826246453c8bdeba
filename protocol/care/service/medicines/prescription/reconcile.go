package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

const actReconcile protocol.ActionName = "prescription.reconcile"

type reconcileInput struct {
	Prescription care.ID   `json:"prescription"`
	Stocked      []care.ID `json:"stocked,omitempty"`
	Short        []care.ID `json:"short,omitempty"`

	Silent      protocol.Site `json:"silent,omitempty"`
	SilenceNews bool          `json:"silenceNews,omitzero"`
}

// publishes reports whether there is something to tell the stations.
func (in *reconcileInput) publishes() bool {
	return len(in.Stocked)+len(in.Short) > 0 || in.SilenceNews
}

// reconcile is the county's idempotent follow-up of a prescription, whatever order its records arrived in.
func reconcile() care.Action {
	a := forms.ClinicalAction(actReconcile, "处方的后续处理", care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in reconcileInput) error {
		c, err := rx.Read(d, in.Prescription)
		if err != nil {
			return err
		}
		if err := counter.Recount(d, &c); err != nil {
			return err
		}
		visit, err := rx.OnlineVisitOf(d, c.Note)
		switch {
		case err != nil:
			return err
		case rx.Unreviewed(&c):
			return askLateReview(d, &c)
		case visit.Aborted() && c.State != medicationrequest.Stopped && c.State != medicationrequest.Handed:
			stop := Stop{Person: c.Person, By: d.Actor.ID, At: d.Now(), Why: rx.VisitAborted}
			err = care.Put(d, rx.StopKind, c.ID, &stop)
		case c.State == medicationrequest.Good && in.publishes():
			err = counter.PublishSupply(d, &c, counter.Supply{Stocked: in.Stocked, Short: in.Short, Silent: in.Silent})
		}
		return err
	})
}

func reconciler() care.Reaction {
	do := func(r protocol.Reader, change protocol.Change) (out []care.Request, err error) {
		for i := range change.Writes {
			inputs, err := toReconcile(r, change.Writes[i].Ref)
			if _, gone := protocol.AsRefusal(err); err != nil && !gone {
				return nil, err
			}
			for _, in := range inputs {
				raw, err := protocol.Encode(in)
				if err != nil {
					return nil, err
				}
				out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actReconcile, Input: raw})
			}
		}
		return out, nil
	}
	return care.Reaction{Name: "prescription-reconcile", Place: care.InCounty, Unread: true, Do: do}
}

func toReconcile(r protocol.Reader, written protocol.Ref) (out []reconcileInput, err error) {
	switch written.Kind {
	case medicationdispense.KindHandout:
		h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, written.ID)
		if err != nil {
			return nil, err
		}
		right, _, err := rx.RightOf(r, h.Code)
		if right.Taken != "" {
			out = append(out, reconcileInput{Prescription: right.Prescription})
		}
		return out, err
	case consultation.KindCase:
		visit, err := rx.OnlineVisitOf(r, written.ID)
		if err != nil || !visit.Aborted() {
			return nil, err
		}
		cases, err := rx.OfNote(r, visit.Person, written.ID)
		for i := range cases {
			out = append(out, reconcileInput{Prescription: cases[i].ID})
		}
		return out, err
	case medicationrequest.KindReview, chart.KindPharmacyChoice, KindStop, KindOffline:
		return surveyed(r, written.ID)
	case care.KindConsent:
		ids, err := lateReviewsResumed(r, written.ID)
		if err != nil {
			return nil, err
		}
		return surveyed(r, ids...)
	case care.KindTask, rx.KindRight:
		ids, err := silenceNews(r, written)
		if err != nil {
			return nil, err
		}
		return surveyed(r, ids...)
	}
	return nil, nil
}

// surveyed leaves out the prescriptions that need no follow-up.
func surveyed(r protocol.Reader, ids ...care.ID) (out []reconcileInput, _ error) {
	for _, id := range ids {
		c, err := rx.Read(r, id)
		if care.IsRefusal(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		in := reconcileInput{Prescription: id}
		if c.State == medicationrequest.Good {
			s, err := counter.SurveySupply(r, &c)
			if err != nil {
				return nil, err
			}
			in.Stocked, in.Short = s.Stocked, s.Short
			if in.Silent, in.SilenceNews, err = silentPlace(r, id); err != nil {
				return nil, err
			}
		}
		if c.Offline.Handout != "" || in.publishes() {
			out = append(out, in)
		}
	}
	return out, nil
}
