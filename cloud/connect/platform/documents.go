package platform

import (
	"slices"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/disclosure"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/records/followup"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/care/service/visits/referral"
	"xiangyi/protocol/codec/cda"
)

var chart = consult.Chart{Report: report.Excerpt, Reading: vitalsigns.Excerpt}

var documentClasses = []parts.DocumentClass{
	record.Documents, prescription.Documents, report.Documents, chart.Documents(), referral.Documents, followup.Documents,
}

// Documents implements connect.DocumentSender.
func (p *Platform) Documents() []parts.DocumentClass {
	checkups := report.Documents
	checkups.Name = disclosure.ClassName(&checkups, cda.Checkup)
	all := append(slices.Clone(documentClasses), checkups)
	return slices.DeleteFunc(all, func(c parts.DocumentClass) bool { return !p.Mapping.sends(c.Name) })
}

// file is an encoded document.
type file struct {
	*cda.Document
	content []byte
}

// documents gives a record's documents as they are now, if the platform holds something else.
func (p *Platform) documents(r protocol.Reader, it connect.Item) (out []*message, err error) {
	class := connect.ClassOf(p, it.Ref.Kind)
	if class == nil {
		return nil, nil
	}
	v, err := connect.DueVersion(r, p.Name(), class, it, p.Organisation, record.DocumentID)
	if err != nil || v == nil {
		return nil, err
	}
	if takes, err := p.takes(v); !takes {
		return nil, err
	}
	docs, err := p.split(r, v)
	if err != nil {
		return nil, err
	}
	sentAs, err := p.sentAs(r, v)
	if err != nil {
		return nil, err
	}
	for i := range docs {
		m, err := p.encode(&docs[i])
		if err != nil {
			return nil, err
		}
		m.digest, m.withdraws, m.sentAs = v.Digest, v.Withdrawn, sentAs
		out = append(out, m)
	}
	return out, nil
}

// sentAs notes the ID number that a document states. A hospital's receipt has none: it would lead to delivery.Refile, whose
// retraction only the HL7 link can send.
func (p *Platform) sentAs(r protocol.Reader, v *delivery.Comparison) (care.SentIdentity, error) {
	if p.As != "" || v.Withdrawn {
		return care.SentIdentity{}, nil
	}
	return care.IdentityToSend(r, v.Head.Subject, care.Document{Type: care.DocumentCard, Number: v.Patient.Number})
}

// takes tells check-ups from other reports, and gives a hospital only the referrals that are addressed to it.
func (p *Platform) takes(v *delivery.Comparison) (bool, error) {
	switch kind := v.Head.Ref.Kind; {
	case kind == diagnosticreport.KindReport:
		return p.Mapping.sends(disclosure.ClassName(&report.Documents, v.Type)), nil
	case kind == referral.KindProgress && p.As != "" && p.Organisation != "":
		to, err := v.Head.Value.Text("organisation")
		return care.ID(to) == p.Organisation, err
	}
	return true, nil
}

// split gives a follow-up visit one document for each condition.
func (p *Platform) split(r protocol.Reader, v *delivery.Comparison) ([]cda.Document, error) {
	if v.Head.Ref.Kind != followup.KindVisit {
		return []cda.Document{v.Document}, nil
	}
	docs, err := followup.SharedAt(r, v.Head, p.Organisation)
	for i := range docs {
		d := &docs[i]
		suffix := map[cda.Type]string{cda.DiabetesVisit: "-dm"}[d.Type]
		d.ID, d.Set, d.Version = v.ID+suffix, v.Set+suffix, v.Version
		if v.Replaces != "" {
			d.Replaces = v.Replaces + suffix
		}
		if v.Withdrawn {
			d.Withdrawn, d.Sections = true, v.Sections
		}
	}
	return docs, err
}

func (p *Platform) encode(d *cda.Document) (*message, error) {
	if d.Custodian.Code == "" {
		return nil, errNoCode
	}
	p.Mapping.recode(d)
	inner := *d
	if p.Mapping.NoLineage {
		inner.Replaces = ""
	}
	content, err := inner.Encode()
	return &message{id: d.ID, subject: file{d, content}}, err
}
