package referral

import (
	"cmp"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
)

// Documents are the referrals as platforms hold them.
var Documents = disclosure.Class("referral", KindProgress, SharedAt)

// SharedAt gives a referral as WS/T 483.20, as it stood at a revision of its Progress.
func SharedAt(r protocol.Reader, at *protocol.Head, hospital care.ID) ([]cda.Document, error) {
	var p Progress
	if err := at.Decode(&p); err != nil {
		return nil, err
	}
	v, _, err := care.Read(r, LetterKind, p.ID)
	if err != nil {
		return nil, err
	}
	station, _, err := care.OrganisationAt(r, v.Site)
	if err != nil {
		return nil, err
	}
	d, err := parts.SharedDocument(r, p.Person, v.By, station, hospital)
	if err != nil {
		return nil, err
	}
	d.Type, d.VisitID, d.Visit, d.Written = cda.Referral, string(p.ID), v.At.In(care.Zone), p.At
	d.Reviewer = d.Author // only a signed letter has a Progress
	d.AddSection("29548-5", "Diagnosis", cda.Text("DE05.01.025.00", "诊断名称", v.Diagnosis))
	d.AddSection("10164-2", "HISTORY OF PRESENT ILLNESS", cda.Text("DE02.10.071.00", "现病史", v.Illness))
	if past, allergies, medicines := v.History(); v.Stated { // an upgrade does not send earlier letters again
		d.AddSection("11348-0", "HISTORY OF PAST ILLNESS", cda.Text("DE02.10.099.00", "既往史", past))
		d.AddSection("48765-2", "Allergies, adverse reactions, alerts", cda.Text("DE02.10.022.00", "过敏史", allergies))
		d.AddSection("10160-0", "HISTORY OF MEDICATION USE", cda.Remark("当前用药", medicines))
	}
	if v.Tests != "" {
		d.AddSection("30954-2", "STUDIES SUMMARY", cda.Text("DE04.30.009.00", "辅助检查结果", v.Tests))
	}
	d.AddSection("8648-8", "Hospital Course", cda.Text("DE06.00.296.00", "诊疗过程描述", v.Treatment))
	d.AddSection("42349-1", "Reason for referral", cda.Text("DE06.00.177.00", "转诊原因", v.Reason),
		cda.Text("DE08.10.013.00", "转出机构", v.Sender), cda.Text("DE08.10.013.00", "转入机构及科室", v.Recipient),
		cda.Remark("紧急程度", urgencies[v.Urgent]))
	switch p.State {
	case Withdrawn, Declined:
		d.Withdraw(stateMarks[p.State].Text)
	case Returned:
		s, _, err := care.Read(r, SummaryKind, p.ID)
		if err != nil {
			return nil, err
		}
		if s.Allergies != "" {
			s.Treatment += "；" + labelNewAllergies + "：" + s.Allergies
		}
		d.AddSection("", "回转记录", cda.Text("DE05.01.025.00", "诊断名称", s.Diagnosis),
			cda.Text("DE04.30.009.00", "辅助检查结果", s.Results), cda.Text("DE06.00.296.00", "诊疗过程描述", s.Treatment),
			cda.Remark("下一步治疗及康复建议", s.Plan), cda.Remark("回转医生", s.Sender))
	}
	return []cda.Document{d}, nil
}

// History gives the letter's past history, allergies and medicines as it was signed, with a blank text as unknown.
func (v Letter) History() (past, allergies, medicines string) {
	return cmp.Or(v.Past, unknownText), cmp.Or(v.Allergies, unknownText), cmp.Or(v.Medicines, unknownText)
}

// Allergens lists the allergies that the letter asserts.
func (v Letter) Allergens() []summary.Statement {
	return prose.StatedAllergies(withoutRemarks(v.Allergies))
}
