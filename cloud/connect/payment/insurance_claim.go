package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	service "xiangyi/protocol/care/service/visits/payment"
)

// maxRounds bounds the registrations that one payment can leave at a platform that keeps failing.
const maxRounds = 10

// errCoverChosen says that the county has chosen another cover, so the visit is registered again.
var errCoverChosen = errors.New("the claim has a new cover")

// claimant takes one payment through the national interface. The platform promises no idempotence, so each call that
// matters is stored in the claim before it is sent, and one without a reply is undone before anything else happens.
type claimant struct {
	*channel
	payment billing.Payment
	claim   service.Claim
	caller  nhsa.Caller
	disease nhsa.Disease // of the order's cover

	needsCovers bool // see service.NeedsCovers
}

func (c *channel) claimantOf(ctx context.Context, payment care.ID) (*claimant, error) {
	j := &claimant{channel: c}
	return j, connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		if j.payment, err = care.ReadOrNone(r, billing.PaymentKind, ref(billing.KindPayment, payment).ID); err != nil {
			return err
		}
		if j.claim, err = care.ReadOrNone(r, service.ClaimKind, service.ClaimRef(payment).ID); err != nil {
			return err
		}
		j.claim.Number, j.claim.Person = payment, j.payment.Person
		terms, err := care.ReadOrNone(r, billing.ClaimTermsKind, j.payment.Order)
		if err != nil {
			return err
		}
		j.disease = nhsa.Disease(terms.Cover)
		if j.needsCovers, err = service.NeedsCovers(r, &j.payment); err != nil {
			return err
		}
		_, name, err := practitionerOf(r, j.payment.By)
		if name != "" {
			j.caller = nhsa.Caller{Operator: string(j.payment.By), OperatorName: name}
		}
		j.caller.Kiosk = name == "" && !j.payment.Standing
		return err
	})
}

func (j *claimant) visit() nhsa.Visit {
	c, who := &j.claim, j.caller
	who.Institution, who.InstitutionName = c.Institution, c.InstitutionName
	return nhsa.Visit{
		Caller: who, Coverage: nhsa.Coverage{Person: c.Insured, Scheme: c.Scheme, Area: c.Area},
		Number: fmt.Sprintf("%s%02d", c.Number, c.Round), ID: c.Visit, Disease: j.disease,
	}
}

// save stores the claim at a stage, in one Change with what follows for the books.
func (j *claimant) save(ctx context.Context, stage service.ClaimStage, message string, step service.ClaimStep) error {
	j.claim.Step, j.claim.Stage, j.claim.Message = j.claim.Step+1, stage, message
	step.Claim = j.claim
	return j.do(ctx, service.ActClaim, step)
}

func (j *claimant) reach(ctx context.Context, stage service.ClaimStage) error {
	return j.save(ctx, stage, "", service.ClaimStep{})
}

// send stores a call's message ID and makes it. The stage goes back only if the call never left.
func send[T any](ctx context.Context, j *claimant, stage service.ClaimStage, r *nhsa.Request[T]) (result T, err error) {
	before := j.claim.Stage
	if err := j.save(ctx, stage, r.ID, service.ClaimStep{}); err != nil {
		return result, err
	}
	if result, err = r.Send(ctx); errors.Is(err, nhsa.ErrNotSent) {
		err = errors.Join(err, j.reach(ctx, before))
	}
	return result, err
}

func (c *channel) advanceClaim(ctx context.Context, at protocol.Ref) error {
	j, err := c.claimantOf(ctx, at.ID)
	p := &j.payment
	if err != nil || !p.Direct || !p.Active {
		return err
	}
	if p.EstimateOf == "" { // an estimate moves no money
		if err := c.flagStalled(ctx, p.At, p.Number, p.Order, p.Fen); err != nil {
			return err
		}
	}
	if p.Open() && !p.Standing && !c.Now().Before(p.Until) {
		return c.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseExpired})
	}
	if err := j.undo(ctx); err != nil {
		return err
	}
	if !p.Open() {
		return c.move(ctx, p, service.Result{State: billing.PaymentClosed})
	}
	err = j.proceed(ctx)
	if errors.Is(err, errCoverChosen) { // at most once, since the order now has a cover that holds
		return c.advanceClaim(ctx, at)
	}
	if words, final := finalAnswer(err); final { // the next attempt undoes what the platform may hold
		return c.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseDeclined, Detail: words})
	}
	return err
}

