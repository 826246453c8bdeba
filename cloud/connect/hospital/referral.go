package hospital

import (
	"cmp"
	"slices"
	"strconv"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/seal"
)

func referralEnded(p *referral.Progress) bool {
	return p.State == referral.Withdrawn || p.State == referral.Declined
}

// referral is REF^I12 for a signed letter, and I14 when one that went out is withdrawn or declined.
func (h *Hospital) referral(r protocol.Reader, it connect.Item) (connect.Letter, error) {
	signed, signedErr := firstRevision(r, it, func(*referral.Progress) bool { return true })
	ended, endedErr := firstRevision(r, it, referralEnded)
	sent, sentErr := deliveriesTo(r, care.Hospital, it.Ref)
	now, _, err := care.Read(r, referral.ProgressKind, it.Ref.ID)
	event := "I12"
	switch err = cmp.Or(signedErr, endedErr, sentErr, err); {
	case h.Organisation == "":
		return nil, noOrganisation()
	case err != nil, now.Organisation != h.Organisation:
		return nil, err
	case ended != nil && slices.ContainsFunc(sent, mayHaveArrived):
		event = "I14"
	case signed == nil || referralEnded(&now):
		return nil, nil
	}
	letter, _, err := care.Read(r, referral.LetterKind, it.Ref.ID)
	if err != nil {
		return nil, err
	}
	patient, err := readPID(r, letter.Person)
	if err != nil {
		return nil, err
	}
	m := h.ref(it, event, &letter, patient)
	return &notification{h: h, messages: []*hl7.Message{m}, cancels: event == "I14"}, nil
}

func (h *Hospital) ref(it connect.Item, event string, v *referral.Letter, patient hl7.Segment) *hl7.Message {
	priority := "R"
	if v.Urgent {
		priority = "S"
	}
	m := h.header("REF", event, "REF_I12", it.Rev)
	m.Add(
		segmentOf("RF1", map[int]hl7.Field{
			2: hl7.Text(priority),
			6: hl7.Parts(shortNumber(seal.Sum([]byte(it.Ref.ID)).String()), authority),
			7: hl7.Text(localTime(v.At)),
		}),
		segmentOf("PRD", map[int]hl7.Field{1: hl7.Text("RP"), 2: hl7.Text(v.Sender), 7: hl7.Text(string(v.By))}),
		segmentOf("PRD", map[int]hl7.Field{1: hl7.Text("RT"), 2: hl7.Text(v.Recipient), 4: hl7.Text(string(v.Department))}),
		patient,
	)
	if event == "I14" {
		return m
	}
	const maxName = 80 // well within DG1-3 and AL1-3; an NTE has all of it
	m.Add(hl7.NewSegment("DG1", hl7.Text("1"), nil, hl7.Parts("", hl7.Clip(v.Diagnosis, maxName)), nil, nil, hl7.Text("W")))
	for i, a := range v.Allergens() { // AL1-5 holds only 15 characters, so reactions are in the NTE
		allergen, severity := hl7.Parts("", hl7.Clip(a.Name, maxName)), map[bool]string{true: "SV", false: "U"}[a.Severe]
		m.Add(hl7.NewSegment("AL1", hl7.Text(strconv.Itoa(i+1)), nil, allergen, hl7.Text(severity)))
	}
	past, allergies, medicines := v.History()
	for i, note := range []string{
		"初步印象：" + v.Diagnosis, "病情描述：" + v.Illness, "已做的治疗：" + v.Treatment, "转诊原因和目的：" + v.Reason,
		"既往史：" + past, "过敏史：" + allergies, "当前用药：" + medicines, // REF_I12 has no pharmacy segment
	} {
		m.Add(hl7.NewSegment("NTE", hl7.Text(strconv.Itoa(i+1)), nil, hl7.Text(note)))
	}
	return m
}
