package report

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// A result from paper names no visit, so a move offers it by its author and time. One that reaches the county after
// the move was never offered, and is held for matching.

const (
	actTranscribe  protocol.ActionName = "report.transcribe"
	actHoldCrossed protocol.ActionName = "report.hold-crossed"
)

type crossedInput struct {
	Report care.ID `json:"report"`
}

func crossedPaperResults() care.Reaction {
	do := func(rd protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var crossed []crossedInput
		for _, w := range c.Writes {
			if w.Ref.Kind != diagnosticreport.KindReport {
				continue
			}
			rec, _, err := crossedResult(rd, w.Ref)
			if err != nil {
				return nil, err
			}
			if rec != nil {
				crossed = append(crossed, crossedInput{w.Ref.ID})
			}
		}
		return requests(actHoldCrossed, crossed...)
	}
	return care.Reaction{Name: "report-crossed", Place: care.InCounty, On: []protocol.ActionName{actTranscribe}, Do: do}
}

// crossedResult gives a result that stands although another site has moved the visit during which it was entered, or
// voided it as somebody else's, with that visit's note. Otherwise it gives nil.
func crossedResult(rd protocol.Reader, ref protocol.Ref) (_ *protocol.Record, note care.ID, _ error) {
	rec, err := rd.Get(ref)
	if isNotFound(err) {
		return nil, "", nil
	}
	if err != nil {
		return nil, "", err
	}
	r, err := newest(&rec)
	if err != nil {
		return nil, "", err
	}
	enteredAt := rec.Head().Site
	if r.Note != "" || r.Status == diagnosticreport.Cancelled || enteredAt == protocol.County {
		return nil, "", nil
	}
	withdrawals, err := care.All(rd, care.RetractionKind, care.RetractionsByPerson.For(r.Person))
	if err != nil {
		return nil, "", err
	}
	for _, f := range withdrawals {
		t := &f.Value
		if t.About.Kind != chart.KindVisitNote || t.Site == enteredAt || !visitmove.WrongPatient(t) {
			continue
		}
		v, err := visitmove.ReadWithdrawn(rd, t.About.ID)
		if err != nil {
			return nil, "", err
		}
		if v.During(r.Attached, r.Received) {
			return &rec, t.About.ID, nil
		}
	}
	return nil, "", nil
}

func holdCrossed() care.Action {
	return care.Do(care.Action{
		Name:    actHoldCrossed,
		Title:   "纸质结果转为待匹配",
		Roles:   []care.Role{care.System},
		Purpose: care.ForCare,
		Lane:    protocol.Clinical,
		Place:   care.InCounty,
	}, func(d *care.Deed, in crossedInput) error {
		rec, note, err := crossedResult(d, diagnosticreport.ReportKind.Ref(in.Report))
		if err != nil {
			return err
		}
		if rec == nil {
			return nil
		}
		was, err := newest(rec)
		if err != nil {
			return err
		}
		if err := holdMoved(d, rec, &was, note); err != nil {
			return err
		}
		k := replaceable()
		return k.Retract(d, &care.Retracting{Retraction: care.Retraction{Reason: visitmove.Reason}, Record: rec})
	})
}
