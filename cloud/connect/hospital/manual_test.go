package hospital

import (
	"encoding/base64"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/hl7"
)

func (l *link) pay(visit care.ID) {
	l.seed(billing.KindPayment, "P1", &billing.Payment{Number: "P1", Order: care.OrderID(appointment.AppointmentKind.Ref(visit)),
		Person: l.county.person, Method: billing.PayWeChat, Fen: 2050, State: billing.PaymentPaid, At: l.Now()})
}

func (l *link) refund(visit care.ID, state billing.RefundState) {
	l.seed(billing.KindRefund, "R1", &billing.Refund{Number: "R1", Payment: "P1", Order: care.OrderID(appointment.AppointmentKind.Ref(visit)),
		Person: l.county.person, Method: billing.PayWeChat, Fen: 2050, State: state, At: l.Now()})
}

func (l *link) refer(id, to care.ID, state referral.State) {
	l.seed(referral.KindLetter, id, &referral.Letter{
		Request: referral.Request{AboutPerson: care.AboutPerson{Person: l.county.person}, Department: cardio,
			Diagnosis: "高血压", Illness: "头晕一周", Treatment: "氨氯地平", Reason: "调整用药",
			Allergies: "青霉素（过敏性休克）；否认磺胺过敏", Medicines: "氨氯地平片 5mg 每天 1 次"},
		Sender: "一村卫生站 李示例", Recipient: "示范县人民医院 心血管内科", By: "d01", At: l.Now(),
	})
	l.seed(referral.KindProgress, id, &referral.Progress{ID: id, Person: l.county.person, Organisation: to, State: state})
}

func (l *link) prescribe(id care.ID) {
	p := chart.Prescription{Person: l.county.person, Site: "county", By: "d02", At: l.Now(), Diagnosis: "2型糖尿病",
		Lines: []chart.PrescriptionLine{{Name: "盐酸二甲双胍片", Strength: "0.5g", Unit: "g", Packs: 1, Fen: 380,
			Dosage: chart.Dosage{Medicine: "metformin-500", Dose: "0.5", Route: "1", Often: "bid", Days: 7}}}}
	l.seed(chart.KindPrescription, id, &p)
	l.seed(medicationrequest.KindReview, id, &medicationrequest.Review{Person: p.Person, By: p.By, Site: p.Site, State: medicationrequest.Good,
		Revision: l.head(chart.PrescriptionKind.Ref(id)), At: p.At, Until: p.Until(), Reviewer: "y01", Code: "0123456789ABCDEF"})
}

func (l *link) head(ref protocol.Ref) (rev string) {
	l.county.Look(func(r protocol.Reader) error {
		rec, err := r.Get(ref)
		rev = rec.Head().Rev.String()
		return err
	})
	return rev
}

func (l *link) stop(id care.ID) {
	l.county.StateReason(countyDoctor, l.county.person)
	l.county.Do(countyDoctor, "prescription.cancel", map[string]any{"prescription": id, "why": "剂量写错了"})
}

// placeOrders sends each kind of order, its cancellation and its query.
func (l *link) placeOrders() {
	h, person := New(l.config), care.Person{}
	l.County().Look(func(r protocol.Reader) (err error) {
		person, err = care.PersonOf(r, l.county.person)
		return err
	})
	for _, category := range []servicerequest.Category{servicerequest.Laboratory, servicerequest.Imaging} {
		for _, control := range []string{controlNew, controlCancel} {
			var s servicerequest.ServiceRequest
			s.Person, s.Number, s.Doctor, s.Department = l.county.person, "XY0123456789ABCDEF", "d02", cardio
			s.Category, s.Code, s.Name, s.LOINC, s.Items = category, "2823-3", "血钾", true, []string{"钾"}
			s.Changed, s.Start = l.Now(), l.Now()
			o := &orderMessage{h: h, request: s, control: control}
			o.compose(&person, "曾示例")
			for _, m := range []*hl7.Message{o.message, o.statusQuery()} {
				_, err := h.line.call(l.t.Context(), m)
				mustSucceed(l.t, err)
			}
		}
	}
}

// everyMessage makes the county send each of its messages.
func everyMessage(t *testing.T) []*hl7.Message {
	l := newLink(t)
	l.send("AA", l.example("SIU^S24"))
	l.is("reservation", l.deliver(), "SIU^S23")
	visit := l.book("HY9001")
	l.answers["SRM^S01"] = ""
	l.is("booking with a lost answer", l.deliver(), "SRM^S01 SQM^S25 SRM^S01")
	l.pay(visit)
	l.pay(visit) // a second revision is no second payment
	l.refer("z1", "c1", referral.Sent)
	l.prescribe("rx1")
	l.is("feeds", l.deliver(), "DFT^P03 REF^I12 MDM^T02")
	filed := l.sent[len(l.sent)-1].First("TXA").Text(12)
	l.county.cancel(visit)
	l.refund(visit, billing.RefundPending)
	l.refund(visit, billing.RefundDone)
	l.refer("z1", "c1", referral.Withdrawn)
	l.stop("rx1")
	l.answers["MDM^T11"] = ""
	l.is("cancellations", l.deliver(), "SRM^S04 DFT^P03 REF^I14 MDM^T11 MDM^T11")
	l.is("cancelled document", l.sent[len(l.sent)-1].First("TXA").Text(12), filed)

	raw, err := os.ReadFile("testdata/28-note.json")
	mustSucceed(t, err)
	var words record.Words
	mustSucceed(t, protocol.Decode(raw, &words))
	l.county.StateReason(countyDoctor, l.county.person)
	note := l.county.Do(countyDoctor, "record.write", record.Written{Person: l.county.person, Words: words}).About.ID
	l.county.SignNote(note)
	l.answers["MDM^T02"] = ""
	l.is("note with a lost answer", l.deliver(), "MDM^T02 QRY^T12 MDM^T02")
	words.Plan = "按时吃药，两周后复查。"
	l.county.Do(countyDoctor, "record.correct", record.Correction{Note: note, Words: words, Why: "补充复查时间"})
	l.county.SignNote(note)
	l.is("correction", l.deliver(), "MDM^T10")
	l.placeOrders()
	mustSucceed(t, New(l.config).poll(t.Context()))
	for _, bad := range []string{l.example("ADT^A08", "EVN", "ZVN"), l.example("ADT^A08", "ADT", "BAR")} {
		l.sent = append(l.sent, l.inbox.Hear(t.Context(), []byte(bad))...)
	}
	return l.sent
}

