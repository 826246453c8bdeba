package clinical

import (
	"regexp"
	"slices"
	"strings"
)

// SuspectedReaction is a passage of prose in which a symptom or a prohibition follows a medicine.
type SuspectedReaction struct {
	Allergens []string
	Passage   string
}

// The cues are broad, since they only have a passage shown to who prescribes its medicine. They are model-written.
var (
	reactionCues = strings.Fields(`疹 痒 肿 疙瘩 风团 起包 疱 水泡 起泡 发红 通红 红斑 红点 脱皮 烂 风癞 身痕 好痕 敏感
		喘不 就喘 不过气 不上气 不来气 憋 气紧 发紧 呼吸困难 发作 诱发 晕过 晕倒 晕厥 就晕 昏 冷汗 休克 抢救 急救 急诊 差点 出事 出过事
		过敏 反应 阳性 皮试没过 皮试不过 难受 不舒服 不适 不耐受 不能 不了 不得 不敢 不让 不许 不可 不要 唔得 别再 禁 忌 避免`)
	reactionDenied  = regexp.MustCompile(`无|没([^多几一过]|$)|未|否认|不$`)
	reactionTreated = regexp.MustCompile(`仍|还是|好转|缓解|消[退了肿失]|减轻|无效|止痒|抗过敏|阴性`)
)

// reactionClauses is how many clauses, from the medicine's own, are searched for a cue.
const reactionClauses = 3

// SuspectedReactions finds what OmittedAllergens is too strict for, such as 用不了头孢，上回输液喘不上气.
func (f *Formulary) SuspectedReactions(prose string) (out []SuspectedReaction) {
	for _, sentence := range splitAtAny(prose, "。；;！!\n") {
		clauses := splitAtAny(sentence, "，, ")
		for end, clause := range clauses {
			if !hasReactionCue(clause) {
				continue
			}
			start, medicines := f.nearestMedicines(clauses[:end+1])
			for _, w := range medicines {
				out = append(out, SuspectedReaction{w.codes, strings.Join(clauses[start:end+1], "，")})
			}
		}
	}
	return out
}

// nearestMedicines finds the last of the final reactionClauses that names any medicine.
func (f *Formulary) nearestMedicines(clauses []string) (at int, medicines []drugWord) {
	for at = len(clauses) - 1; at >= max(len(clauses)-reactionClauses, 0); at-- {
		words := f.scanAllergies(clauses[at], nil)
		for i, w := range words {
			if w.role == roleAllergen && !f.describesPrevious(words, rolesOf(words), i) {
				medicines = append(medicines, w)
			}
		}
		if medicines != nil {
			return at, medicines
		}
	}
	return 0, nil
}

func hasReactionCue(clause string) bool {
	return slices.ContainsFunc(reactionCues, func(cue string) bool {
		before, _, found := strings.Cut(clause, cue)
		return found && !reactionDenied.MatchString(before) && !reactionTreated.MatchString(clause)
	})
}

func splitAtAny(text, separators string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(separators, r) })
}
