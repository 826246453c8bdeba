package hospital

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/documentreference"
	people "xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/hl7"
	typed "xiangyi/protocol/codec/normal"
)

var (
	updateEvents = []string{"A08", "A28", "A31"}
	mergeEvents  = []string{"A18", "A30", "A34", "A36", "A39", "A40", "A47"}
	// visitEvents repeat the hospital's details at every visit, so of those only a death is read.
	visitEvents = []string{"A01", "A02", "A03", "A04", "A05", "A06", "A07", "A11", "A12", "A13", "A60"}
	// expired are the discharge dispositions of a death (table 0112).
	expired = []string{"20", "40", "41", "42"}
)

const maxADTPatients = 50

// readADT returns one action for each patient about whom the message may say something new.
func readADT(m *hl7.Message, event string) (out []deed, err error) {
	merge, pids, mrgs := slices.Contains(mergeEvents, event), m.All("PID"), m.All("MRG")
	switch {
	case m.First("OBR") != nil:
		return nil, wrong(hl7.UnsupportedMessage, "MSH", 9, "ADT 消息不能带报告（OBR），请用 ORU^R01 发送")
	case !merge && !slices.Contains(updateEvents, event) && !slices.Contains(visitEvents, event):
		return nil, wrong(hl7.UnsupportedEvent, "MSH", 9, "不接收这个 ADT 事件；资料更新请用 A08，合并请用 A40")
	case m.First("EVN") == nil:
		return nil, wrong(hl7.SegmentSequence, "EVN", 0, "缺少事件段 EVN")
	case len(pids) == 0 || len(pids) > maxADTPatients || !merge && len(pids) > 1:
		return nil, wrong(hl7.SegmentSequence, "PID", 0, "一条 ADT 消息要有一个 PID 段，合并消息最多 50 个")
	case merge && (len(mrgs) != len(pids) || slices.ContainsFunc(mrgs, func(s *hl7.Segment) bool { return s.Field(1) == nil })):
		return nil, wrong(hl7.RequiredFieldMissing, "MRG", 1, "每个 PID 段后要有原病人编号 MRG-1")
	}
	for i, pid := range pids {
		in := people.IncomingUpdate{Facts: people.HospitalFacts{Name: nameOf(pid), Merged: merge}}
		in.Event = cmp.Or(code(m.First("EVN"), 2), code(m.First("MSH"), 10))
		if err := readDeath(pid, m.First("PV1"), &in.Facts); err != nil {
			return nil, err
		}
		if slices.Contains(visitEvents, event) && !in.Facts.Dead {
			continue
		}
		if slices.Contains(updateEvents, event) {
			readDemographics(pid, &in.Facts)
		}
		if merge {
			prior := hl7.NewSegment("PID", nil, nil, mrgs[i].Field(1))
			in.Prior, _ = patientKey(&prior) // often only the hospital's own number
			in.PriorID = text(mrgs[i].Field(1))
		}
		if in.Patient, err = patientKey(pid); err != nil && in.Prior == (people.PatientKey{}) {
			return nil, err
		}
		out = append(out, deed{name: people.ReceiveHospitalUpdate, input: in})
	}
	facts, err := notices(m, event)
	return append(out, facts...), err
}

func patientKey(pid *hl7.Segment) (people.PatientKey, error) {
	var who diagnosticreport.Incoming
	if err := (&group{pid: pid}).whose(&who); err != nil {
		return people.PatientKey{}, err
	}
	if who.Person == "" && who.Document.Type == residentCard && !isNumber(who.Document.Number) {
		return people.PatientKey{}, wrong(hl7.DataType, "PID", 3, "病人编号或身份证号的格式不对")
	}
	return people.PatientKey{Person: who.Person, Document: who.Document}, nil
}

func readDeath(pid, pv1 *hl7.Segment, f *people.HospitalFacts) error {
	stamp, indicator := code(pid, 29), code(pid, 30)
	discharged := slices.Contains(expired, code(pv1, 36))
	if discharged {
		stamp = cmp.Or(stamp, code(pv1, 45))
	}
	f.Dead, f.Alive = indicator == "Y" || stamp != "" || discharged, indicator == "N"
	switch at, precision, err := hl7.ParseTime(stamp, care.Zone); {
	case indicator != "" && indicator != "Y" && indicator != "N":
		return wrong(hl7.TableValueNotFound, "PID", 30, "死亡标志 PID-30 应为 Y 或 N")
	case f.Dead && f.Alive:
		return wrong(hl7.DataType, "PID", 30, "PID-30 为 N，却有死亡时间 PID-29 或死亡离院 PV1-36")
	case stamp != "" && err != nil:
		return wrong(hl7.DataType, "PID", 29, "时间的格式不对，应为 YYYYMMDDHHMMSS")
	case precision >= hl7.Day:
		f.Died = at.In(care.Zone).Format(time.DateOnly)
	}
	return nil
}

func readDemographics(pid *hl7.Segment, f *people.HospitalFacts) {
	patient := patientOf(pid)
	f.Sex, f.Birth = patient.Sex, patient.Birth
	for _, r := range slices.Concat(pid.Field(13), pid.Field(14)) {
		if phone, err := typed.Phone(cmp.Or(r.Text(1), r.Text(12), r.Text(6)+r.Text(7))); err == nil && phone.Mobile {
			f.Phone = cmp.Or(f.Phone, phone.Digits)
		}
	}
	address := pid.Field(11).Repeat(1)
	for _, component := range []int{2, 1, 9, 3, 4} { // from the house outwards; many put all of it in the street
		if part := lines(address.Text(component)); !strings.Contains(f.Address, part) {
			f.Address = part + f.Address
		}
	}
}

// notices reads the allergies and final diagnoses of an ADT message. Each allergy record and each visit has its own
// notice, so that a message changes only what it names.
func notices(m *hl7.Message, event string) ([]deed, error) {
	if slices.Contains(mergeEvents, event) {
		return nil, nil
	}
	pid, msh := m.First("PID"), m.First("MSH")
	patient, unidentified := patientKey(pid)
	at := firstTime(code(m.First("EVN"), 2), code(msh, 7))
	var all []consult.NumberedDocument
	add := func(number string, facts []documentreference.HospitalFact, record *documentreference.AllergyRecord) {
		doc := documentreference.HospitalDocument{Person: patient.Person, Type: consult.HospitalNotice, At: at, Changed: at}
		doc.Facts, doc.Allergy, doc.Withdrawn = facts, record, true
		all = append(all, consult.NumberedDocument{Number: number, Content: doc})
	}
	for _, n := range allergyNotices(m) {
		add(n.number, n.facts, n.record)
	}
	visit := "visit " + cmp.Or(code(m.First("PV1"), 19), code(m.First("PV1"), 44), localTime(at))
	final := func(dg1 *hl7.Segment) bool { return event == "A03" || code(dg1, 6) == "F" }
	if event == "A11" || event == "A13" {
		add(visit, nil, nil)
	} else if slices.ContainsFunc(m.All("DG1"), final) {
		add(visit, diagnosesOf(m, false), nil)
	}
	if len(all) == 0 {
		return nil, nil
	}
	in := &consult.IncomingDocument{
		Number:   all[0].Number,
		IDNumber: patient.Document.Number,
		Name:     nameOf(pid),
		Content:  all[0].Content,
		Further:  all[1:],
	}
	if unidentified != nil {
		return nil, noticeOfNobody(in)
	}
	return []deed{{name: consult.ReceiveDocument, input: in}}, nil
}
