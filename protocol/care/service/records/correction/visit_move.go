package correction

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/visitmove"
)

// Estimates of writes, by which a visit's items are divided between the doctor's Change and later steps.
const (
	usualWrites     = 4  // of an item that gives no estimate
	noteWrites      = 14 // the note's withdrawal, the questions about allergies, the move and its tasks
	dependantWrites = 4
	decisionWrites  = 2 // by which a medication list follows a statement, after the action
)

// withdrawVisit moves or voids a visit. Its first write is the right patient's note, if there is one.
func (s *service) withdrawVisit(d *care.Deed, w *care.Retracting, in Input) (err error) {
	if w.To, err = care.Main(d, w.To); err != nil {
		return err
	}
	if w.To == "" && !in.chartWasRight() {
		if err := needUrgentTasksHandled(d, w.Record.Ref); err != nil {
			return err
		}
	}
	v, err := visitmove.Read(d, w.Record.Ref.ID, w.To)
	if err != nil {
		return err
	}
	all, err := s.items(d, v)
	if err != nil {
		return err
	}
	likely := slices.ContainsFunc(all, func(it item) bool { return it.Link == visitmove.Unlinked && it.Likely })
	if err := s.withdrawItems(d, w, in, v, decidedBy(d.Actor, all)); err != nil {
		return err
	}
	if likely && d.Actor.Role == care.Supervisor && !in.chartWasRight() {
		return askAboutUnlinked(d, v)
	}
	return nil
}

func (s *service) withdrawItems(d *care.Deed, w *care.Retracting, in Input, v *visitmove.Visit, all []item) (err error) {
	m := &visitmove.Move{
		Person:     cmp.Or(w.To, v.Person),
		Note:       v.Note,
		Void:       w.To == "",
		By:         d.Actor.ID,
		Site:       d.Site(),
		At:         d.Now(),
		Withdrawal: w,
	}
	if m.Holder, err = in.holder(all, m.Void); err != nil {
		return err
	}
	var chosen []item
	for i := range all {
		step, needed := in.step(m, &all[i])
		if !needed {
			continue
		}
		chosen, m.Steps = append(chosen, all[i]), append(m.Steps, step)
		if step.Moves && all[i].Plan != "" {
			m.Plan = append(m.Plan, all[i].Plan)
		}
	}
	if len(chosen) == 0 {
		return s.reviewAndRetract(d, w)
	}
	if err := needConsentAndOpenings(d, m); err != nil {
		return err
	}
	if w.Dependants, err = s.allDependants(d, w.Record); err != nil {
		return err
	}
	if err := s.runFirstSteps(d, m, chosen); err != nil {
		return err
	}
	if err := s.reviewAndRetract(d, w); err != nil {
		return err
	}
	if err := openMoveTasks(d, m); err != nil {
		return err
	}
	return writeMove(d, m)
}

// needConsentAndOpenings asks for what the system's steps would not. The law wants a note even without consent.
func needConsentAndOpenings(d *care.Deed, m *visitmove.Move) error {
	for _, step := range m.Steps {
		rec, err := d.Get(step.About)
		if err != nil {
			return err
		}
		if d.Actor.Role != care.Supervisor && step.About.Kind != billing.KindSale {
			if err := care.NeedOpening(d, d.Actor, care.StrictestHead(&rec)); err != nil {
				return err
			}
		}
		if !step.Moves || step.About.Kind == chart.KindVisitNote || step.About.Kind == billing.KindSale {
			continue
		}
		consented, err := care.Consented(d, m.Person, care.ConsentHealth)
		if err != nil {
			return err
		}
		if !consented {
			return protocol.Refuse("refile-no-consent", "这位居民没有同意使用健康信息，体征、结果和处方转不过去。请先登记同意").
				Offer("/identity/person/" + string(m.Person) + "/consent/" + string(care.ConsentHealth))
		}
	}
	return nil
}

// runFirstSteps moves the clinical items together, so that neither patient's checks see half a visit. It leaves to the
// later steps what would not fit the Change, and keeps their order.
func (s *service) runFirstSteps(d *care.Deed, m *visitmove.Move, chosen []item) error {
	d.ScanOwnWrites()
	reserved := noteWrites + dependantWrites*len(m.Withdrawal.Dependants)
	for _, it := range chosen {
		if it.stage() == visitmove.StageDecision {
			reserved += decisionWrites
		}
	}
	for i, it := range chosen {
		fits := d.WritesLeft()-reserved >= cmp.Or(it.Writes, usualWrites)
		if it.stage() != visitmove.StageNote && (!fits || it.stage() >= visitmove.StageCare) {
			return nil
		}
		if err := s.apply(d, m, i, it.part); err != nil {
			return err
		}
		if it.stage() == visitmove.StageDecision {
			reserved += decisionWrites
		}
	}
	return nil
}

// apply runs a step. A record without a part is withdrawn, and left to the doctor to make again.
func (s *service) apply(d *care.Deed, m *visitmove.Move, n int, part *visitmove.Part) error {
	step := &m.Steps[n]
	if part != nil {
		if err := part.Move(d, m, *step); err != nil {
			return err
		}
		step.State = visitmove.Done
		return nil
	}
	rec, err := d.Get(step.About)
	if err != nil {
		return err
	}
	w := care.Retracting{Retraction: care.Retraction{Reason: visitmove.Reason, Cause: chart.VisitNoteKind.Ref(m.Note)}, Record: &rec}
	if err := s.reviewAndRetract(d, &w); err != nil {
		return err
	}
	if step.State = visitmove.Done; m.Void {
		return nil
	}
	return openFollowUp(d, m, "again", "一次写错了人的就诊已转给这位居民，其中有不能转移的记录，请重新开具", false)
}

