package payment

import (
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/normal"
)

//go:embed covers.txt
var coverTable string

var coverRemark = regexp.MustCompile(`\([^)]*\)|\s`)

// coverNames lists the chronic covers that exist for a note's principal diagnosis.
func coverNames(diagnoses string) (names []string) {
	codes, ok := clinical.ParseICD10(diagnoses)
	if !ok {
		return nil
	}
	category := codes[0][:len("I10")]
	for row := range strings.Lines(coverTable) {
		fields := strings.Fields(row)
		if len(fields) == 0 || fields[0] == "#" {
			continue
		}
		if fields[0] <= category && category <= fields[1] {
			names = append(names, fields[2:]...)
		}
	}
	return names
}

// matchingCover is the first of a person's covers that is for a note's principal diagnosis, or general cover.
func matchingCover(covers []billing.ChronicCover, diagnoses string) billing.ChronicCover {
	names := coverNames(diagnoses)
	for _, cover := range covers {
		if slices.Contains(names, coverRemark.ReplaceAllString(normal.Text(cover.Name), "")) {
			return cover
		}
	}
	return billing.ChronicCover{}
}

type coverCorrection struct {
	Confirmation        // of the order's last claim, as the doctor saw it
	Disease      string `json:"disease"`

	Restricted []string `json:"restricted,omitempty"` // the own codes that the form asked about; others keep their answer
	Indicated  []string `json:"indicated,omitempty"`  // those of them that meet their restriction
}

// restrictedItems are the order's lines whose indication a doctor can confirm.
func restrictedItems(r protocol.Reader, v *billing.Invoice) ([]billing.BillLine, error) {
	var lines []billing.BillLine
	for _, item := range v.Items {
		lines = append(lines, billing.BillLine{Type: item.Type, Code: item.Code, Name: item.Name})
	}
	return restrictedLines(r, lines)
}

// confirm applies the answers about restricted items.
func (in coverCorrection) confirm(terms *billing.ClaimTerms, restricted []billing.BillLine) {
	indicated := slices.Clone(terms.Indicated)
	for _, line := range restricted {
		if !slices.Contains(in.Restricted, line.Code) {
			continue
		}
		indicated = slices.DeleteFunc(indicated, func(code string) bool { return code == line.Code })
		if slices.Contains(in.Indicated, line.Code) {
			indicated = append(indicated, line.Code)
		}
	}
	sorting.Sort(indicated)
	terms.Indicated = indicated
}

// coversUnknown reports that the insurer has never listed a person's chronic covers.
func coversUnknown(r protocol.Reader, person care.ID) (bool, error) {
	found, err := latestCovers(r, person)
	return len(found) == 0, err
}

// correctableClaim is the claim whose cover this site may correct, or nil: a settlement that stands, or a claim that
// has failed. The order must be one that the insurer can settle again.
func correctableClaim(r protocol.Reader, v *billing.Invoice, terms *billing.ClaimTerms) (*billing.Payment, error) {
	reviewer, err := reviewSite(r, v)
	if err != nil {
		return nil, err
	}
	claimant, err := claimingSite(r, v)
	if err != nil {
		return nil, err
	}
	last, entitled := v.LastClaim(), r.Site() == v.SoldAt || r.Site() == reviewer
	if last == nil && terms.Cover.Code != "" { // the insurer may have refused the cover that the county chose
		last, entitled = newestClaim(v), entitled || r.Site() == claimant
	}
	if last == nil || !entitled || awaitsNewCover(v, terms) {
		return nil, nil
	}
	if v.Insured && v.Settlement.Number != last.Number {
		return nil, nil
	}
	cancelled := *v
	cancelled.Insured = false
	underWay := v.AwaitsInsurance() || newestClaim(v).Open()
	if underWay || !cancelled.Claimable() {
		return nil, nil
	}
	return last, nil
}

// awaitsNewCover reports a settlement that a correction has outdated, and that the county has not cancelled yet.
func awaitsNewCover(v *billing.Invoice, terms *billing.ClaimTerms) bool {
	return v.Insured && v.Settlement.Number == terms.Replaces
}