// finalAnswer gives staff's words for an error that a repeat would meet again: a refusal, or a reply that fails our check.
func finalAnswer(err error) (words string, final bool) {
	if refusal, ok := errors.AsType[*provider.Refusal](err); ok {
		return refusal.Message, true
	}
	if invalid, ok := errors.AsType[*nhsa.InvalidReply](err); ok {
		return invalid.Words, true
	}
	return "", false
}

// proceed estimates, and settles once the payer has agreed.
func (j *claimant) proceed(ctx context.Context) error {
	p := &j.payment
	if p.EstimateOf != "" {
		return j.estimateDraft(ctx)
	}
	held, err := j.heldByRestore(ctx)
	if err != nil {
		return err
	}
	if held && p.Standing {
		return nil
	}
	if held {
		return &provider.Refusal{Code: "restored", Message: "县中心从备份恢复过，这笔费用可能已经结算。请等财务核对后再办"}
	}
	o, ready := provider.Order{}, false
	err = connect.View(ctx, j.Store, j.Engine, func(r protocol.Reader) (err error) {
		if ready, err = j.books.MaySettle(r, p); err != nil {
			return err
		}
		if err := j.noteIdentity(r); err != nil {
			return err
		}
		if err := j.noteSource(r); err != nil {
			return err
		}
		return j.describeBill(r, p, &o)
	})
	if _, unavailable := protocol.AsRefusal(err); unavailable {
		return j.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseUnavailable})
	}
	if err != nil || p.Standing && !ready {
		return err
	}
	if j.claim.Stage == service.ClaimClear {
		if err := j.estimate(ctx, &o); err != nil {
			return err
		}
	}
	result := j.result(billing.PaymentPending)
	switch {
	case j.claim.Stage != service.ClaimEstimated:
		return nil
	case !p.Standing && p.State == billing.PaymentOpening:
		return j.move(ctx, p, result)
	case !p.Standing && (result.Fund != p.Fund || result.Personal != p.Personal || result.Borne != p.Borne):
		return j.move(ctx, p, service.Result{State: billing.PaymentClosing, Cause: service.CauseEstimateChanged})
	case !ready:
		return nil
	}
	return j.settle(ctx, o.Payer)
}

// noteIdentity records whose number the next registration uses.
func (j *claimant) noteIdentity(r protocol.Reader) (err error) {
	if j.claim.Stage != service.ClaimClear {
		return nil
	}
	j.claim.SentAs, err = identityToSend(r, j.payment.Person)
	return err
}

func identityToSend(r protocol.Reader, id care.ID) (care.SentIdentity, error) {
	person, err := care.PersonOf(r, id)
	if err != nil {
		return care.SentIdentity{}, err
	}
	return care.IdentityToSend(r, id, person.Document)
}

// noteSource records which revision of the note the next registration takes its diagnoses from.
func (j *claimant) noteSource(r protocol.Reader) error {
	if j.claim.Stage != service.ClaimClear {
		return nil
	}
	v, err := j.books.Invoice(r, j.payment.Order)
	if err != nil {
		return err
	}
	if v.Visit == "" {
		return nil
	}
	note, err := r.Get(chart.VisitNoteKind.Ref(v.Visit))
	if errors.Is(err, protocol.ErrNotFound) {
		return nil // the claim is refused as incomplete
	}
	if err != nil {
		return err
	}
	j.claim.Note, j.claim.Revision = v.Visit, note.Head().Rev.String()
	j.claim.Omitted, err = chart.CodesInError(r, j.Roster, v.Visit)
	return err
}

func (j *claimant) result(state billing.PaymentState) service.Result {
	s, p := &j.claim.Settlement, &j.payment
	return service.Result{
		Number: p.Number, Method: p.Method, State: state, Fen: p.Fen, Reference: s.ID, At: j.claim.Settled,
		Fund: care.Fen(s.Fund), Personal: s.Personal(), Borne: care.Fen(s.Institution),
		Unmapped: p.Fen - care.Fen(s.Total),
	}
}

func totalOf(items []provider.Item) (fen int64) {
	for _, item := range items {
		fen += item.Fen
	}
	return fen
}

// incomplete says what the platform would need and the bill lacks, or "".
func incomplete(o *provider.Order) string {
	e := &o.Encounter
	head := service.ClaimHeader{
		IDNumber:    o.Payer.IDNumber,
		Institution: e.InstitutionCode,
		Doctor:      e.DoctorCode,
		Diagnoses:   len(o.Diagnoses),

		UnmappedDiagnosis: o.UnmappedDiagnosis,
	}
	switch problems := head.Problems(); {
	case e.ID == "":
		return "没有这次就诊的病历"
	case len(problems) > 0:
		return problems[0]
	case len(o.Items) == 0:
		return "所有项目都没有医保编码，只能自费"
	}
	return ""
}