// writeMove sends the move to every station that has a step of it.
func writeMove(d *care.Deed, m *visitmove.Move) error {
	var scopes []protocol.Scope
	for _, step := range m.Steps {
		if scope := protocol.SiteScope(step.Site); step.Site != protocol.County && !slices.Contains(scopes, scope) {
			scopes = append(scopes, scope)
		}
	}
	_, err := care.Write(d, visitmove.MoveKind, protocol.Draft{Ref: m.Ref(d), Subject: m.Person, Scopes: scopes}, m)
	return err
}

const (
	actStep      protocol.ActionName = "correction.move-step"
	actCheckMove protocol.ActionName = "correction.check-move"
)

type stepInput struct {
	Move  care.ID      `json:"move"`
	About protocol.Ref `json:"about,omitzero"`
}

func (in stepInput) read(r protocol.Reader) (m *visitmove.Move, pending int, _ error) {
	rec, err := r.Get(visitmove.MoveKind.Ref(in.Move))
	if err != nil {
		return nil, 0, err
	}
	if m, err = visitmove.Decode(&rec); err != nil {
		return nil, 0, err
	}
	return m, slices.IndexFunc(m.Steps, func(s visitmove.Step) bool { return s.About == in.About && s.State == "" }), nil
}

// nextStep is the step that a site can run now. Another site's waits until the moving site has done the earlier ones.
func nextStep(m *visitmove.Move, site protocol.Site) (protocol.Ref, bool) {
	for _, s := range m.Steps {
		switch {
		case s.State != "":
		case s.Site == site:
			return s.About, true
		case s.Site == m.Site:
			return protocol.Ref{}, false
		}
	}
	return protocol.Ref{}, false
}

// continueMoves requests a move's next step. Each step rewrites the move, and so brings on the one after it.
func continueMoves(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	for _, w := range c.Writes {
		if w.Ref.Kind != visitmove.Kind {
			continue
		}
		in := stepInput{Move: w.Ref.ID}
		m, _, err := in.read(r)
		if errors.Is(err, protocol.ErrNotFound) {
			continue // outside this station's scopes
		}
		if err != nil {
			return nil, err
		}
		names := []protocol.ActionName{actStep, actCheckMove}
		var due bool
		if in.About, due = nextStep(m, r.Site()); !due {
			rivals, err := hasRival(r, m)
			if err != nil {
				return nil, err
			}
			if !rivals {
				continue
			}
			names = names[1:]
		}
		input, err := protocol.Encode(&in)
		if err != nil {
			return nil, err
		}
		for i, name := range names { // each site has its own steps of one Change
			key := string(r.PersonID(string(name), c.Position.String()+" "+string(r.Site())+" "+strconv.Itoa(i)))
			out = append(out, care.Request{Actor: care.Machine("correction"), Name: name, Input: input, Key: key})
		}
	}
	return out, nil
}

// runStep turns a fault that no retry would mend into a refusal, so that checkMove runs after it.
func (s *service) runStep(d *care.Deed, in stepInput) error {
	m, n, err := in.read(d)
	if err != nil {
		return err
	}
	if n < 0 {
		return nil
	}
	part, err := s.partFor(d, in.About)
	if err != nil {
		return err
	}
	d.ScanOwnWrites()
	err = s.apply(d.As(m.By, d.Now()), m, n, part)
	if errors.Is(err, protocol.ErrNotFound) || errors.Is(err, protocol.ErrTooLarge) {
		return protocol.Refuse("not-moved", "这条记录没有转移成功")
	}
	if err != nil {
		return err
	}
	return writeMove(d, m)
}

// partFor tells a decision about a medicine from the other statements, which another service moves.
func (s *service) partFor(r protocol.Reader, ref protocol.Ref) (*visitmove.Part, error) {
	for i := range s.parts {
		part := &s.parts[i]
		if part.Kind != ref.Kind {
			continue
		}
		if part.Owns == nil {
			return part, nil
		}
		owns, err := part.Owns(r, ref.ID)
		if err != nil {
			return nil, err
		}
		if owns {
			return part, nil
		}
	}
	return nil, nil
}

// checkMove leaves a step that was refused to a doctor, so that the others go on.
func checkMove(d *care.Deed, in stepInput) error {
	m, failed, err := in.read(d)
	if err != nil {
		return err
	}
	rivals, err := hasRival(d, m)
	if err != nil {
		return err
	}
	if rivals {
		const words = "同一次就诊在两处做了不同的转移或作废。请核实是谁的，并作废错的一份"
		if err := openFollowUp(d, m, "twice", words, true); err != nil {
			return err
		}
	}
	if failed < 0 {
		return nil
	}
	m.Steps[failed].State = visitmove.ByHand
	const words = "一次写错了人的就诊有记录没有处理成功。请打开核对，手工作废并补记"
	if err := openFollowUp(d, m, "failed", words, in.About.Kind != billing.KindSale); err != nil {
		return err
	}
	return writeMove(d, m)
}

// hasRival reports whether another site has moved the visit to somebody else. Only the county has both moves.
func hasRival(r protocol.Reader, m *visitmove.Move) (bool, error) {
	if r.Site() != protocol.County {
		return false, nil
	}
	all, err := visitmove.Of(r, m.Note)
	return len(all) > 1, err
}
