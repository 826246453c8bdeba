package record

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/cache"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/summary"
)

// noteAdapter reads notes, skin tests and the reviews of withdrawn notes as statements of the patient summary.
var noteAdapter = care.StatementAdapter{
	Facts:     []summary.Fact{summary.Allergy, summary.Condition, summary.Pregnancy},
	Kinds:     []protocol.Kind{chart.KindVisitNote, KindAllergyReview, KindProblemStatus, chart.KindSkinTest, KindAllergies},
	Read:      noteStatements,
	Allergies: allergiesNamed,
}

func noteStatements(r protocol.Reader, person care.ID, wanted []summary.Fact) (out []summary.Statement, _ error) {
	readers := map[summary.Fact]func(protocol.Reader, care.ID) ([]summary.Statement, error){
		summary.Allergy:   allergyStatements,
		summary.Condition: conditionStatements,
		summary.Pregnancy: pregnancyStatements,
	}
	for _, fact := range wanted {
		if readers[fact] == nil {
			continue
		}
		more, err := readers[fact](r, person)
		if err != nil {
			return nil, err
		}
		out = append(out, more...)
	}
	return out, nil
}

// origin is a record from which statements are read.
type origin struct {
	ref       protocol.Ref
	person    care.ID
	by        care.ID
	at        time.Time
	protected bool
}

// sign completes a proposed statement. Its ID derives from its wording, so a correction that changes it is news.
func (o origin) sign(s summary.Statement, position int) summary.Statement {
	s.ID = summary.DerivedID(o.ref.ID, string(s.Fact), s.Name, s.Detail, s.Passage, s.Code)
	s.Person, s.Source, s.By, s.At, s.Protected, s.Position = o.person, o.ref, o.by, o.at, o.protected, position
	return s
}

// noteVersion is one head of a note. Each of two concurrent corrections counts until a doctor has chosen.
type noteVersion struct {
	*chart.Note
	origin
}

// noteVersions lists a person's notes that were not withdrawn, oldest first. Callers must not change them.
func noteVersions(r protocol.Reader, person care.ID) (out []noteVersion, _ error) {
	notes, err := care.RecordsOf(r, chart.VisitNoteKind, person)
	if err != nil {
		return nil, err
	}
	out = make([]noteVersion, 0, len(notes))
	for i := range notes {
		for _, h := range notes[i].Heads {
			n := &notes[i].Value
			if notes[i].Conflicted() {
				n = new(chart.Note)
				if err := h.Decode(n); err != nil {
					return nil, err
				}
			}
			if !n.Retracted() {
				out = append(out, noteVersion{n, origin{h.Ref, n.Person, n.By, n.At, care.Locked(&notes[i].Record)}})
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b noteVersion) int { return a.At.Compare(b.At) })
	return out, nil
}

// memoize caches a reader of prose, since most notes repeat the previous one's histories and diagnoses.
func memoize[In comparable, Out any](read func(In) Out) func(In) Out {
	known := map[In]Out{}
	return func(in In) Out {
		out, ok := known[in]
		if !ok {
			out = read(in)
			known[in] = out
		}
		return out
	}
}

// narrative is the sections that describe the patient at the visit.
func (w *Words) narrative() (out []string) {
	for _, s := range chart.NoteSections {
		if s.Safety == chart.ReadAsNarrative {
			out = append(out, *s.Text(w.Text()))
		}
	}
	return out
}

// narratives is chart.FactReader: the prose that the prescribing checks quote beside a medicine that it names.
func narratives(r protocol.Reader, person care.ID, f *chart.PatientFacts) error {
	size := func(list []chart.Narrative) int { return cache.SizeOf("", list) }
	list, err := care.Derived(r, narrativesKey(person), size, func(r protocol.Reader) ([]chart.Narrative, error) {
		return readNarratives(r, person)
	})
	f.Narratives = append(f.Narratives, list...)
	return err
}

type narrativesKey care.ID

func readNarratives(r protocol.Reader, person care.ID) (out []chart.Narrative, _ error) {
	notes, err := noteVersions(r, person)
	if err != nil {
		return nil, err
	}
	reviews, err := allergyReviewsOf(r, person)
	if err != nil {
		return nil, err
	}
	for _, n := range slices.Backward(notes) {
		out = append(out, chart.Narrative{
			Text:      strings.Join(append(wordsOf(n.Note).narrative(), reviews.past(n.Note)), "。"),
			Allergies: n.Allergies,
			Source:    care.FactSource{Ref: n.ref, At: n.At, Protected: n.protected},
		})
	}
	return out, nil
}
