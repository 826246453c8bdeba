package record

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

// AllergyStatus says whether somebody has allergies.
type AllergyStatus string

// The statuses.
const (
	AllergyNone    AllergyStatus = "none"
	AllergyUnknown AllergyStatus = "unknown"
	AllergyPresent AllergyStatus = "present"
)

// CodedAllergy is the structured form of one allergy history.
type CodedAllergy struct {
	Words     string        `json:"words"`
	Status    AllergyStatus `json:"status"`
	Allergens []string      `json:"allergens,omitempty"` // substance and class codes of package clinical
	Partial   bool          `json:"partial,omitzero"`    // the words say more than the codes
}

var allergyStatuses = map[clinical.Tristate]AllergyStatus{
	clinical.No: AllergyNone, clinical.Unknown: AllergyUnknown, clinical.Yes: AllergyPresent,
}

func codeAllergy(words string) CodedAllergy {
	h := prose.Allergens(words)
	return CodedAllergy{Words: words, Status: allergyStatuses[h.Allergic], Allergens: h.Allergens, Partial: h.Unread}
}

// AllergyAnswer is the optional structured input of record.write and record.correct.
type AllergyAnswer struct {
	Status    AllergyStatus `json:"allergyStatus,omitempty"`
	Allergens []string      `json:"allergens,omitempty"`
}

// answerSevere is AllergyPresent with a severe reaction.
const answerSevere AllergyStatus = "severe"

const severeWords = clinical.SevereReaction

// ticked is for Note.Ticked.
func (in AllergyAnswer) ticked() (out []summary.TickedAllergen) {
	for _, code := range in.Allergens {
		t := summary.TickedAllergen{Code: code, Name: clinical.Drugs().Name(code), Severe: in.Status == answerSevere}
		if t.Severe {
			t.Reaction = strings.Trim(severeWords, "（）")
		}
		out = append(out, t)
	}
	return out
}

// apply words the answer in the note's allergy history, which signatures, papers and hospitals read.
func (in AllergyAnswer) apply(w *Words) error {
	text := strings.TrimSpace(w.Allergies)
	typed, severe, ticked := codeAllergy(text), in.Status == answerSevere, in.ticked()
	if severe {
		in.Status = AllergyPresent
	}
	placeholder := text == "" || text == "无" || text == "不详" // may be carried over from the last note
	switch in.Status {
	case AllergyNone, AllergyUnknown:
		answer := map[AllergyStatus]string{AllergyNone: "无", AllergyUnknown: "不详"}[in.Status]
		if placeholder {
			w.Allergies = answer
		} else if typed.Status != in.Status {
			w.Allergies = answer + "；" + text
		}
		if len(in.Allergens) > 0 || codeAllergy(w.Allergies).Status != in.Status {
			return protocol.Refuse("allergy-contradiction", "选了“无”或“不详”，却又填了过敏原，请改正其中一处").OnField("allergies")
		}
		return nil
	case "", AllergyPresent:
	default:
		return protocol.Refuse("allergy-status", "请选择有无过敏史").OnField("allergyStatus")
	}
	var parts []string
	written := typed.Allergens
	if severe {
		written = prose.Allergens(text).Severe
	}
	for _, t := range ticked {
		if t.Name == t.Code {
			return protocol.Refuse("allergen-unknown", "没有这种过敏原，请写在过敏史里").OnField("allergens")
		}
		if !slices.Contains(written, t.Code) && !slices.Contains(parts, t.Wording()) {
			parts = append(parts, t.Wording())
		}
	}
	if in.Status == AllergyPresent && len(parts) == 0 && typed.Status != AllergyPresent {
		if text == "" || typed.Status == AllergyNone {
			return protocol.Refuse("allergen-missing", "请勾选或写明过敏原；记不清写“具体不详”").OnField("allergies")
		}
		parts = []string{"有过敏史"}
	}
	if len(parts) == 0 || !placeholder {
		parts = append(parts, text)
	}
	w.Allergies = strings.Join(parts, "；")
	if severe && len(in.Allergens) == 0 && !strings.HasSuffix(w.Allergies, severeWords) {
		w.Allergies += severeWords
	}
	return nil
}
