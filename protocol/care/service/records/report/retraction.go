package report

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/seal"
)

func retractable() care.Retractable {
	k := replaceable()
	k.Cancel = func(d *care.Deed, w *care.Retracting) error {
		if err := needHandledUnlessKept(d, w); err != nil {
			return err
		}
		return retract(d, w)
	}
	return k
}

// replaceable withdraws a report whose values the caller states anew, so that its alarm need not be handled first.
func replaceable() care.Retractable {
	return care.Retractable{
		Kind:       diagnosticreport.KindReport,
		Label:      "检查报告",
		DependsOn:  chart.KindVisitNote,
		DependsBy:  "note",
		RefilePath: "/report/staff/",
		Cancel:     retract,
	}
}

// KindFiling is the kind of Filing records. ID: ReportID.
const KindFiling protocol.Kind = "report-filing"

// Filing says where a hospital's report number is filed after it changed patients. A record never changes its patient,
// so the report gets a new ID.
type Filing struct {
	Report  care.ID       `json:"report"`
	Earlier []care.ID     `json:"earlier"`
	Rest    protocol.Rest `json:",unknown"`
}

var FilingKind = care.Declare[Filing](KindFiling, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Decider: care.CountyDoctor})

// filingOf takes a ReportID.
func filingOf(rd protocol.Reader, first care.ID) (Filing, error) {
	f, err := care.ReadOrNone(rd, FilingKind, first)
	if f.Report == "" {
		f.Report = first
	}
	return f, err
}

// fileAnew files a report for another patient than the one who has or had its number.
func fileAnew(d *care.Deed, r *diagnosticreport.Report) error {
	first := ReportID(r.Source, r.Number)
	f, err := filingOf(d, first)
	if err != nil {
		return err
	}
	f.Earlier = append(f.Earlier, f.Report)
	f.Report = care.ID("r-" + seal.Sum([]byte(f.Report), []byte{0}, []byte(r.Person)).String()[:32])
	if err := write(d, f.Report, r, d.Now()); err != nil {
		return err
	}
	home, err := homeOf(d, r.Person)
	if err != nil {
		return err
	}
	_, err = care.Write(d, FilingKind, protocol.Draft{Ref: FilingKind.Ref(first), Scopes: siteScopes(d.Site(), home)}, &f)
	return err
}

// fileAfterWithdrawal takes a version whose number was withdrawn here. Only a doctor gives it back to the same patient.
func fileAfterWithdrawal(d *care.Deed, id care.ID, r *diagnosticreport.Report) (why string, err error) {
	t, _, err := care.Read(d, care.RetractionKind, care.RetractionRef(diagnosticreport.ReportKind.Ref(id)).ID)
	if err != nil || r.Status == diagnosticreport.Cancelled {
		return "", err
	}
	if same, err := care.SamePerson(d, t.Person, r.Person); err != nil || same && r.Attached == "" {
		return heldWithdrawn, err
	}
	return "", fileAnew(d, r)
}

// needHandledUnlessKept refuses to drop a critical value that staff entered: somebody has it, and nothing else would say
// so. A hospital's report is held with its alarm, and a note that stands or moves proposes its value again. A void or move
// that another site made without it cannot be refused, so the value is then held as a hospital's is.
func needHandledUnlessKept(d *care.Deed, w *care.Retracting) error {
	was, err := newest(w.Record)
	if err != nil {
		return err
	}
	byStaff := was.Entered() || isTranscribed(&was.Content)
	proposedAgain := isTranscribed(&was.Content) && was.Note != "" && w.Cause.ID == ""
	if !byStaff || proposedAgain || w.To != "" {
		return nil
	}
	var cause care.Retraction
	if w.Cause.ID != "" {
		if cause, err = care.ReadOrNone(d, care.RetractionKind, care.RetractionRef(w.Cause).ID); err != nil {
			return err
		}
	}
	if cause.Refiled {
		crossed, err := crossedMove(d, w)
		if !crossed {
			return err
		}
	}
	err = needHandled(d, w.Record.Ref.ID, &was)
	if d.Actor.Role != care.System || !care.IsRefusal(err) {
		return err
	}
	if noteWasCorrected := cause.Person == ""; noteWasCorrected {
		return nil
	}
	return holdMoved(d, w.Record, &was, w.Cause.ID)
}

