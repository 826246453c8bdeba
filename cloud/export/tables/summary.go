package tables

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// fact is an entry of the patient summary.
type fact struct {
	subject
	name, status, reporter string
	holds, unread          bool
	by                     care.ID
	at                     time.Time
}

// stillHolds is the filter of the summary's tables.
const stillHolds = "holds"

func (f *fact) cells(position int, statuses string, more ...cell) []cell {
	about := f.subject
	about.inError = f.status == "entered-in-error"
	return about.clinical(slices.Concat([]cell{
		integer("position", position, "Its place among the resident's rows, from 1."),
		text("name", f.name, "As it was written."),
	}, more, []cell{
		text("status", f.status, statuses),
		boolean("holds", f.holds, "It is true of the patient now, as far as anybody has said."),
		boolean("unrecognised", f.unread, "The name has words that were not understood. They may deny it, or mean somebody else."),
		text("reported_by", f.reporter, "The source of a report that no clinician has confirmed, such as imported or hospital."),
		text("recorded_by", f.by, "Who recorded it, usually in staff."),
		instant("recorded_at", f.at, "When it was last stated."),
	})...)
}

type allergy struct {
	fact
	codes, reactions string
	severe           bool
}

var allergies = table[part[resident, allergy]]{
	name:    "allergies",
	key:     "resident_id, position",
	meaning: "One row for each allergy in a patient summary. A resident without any row in allergies_all was never asked.",
	filter:  stillHolds,
	rows: expand(people, func(s *snapshot, p *resident) ([]part[resident, allergy], error) {
		var out []allergy
		summary, err := chart.SummaryOf(s.chart, p.filedAs, "allergy")
		if err != nil {
			return nil, err
		}
		for _, e := range summary.Entries() {
			about := subject{resident: p.resident, filedAs: e.Person, protected: e.Protected}
			for _, stated := range e.Holding() { // Reactions has those of all statements
				about.protected = about.protected || stated.Protected && stated.Detail != ""
			}
			f := fact{about, e.Name, string(e.Status), string(e.Reporter), e.Holds(), e.Unread, e.By, e.At}
			out = append(out, allergy{fact: f, codes: e.Code, reactions: e.Reactions(), severe: e.Severe})
		}
		for _, a := range summary.AllergyAnswers {
			about := subject{resident: p.resident, filedAs: a.Person, protected: a.Protected}
			out = append(out, allergy{fact: fact{subject: about, name: a.Name, status: string(a.Status), by: a.By, at: a.At}})
		}
		return partsOf(p, out), nil
	}),
	cells: func(r *part[resident, allergy]) []cell {
		a := &r.value
		return a.cells(r.position, "active, suspected, refuted, resolved or entered-in-error; or the answers none and unknown.",
			list("substances", strings.Fields(a.codes), "Substance or class codes. NULL if no drug was recognised."),
			text("reactions", a.reactions, "As they were written."),
			boolean("severe", a.severe, "Anaphylaxis or a severe skin reaction is recorded."),
		)
	},
}

type condition struct {
	fact
	code            string
	listed, chronic bool
}

var conditions = table[part[resident, condition]]{
	name:    "conditions",
	key:     "resident_id, position",
	meaning: "One row for each condition in a patient summary, whether a note, a hospital or an import states it.",
	filter:  "on_problem_list",
	rows: expand(people, func(s *snapshot, p *resident) ([]part[resident, condition], error) {
		var out []condition
		summary, err := chart.SummaryOf(s.chart, p.filedAs, "condition")
		if err != nil {
			return nil, err
		}
		chronic, other := summary.Problems()
		isChronic := map[string]bool{} // of each listed key
		for i, e := range slices.Concat(chronic, other) {
			isChronic[e.Key] = i < len(chronic)
		}
		for _, e := range summary.Entries() {
			about := subject{resident: p.resident, filedAs: e.Person, protected: e.Protected}
			c := condition{fact: fact{about, e.Name, string(e.Status), string(e.Reporter), e.Holds(), e.Unread, e.By, e.At}, code: e.ICD()}
			c.chronic, c.listed = isChronic[e.Key]
			out = append(out, c)
		}
		return partsOf(p, out), nil
	}),
	cells: func(r *part[resident, condition]) []cell {
		c := &r.value
		return c.cells(r.position, "active, suspected, resolved, refuted or entered-in-error.",
			text("icd10", c.code, "ICD-10 codes, separated by commas."),
			boolean("on_problem_list", c.listed, "It holds, and is chronic or may still last."),
			boolean("chronic", c.chronic, "The problem list has it as chronic.").known(c.listed),
		)
	},
}

type medicineInUse struct {
	fact
	chart.Dosage
	ingredients, strength, unit, until string
	disputed                           bool
}

var longTermMedicines = table[part[resident, medicineInUse]]{
	name:    "long_term_medicines",
	key:     "resident_id, position",
	meaning: "One row for each order of a long-term medicine in a patient summary. A medicine nearly always has one.",
	filter:  stillHolds,
	rows: expand(people, func(s *snapshot, p *resident) ([]part[resident, medicineInUse], error) {
		var out []medicineInUse
		summary, err := chart.SummaryOf(s.chart, p.filedAs, "medicine")
		if err != nil {
			return nil, err
		}
		for i, e := range slices.Concat(summary.Medicines, summary.Ended) {
			orders := e.Orders()
			if ended := i >= len(summary.Medicines); ended {
				orders = append(orders[:0], &e.Statement)
			}
			for _, o := range orders {
				if !o.Order.LongTerm {
					continue
				}
				about := subject{resident: p.resident, filedAs: o.Person, protected: o.Protected}
				out = append(out, medicineInUse{
					fact:        fact{about, o.Name, string(o.Status), string(o.Reporter), o.Holds(), o.Unread, o.By, o.At},
					Dosage:      chart.DosageOf(o.Order),
					ingredients: o.Code,
					strength:    o.Order.Strength,
					unit:        o.Order.Unit,
					until:       o.Until,
					disputed:    e.Disputed,
				})
			}
		}
		return partsOf(p, out), nil
	}),
	cells: func(r *part[resident, medicineInUse]) []cell {
		m := &r.value
		return m.cells(r.position, "active, stopped, completed or entered-in-error.", slices.Concat([]cell{
			text("medicine_id", m.Medicine, "The product, in medicines. NULL if the catalogue lacks it."),
			text("strength", m.strength, "Of that product."),
			list("ingredients", strings.Fields(m.ingredients), "Substance codes. NULL if the name was not recognised."),
			date("supplied_until", m.until, "The last day of the latest supply."),
			boolean("disputed", m.disputed, "Two clinicians decided differently, and neither had seen the other."),
		}, dosageCells(&m.Dosage, m.unit))...)
	},
}

func dosageCells(d *chart.Dosage, unit string) []cell {
	return []cell{
		decimal("dose", d.Dose, "A single dose, or the upper end of a range. NULL if it is not measured.").known(!d.Unmeasured),
		decimal("dose_min", d.DoseMin, "The lower end of a range."),
		text("dose_unit", unit, "The unit of both."),
		text("route", d.Route, "CV06.00.102."),
		text("frequency", d.Often, "A code such as qd, bid or tid."),
		boolean("as_needed", d.AsNeeded, "The frequency is the most that may be taken."),
	}
}
