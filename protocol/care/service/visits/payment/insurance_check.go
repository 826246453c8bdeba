package payment

import (
	"cmp"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/disclosure"
)

// checkClaim is a billing.ClaimCheck.
func checkClaim(r protocol.Reader, draft billing.ClaimDraft) (out billing.ClaimFindings, err error) {
	settings, err := care.ReadOrNone(r, SettingsKind, SettingsRef.ID)
	if err != nil {
		return out, err
	}
	if out.Offered = settings.National; !out.Offered {
		return out, nil
	}
	for _, line := range draft.Lines {
		code, err := ItemCode(r, billing.ChargeItem{Type: line.Type, Code: line.Code})
		if err != nil {
			return out, err
		}
		if code == "" {
			out.SelfPaid = append(out.SelfPaid, line)
		}
	}
	if draft.Person == "" {
		return out, nil
	}
	if draft.Order != "" {
		if out.Restricted, err = restrictedLines(r, draft.Lines); err != nil {
			return out, err
		}
		if out.Covers, err = knownCovers(r, draft.Person); err != nil {
			return out, err
		}
		out.Matching = matchingCover(out.Covers, draft.Code)
		for _, cover := range out.Covers {
			if unfounded(cover, draft.Written, draft.Code) {
				out.Unfounded = append(out.Unfounded, cover)
			}
		}
	}
	person, err := care.ReadOrNone(r, care.ResidentKind, draft.Person)
	if err != nil {
		return out, err
	}
	codes := sentCodes(draft.Code, out.Covers...)
	out.Protected = slices.ContainsFunc(codes, disclosure.ProtectedCode)
	head := ClaimHeader{IDNumber: person.Document.Number, Diagnoses: len(codes)}
	if head.Institution, err = NationalCode(r, CodeInstitution, string(draft.Place)); err != nil {
		return out, err
	}
	if head.Doctor, err = NationalCode(r, CodeStaff, string(draft.Doctor)); err != nil {
		return out, err
	}
	unmapped, err := unmappedDiagnoses(r, codes)
	if err != nil {
		return out, err
	}
	head.UnmappedDiagnosis = len(unmapped) > 0
	out.Problems = append(head.Problems(), nameableCodes(unmapped)...) // after the problem that they explain
	return out, nil
}

// claimIncomplete reports that the connector would refuse an order's claim without asking the insurer. It is false
// while the visit's note is not at this site.
func claimIncomplete(r protocol.Reader, v *billing.Invoice) (bool, error) {
	note, err := care.ReadOrNone(r, chart.VisitNoteKind, v.Visit)
	if err != nil || note.By == "" {
		return false, err
	}
	station, _, err := care.OrganisationAt(r, note.Site)
	if err != nil {
		return false, err
	}
	draft := billing.ClaimDraft{Person: v.Person, Place: cmp.Or(v.Payee, station), Doctor: note.By, Code: note.Code}
	for _, item := range v.Items {
		draft.Lines = append(draft.Lines, billing.BillLine{Type: item.Type, Code: item.Code})
	}
	found, err := checkClaim(r, draft)
	return len(found.Problems) > 0 || len(found.SelfPaid) == len(v.Items), err
}

// ClaimHeader is what the platform needs beside the lines.
type ClaimHeader struct {
	IDNumber            string
	Institution, Doctor string // national codes
	Diagnoses           int
	UnmappedDiagnosis   bool
}

const unmappedDiagnosisWords = "诊断编码没有医保对码，请更正病历、从诊断目录中选择，或请财务在“医保对码”里补上"

// Problems says what is missing, alike at the station and in the connector.
func (h ClaimHeader) Problems() (out []string) {
	if len(h.IDNumber) != 18 {
		out = append(out, "居民没有登记身份证号")
	}
	if h.Institution == "" {
		out = append(out, "本机构还没有医保编码，请财务在“医保对码”里补上")
	}
	if h.Doctor == "" {
		out = append(out, "接诊医生还没有医保编码，请财务在“医保对码”里补上")
	}
	if h.Diagnoses == 0 {
		out = append(out, "病历没有 ICD-10 诊断编码，请更正病历")
	}
	if h.UnmappedDiagnosis {
		out = append(out, unmappedDiagnosisWords)
	}
	return out
}
