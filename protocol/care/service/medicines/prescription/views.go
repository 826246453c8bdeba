package prescription

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

type personInput struct {
	Person care.ID `json:"person"`
	list.Query
}

// Subject implements care.Subjected.
func (in personInput) Subject() care.ID { return in.Person }

// ofPerson is somebody's prescriptions, whoever wrote them.
func ofPerson() care.View {
	return care.Show(care.View{Name: "prescription.person", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Consent: care.ConsentHealth},
		func(l *care.Look, in personInput) (forms.ListPage, error) {
			q := chart.PrescriptionsByPerson.For(in.Person)
			own := prescriptions(l, "处方", "/prescription/person/"+string(in.Person), q)
			own.Person = nil // the audit names the patient
			t, err := own.Show(l, in.Query)
			l.Saw(in.Person, max(len(t.Rows), 1))
			return forms.ListPage{Back: "/identity/person/" + string(in.Person), Table: t}, err
		})
}

type pageInput struct {
	Page int `json:"page,omitzero"`
}

type writtenInput struct {
	list.Query
	Returned bool `json:"returned,omitzero"`
}

const returnedPath = "/prescription?returned=true"

// returnedTo finds the reviews that went back to the viewer.
func returnedTo(l *care.Look) protocol.Query {
	match := []string{string(l.Actor.ID), string(medicationrequest.Returned)}
	return medicationrequest.ReviewsByBy.Where(match...).Since(l.Now().AddDate(0, 0, -rx.MaxValidDays))
}

// written is what the looker prescribed.
func written() care.View {
	return care.Show(care.View{Name: "prescription.written", Roles: care.Clinicians, Purpose: care.ForCare, Personal: true, Shared: true},
		func(l *care.Look, in writtenInput) (forms.ListPage, error) {
			shown := prescriptions(l, "已开处方", "/prescription", chart.PrescriptionsByBy.For(l.Actor.ID))
			shown.Hint = "请在居民档案中选择“门诊接诊”开具处方"
			if in.Returned {
				shown = prescriptions(l, "药师退回的处方", "/prescription", returnedTo(l))
				shown.Empty, shown.Filters = "暂无退回的处方", []screen.Field{{Name: "returned", Value: "true"}}
			}
			t, err := shown.Show(l, in.Query)
			return forms.ListPage{Table: t}, err
		})
}

const reviewedPath = "/prescription/reviewed"

// reviewerDays is how long a pharmacist looks after a patient whose prescription they reviewed. It covers the longest
// course, and is what a doctor has after a consultation.
const reviewerDays = 90

// reviewedByViewer reaches as far back as a pharmacist's care relationship; see cares.
func reviewedByViewer() care.View {
	v := care.View{
		Name: "prescription.reviewed", Roles: care.Roles(care.Pharmacist), Place: care.InCounty, Purpose: care.ForCare,
		Personal: true, Shared: true,
	}
	return care.Show(v, func(l *care.Look, in struct{ list.Query }) (forms.ListPage, error) {
		q := medicationrequest.ReviewsByReviewer.For(l.Actor.ID)
		q.From = l.Now().AddDate(0, 0, -reviewerDays)
		t, err := prescriptions(l, "近 90 天本人审核的处方", reviewedPath, q).Show(l, in.Query)
		return forms.ListPage{Back: queuePath, Table: t}, err
	})
}

// prescriptions lists an index of prescriptions or reviews, the newest first.
func prescriptions(l *care.Look, title, path string, q protocol.Query) list.List[list.Values] {
	q.Latest = true
	row := func(rec protocol.Record) (list.Values, error) {
		c, err := glance(l, rec.Ref.ID)
		if err != nil {
			return list.Values{}, err
		}
		name, err := forms.PatientName(l, c.Person)
		if err != nil {
			return list.Values{}, err
		}
		var drugs []string
		for n := range c.Lines {
			drugs = append(drugs, c.Lines[n].Name)
		}
		if l.Shared() && care.Locked(&c.Rec) {
			c.Diagnosis, c.Review.Why, drugs = care.NotListed, "", nil
		}
		state, err := rx.StatusOf(l, &c)
		standing := screen.Cell{Mark: new(state.Mark()), NoteRecorded: true}
		if c.State == medicationrequest.Returned && c.By == l.Actor.ID {
			standing.Note = c.Review.Why
			standing.Buttons = []screen.Button{{Label: "修改处方", Href: formPath(&c.Prescription, c.ID)}}
		}
		at := screen.Cell{Text: screen.Stamp(c.At), Mark: timeMark(l, &c), Href: "/prescription/sheet/" + string(c.ID)}
		return list.Values{Person: c.Person, Cells: []any{at, name, c.Diagnosis, strings.Join(drugs, "、"), standing}}, err
	}
	return list.List[list.Values]{
		Title: title, Empty: "还没有处方", Path: path, History: true, Person: (*list.Values).Patient,
		Columns: list.Positional([]string{"日期", "居民", "诊断", "药品", "状态"}), Rows: list.Mapped(care.Every(l, q), row),
	}
}

// waits counts the rows of the queues themselves, since a stored review does not show a cancellation or an expiry.
func waits(l *care.Look) ([]care.Count, error) {
	switch l.Actor.Role {
	case care.Pharmacist:
		waiting, err := sent(l, false)
		return []care.Count{{Label: "待审核处方", Icon: "pill", Path: queuePath, Count: len(waiting)}}, err
	case care.Doctor, care.CountyDoctor:
		returned, err := returnedRows(l)
		return []care.Count{{Label: "药师退回的处方", Icon: "pill", Path: returnedPath, Count: len(returned)}}, err
	}
	return nil, nil
}

// cares tells that a pharmacist looks after whose prescription they have before them, or have reviewed.
func cares(r protocol.Reader, who protocol.Actor, person care.ID) (bool, error) {
	if who.Role != care.Pharmacist {
		return false, nil
	}
	q := medicationrequest.ReviewsByPerson.For(person).Since(r.Now().AddDate(0, 0, -rx.MaxValidDays-1)).Unopened()
	for rec, err := range care.Every(r, q) {
		if err != nil {
			return false, err
		}
		if gone, err := care.Retracted(r, rec.Ref); !gone {
			return err == nil, err
		}
		if stays, err := actedOn(r, rec.Ref.ID); stays || err != nil {
			return stays, err
		}
	}
	return reviewedFor(r, who.ID, person)
}

func reviewedFor(r protocol.Reader, pharmacist, person care.ID) (bool, error) {
	q := medicationrequest.ReviewsByPerson.For(person).Since(r.Now().AddDate(0, 0, -reviewerDays))
	for review, err := range care.Each(r, medicationrequest.ReviewKind, q) {
		if err != nil {
			return false, err
		}
		if review.Value.Reviewer != pharmacist {
			continue
		}
		gone, err := care.Retracted(r, review.Ref)
		if err != nil {
			return false, err
		}
		if !gone {
			return true, nil
		}
	}
	return false, nil
}