func wire(t *testing.T, m *hl7.Message) string {
	raw, err := m.Encode()
	mustSucceed(t, err)
	return string(raw)
}

func TestManualSpecifiesEveryMessage(t *testing.T) {
	sent, l := everyMessage(t), newLink(t)
	l.send("AA", l.example("SIU^S24"))
	l.deliver()
	l.book("HY9001")
	l.deliver()
	specified := map[string]bool{}
	for _, example := range fences(t, "hospital.md", "hl7") {
		if strings.HasPrefix(example, `MSH|^~\&|HIS`) {
			if !strings.Contains(example, "\rMSA|") { // the scripted hospital gives the answers
				l.send("AA", example)
				l.is("dry run of "+example, Check(t.Context(), []byte(example), l.config.Profiles, l.Now()).Code, hl7.Accepted)
			}
			continue
		}
		pattern := regexp.MustCompile("^" + strings.NewReplacer("\r…\r", "\r(.*\r)?", "…", "[^|\r]+").Replace(regexp.QuoteMeta(example)) + "$")
		if i := slices.IndexFunc(sent, func(m *hl7.Message) bool { return pattern.MatchString(wire(t, m)) }); i >= 0 {
			specified[outcome(sent[i], nil).Type] = true
		} else {
			t.Errorf("the county does not send %q", example)
		}
	}
	for _, m := range sent {
		if !specified[outcome(m, nil).Type] {
			t.Errorf("the manual lacks %.1500q", wire(t, m))
		}
		if id, number := m.First("QRD").Text(4), text(m.First("TXA").Field(12)); len(id) > 10 || len(number) > 30 {
			t.Errorf("QRD-4 %q or TXA-12 %q is too long", id, number)
		}
		if obx := m.All("OBX"); m.First("TXA").Text(2) == "C0002" {
			document, err := base64.StdEncoding.DecodeString(obx[len(obx)-1].At(5, 1, 5, 1))
			mustSucceed(t, err)
			l.reads(string(document), `<providerOrganization|displayName="女`)
		}
	}
}

func TestMoneyIsNeverPostedTwiceOrOutOfOrder(t *testing.T) {
	l := newLink(t)
	l.send("AA", l.example("SIU^S24"))
	l.deliver()
	visit := l.book("HY9001")
	l.pay(visit)
	l.refund(visit, billing.RefundDone)
	l.answers["DFT^P03"] = ""
	l.is("sent", l.deliver(), "SRM^S01 DFT^P03")
	paid, refunded := l.receipt(billing.KindPayment, "P1"), l.receipt(billing.KindRefund, "R1")
	l.is("payment", paid.State, care.DeliveryInDoubt)
	l.is("refund", refunded.State, care.DeliveryParked)
	for _, d := range []care.Delivery{paid, refunded} {
		rev, err := protocol.ParseRev(d.Source)
		mustSucceed(t, err)
		l.county.Do(planner, delivery.Retry, delivery.Which{ID: care.DeliveryRef(d.To, rev).ID})
	}
	l.is("after staff resend", l.deliver(), "DFT^P03 DFT^P03")
	l.is("transaction ID", l.sent[3].First("FT1").Text(2), l.sent[2].First("FT1").Text(2))
}

func TestHospitalHearsOnlyWhatConcernsIt(t *testing.T) {
	l := newLink(t)
	l.seed(appointment.KindAppointment, "elsewhere", &appointment.Appointment{Person: l.county.person, Org: "t1", State: appointment.Seen})
	l.pay("elsewhere")
	l.refund("elsewhere", billing.RefundDone)
	l.refer("z1", "t1", referral.Sent)
	l.refer("z2", "c1", referral.Sent)
	l.refer("z2", "c1", referral.Withdrawn)
	l.prescribe("rx1")
	l.stop("rx1")
	l.is("sent", l.deliver(), "")
	l.refer("z3", "c1", referral.Sent)
	l.config.Profiles = nil
	l.is("without a profile", l.deliver(), "")
	l.config.Profiles, l.answers["REF^I12"] = l.inbox.Profiles, "MSA|AR\rERR|||200"
	l.is("unsupported", l.deliver(), "REF^I12")
	l.is("its state", l.receipt(referral.KindProgress, "z3").State, care.DeliveryParked)
}

func TestCancellationKeepsTheNumberOfAnOlderRelease(t *testing.T) {
	l := newLink(t)
	l.prescribe("rx1")
	review := protocol.Ref{Kind: medicationrequest.KindReview, ID: "rx1"}
	l.county.Do(machine, delivery.Record, delivery.Mark{
		To: string(care.HospitalRecords), Source: l.head(review), About: review, State: care.DeliveryAcknowledged,
	})
	l.stop("rx1")
	l.is("sent", l.deliver(), "MDM^T11")
	l.is("length of TXA-12", len(l.sent[0].First("TXA").Text(12)), 32)
}