// estimate registers the visit under a new number and uploads it. Unmapped lines stay with the payer.
func (j *claimant) estimate(ctx context.Context, o *provider.Order) error {
	if totalOf(o.Items) != int64(j.payment.Fen) {
		return nil // the bill has changed, and the county is about to close this payment
	}
	o.Items = slices.DeleteFunc(o.Items, func(item provider.Item) bool { return item.NationalCode == "" || item.Fen == 0 })
	c, e := &j.claim, o.Encounter
	if lack := incomplete(o); lack != "" {
		return &provider.Refusal{Code: "incomplete", Message: lack}
	}
	if c.Round >= maxRounds {
		return &provider.Refusal{Code: "no-result", Message: "医保平台多次没有应答，请稍后重新提交"}
	}
	c.Institution, c.InstitutionName = e.InstitutionCode, e.InstitutionName
	ctx, warnings := nhsa.CollectWarnings(ctx)
	lines, err := j.divide(ctx, o)
	if _, final := finalAnswer(err); err != nil && !final {
		return err
	}
	step := j.describeAnswer(ctx, e.At, lines, err)
	addWarnings(step.Answer, warnings)
	if err != nil {
		return errors.Join(err, j.save(ctx, c.Stage, c.Message, step))
	}
	if j.payment.EstimateOf != "" {
		step.Payment = new(j.draftResult())
	}
	if err := j.save(ctx, service.ClaimEstimated, "", step); err != nil {
		return err
	}
	stored, err := read(ctx, j.Config, service.ClaimKind, service.ClaimRef(c.Number).ID)
	if err != nil {
		return err
	}
	if stored.Stage == service.ClaimRegistered {
		return errCoverChosen
	}
	return nil
}

// divide has the platform divide the bill, and puts the result into the claim. After a refusal it still returns the
// verdicts that it has received.
func (j *claimant) divide(ctx context.Context, o *provider.Order) ([]nhsa.LineResult, error) {
	c, e := &j.claim, o.Encounter
	coverage, err := j.National.Identify(ctx, j.visit().Caller, o.Payer)
	if err != nil {
		return nil, err
	}
	c.Round, c.Insured, c.Scheme, c.Area, c.Visit = c.Round+1, coverage.Person, coverage.Scheme, coverage.Area, ""
	request, err := j.National.Register(ctx, j.visit(), o.Payer, e)
	if err != nil {
		return nil, err
	}
	if c.Visit, err = send(ctx, j, service.ClaimRegistering, request); declined(err) {
		if err := j.reach(ctx, service.ClaimClear); err != nil {
			return nil, err
		}
	}
	if err != nil {
		return nil, err
	}
	if err := j.reach(ctx, service.ClaimRegistered); err != nil {
		return nil, err
	}
	if err := j.National.Diagnose(ctx, j.visit(), e, o.Diagnoses); err != nil {
		return nil, err
	}
	lines, err := j.National.ChargeLines(ctx, j.visit(), e, o.Items)
	if err != nil {
		return nil, err
	}
	split, err := j.National.Estimate(ctx, j.visit(), o.Payer, totalOf(o.Items))
	if err != nil {
		return lines, err
	}
	c.Settlement = service.Settlement(split)
	c.Settlement.ID = ""
	return lines, nil
}

// settle leaves the claim settling after a refusal too: a gateway can answer a time-out with one.
func (j *claimant) settle(ctx context.Context, payer provider.Payer) error {
	answer, err := read(ctx, j.Config, billing.ClaimAnswerKind, j.payment.Number)
	if err != nil {
		return err
	}
	ctx, warnings := nhsa.CollectWarnings(ctx)
	request, err := j.National.Settle(ctx, j.visit(), payer, nhsa.Settlement(j.claim.Settlement))
	if err != nil {
		return err
	}
	s, err := send(ctx, j, service.ClaimSettling, request)
	if err != nil {
		return err
	}
	j.claim.Settlement, j.claim.Settled = service.Settlement(s), cmp.Or(s.At, j.Now())
	paid := j.result(billing.PaymentPaid)
	answer.Family = care.Fen(s.Family)
	addWarnings(&answer, warnings)
	return j.save(ctx, service.ClaimSettled, request.ID, service.ClaimStep{Payment: &paid, Answer: &answer})
}