// correctCover needs no uplink. The county settles the order again when it hears of it.
func (b Books) correctCover(d *care.Deed, in coverCorrection) error {
	v, err := b.invoiceFor(d, d.Actor, in.Order)
	if err != nil {
		return err
	}
	if err := needNational(d); err != nil {
		return err
	}
	if err := care.NeedConsent(d, d.Actor, v.Person, care.ConsentHealth); err != nil {
		return err
	}
	terms, err := care.ReadOrNone(d, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return err
	}
	claim, err := correctableClaim(d, v, &terms)
	if err != nil {
		return err
	}
	if claim == nil || claim.Number != in.Payment {
		return protocol.Refuse("claim-changed", "医保结算有了新的结果，请重新核对").Offer(billing.OrderPath(v.ID))
	}
	covers, err := knownCovers(d, v.Person)
	if err != nil {
		return err
	}
	restricted, err := restrictedItems(d, v)
	if err != nil {
		return err
	}
	unknown, err := coversUnknown(d, v.Person)
	if err != nil {
		return err
	}
	before := terms
	in.confirm(&terms, restricted)
	if err := terms.ChooseCover(in.Disease, covers); err != nil {
		return err
	}
	asksAgain := unknown && v.Insured // the next claim repeats the query
	if terms.Same(&before) && !asksAgain {
		return protocol.Refuse("cover-same", "待遇类别和限定支付的确认都没有改，不用重新结算").OnField("disease")
	}
	terms.Dropped = terms.Dropped && terms.Cover == before.Cover
	terms.Person, terms.Replaces, terms.By, terms.At = v.Person, claim.Number, d.Actor.ID, d.Now()
	return put(d, billing.ClaimTermsKind, v.ID, v.Person, &terms)
}

// resettleUnderNewCover cancels an outdated settlement and authorises the next, as a return does. What the patient has
// paid stays in the account, so only the difference is collected or paid back.
func resettleUnderNewCover(d *care.Deed, v *billing.Invoice) error {
	if !v.Insured {
		return nil
	}
	terms, err := care.ReadOrNone(d, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return fmt.Errorf("read the claim's terms: %w", err)
	}
	if !awaitsNewCover(v, &terms) {
		return nil
	}
	old := *v.Settlement
	if err := cancelSettlement(d, v); err != nil {
		return err
	}
	return authorise(d, v, billing.PaymentNumber(d, "P", old.Number+".again"), old.Site)
}

// CoverForm is that of payment.correct-cover.
type CoverForm struct {
	Payment care.ID
	Cover   screen.Field // without a Name if there is no choice
	Settled bool         // a settlement stands

	Restricted []screen.Option
	Unknown    bool // settling again also asks for the person's chronic covers
	Open       bool // a task asks for the review
}

// addCover lets the doctor correct the cover and the indications, and says when a correction waits for the county.
func (p *OrderPage) addCover(l *care.Look, v *billing.Invoice) error {
	if newestClaim(v) == nil {
		return nil
	}
	terms, err := care.ReadOrNone(l, billing.ClaimTermsKind, v.ID)
	if err != nil {
		return err
	}
	if awaitsNewCover(v, &terms) {
		p.Status = screen.Notice{Kind: screen.Calm, Title: "正在重新结算", Text: "网络通了会自动重新结算，已交的钱多退少补。下面是原来的结算。"}
		p.Insurance.Remarks = nil
		return nil
	}
	if l.Actor.Role != care.Doctor {
		return nil
	}
	claim, err := correctableClaim(l, v, &terms)
	if err != nil {
		return err
	}
	if claim == nil {
		return nil
	}
	filter, err := textFilterFor(l, v)
	if err != nil {
		return err
	}
	if !filter.allows(terms.Cover.Name) {
		return nil
	}
	covers, err := knownCovers(l, v.Person)
	if err != nil {
		return err
	}
	covers = slices.DeleteFunc(covers, func(c billing.ChronicCover) bool { return !filter.allows(c.Name) })
	form := &CoverForm{Payment: claim.Number, Settled: v.Insured}
	if field := terms.CoverField(covers); field != nil {
		form.Cover = *field
	}
	if err := form.addQuestions(l, v, &terms, filter); err != nil {
		return err
	}
	if form.Cover.Name != "" || form.Unknown || len(form.Restricted) > 0 {
		p.Insurance.Correction = form
	}
	return nil
}

func (f *CoverForm) addQuestions(r protocol.Reader, v *billing.Invoice, terms *billing.ClaimTerms, filter textFilter) error {
	restricted, err := restrictedItems(r, v)
	if err != nil {
		return err
	}
	for _, line := range restricted {
		if filter.allows(line.Name) {
			checked := slices.Contains(terms.Indicated, line.Code)
			f.Restricted = append(f.Restricted, screen.Option{Value: line.Code, Label: line.Name, Checked: checked})
		}
	}
	unknown, err := coversUnknown(r, v.Person)
	if err != nil {
		return err
	}
	open, err := openReviews(r, v)
	f.Unknown, f.Open = unknown && v.Insured, len(open) > 0
	return err
}
