package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationdispense"
	service "xiangyi/protocol/care/service/visits/payment"
)

// unpaidWait is how long the upload of an unpaid sale waits for a settlement that it could name.
const unpaidWait = 24 * time.Hour

// uploader reports one sale or return with its traceability codes.
type uploader struct {
	*channel
	upload service.Upload
	order  care.ID
	caller nhsa.Caller
	parts  []nhsa.Sale // none while it has to wait
}

func (u *uploader) save(ctx context.Context, problem string) error {
	u.upload.Step++
	step := service.UploadStep{Upload: u.upload, Order: u.order, Problem: problem}
	if problem != "" {
		return u.do(ctx, service.ActUpload, step)
	}
	return u.steps.write(ctx, &u.Config, step)
}

var (
	errUnmapped = protocol.Refuse("unmapped", "有药品、发药人或机构尚无医保编码，追溯码暂未上传。请财务在“医保对码”里补上")
	errUndated  = protocol.Refuse("lot-undated", "有药品批号缺少生产日期，追溯码暂未上传。请财务在“医保对码”里补上")

	errUnclassified = protocol.Refuse("unclassified", "有药品尚未填写处方分类，追溯码暂未上传。请药师在药品目录里补上，或随药品清单导入")
)

// advanceUpload sends the next parts. A part that lacks a code, class or date waits, and holds up no other.
func (c *channel) advanceUpload(ctx context.Context, at protocol.Ref) error {
	u := &uploader{channel: c}
	err := connect.View(ctx, c.Store, c.Engine, func(r protocol.Reader) (err error) {
		if u.upload, err = care.ReadOrNone(r, service.UploadKind, at.ID); err != nil || !u.upload.Active {
			return err
		}
		return u.describe(r)
	})
	if err != nil || len(u.parts) == 0 {
		return err
	}
	if u.upload.Message != "" && u.upload.Part < len(u.parts) {
		return u.sendPart(ctx, u.parts[u.upload.Part])
	}
	var lack error
	var undated string
	for i, part := range u.parts {
		switch {
		case slices.Contains(u.upload.Parts, i):
		case u.unmapped(&part):
			lack = errUnmapped
		case part.Class == "":
			lack = errUnclassified
		case lacksDate(&part):
			lack, undated = errUndated, service.LotKey(part.Code, part.Lot)
		default:
			u.upload.Part = i
			return u.sendPart(ctx, part)
		}
	}
	if lack != nil && undated == u.upload.Undated {
		return lack
	}
	u.upload.Undated, u.upload.Done = undated, lack == nil
	return u.save(ctx, "")
}

func (u *uploader) unmapped(part *nhsa.Sale) bool {
	return part.NationalCode == "" || part.DispenserNumber == "" || u.caller.Institution == ""
}

func lacksDate(part *nhsa.Sale) bool { return part.Made == "" && part.Lot != "" }

// sendPart deletes a part whose reply was lost before it sends it again.
func (u *uploader) sendPart(ctx context.Context, part nhsa.Sale) error {
	if u.upload.Message != "" {
		err := u.National.DeleteSale(ctx, u.caller, part.Number)
		if words, final := finalAnswer(err); final {
			return u.save(ctx, clip(part.Number+" 上传没有应答，删除也未获确认："+words, 200))
		}
		if err != nil {
			return err
		}
	}
	request, err := u.National.ReportSale(ctx, u.caller, part)
	if err != nil {
		return err
	}
	return u.send(ctx, part, request)
}

// send stores a call's message ID, makes the call and stores its outcome.
func (u *uploader) send(ctx context.Context, part nhsa.Sale, request *nhsa.Request[struct{}]) error {
	u.upload.Message = request.ID
	if err := u.save(ctx, ""); err != nil {
		return err
	}
	_, err := request.Send(ctx)
	u.upload.Message = ""
	switch words, final := finalAnswer(err); {
	case final:
		return u.save(ctx, clip(part.Number+" "+words, 200))
	case errors.Is(err, nhsa.ErrNotSent):
		return errors.Join(err, u.save(ctx, ""))
	case err != nil:
		return err
	}
	u.upload.Parts, u.upload.Undated = append(u.upload.Parts, u.upload.Part), ""
	u.upload.Done = len(u.upload.Parts) == len(u.parts)
	next := u.upload.Part + 1
	if !u.sendable(next) {
		return u.save(ctx, "")
	}
	// The step that announces the next part also records this one, which saves a Change.
	if request, err = u.National.ReportSale(ctx, u.caller, u.parts[next]); err != nil {
		return errors.Join(err, u.save(ctx, ""))
	}
	u.upload.Part = next
	return u.send(ctx, u.parts[next], request)
}

