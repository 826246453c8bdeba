package report

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// noteResults lets the results that a note states follow it. A correction withdraws what was confirmed from the earlier
// wording, and a critical value has an urgent task until a doctor answers for it.
var noteResults = care.Derivation{
	Kind:            diagnosticreport.KindReport,
	Source:          chart.KindVisitNote,
	By:              "note",
	Immediate:       true,
	IgnoresIdentity: true,
	Action: care.Action{
		Name:    "report.reconcile-results",
		Title:   "按病历更新检验结果",
		Purpose: care.ForCare,
		Lane:    protocol.Clinical,
	},
	Reconcile: followNoteResults,
}

// criticalProposalTask does not ring: the value is only read from prose, and confirming it raises the report's alarm.
// The outcomes serve where a doctor cannot answer on the page, as without the patient's health consent.
var criticalProposalTask = care.TaskType{
	Reason:      "note-critical",
	Label:       "病历里的危急值待核实",
	For:         care.Clinicians,
	Paths:       []string{summaryPath + "{person}"},
	Grade:       care.GradeCallBack,
	OpensChart:  true,
	FollowsMove: true,
	Outcomes:    []string{"数值属实，已处理或转诊", "已核实，不是现在的危急值"},
	OpenWhile: care.TaskRule{
		Reads:  []protocol.Kind{chart.KindVisitNote, diagnosticreport.KindReport, care.KindStatement},
		Result: criticalProposalResult,
	},
}

const (
	summaryPath = "/record/summary/"

	// criticalNoteAge keeps a write that changes no wording, such as a protection, from opening a task about an old note.
	criticalNoteAge = 30 * 24 * time.Hour
)

func withNoteResults(s care.Service) care.Service {
	s.Contributes = append(s.Contributes, criticalProposalTask)
	return care.WithDerivation(s, noteResults)
}

func followNoteResults(d *care.Deed, id care.ID) error {
	ref := chart.VisitNoteKind.Ref(id)
	withdrawn, err := care.Retracted(d, ref)
	if err != nil {
		return err
	}
	if withdrawn { // its reports are withdrawn with it
		return nil
	}
	visit, note, err := care.Read(care.Unmasked(d), chart.VisitNoteKind, id)
	if isNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	stated, err := resultsIn(note.Heads, visit.At)
	if err != nil {
		return err
	}
	if corrected := len(note.Head().Parents) > 0; corrected {
		if err := withdrawUnstated(d, ref, &visit, stated); err != nil {
			return err
		}
	}
	written := care.DateOf(note.Head())
	if len(stated) == 0 || d.Now().Sub(written) > criticalNoteAge {
		return nil
	}
	return askAboutCritical(d, ref, &visit, written)
}

// resultsIn lists the results that any of a note's revisions states.
func resultsIn(revisions []protocol.Head, at time.Time) (out []summary.Statement, _ error) {
	for i := range revisions {
		var text chart.Note
		if err := revisions[i].Decode(&text); err != nil {
			return nil, fmt.Errorf("read a note's results: %w", err)
		}
		for _, section := range chart.NoteSections {
			if section.Safety != chart.NotRead {
				out = append(out, prose.Results(*section.Text(&text.NoteText), at.In(care.Zone))...)
			}
		}
	}
	return out, nil
}

// withdrawUnstated compares values, not revisions, so it also holds for a moved note, and for a confirmation that crossed
// the correction. The report's other values are proposed again.
func withdrawUnstated(d *care.Deed, note protocol.Ref, visit *chart.Note, stated []summary.Statement) error {
	history, err := care.Unmasked(d).History(note)
	if err != nil {
		return err
	}
	ever, err := resultsIn(history, visit.At)
	if err != nil {
		return err
	}
	if len(ever) == 0 {
		return nil
	}
	reports, err := care.RecordsOf(care.Unmasked(d), diagnosticreport.ReportKind, visit.Person)
	if err != nil {
		return err
	}
	k := replaceable()
	for i := range reports {
		r := &reports[i].Value
		confirmed := r.Note == note.ID && isTranscribed(&r.Content) && r.Status != diagnosticreport.Cancelled
		if !confirmed || !slices.ContainsFunc(r.Items, func(item diagnosticreport.Item) bool { return item.Unstated(ever, stated) }) {
			continue
		}
		w := care.Retracting{Retraction: care.Retraction{Reason: "病历已更正", Cause: note}, Record: &reports[i].Record}
		if err := k.Retract(d, &w); err != nil {
			return err
		}
	}
	return nil
}

// hasCriticalProposal reports whether a note states a critical value that is neither answered nor outdated by a sample.
func hasCriticalProposal(r protocol.Reader, person care.ID, note protocol.Ref) (bool, error) {
	s, err := chart.SummaryOf(r, person, summary.Result)
	return slices.ContainsFunc(s.ProposedResults, func(e summary.Entry) bool {
		return e.Source == note && e.Holds() && e.Assessment().IsCritical()
	}), err
}

// askAboutCritical opens a further task if an answer was withdrawn, or the note was corrected after an outcome.
func askAboutCritical(d *care.Deed, note protocol.Ref, visit *chart.Note, written time.Time) error {
	d.ScanOwnWrites()
	critical, err := hasCriticalProposal(d, visit.Person, note)
	if err != nil {
		return err
	}
	if !critical {
		return nil
	}
	for n := 1; ; n++ {
		id := "note-critical-" + note.ID + "." + care.ID(strconv.Itoa(n))
		t, err := care.ReadOrNone(d, care.TaskKind, id)
		switch {
		case err != nil:
			return err
		case t.State == "":
			d.Hurry()
			return criticalProposalTask.Open(d, id, criticalProposal(note, visit))
		case t.State == "open", !t.ByRule && !t.Closed.Before(written):
			return nil
		}
	}
}

func criticalProposal(note protocol.Ref, visit *chart.Note) care.Task {
	t := care.Task{
		For:    care.Doctor,
		Site:   visit.Site,
		About:  note,
		Person: visit.Person,
		Path:   summaryPath + string(visit.Person),
		Words:  "病历里写的一项检验结果达到危急值，请马上核实",
		Now:    true,
	}
	if visit.Site == protocol.County {
		t.For, t.Site, t.Staff = care.CountyDoctor, "", visit.By
	}
	return t
}

func criticalProposalResult(r protocol.Reader, _ care.ID, t care.Task) (string, error) {
	if _, err := r.Heads(t.About); err != nil { // an urgent task may overtake its note
		return "", err
	}
	emptied, err := statesNoResult(r, t.About)
	if err != nil {
		return "", err
	}
	if emptied {
		return "answered", nil
	}
	critical, err := hasCriticalProposal(r, t.Person, t.About)
	if critical {
		return "", err
	}
	return "answered", err
}

// statesNoResult reads the note itself, since the summary of a rehearsed move still has the text that the move replaces.
func statesNoResult(r protocol.Reader, ref protocol.Ref) (bool, error) {
	visit, note, err := care.Read(care.Unmasked(r), chart.VisitNoteKind, ref.ID)
	if isNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	stated, err := resultsIn(note.Heads, visit.At)
	return len(stated) == 0, err
}
