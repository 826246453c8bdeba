package discharge

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical"
)

// Allergy is a possible allergy.
type Allergy struct {
	Name     string // as an allergy history states it
	Sentence string
}

var (
	allergyWord  = regexp.MustCompile(`过敏|皮试|变态反应|超敏反应|allerg|anaphyla`)
	positiveTest = regexp.MustCompile(`^类?\((?:\++|阳性)\)`) // directly after a drug
	// A reaction is an allergy word too, unless it has another cause or is only warned of.
	reactionWord = regexp.MustCompile(`[药皮红丘]疹|荨麻疹|风团|瘙痒|休克|(?:喉头?|血管性|神经性)水肿|` +
		`剥脱性皮炎|表皮坏死松解|stevens|史蒂文斯|红人综合征|药物热|不耐受|不能耐受|[该此]药物?` + caused)
	warnedOf  = regexp.MustCompile(`(?:[如若]|注意|警惕|观察|避免|[预谨]防)[^,]*$`)
	noAllergy = regexp.MustCompile(`抗过敏|抗休克|过敏性(?:鼻炎|哮喘|紫癜|结膜炎|咳嗽)|过敏原检[测查]|(?:感染|心源|失血|容量|毒症?)性?休克`)

	denial = regexp.MustCompile(`(?:否认|无|未见|未发现|未出现|未诉|没有)[^,;:]*?(?:过敏(?:史|反应)?|[药皮]疹|瘙痒)`)
	// generalDenial need not be read word by word, since it names no drug: 否认肝炎及药物过敏史.
	generalDenial = regexp.MustCompile(`^否认[^有对]*(?:药物|食物|药品)等?过敏|^(?:无|未见)[^有]*、(?:皮疹|瘙痒)$`)
	deniedAfter   = regexp.MustCompile(`[均都]?不过敏|(?:皮试|过敏试验)(?:结果)?[为呈:]?\(?(?:阴性|-\))|过敏史?:?(?:无|否认)$`)
	// exception matches what turns a denial into a statement or a doubt.
	exceptionBefore = regexp.MustCompile(`(?:[不有]|除.*外,?)$`)
	exceptionWithin = regexp.MustCompile(`其[他它余]`)

	// refersBack matches a reaction that an earlier sentence's drug may have caused.
	refersBack   = regexp.MustCompile(`药物?(?:过敏|疹)|(?:考虑|疑).*过敏|过敏(?:反应|性休克)|[该此]药物?` + caused)
	statedAgent  = regexp.MustCompile(`对[^,其该此]+过敏`)
	unknownAgent = regexp.MustCompile(`(?:对[^,对]+|[^,]{2,12})过敏史?(?:,|$)`)
	deniesAll    = regexp.MustCompile(`^(?:无|否认|未发现|未见|没有|暂无)`)
)

// allergies takes every drug of a sentence with an allergy word for a possible allergy, unless a denial that was read
// whole covers it. It also gives the places at which a drug is named only as an allergen.
func (t *text) allergies(s section, products []name) (out []Allergy, allergens []span) {
	var previous []name
	for i, sentence := range t.split(s.span, "。") {
		parts := t.partsOf(s, sentence)
		if listsAllergens := s.kind == allergyHistory && i == 0 && !deniesAll.MatchString(t.at(sentence)); listsAllergens {
			parts = []span{sentence}
		}
		for j, part := range parts {
			isHistory := s.kind == allergyHistory && (i == 0 && j == 0 || onlyListsAllergens(t.at(part)))
			drugs := t.allergenNames(part)
			denials := t.denials(part, drugs, isHistory)
			isDenied := func(n name) bool { return slices.ContainsFunc(denials, n.overlaps) }
			suspects := slices.DeleteFunc(slices.Clone(drugs), isDenied)
			cues := t.cues(part, drugs, denials)
			quoted := part
			switch {
			case isHistory && !deniesAll.MatchString(t.at(part)):
				out = append(out, Allergy{Name: strings.TrimRight(t.shown(part), ",，")})
			case isHistory && len(suspects) > 0:
			case len(cues) == 0:
				suspects = nil
			case len(suspects) > 0:
			case len(drugs) > 0: // 青霉素皮试阴性，用药后休克
				suspects = drugs
			case len(previous) > 0 && refersBack.MatchString(t.at(part)) && !statedAgent.MatchString(t.at(part)):
				suspects, quoted.start = previous, previous[0].start
			default:
				out = append(out, t.unknownAllergens(part, cues)...)
			}
			out = t.addSuspects(out, quoted, append(suspects, t.notTolerated(part, drugs, products)...))
			allergens = append(allergens, t.onlyAllergens(part, drugs, denials, s.kind, isHistory)...)
			previous = slices.DeleteFunc(drugs, isDenied)
		}
	}
	return out, allergens
}