func (u *uploader) sendable(i int) bool {
	if i >= len(u.parts) || slices.Contains(u.upload.Parts, i) {
		return false
	}
	part := &u.parts[i]
	return !u.unmapped(part) && part.Class != "" && !lacksDate(part)
}

// describe fills in the parts, unless the upload has to wait.
func (u *uploader) describe(r protocol.Reader) error {
	if err := care.MayGive(r, service.Insurer); err != nil {
		return err
	}
	s, _, err := care.Read(r, billing.SaleKind, u.upload.Sale)
	if err != nil {
		return err
	}
	u.order = s.Order
	if ready, err := u.choosePayment(r, &s); err != nil || !ready {
		return err
	}
	common, err := u.commonFields(r, &s)
	if err != nil {
		return err
	}
	for _, line := range s.Lines {
		if !service.Uploaded(line) {
			continue
		}
		common.Code, common.Name = line.Code, line.Name
		product, err := care.ReadOrNone(r, chart.MedicineKind, care.ID(line.Code))
		if err != nil {
			return err
		}
		common.Class = saleClass(&product)
		if common.NationalCode, err = service.NationalCode(r, service.CodeMedicine, line.Code); err != nil {
			return err
		}
		for _, part := range partsOf(common, &line, u.National.OneCodeASale()) {
			if part.Made == "" {
				if part.Made, err = service.NationalCode(r, service.CodeLot, service.LotKey(line.Code, part.Lot)); err != nil {
					return err
				}
			}
			part.Number = fmt.Sprintf("%s%03d", u.upload.Number, len(u.parts)+1)
			u.parts = append(u.parts, part)
		}
	}
	return nil
}

// saleClass is empty until a pharmacist has entered it. Herbal pieces have no OTC mark, and are only sold on prescription.
func saleClass(m *chart.Medicine) nhsa.SaleClass {
	switch {
	case m.Supply == chart.OverTheCounter:
		return nhsa.OverTheCounter
	case m.Supply != "" || m.Herb():
		return nhsa.PrescriptionOnly
	}
	return ""
}

// choosePayment finds the settlement that the parts name. A sale waits for it, and a return for its sale.
func (u *uploader) choosePayment(r protocol.Reader, s *billing.Sale) (ready bool, err error) {
	if len(u.upload.Parts) > 0 || u.upload.Message != "" {
		return true, nil
	}
	if s.Of != "" {
		sold, err := care.ReadOrNone(r, service.UploadKind, service.UploadRef(r, s.Of).ID)
		u.upload.Payment = sold.Payment
		return sold.Done || sold.Number == "", err
	}
	paid, err := u.settlementOf(r, s.Order)
	if err != nil {
		return false, err
	}
	u.upload.Payment = paid.payment
	return !paid.underWay && (!paid.unpaid || r.Now().Sub(s.At) > unpaidWait), nil
}

// orderSettlement is how far the insurer has settled an order.
type orderSettlement struct {
	payment  care.ID
	underWay bool
	unpaid   bool // the patient may still choose insurance
}

type settlementKey care.ID

// settlementOf prices an order again only after one of its records has changed, since a waiting upload asks at every poll.
func (c *channel) settlementOf(r protocol.Reader, order care.ID) (orderSettlement, error) {
	size := func(orderSettlement) int { return 0 }
	return care.Derived(r, settlementKey(order), size, func(r protocol.Reader) (orderSettlement, error) {
		v, err := c.books.Invoice(r, order)
		if err != nil {
			return orderSettlement{}, err
		}
		s := orderSettlement{underWay: v.AwaitsInsurance(), unpaid: !v.Insured && v.Payable()}
		for _, p := range v.Payments {
			if p.Method != billing.PayInsurance {
				continue
			}
			s.underWay = s.underWay || p.Active
			if v.Insured && p.State == billing.PaymentPaid { // a cancelled settlement's payment stays paid
				s.payment = p.Number
			}
		}
		return s, nil
	})
}

