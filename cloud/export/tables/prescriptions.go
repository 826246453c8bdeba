package tables

import (
	"slices"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
)

type prescribed struct {
	subject
	prescription.Reading
	visit care.ID
}

var prescribedRows = expand(chartRecords[chart.Prescription](chart.KindPrescription), readPrescription)

func readPrescription(s *snapshot, r *charted[chart.Prescription]) (_ []prescribed, err error) {
	p := prescribed{subject: r.subject}
	p.Reading, err = prescription.Read(s.current, r.id)
	if err != nil {
		return nil, err
	}
	p.visit, _, err = s.visitOf(p.Note)
	if err != nil {
		return nil, err
	}
	withheld, err := prescription.Withheld(s.all, r.id)
	p.protected = p.protected || withheld
	return []prescribed{p}, err
}

const issuedFilter = "issued AND " + notInError

// commonCells spare the lines a join.
func (p *prescribed) commonCells() []cell {
	return []cell{
		text("prescription_id", p.ID, "The prescription."),
		visitCell(p.visit),
		instant("prescribed_at", p.At, "When it was written."),
		day(p.At),
		siteCell(p.Site),
		text("doctor_id", p.By, "The prescriber, in staff."),
		boolean("issued", p.Issued(), "It was handed out, or is signed and neither cancelled nor sent back."),
	}
}

var prescriptions = table[prescribed]{
	name:    "prescriptions",
	key:     "prescription_id",
	meaning: "One row for each prescription.",
	filter:  issuedFilter,
	rows:    prescribedRows,
	cells: func(p *prescribed) []cell {
		var herbalDoses int
		if p.Formula != nil {
			herbalDoses = p.Formula.Doses
		}
		return p.clinical(append(p.commonCells(),
			text("state", p.State, "draft, second (signature due), sent (in review), returned, good (approved), "+
				"handed (dispensed), stopped (cancelled) or void (expired)."),
			text("status_label", p.Status, "The finer status that staff pages show, in Chinese."),
			text("diagnosis", p.Diagnosis, "As on the prescription."),
			text("icd10", p.Code, "ICD-10 codes, separated by commas."),
			optional("herbal_doses", herbalDoses, "How many daily decoctions a herbal prescription has."),
			instant("signed_at", p.Review.Signed, "The prescriber's signature."),
			text("reviewer_id", p.Review.Reviewer, "The pharmacist, in staff."),
			instant("cancelled_at", p.Stop.At, "When it was cancelled."),
			integer("price_fen", prescription.FeeOf(&p.Prescription), "The price as prescribed. Revenue is in bill_lines."),
		)...)
	},
}

type prescribedLine = part[prescribed, prescription.LineReading]

var prescriptionLines = table[prescribedLine]{
	name:    "prescription_lines",
	key:     "prescription_id, position",
	meaning: "One row for each medicine of a prescription.",
	filter:  issuedFilter + " AND (line_state <> 'stopped' OR dispensed_pieces > 0)",
	rows:    parts(prescribedRows, func(p *prescribed) []prescription.LineReading { return p.Readings }),
	cells: func(r *prescribedLine) []cell {
		l := &r.value
		return r.of.clinical(slices.Concat(r.of.commonCells(), lineCells(r.position, l), dosageCells(&l.Dosage, l.Unit), []cell{
			optional("days", l.Days, "The length of the course."),
			text("instructions", l.Heed, "The doctor's words for the patient."),
			optional("infusion_group", l.Group, "Lines of one group are given together."),
			text("line_state", l.State, "As in FHIR: draft, active, on-hold, stopped or cancelled."),
			text("state_reason", l.Reason.Code, "Why it is on hold or stopped."),
			integer("ordered_pieces", l.Ordered.Pieces, "The prescribed quantity."),
			integer("price_fen", prescription.LineFee(&l.PrescriptionLine), "The price of that quantity."),
		})...)
	},
}

func lineCells(position int, l *prescription.LineReading) []cell {
	return []cell{
		integer("position", position, "Its place among the lines, from 1."),
		text("medicine_id", l.Medicine, "The product, in medicines."),
		text("name", l.Name, "Its generic name when it was prescribed."),
		text("strength", l.Strength, "Its strength then."),
		text("piece", l.Piece, "The unit of the quantities."),
		optional("pieces_per_pack", l.PerPack, "Pieces in a pack."),
		integer("dispensed_pieces", l.Dispensed.Pieces, "What went out, without hand-outs that were taken back."),
		integer("returned_pieces", l.Returned.Pieces, "What the patient brought back."),
		integer("net_pieces", l.Net.Pieces, "Dispensed less returned."),
	}
}

type handedLine struct {
	part[charted[medicationdispense.Handout], prescription.LineReading]
	batch string
	place care.ID
}

var handOuts = table[handedLine]{
	name:    "hand_outs",
	key:     "hand_out_id, position",
	meaning: "One row for each medicine of each dispensing. One that was taken back as a dispensing error is in error.",
	filter:  notInError,
	rows:    expand(chartRecords[medicationdispense.Handout](medicationdispense.KindHandout), readHandout),
	cells: func(r *handedLine) []cell {
		h := &r.of.value
		return r.of.clinical(append([]cell{
			text("hand_out_id", r.of.id, "The dispensing."),
			text("prescription_id", h.Prescription, "In prescriptions."),
			instant("dispensed_at", h.At, "When it went out."),
			day(h.At),
			text("organisation_id", r.place, "The pharmacy, in organisations."),
			text("dispenser_id", h.By, "In staff."),
			text("batches", r.batch, "Batch numbers, joined by +."),
			instant("taken_back_at", h.Back, "When it was taken back."),
		}, lineCells(r.position, &r.value)...)...)
	},
}

func readHandout(s *snapshot, r *charted[medicationdispense.Handout]) (out []handedLine, _ error) {
	h := &r.value
	lines, err := prescription.ReadHandout(s.current, r.id, h)
	if err != nil {
		return nil, err
	}
	withheld, err := prescription.Withheld(s.all, h.Prescription)
	if err != nil {
		return nil, err
	}
	place, err := care.StoredPlace(s.all, h.Place, h.Site)
	if err != nil {
		return nil, err
	}
	r.protected, r.inError = r.protected || withheld, r.inError || !h.Back.IsZero()
	for i, line := range partsOf(r, lines) {
		out = append(out, handedLine{part: line, batch: h.Lines[i].Batch, place: place})
	}
	return out, nil
}