func onlyListsAllergens(sentence string) bool {
	read := prose.Allergens(sentence)
	return len(read.Allergens) > 0 && !read.Unread
}

// partsOf gives the sentences of a section that lie between two full stops.
func (t *text) partsOf(s section, whole span) (out []span) {
	for _, sentence := range s.sentences {
		if whole.holds(sentence.span) {
			out = append(out, sentence.span)
		}
	}
	return out
}

// allergenNames finds drugs and classes. It leaves out a class that only describes a name: 头孢类抗生素.
func (t *text) allergenNames(s span) (out []name) {
	gaps := map[int]bool{}
	for at := s.start; at < s.end; at++ {
		gaps[at-s.start] = t.gaps[at]
	}
	for _, m := range clinical.Drugs().FindAllergens(t.at(s), gaps) {
		n := name{span: span{s.start + m.Start, s.start + m.End}, codes: m.Codes}
		if len(out) > 0 {
			last := out[len(out)-1]
			adjacent := strings.TrimPrefix(t.joined[last.end:n.start], "类") == ""
			if adjacent && slices.Equal(prose.Allergens(t.joined[last.start:n.end]).Allergens, last.codes) {
				continue
			}
		}
		out = append(out, n)
	}
	return out
}

// denials lists the parts of a sentence that deny an allergy, and hold nothing else.
func (t *text) denials(s span, drugs []name, isHistory bool) (out []span) {
	for _, d := range t.find(denial, s) {
		words := t.at(d)
		if exceptionBefore.MatchString(t.joined[s.start:d.start]) || exceptionWithin.MatchString(words) {
			continue
		}
		// After a colon, 无 at the end of a line is a whole answer, and denies nothing on the next one.
		afterColon := strings.HasSuffix(t.joined[:d.start], ":") || isHistory && d.start == s.start
		if afterColon && strings.HasPrefix(words, "无") && t.gaps[d.start+len("无")] && namesAny(d, drugs) {
			continue
		}
		if strings.HasPrefix(t.joined[d.end:], "性") { // 无青霉素过敏性休克 denies one reaction
			continue
		}
		read := prose.Allergens(reactionWord.ReplaceAllString(words, "过敏"))
		readWhole := read.Allergic != clinical.Yes && !read.Unread
		if readWhole || generalDenial.MatchString(words) && !namesAny(d, drugs) {
			out = append(out, d)
		}
	}
	for _, d := range t.find(deniedAfter, s) {
		for _, n := range slices.Backward(drugs) {
			between := t.joined[min(n.end, d.start):d.start]
			listed := strings.ContainsAny(t.at(d), "均都") && between == "、"
			if n.end <= d.start && (between == "" || between == "类" || listed) {
				d.start = n.start
			}
		}
		out = append(out, d)
	}
	return out
}

func namesAny(s span, drugs []name) bool {
	return slices.ContainsFunc(drugs, func(n name) bool { return s.overlaps(n.span) })
}

// cues lists the allergy words of a sentence that no denial covers.
func (t *text) cues(s span, drugs []name, denials []span) []span {
	warning := func(cue span) bool { return warnedOf.MatchString(t.joined[s.start:cue.start]) }
	cues := append(t.find(allergyWord, s), slices.DeleteFunc(t.find(reactionWord, s), warning)...)
	for _, n := range drugs {
		cues = append(cues, t.find(positiveTest, span{n.end, s.end})...)
	}
	void := append(t.find(noAllergy, s), denials...)
	return slices.DeleteFunc(cues, func(cue span) bool { return slices.ContainsFunc(void, cue.overlaps) })
}

