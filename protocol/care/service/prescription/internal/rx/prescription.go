package rx

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
)

// Kind is the kind of prescriptions.
const Kind protocol.Kind = "prescription"

// Prescription is what is signed. Whatever changes it makes another revision, which nobody has signed yet.
type Prescription struct {
	Person    care.ID       `json:"person"`
	Site      protocol.Site `json:"site"`
	By        care.ID       `json:"by"`
	Note      care.ID       `json:"note"` // the visit that it comes from
	At        time.Time     `json:"at"`   // its day
	Age       string        `json:"age"`  // in words: of infants months or days
	Diagnosis string        `json:"diagnosis"`
	Code      string        `json:"code,omitempty"` // ICD-10
	Lines     []Line        `json:"lines,omitempty"`
	Formula   *Formula      `json:"formula,omitempty"` // of a herbal prescription, whose lines are its herbs
	Terms

	Reconciled bool `json:"reconciled,omitzero"` // its lines list what they overrule; without it, see PrescriberSaw

	Rest protocol.Rest `json:",unknown"`
}

// Line is one medicine as it was called, packed and priced that day.
type Line struct {
	chart.Dosage
	Name     string   `json:"name"` // generic
	Strength string   `json:"strength"`
	Unit     string   `json:"unit"`  // of the dose
	Packs    int      `json:"packs"` // that hold its quantity; see Pieces
	Fen      care.Fen `json:"fen"`   // of a pack
	Test     string   `json:"test,omitempty"`
	Heed     string   `json:"heed,omitempty"` // the doctor's words for the person
	From     care.ID  `json:"from,omitempty"` // the earlier prescription that it was taken from

	Group   int    `json:"group,omitzero"`    // 组号: lines of one group are mixed and given together
	Rate    int    `json:"rate,omitzero"`     // drops a minute; an intravenous line without it is a push
	Herb    bool   `json:"herb,omitzero"`     // a line of a Formula
	Prepare string `json:"prepare,omitempty"` // of a herb: 先煎, 后下

	PerPack int      `json:"perPack,omitzero"` // pieces in a pack; Read fills it in if it is not stored
	PerKg   care.Fen `json:"perKg,omitzero"`   // price of a herb, in place of Fen

	Pieces int    `json:"pieces,omitzero"` // its whole quantity, if that leaves a part of the last pack
	Piece  string `json:"piece,omitempty"` // 片, 支; likewise

	// Course says that the use ends with Days, as a hospital has advised, also of a medicine that is usually long-term.
	Course bool `json:"course,omitzero"`

	// Overrules has the space-separated IDs of the stops and other doses of the medicine that the prescriber was shown.
	Overrules string `json:"overrules,omitempty"`

	PackUnit string `json:"packUnit,omitempty"` // as the catalogue stated it; see chart.PackUnitOf
}

// Formula is what a herbal prescription (中药饮片处方) says of the whole. A line's dose is the grams in one 剂, and its
// packs are the grams of all of them.
type Formula struct {
	Doses     int    `json:"doses"`               // 剂数; one a day
	Portions  int    `json:"portions"`            // in which a day's decoction is taken
	Decoction string `json:"decoction"`           // 煎煮法
	Use       string `json:"use"`                 // 用药法
	Pattern   string `json:"pattern"`             // 证型
	Principle string `json:"principle,omitempty"` // 治法
	Advice    string `json:"advice,omitempty"`
}

// Terms are the prescriber's statements that apply to all lines.
type Terms struct {
	Where    string  `json:"where,omitempty"`    // Here, Online
	Asked    bool    `json:"asked,omitzero"`     // about allergies, today
	Expects  string  `json:"expects,omitempty"`  // "pregnant", "nursing", "no"; empty: not answered here
	Valid    int     `json:"valid,omitzero"`     // days, from today on
	Urgent   bool    `json:"urgent,omitzero"`    // 急诊
	Why      string  `json:"why,omitempty"`      // more than usual is needed
	Guardian string  `json:"guardian,omitempty"` // who is with a small child
	With     care.ID `json:"with,omitempty"`     // the children's doctor who is there too

	Weight protocol.Decimal `json:"weight,omitempty" form:"kg"` // empty: the latest measurement counts
}

// Where the person was.
const (
	Here   = "here"
	Online = "online"
)

// Until is when the prescription expires.
func (p *Prescription) Until() time.Time {
	return care.StartOfDay(p.At).AddDate(0, 0, max(p.Valid, 1))
}

// Fee is what the medicines cost.
func (p *Prescription) Fee() (sum care.Fen) {
	for i := range p.Lines {
		sum += p.Lines[i].Fee()
	}
	return sum
}

// Fee is what a line's quantity costs.
func (l *Line) Fee() care.Fen { return OrderedLine(l).Fen }

// Ref names a prescription.
func Ref(id care.ID) protocol.Ref { return protocol.Ref{Kind: Kind, ID: id} }

// Find reads a prescription without its state. It refuses one that is not there.
func Find(r protocol.Reader, id care.ID) (Prescription, protocol.Record, error) {
	p, rec, err := care.Read[Prescription](r, Ref(id))
	if errors.Is(err, protocol.ErrNotFound) || !id.Valid() {
		err = protocol.Refuse("not-found", "没有找到这张处方")
	}
	return p, rec, err
}

// Save writes a prescription.
func Save(d *care.Deed, id care.ID, p *Prescription) error {
	s, err := chart.SummaryOf(d, p.Person, summary.Medicine)
	if err != nil {
		return err
	}
	if err := MarkSeen(d, p, &s); err != nil {
		return err
	}
	_, err = care.Write(d, protocol.Draft{Ref: Ref(id), Subject: p.Person}, p)
	return err
}

// OfNote lists the prescriptions that were written from a visit note, newest first.
func OfNote(r protocol.Reader, person, note care.ID) (out []Case, err error) {
	q := protocol.Query{Kind: Kind, Index: "person", Match: []string{string(person)}, Latest: true}
	visit, err := care.ReadOrNone[chart.Note](care.Unmasked(r), chart.VisitRef(note))
	if _, unreadable := protocol.AsRefusal(err); err != nil && !unreadable {
		return nil, err
	}
	if !visit.At.IsZero() { // so that the cost does not grow with the patient's history
		q.From = visit.At.Add(-NoteValidity)
	}
	found, err := care.All[Prescription](r, q)
	for i := 0; i < len(found) && err == nil; i++ {
		if c := (Case{Prescription: found[i].Value, ID: found[i].Ref.ID, Rec: found[i].Record}); c.Note == note {
			err = LoadState(r, &c)
			out = append(out, c)
		}
	}
	return out, err
}

// Limits of law (处方管理办法 6, 18, 19; 长期处方管理规范 12; 互联网诊疗管理办法 19).
const (
	MaxLines        = 5  // medicines on one prescription
	UsualDays       = 7  // that it lasts
	UrgentDays      = 3  // of an emergency
	MaxDays         = 84 // of a chronic illness that is stable, with a reason
	MaxValidDays    = 3  // days until it is void
	SmallChildYears = 6  // years below which nobody prescribes online without a children's doctor
	Paediatrics     = "07"
)

// LineIndex finds a medicine's line, or gives -1.
func LineIndex(p *Prescription, medicine care.ID) int {
	return slices.IndexFunc(p.Lines, func(l Line) bool { return l.Medicine == medicine })
}

// NoteValidity is how long after a visit its doctor still prescribes out of its note.
const NoteValidity = 3 * 24 * time.Hour
