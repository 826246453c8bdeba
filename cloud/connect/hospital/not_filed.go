package hospital

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/codec/hl7"
)

// notFiled says what an accepted message held that the county has not kept: AA, with these words in MSA-3. It is no
// fault, since a hospital sends all its patients' messages in the shape that it has, and AE can block its queue.
type notFiled string

func (n notFiled) Error() string { return "message accepted in part" }

const notRegistered notFiled = "未归档：病人编号或证件号不是县里的居民，过敏和诊断没有保存"

// errAllergyOfNobody is AE, since the sender must not take an allergy for delivered. Unlike other faults it opens no
// task: most of a hospital's patients are not the county's.
var errAllergyOfNobody error = wrong(hl7.UnknownKey, "PID", 3, "县里没有登记这位居民，或病人编号与证件号不符，过敏没有保存")

// noticeOfNobody is the answer to a notice whose identifiers name no one resident.
func noticeOfNobody(in *consult.IncomingDocument) error {
	statesAllergy := func(n consult.NumberedDocument) bool { return n.Content.StatesAllergy() }
	if in.Content.StatesAllergy() || slices.ContainsFunc(in.Further, statesAllergy) {
		return errAllergyOfNobody
	}
	return notRegistered
}

func isOfNobody(err error) bool {
	return errors.Is(err, notRegistered) || errors.Is(err, errAllergyOfNobody)
}

// gravest is the first error that is more than a remark, or else the first remark.
func gravest(errs ...error) error {
	for _, err := range errs {
		if err != nil && !errors.As(err, new(notFiled)) {
			return err
		}
	}
	return cmp.Or(errs...)
}

func (n notFiled) addTo(answers []*hl7.Message) []*hl7.Message {
	for _, a := range answers {
		if n != "" {
			a.First("MSA").Set(3, hl7.Text(hl7.Clip(string(n), maxAckText)))
		}
	}
	return answers
}

func remarks(answer *hl7.Message) bool { return answer.First("MSA").Text(3) != "" }

func isNotice(d deed) bool {
	in, ok := d.input.(*consult.IncomingDocument)
	return ok && in.Content.Type == consult.HospitalNotice
}

// clinicalSegments are those of allergies, results and medicine orders.
var clinicalSegments = []string{"AL1", "IAM", "OBX", "RXE", "RXO", "RXA"}

// segmentsRead lists the clinical segments whose content a deed has.
func (d deed) segmentsRead() []string {
	switch in := d.input.(type) {
	case *diagnosticreport.Incoming:
		return []string{"OBX"}
	case *consult.IncomingDocument:
		switch {
		case isNotice(d):
			return []string{"AL1", "IAM"}
		case in.Content.Withdrawn, in.Content.Type == consult.DischargeSummary:
			return clinicalSegments
		}
		return []string{"AL1", "IAM", "OBX"}
	}
	return nil
}

// unreadSegments names the clinical segments of a message that none of its deeds has read.
func unreadSegments(m *hl7.Message, deeds []deed) error {
	unread := slices.DeleteFunc(slices.Clone(clinicalSegments), func(name string) bool {
		reads := func(d deed) bool { return slices.Contains(d.segmentsRead(), name) }
		return m.First(name) == nil || slices.ContainsFunc(deeds, reads)
	})
	if len(unread) == 0 {
		return nil
	}
	return notFiled("未归档：县里不读这类消息里的 " + strings.Join(unread, "、") + " 段")
}
