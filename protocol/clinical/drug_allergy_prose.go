package clinical

import (
	"regexp"
	"slices"
	"strings"
)

// allergyStated matches the roles of 青霉素、头孢都过敏. It captures the list, and a denial or doubt that ends the clause.
var allergyStated = regexp.MustCompile(`(A[AODKCL]*)G([NUZ](?:,|$))?`)

// allergyRewrites bring prose into that one form, in this order.
var allergyRewrites = []struct {
	from *regexp.Regexp
	to   string
}{
	// Words that state an allergy only in an allergy history, and 过敏 as the illness being treated.
	{regexp.MustCompile(`敏感|药敏|不良反应|过敏(性[^休反]|症状|好[转了些点]|好多了|就好|缓解|药([^物]|$)|吗)`), "#"},
	// After these a clause asserts nothing.
	{regexp.MustCompile(`会不会|不是|如果|若|怕|担心`), "是否"},
	// 不能吃布洛芬，一吃就脸肿: the first clause denies nothing, and the second continues it.
	{regexp.MustCompile(`不[能敢][吃服用打输]|[吃服用打输]不[了得]`), ""},
	{regexp.MustCompile(`[，, ]?(一[吃服用打输]|(上次|每次)?[吃服用打输][了完后])(就|会|[以之]?后)`), "就"},
	{regexp.MustCompile(`后[，, ]([全浑]身|身上|出现|起|脸|面部|嘴|口唇)`), "后${1}"},
	// A positive skin test, anaphylaxis, a swollen face or a rash that appeared. Other symptoms may be the illness's.
	{regexp.MustCompile(`(出现)?(脸|颜?面部|嘴[唇巴]?|口唇|眼[皮睑睛])[就都会]?[水红发]?肿(胀|起来)?[了过]?([，,。；;、\s]|$)`), "过敏，"},
	{regexp.MustCompile(`(皮试|过敏试验)(结果)?[为呈是(（:：]?([强弱]?阳性|[+＋])`), "过敏"},
	{regexp.MustCompile(`休克|喉头?水肿|药疹|(引起|导致|出现|[起出长致])[了过]?(全身)?([皮红]?疹|荨麻疹|风团)`), "过敏"},
	// Adverbs between the medicine and 过敏.
	{regexp.MustCompile(`(有一?[点些]儿?|可能|好像|比较|一直|[以之]后|[全浑]身|身上|[会就也很即有了])+过敏`), "过敏"},
	// The medicine as an exception, or after a heading.
	{regexp.MustCompile(`除了?([^，,。；;]+?)[以之]?外[，,]?[^，,。；;]*过敏`), "，${1}过敏"},
	{regexp.MustCompile(`过敏(?:史|原|药物)?[:：]([^，,。；;\n]+)`), "${0}，${1}过敏"},
}

// OmittedAllergens names the medicines to which prose, such as a present illness or a message, states an allergy
// that an allergy history neither records nor denies by name. Prose also names medicines that are merely taken, so
// only those directly before 过敏 or an allergic reaction count.
func (f *Formulary) OmittedAllergens(prose, history string) (names []string) {
	for _, w := range f.statedAllergens(prose) {
		if f.HistoryNames(history, w.codes) {
			continue
		}
		for _, code := range w.codes {
			names = append(names, f.Name(code))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// WithOmittedAllergens adds OmittedAllergens to a history, in place of one that only says "none" or "unknown". It keeps
// a severe reaction that the same sentence states.
func (f *Formulary) WithOmittedAllergens(prose, history string) string {
	if f.OmittedAllergens(prose, history) == nil {
		return history
	}
	var parts, severe []string
	read := f.ReadAllergies(history, nil)
	if notUnderstood := read.Unread && history != ""; read.Allergic == Yes || notUnderstood {
		parts = []string{history}
	}
	for sentence := range strings.SplitSeq(prose, "。") {
		for _, code := range f.ReadAllergies(sentence, nil).Severe {
			severe = append(severe, f.Name(code))
		}
	}
	for _, name := range f.OmittedAllergens(prose, strings.Join(parts, "")) {
		if slices.Contains(severe, name) {
			name += SevereReaction
		}
		parts = append(parts, name)
	}
	return strings.Join(parts, "；")
}

func (f *Formulary) statedAllergens(prose string) (out []drugWord) {
	for _, rewrite := range allergyRewrites {
		prose = rewrite.from.ReplaceAllString(prose, rewrite.to)
	}
	if !strings.Contains(prose, "过敏") {
		return nil
	}
	words := f.scanAllergies(prose, nil)
	roles := rolesOf(words)
	for _, m := range allergyStated.FindAllStringSubmatchIndex(roles, -1) {
		before := roles[strings.LastIndexByte(roles[:m[0]], roleBreak)+1 : m[0]]
		if deniedAfter := m[5] > m[4]; deniedAfter || strings.ContainsAny(before, "NU") {
			continue
		}
		for i := m[2]; i < m[3]; i++ {
			if roles[i] == roleAllergen && !f.describesPrevious(words, roles, i) {
				out = append(out, words[i])
			}
		}
	}
	return out
}

// HistoryNames reports whether an allergy history records or denies a medicine or its class.
func (f *Formulary) HistoryNames(history string, codes []string) bool {
	return slices.ContainsFunc(f.scanAllergies(history, nil), func(named drugWord) bool {
		return f.covers(named.codes, codes) || f.covers(codes, named.codes)
	})
}

// covers reports whether an allergy to the allergens includes one of the codes.
func (f *Formulary) covers(allergens, codes []string) bool {
	return slices.ContainsFunc(codes, func(code string) bool {
		return slices.Contains(allergens, code) || f.MatchAllergy(allergens, []Substance{f.Substance(code)}) == AllergyDirect
	})
}

var takenOrWanted = regexp.MustCompile(`[吃服用]|(在|[今昨]天|能不能)[打输]|家里还?有`)

// CompleteAllergyAnswer turns a bare answer to a question about allergies, such as 有，青霉素, into a statement that
// OmittedAllergens reads. Any other answer is returned as it is.
func CompleteAllergyAnswer(question, answer string) string {
	mayNameWhatIsTaken := takenOrWanted.MatchString(answer)
	if mayNameWhatIsTaken || !asksAboutAllergy(question) {
		return answer
	}
	return strings.TrimRight(answer, "。. ") + "过敏"
}

func asksAboutAllergy(question string) bool {
	return strings.Contains(strings.ReplaceAll(question, "过敏性", ""), "过敏")
}

var spokenDenials = strings.NewReplacer("没事", "不过敏", "没问题", "不过敏")

// AllergiesInAnswer reads an answer to a question about allergies as an allergy history. For each drug that it names
// and does not deny, it gives a statement that OmittedAllergens reads.
func (f *Formulary) AllergiesInAnswer(question, answer string) (statements []string) {
	if !asksAboutAllergy(question) {
		return nil
	}
	read := f.ReadAllergies(spokenDenials.Replace(answer), nil)
	for _, code := range read.Allergens {
		statements = append(statements, f.Name(code)+"过敏")
	}
	return statements
}

// AllergyDenial is a clause that denies these allergens when it is appended to any allergy history.
func AllergyDenial(names string) string { return "；否认" + names + "过敏" }