// addSuspects also adds what the reader of notes finds, which knows reactions in a patient's own words.
func (t *text) addSuspects(out []Allergy, s span, suspects []name) []Allergy {
	var codes []string
	for _, n := range suspects {
		codes = append(codes, n.codes...)
	}
	words := t.at(s)
	for _, stated := range prose.MentionedAllergies(words, "") {
		codes = append(codes, strings.Fields(stated.Code)...)
	}
	if len(codes) == 0 {
		return out
	}
	severe := prose.Allergens(words).Severe
	for _, code := range codes {
		a := Allergy{Name: clinical.Drugs().Name(code), Sentence: t.shown(s)}
		if slices.Contains(severe, code) {
			a.Name += clinical.SevereReaction
		}
		if !slices.ContainsFunc(out, func(b Allergy) bool { return b.Sentence == "" && prose.Asserts(b.Name, code) || b == a }) {
			out = append(out, a)
		}
	}
	return out
}

// unknownAllergens gives the clauses that state an allergy to something that the dictionary lacks.
func (t *text) unknownAllergens(s span, cues []span) (out []Allergy) {
	for _, clause := range t.find(unknownAgent, s) {
		advice := warnedOf.MatchString(strings.TrimSuffix(t.joined[s.start:clause.end], ","))
		if !advice && slices.ContainsFunc(cues, clause.overlaps) {
			out = append(out, Allergy{Name: strings.TrimRight(t.shown(clause), ",，"), Sentence: t.shown(s)})
		}
	}
	return out
}

var (
	allergyFollows = regexp.MustCompile(`^(?:[类等均都"”]|药物)*(?:不?过敏|皮试|\(\+)`)
	// ownStatement matches an allergy word that begins a label or a disease's name, and so needs no drug before it.
	ownStatement = regexp.MustCompile(`^(?:过敏性|过敏体质|(?:过敏|皮试)[^,;]{0,4}:)`)
	allergicTo   = regexp.MustCompile(`对[^,;:用服]*$`)
	// nextAllergen matches what precedes a name in a list of allergens.
	nextAllergen = regexp.MustCompile(`^(?:类|药物?|过敏|\([^)]*\))*[、,及和]?对?$`)
)

// onlyAllergens lists the drugs that are denied, head an allergy history, or stand directly before 过敏. A line break
// matters only where both lines can be whole statements: the drug is then also a mention.
func (t *text) onlyAllergens(s span, drugs []name, denials []span, kind sectionKind, isHistory bool) (out []span) {
	listStart := s.end // of the list of allergens that follows
	listed := t.leadingList(s, drugs)
	for i, n := range slices.Backward(drugs) {
		before, after := t.joined[s.start:n.start], t.joined[n.end:s.end]
		inList := listStart < s.end && t.joined[n.end:listStart] == "、"
		endsLine := t.gaps[n.end] && !allergicTo.MatchString(before) && (kind == orders || ownStatement.MatchString(after))
		stated := inList || allergyFollows.MatchString(after) && !endsLine
		onFirstLine := !strings.Contains(t.original(span{s.start, n.start}), "\n")
		heads := isHistory && !strings.ContainsAny(before, "服用予带;") && (onFirstLine || i < listed)
		denied := slices.ContainsFunc(denials, func(d span) bool { return d.start < n.start && d.holds(n.span) })
		if denied || stated || heads {
			out, listStart = append(out, n.span), n.start
		}
	}
	return out
}

// leadingList counts the drugs of the list with which a sentence begins.
func (t *text) leadingList(s span, drugs []name) int {
	end := s.start
	for i, n := range drugs {
		between := t.joined[min(end, n.start):n.start]
		if !nextAllergen.MatchString(between) || i > 0 && !strings.ContainsAny(between, "、,及和") {
			return i
		}
		end = n.end
	}
	return len(drugs)
}
