package serviceregistry

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/oversight/dashboard"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/clinical"
)

// The ATC groups of the prescribing indicators. docs/reference/dashboard.md states the same definitions.
var (
	antibiotics     = clinical.DrugSet{"J01", "J02"}
	glucocorticoids = clinical.DrugSet{"H02AB"}
)

// Routes, in CV06.00.102.
var enteralRoutes = []string{"1", "2", "3"}

const (
	injectionRoutes  = "4" // 401 to 404
	intravenousRoute = "404"
)

// DashboardAggregator counts the county's records and what its visits prescribed.
func DashboardAggregator(county protocol.Store) *dashboard.Aggregator {
	prescribing := &dashboard.Prescribing{
		Kinds:     append([]protocol.Kind{chart.KindVisitNote, attestation.KindSignature}, prescription.ReadingKinds...),
		Of:        prescribed,
		StoppedBy: stoppedBy,
	}
	return &dashboard.Aggregator{Store: county, Sources: DashboardSources(), Prescribing: prescribing}
}

// stoppedBy gives all of the patient's prescriptions for a positive skin test, also a withdrawn one.
func stoppedBy(r protocol.Reader, test protocol.Ref) (out []protocol.Ref, _ error) {
	rec, err := r.Get(test)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	head := rec.Head()
	if _, others := prescription.Affected(&head.Write); !others {
		return nil, nil
	}
	ids, err := care.IDs(r, chart.PrescriptionsByPerson.For(head.Subject))
	for _, id := range ids {
		out = append(out, chart.PrescriptionKind.Ref(id))
	}
	return out, err
}

// prescribed counts a visit under the first of its notes that is signed or has a prescription, and is not withdrawn.
func prescribed(r protocol.Reader, changed protocol.Ref) (out dashboard.Prescribed, err error) {
	if changed.Kind == attestation.KindSignature {
		if changed, err = signedNote(r, changed); err != nil || changed.ID == "" {
			return out, err
		}
	}
	changedNote, ofChanged, err := prescription.Issued(r, changed)
	if err != nil || changedNote == "" {
		return out, err
	}
	if out.Notes, err = record.NotesOfVisit(r, changedNote); err != nil {
		return out, err
	}
	for _, id := range out.Notes {
		issued := ofChanged
		if id != changedNote {
			if _, issued, err = prescription.Issued(r, chart.VisitNoteKind.Ref(id)); err != nil {
				return out, err
			}
		}
		counts, err := noteCounts(r, chart.VisitNoteKind.Ref(id), len(issued) > 0)
		if err != nil {
			return out, err
		}
		if !counts {
			continue
		}
		out.Visit = cmp.Or(out.Visit, id)
		if err := addPrescriptions(r, &out, issued); err != nil {
			return out, err
		}
	}
	return out, nil
}

// CountsAsVisit reports whether the dashboard counts a visit under a note.
func CountsAsVisit(r protocol.Reader, note care.ID) (bool, error) {
	p, err := prescribed(r, chart.VisitNoteKind.Ref(note))
	return p.Visit == note, err
}

// signedNote has no ID for the signature of anything else.
func signedNote(r protocol.Reader, signature protocol.Ref) (protocol.Ref, error) {
	rec, err := r.Get(signature)
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Ref{}, nil
	}
	if err != nil {
		return protocol.Ref{}, err
	}
	return chart.VisitNoteKind.Ref(disclosure.SignedNote(&protocol.Write{Ref: signature, Value: rec.Head().Value})), nil
}

// noteCounts accepts the signature of any revision, since a correction that awaits its own does not undo the visit.
func noteCounts(r protocol.Reader, note protocol.Ref, prescribes bool) (bool, error) {
	t, err := care.ReadOrNone(r, care.RetractionKind, care.RetractionRef(note).ID)
	if err != nil {
		return false, err
	}
	if withdrawn := t.About == note && !t.Stays; withdrawn {
		return false, nil
	}
	if prescribes {
		return true, nil
	}
	return care.Any(r, attestation.SignaturesByRecord.Where(note.String()))
}

func addPrescriptions(r protocol.Reader, out *dashboard.Prescribed, issued []chart.Prescription) error {
	for i := range issued {
		if issued[i].Formula != nil {
			continue
		}
		medicines := map[care.ID]bool{}
		for n := range issued[i].Lines {
			line := &issued[i].Lines[n]
			medicines[line.Medicine] = true
			if err := addLine(r, out, line); err != nil {
				return err
			}
		}
		out.Prescriptions, out.Medicines = out.Prescriptions+1, out.Medicines+len(medicines)
	}
	return nil
}

func addLine(r protocol.Reader, out *dashboard.Prescribed, line *chart.PrescriptionLine) error {
	injected := strings.HasPrefix(line.Route, injectionRoutes)
	if !injected && !slices.Contains(enteralRoutes, line.Route) {
		return nil
	}
	m, _, err := chart.FindMedicine(r, line.Medicine)
	if err != nil {
		return err
	}
	substances := clinical.Drugs().Resolve(line.Name, m.Ingredients, m.Group)
	out.Injection = out.Injection || injected
	out.Infusion = out.Infusion || line.Route == intravenousRoute
	out.Antibiotic = out.Antibiotic || m.Antibiotic != "" || antibiotics.Contains(substances...)
	out.Steroid = out.Steroid || glucocorticoids.Contains(substances...)
	return nil
}