func (u *uploader) commonFields(r protocol.Reader, s *billing.Sale) (out nhsa.Sale, err error) {
	out = nhsa.Sale{
		Receipt: string(u.upload.Number), Return: s.Of != "", At: s.At,
		Visit: string(billing.PaymentNumber(r, "V", cmp.Or(s.Visit, s.Order))),
	}
	place, err := care.StoredPlace(r, s.Place, s.Site)
	if err != nil {
		return out, err
	}
	if u.caller.Institution, u.caller.InstitutionName, err = institutionOf(r, place); err != nil {
		return out, err
	}
	// A cashier may have made the sale. Its hand-out has the same ID.
	handout, err := care.ReadOrNone(r, medicationdispense.HandoutKind, u.upload.Sale)
	if err != nil {
		return out, err
	}
	if out.DispenserNumber, out.Dispenser, err = practitionerOf(r, cmp.Or(handout.By, s.By)); err != nil {
		return out, err
	}
	prescriber, err := prescriberOf(r, s.Visit, s.Prescription)
	if err != nil {
		return out, err
	}
	if _, out.Prescriber, err = practitionerOf(r, prescriber); err != nil || u.upload.Payment == "" {
		return out, err
	}
	p, err := care.ReadOrNone(r, billing.PaymentKind, ref(billing.KindPayment, u.upload.Payment).ID)
	if err != nil {
		return out, err
	}
	claim, err := care.ReadOrNone(r, service.ClaimKind, service.ClaimRef(p.Number).ID)
	out.Settlement, out.Visit = p.Reference, cmp.Or(claim.Visit, out.Visit)
	return out, err
}

// partsOf divides a line as the platform wants it: by batch, and whole packs apart from loose pieces. Codes that name
// no batch go to the batches in their order.
func partsOf(common nhsa.Sale, line *billing.BillLine, oneCodeEach bool) (out []nhsa.Sale) {
	lots := slices.Clone(line.Lots)
	if len(lots) == 0 {
		lots = []billing.SoldLot{{Packs: line.Quantity, Pieces: line.Pieces}}
	}
	for _, split := range []bool{false, true} {
		codes := slices.DeleteFunc(slices.Clone(line.Codes), func(c billing.TraceCode) bool { return (c.Pieces > 0) != split })
		for _, lot := range lots {
			part, left := common, lot.Packs
			if part.Lot, part.Made, part.Expires, part.Split = lot.Batch, lot.Made, lot.Expires, split; split {
				left = lot.Pieces
			}
			for part.Count < left {
				at := slices.IndexFunc(codes, func(c billing.TraceCode) bool { return c.Batch == "" || c.Batch == lot.Batch })
				if at < 0 {
					break
				}
				part.Count += min(max(codes[at].Pieces, 1), left-part.Count)
				part.TraceCodes = append(part.TraceCodes, codes[at].Code)
				codes = slices.Delete(codes, at, at+1)
				if oneCodeEach {
					out, left = append(out, part), left-part.Count
					part.Count, part.TraceCodes = 0, nil
				}
			}
			if part.Count = left; left > 0 {
				out = append(out, part)
			}
		}
		for _, code := range codes { // scanned, though no batch accounts for it in this form
			if len(out) > 0 && !slices.ContainsFunc(out, func(p nhsa.Sale) bool { return slices.Contains(p.TraceCodes, code.Code) }) {
				out[len(out)-1].TraceCodes = append(out[len(out)-1].TraceCodes, code.Code)
			}
		}
	}
	return out
}

// prescriberOf is the author of a sale's note, or of its prescription if it has no visit. A sale keeps its prescriber
// when that record is withdrawn.
func prescriberOf(r protocol.Reader, visit, prescription care.ID) (care.ID, error) {
	if visit == "" {
		p, err := care.ReadStored(r, chart.PrescriptionKind, prescription)
		return p.By, err
	}
	note, err := care.ReadStored(r, chart.VisitNoteKind, visit)
	return note.By, err
}
