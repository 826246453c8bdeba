package stock

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationadministration"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription/internal/quote"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/seal"
)

// A recall is one place's list of the patients who had a batch when it was stopped. It is derived from the hand-outs,
// and one task leads to it.
const (
	// KindRecallOutcome is the kind of recallOutcome.
	KindRecallOutcome protocol.Kind = "drug-recall-outcome"
	// ViewRecall shows the list.
	ViewRecall protocol.ActionName = "prescription.recall"
	// ActRecordRecall takes a patient off the list.
	ActRecordRecall protocol.ActionName = "prescription.record-recall"

	recallReason     = "batch-recall"
	recallDays       = 365 // how far back hand-outs are read
	supplyMarginDays = 7   // for missed doses and early refills
	maxRecallRemark  = 200 // characters

	unrecordedBatch = "" // a hand-out without a batch may be of the stopped one
)

func recallPath(task care.ID) string { return "/prescription/recall/" + string(task) }

func recallType() care.TaskType {
	return care.TaskType{
		Reason: recallReason,
		Label:  "停售批号的患者",
		For:    []care.Role{care.Doctor, care.Pharmacist},
		Paths:  []string{recallPath("{id}")},
		Grade:  care.GradeCallBack,
		OpenWhile: care.TaskRule{
			Reads: []protocol.Kind{
				KindRecallOutcome, KindMovement, billing.KindSale, medicationdispense.KindHandout, medicationadministration.KindDose, care.KindTask,
			},
			About:  medicinesRecalled,
			Result: recallResult,
		},
	}
}

func digest(parts ...string) string {
	return seal.Sum([]byte(strings.Join(parts, "\n"))).String()[:24]
}

// recall is a stopped batch at a place.
type recall struct {
	Pharmacy
	shelf *shelf
	BatchNote
}

// recallOf has no Since if there is no list.
func (p Pharmacy) recallOf(s *shelf, batch string) *recall {
	return &recall{Pharmacy: p, shelf: s, BatchNote: s.earliestStop(batch)}
}

// earliestStop is the first of the sites' standing stops that have a list of patients, or empty.
func (s *shelf) earliestStop(batch string) (first BatchNote) {
	for _, site := range sorting.Sorted(maps.Keys(s.books)) {
		if n := s.stopBy(site, batch); n.Since != 0 && (first.Since == 0 || n.Since < first.Since) {
			first = n
		}
	}
	return first
}

// taskPrefix is followed by a number, which rises with each list of this batch. A station and the county that both
// stop it thus open the same task.
func (c *recall) taskPrefix() string {
	return recallReason + "-" + digest(string(c.ID), string(c.shelf.id), c.Batch) + "-"
}

// recallOfTask has no Since once the stop is lifted.
func recallOfTask(r protocol.Reader, id care.ID, t *care.Task) (*recall, error) {
	p, err := FindPharmacy(r, t.Organisation)
	if err != nil {
		return nil, err
	}
	s, err := p.Shelf(r, t.About.ID)
	if err != nil {
		return nil, err
	}
	for _, writer := range p.writers() {
		for _, n := range s.books[writer].Notes {
			if c := p.recallOf(s, n.Batch); strings.HasPrefix(string(id), c.taskPrefix()) {
				return c, nil
			}
		}
	}
	return &recall{Pharmacy: p, shelf: s}, nil
}

// openRecall opens the place's task, unless it is open or nobody is on the list.
func (p Pharmacy) openRecall(d *care.Deed, medicine care.ID, batch string) error {
	s, err := p.Shelf(d, medicine)
	if err != nil {
		return err
	}
	c := p.recallOf(s, batch)
	patients, err := c.patients(d)
	if err != nil {
		return err
	}
	if len(patients) == 0 {
		return nil
	}
	task := care.Task{
		Site:         p.Site,
		Organisation: p.ID,
		About:        chart.MedicineKind.Ref(medicine),
		Subject:      s.medicine.Generic + " " + batch,
		Words:        "有患者手里还有已停售的这批药。请逐一联系，收回或更换",
	}
	if p.Site == protocol.County {
		task.For = care.Pharmacist
	}
	for n := 1; ; n++ {
		id := care.ID(c.taskPrefix() + strconv.Itoa(n))
		earlier, err := readTask(d, id)
		if err != nil {
			return err
		}
		if earlier.State != "done" {
			task.Path = recallPath(id)
			return recallType().Open(d, id, task)
		}
	}
}