// crossedMove reports whether the county withdraws a result that the move of its note did not know of.
func crossedMove(d *care.Deed, w *care.Retracting) (bool, error) {
	if d.Actor.Role != care.System {
		return false, nil
	}
	moves, err := visitmove.Of(d, w.Cause.ID)
	if err != nil {
		return false, err
	}
	return !slices.ContainsFunc(moves, func(m *visitmove.Move) bool { return m.Moves(w.Record.Ref) }), nil
}

func needHandled(rd protocol.Reader, id care.ID, r *diagnosticreport.Report) error {
	level, err := pending(rd, id, r)
	if err != nil {
		return err
	}
	if level == diagnosticreport.AlertCritical {
		const words = "这项结果的危急值还没有处理。请先找到患者并记录处理结果，再作废"
		return protocol.Refuse("urgent-open", words).Offer("/report/staff/" + string(id))
	}
	return nil
}

// retract refiles a report or else holds it for matching: it is somebody's result, and the hospital must hear of it.
func retract(d *care.Deed, w *care.Retracting) error {
	id := w.Record.Ref.ID
	was, err := newest(w.Record)
	if err != nil {
		return err
	}
	switch in := was.Incoming(); {
	case was.Status == diagnosticreport.Cancelled && w.To != "":
		return protocol.Refuse("not-movable", "医院已经撤回这份报告，不能转给别人")
	case was.Entered() && w.To != "":
		return protocol.Refuse("not-movable", "请作废这份结果，再到正确居民的检查项目里重新录入")
	case was.Entered() && w.Cause.ID == "":
		if err := reopenTest(d, w); err != nil {
			return err
		}
	case was.Entered(): // its order is withdrawn with the same note
	case was.Note != "" && w.To != "":
		return protocol.Refuse("not-movable", "这项结果来自病历，请把那份病历转给正确的居民")
	case w.To != "":
		if in.Patient, err = patientOf(d, w.To, diagnosticreport.Patient{}); err != nil {
			return err
		}
		r, err := build(d, &in, w.To, d.Actor.ID)
		if err != nil {
			return err
		}
		if err := fileAnew(d, r); err != nil {
			return err
		}
	case was.Status != diagnosticreport.Cancelled && !isTranscribed(&was.Content):
		if err := holdWithdrawn(d, id, &was); err != nil {
			return err
		}
	}
	return cancel(d, w)
}

// cancel writes the version that a hospital's own withdrawal would, which the platform obeys.
func cancel(d *care.Deed, w *care.Retracting) error {
	id := w.Record.Ref.ID
	was, err := newest(w.Record)
	if err != nil {
		return err
	}
	in := diagnosticreport.Incoming{Content: was.Content}
	in.Version, in.Status, in.Items, in.Conclusion, in.Comment = was.Version+1, diagnosticreport.Cancelled, nil, "", ""
	r, err := build(d, &in, was.Person, d.Actor.ID)
	if err != nil {
		return err
	}
	r.Alerts, r.Critical, r.Note = nil, nil, was.Note // the note proposes a withdrawn result again
	if err := care.Put(d, diagnosticreport.ReportKind, id, r); err != nil {
		return err
	}
	if err := withdrawImages(d, id, r, &was); err != nil || !was.Reviewed() {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: r.Person, About: diagnosticreport.ReportKind.Ref(id), Reason: "entered-in-error", Text: "您的一份检查报告有误，已经作废。", Path: "/report",
	})
}

func holdWithdrawn(d *care.Deed, id care.ID, r *diagnosticreport.Report) error {
	return holdAt(d, diagnosticreport.Held{Why: heldWithdrawn}, id, r, d.Site())
}