func readTask(r protocol.Reader, id care.ID) (care.Task, error) {
	return care.ReadOrNone(r, care.TaskKind, id)
}

// handoutsOf lists the place's hand-outs of some batches, newest first. It includes those that were taken back, since
// an outcome of one stands for the patient's others too.
func (p Pharmacy) handoutsOf(r protocol.Reader, medicine care.ID, batches ...string) (out []care.Found[medicationdispense.Handout], _ error) {
	all := medicationdispense.AllHandouts.Since(r.Now().AddDate(0, 0, -recallDays)).NewestFirst()
	own := medicationdispense.HandoutsByMedicine.Where(string(p.ID), string(medicine)).Since(all.From).NewestFirst()
	q, err := care.IndexedOr(r, own, all)
	if err != nil {
		return nil, err
	}
	for f, err := range care.Each(r, medicationdispense.HandoutKind, q) {
		if err != nil {
			return nil, err
		}
		if h := &f.Value; h.Place == p.ID && len(linesOf(h, medicine, batches...)) > 0 {
			out = append(out, f)
		}
	}
	return out, nil
}

// linesOf gives the indexes of the lines that gave some of the batches.
func linesOf(h *medicationdispense.Handout, medicine care.ID, batches ...string) (out []int) {
	wanted := func(batch string) bool { return slices.Contains(batches, batch) }
	for i := range h.Lines {
		if l := &h.Lines[i]; l.Medicine == medicine && l.Packs > 0 && slices.ContainsFunc(batchesOf(l), wanted) {
			out = append(out, i)
		}
	}
	return out
}

// patients gives, for each patient who is still to be dealt with, the latest hand-out that they hold.
func (c *recall) patients(r protocol.Reader) (out []care.Found[medicationdispense.Handout], _ error) {
	if c.Since == 0 {
		return nil, nil
	}
	handouts, err := c.handoutsOf(r, c.shelf.id, c.Batch, unrecordedBatch)
	if err != nil {
		return nil, err
	}
	listed, handled := map[care.ID]bool{}, map[care.ID]bool{}
	for i := range handouts {
		f := &handouts[i]
		if f.Value.Person, err = care.Main(r, f.Value.Person); err != nil {
			return nil, err
		}
		done, err := c.handled(r, f)
		if err != nil {
			return nil, err
		}
		person := f.Value.Person
		if handled[person] = handled[person] || done; handled[person] || listed[person] {
			continue
		}
		if listed[person], err = c.held(r, f); err != nil {
			return nil, err
		}
		if listed[person] {
			out = append(out, *f)
		}
	}
	return slices.DeleteFunc(out, func(f care.Found[medicationdispense.Handout]) bool { return handled[f.Value.Person] }), nil
}

// handled reports whether a hand-out has an outcome, or a task of its own because it crossed the stop. An outcome that
// was recorded while the stop stood answers it, also if its site knew only of another stop.
func (c *recall) handled(r protocol.Reader, f *care.Found[medicationdispense.Handout]) (bool, error) {
	ownTask, err := c.hasCrossingTask(r, f)
	if err != nil {
		return false, err
	}
	if ownTask {
		return true, nil
	}
	q := RecallOutcomesByPerson.For(f.Value.Person)
	outcomes, err := care.All(r, RecallOutcomeKind, q)
	return slices.ContainsFunc(outcomes, func(found care.Found[recallOutcome]) bool {
		o := &found.Value
		answersStop := o.Since >= c.Since || o.At.UnixMilli() > c.Since
		return o.Handout == f.Ref.ID && o.Medicine == c.shelf.id && o.Batch == c.Batch && answersStop
	}), err
}

// hasCrossingTask reports whether a hand-out's own task names this batch, and is open or was closed by a person. The
// task names only the batches that the county had stopped when it was opened.
func (c *recall) hasCrossingTask(r protocol.Reader, f *care.Found[medicationdispense.Handout]) (bool, error) {
	task, err := readTask(r, crossingPrefix+f.Ref.ID)
	if err != nil {
		return false, err
	}
	counts := task.State == "open" || !task.ByRule && task.Opened.UnixMilli() >= c.Since
	if !counts || len(linesOf(&f.Value, c.shelf.id, c.Batch)) == 0 {
		return false, nil
	}
	b := batchAt{Pharmacy: c.Pharmacy, MovementLine: MovementLine{Medicine: c.shelf.id, Batch: c.Batch}}
	last, err := b.last(r, task.Opened, MovedStop, MovedResume)
	return last != nil && last.Value.Type == MovedStop, err
}

// held reports whether some of a hand-out was left when the batch was stopped, and is not back. Nobody leaves the list
// by using the batch up at home afterwards.
func (c *recall) held(r protocol.Reader, f *care.Found[medicationdispense.Handout]) (bool, error) {
	h := &f.Value
	if !h.Back.IsZero() {
		return false, nil
	}
	balance, err := rx.HandoutBalance(r, h, f.Ref.ID)
	if err != nil {
		return false, err
	}
	for _, i := range linesOf(h, c.shelf.id, c.Batch, unrecordedBatch) {
		days := rx.MaxDays
		if i < len(balance.Lines) { // otherwise this site lacks the prescription
			if balance.Lines[i].HeldOf(f.Ref.ID) == 0 {
				continue
			}
			days = supplyDays(&balance.Lines[i])
		}
		if h.At.AddDate(0, 0, days+supplyMarginDays).UnixMilli() > c.Since {
			return true, nil
		}
	}
	return false, nil
}

// supplyDays is the line's days, or more if whole packs hold more than the course needs.
func supplyDays(l *rx.LineBalance) int {
	if l.AsNeeded {
		return rx.MaxDays
	}
	needed := quote.CoursePieces(&l.Entry, &l.Dosage)
	if needed == 0 || rx.GivenByStaff(&l.PrescriptionLine) {
		return l.Days
	}
	return max(l.Days, rx.DivideUp(l.Days*l.Handed, needed))
}

// medicinesRecalled gives the medicines whose lists a write can shorten.
func medicinesRecalled(r protocol.Reader, written protocol.Ref) ([]care.ID, error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	switch written.Kind {
	case KindRecallOutcome:
		o, _, err := care.Read(r, RecallOutcomeKind, written.ID)
		return []care.ID{o.Medicine}, err
	case KindMovement:
		m, _, err := care.Read(r, MovementKind, written.ID)
		if m.Type != MovedResume {
			return nil, err
		}
		return m.Medicines, nil
	case billing.KindSale:
		s, _, err := care.Read(r, billing.SaleKind, written.ID)
		if s.Of == "" {
			return nil, err
		}
		return medicinesGiven(r, s.Of)
	case medicationdispense.KindHandout:
		h, _, err := care.Read(r, medicationdispense.HandoutKind, written.ID)
		if h.Back.IsZero() {
			return nil, err
		}
		return medicinesGiven(r, written.ID)
	case medicationadministration.KindDose:
		return medicinesInjected(r, written)
	}
	if handout, crossing := strings.CutPrefix(string(written.ID), crossingPrefix); crossing {
		return medicinesGiven(r, care.ID(handout))
	}
	return nil, nil
}

func medicinesGiven(r protocol.Reader, handout care.ID) (out []care.ID, _ error) {
	h, err := care.ReadOrNone(r, medicationdispense.HandoutKind, handout)
	for _, l := range h.Lines {
		out = append(out, l.Medicine)
	}
	return out, err
}

func medicinesInjected(r protocol.Reader, dose protocol.Ref) (out []care.ID, _ error) {
	a, _, err := care.Read(r, medicationadministration.DoseKind, dose.ID)
	if err != nil {
		return nil, err
	}
	p, _, err := rx.Find(r, a.Prescription)
	for i := range p.Lines {
		out = append(out, p.Lines[i].Medicine)
	}
	return out, err
}

// recallResult is the county's alone: a station may no longer hold the hand-outs of a visitor, or of a patient who moved.
func recallResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	if r.Site() != protocol.County {
		return "", nil
	}
	c, err := recallOfTask(r, id, &t)
	if err != nil {
		return "", err
	}
	if c.Since == 0 {
		return "resumed", nil
	}
	patients, err := c.patients(r)
	if err != nil {
		return "", err
	}
	if len(patients) > 0 {
		return "", nil
	}
	return "done", nil
}