// holdMoved holds a result of a note's visit at the site that entered it, whose staff know the patient.
func holdMoved(d *care.Deed, rec *protocol.Record, r *diagnosticreport.Report, note care.ID) error {
	moves, err := visitmove.Of(d, note)
	if err != nil {
		return err
	}
	h := diagnosticreport.Held{Why: heldMoved}
	if len(moves) == 1 && !moves[0].Void {
		h.Wanted = moves[0].Person
	}
	return holdAt(d, h, rec.Ref.ID, r, rec.Head().Site)
}

// holdAt holds a report that was filed, and gives the task to the doctors of a site.
func holdAt(d *care.Deed, h diagnosticreport.Held, id care.ID, r *diagnosticreport.Report, site protocol.Site) error {
	h.Paper = r.Incoming()
	if site != protocol.County {
		h.Paper.Station = site
	}
	home, err := homeOf(d, r.Person)
	if err != nil {
		return err
	}
	return openHeld(d, &h, versioned(id, r.Version)+"."+care.ID(d.Site()), home) // two sites may withdraw it apart
}

// holdLateVersions holds what the hospital sent while a station withdrew the report offline.
func holdLateVersions(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != diagnosticreport.KindReport {
		return nil
	}
	history, err := d.History(t.About)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == t.Revision })
	if at < 0 {
		return nil
	}
	var withdrawn diagnosticreport.Report
	if err := history[at].Decode(&withdrawn); err != nil {
		return err
	}
	all, err := versions(d, t.About)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(all, func(r diagnosticreport.Report) bool {
		return r.Version > withdrawn.Version && r.Status != diagnosticreport.Cancelled
	}); i >= 0 {
		if err := holdWithdrawn(d, t.About.ID, &all[i]); err != nil {
			return err
		}
	}
	return nil
}

// disputeFiled hides a filed report from its patient while a held version names somebody else.
func disputeFiled(d *care.Deed, h *diagnosticreport.Held, held care.ID) error {
	if h.Why != heldOther || h.Person == "" {
		return nil
	}
	f, err := filingOf(d, ReportID(h.Paper.Source, h.Paper.Number))
	if err != nil {
		return err
	}
	r, err := changeDisputes(d, f.Report, func(all []care.ID) []care.ID { return append(all, held) })
	if r == nil || err != nil {
		return err
	}
	h.Disputed = f.Report
	return nil
}

// endDispute shows the report again, unless it has moved or another version still disputes it.
func endDispute(d *care.Deed, h *diagnosticreport.Held, held care.ID) error {
	if h.Disputed == "" {
		return nil
	}
	_, err := changeDisputes(d, h.Disputed, func(all []care.ID) []care.ID {
		return slices.DeleteFunc(all, func(id care.ID) bool { return id == held })
	})
	return err
}

// changeDisputes gives nil if the report is not here, or was withdrawn.
func changeDisputes(d *care.Deed, id care.ID, change func([]care.ID) []care.ID) (*diagnosticreport.Report, error) {
	rec, err := d.Get(diagnosticreport.ReportKind.Ref(id))
	if isNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	r, err := newest(&rec)
	if err != nil {
		return nil, err
	}
	r.Disputes = change(r.Disputes)
	_, err = care.Write(d, diagnosticreport.ReportKind, protocol.Draft{Ref: diagnosticreport.ReportKind.Ref(id)}, &r)
	return &r, err
}

// move withdraws the report from the patient who has its number, once a doctor has checked with the hospital.
func move(d *care.Deed, paper *diagnosticreport.Incoming) error {
	f, err := filingOf(d, ReportID(paper.Source, paper.Number))
	if err != nil {
		return err
	}
	rec, err := d.Get(diagnosticreport.ReportKind.Ref(f.Report))
	if err != nil {
		return err
	}
	k := replaceable()
	k.Cancel = cancel // the held version is filed instead of this one
	return k.Retract(d, &care.Retracting{Retraction: care.Retraction{Reason: "医院核实，报告是另一位居民的"}, Record: &rec})
}
