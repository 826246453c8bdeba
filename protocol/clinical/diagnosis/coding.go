package diagnosis

import (
	"cmp"
	_ "embed"
	"regexp"
	"slices"
	"strings"
	"sync"

	"xiangyi/protocol/codec/normal"
)

//go:embed wording.txt
var wordingText string

var wording = sync.OnceValue(func() (w struct {
	qualifiers []*regexp.Regexp
	illness    map[string]string   // by category: the first of its group
	unstaged   map[string]string   // by the code of a stage
	readings   map[string][]string // by character
	standard   map[string]string   // by literal spoken name
	paired     []string            // parts of the body
	symptoms   []string            // that ICD-10 lists outside chapter R
}) {
	w.illness, w.readings, w.standard = map[string]string{}, map[string][]string{}, map[string]string{}
	w.unstaged = map[string]string{}
	for line := range strings.Lines(wordingText) {
		switch kind, text, _ := strings.Cut(strings.TrimSpace(line), " "); kind {
		case "prefix":
			w.qualifiers = append(w.qualifiers, regexp.MustCompile("^(?:"+text+")"))
		case "suffix":
			w.qualifiers = append(w.qualifiers, regexp.MustCompile(",?(?:"+text+")$"))
		case "paired":
			w.paired = append(w.paired, strings.Fields(text)...)
		case "symptom":
			w.symptoms = append(w.symptoms, strings.Fields(text)...)
		case "reading":
			f := strings.Fields(text)
			w.readings[f[0]] = f[1:]
		case "spoken":
			for _, name := range strings.Fields(text) {
				w.standard[literal(name)] = Canonical(name)
			}
		case "stages":
			codes := strings.Fields(text)
			for _, stage := range codes[1:] {
				w.unstaged[stage] = codes[0]
			}
		case "same":
			for _, category := range strings.Fields(text) {
				w.illness[category] = text[:3]
			}
		}
	}
	return w
})

var (
	listSeparator = regexp.MustCompile(`\s*[,，、+]\s*|\s+`)
	pinyinOnly    = regexp.MustCompile(`^[a-z2][a-z]{2,62}$`)                            // two letters spell too many names
	unexplained   = regexp.MustCompile(`^(.+?),?(?:(?:原因)?待[查诊]|查因|原因不明)(?::.*|.*\?)?$`) // doubted causes may follow
	spellings     = strings.NewReplacer(" ", "", "(", "", ")", "", "疼痛", "痛", "疼", "痛", "ⅰ", "i", "ⅱ", "ii", "ⅲ", "iii",
		"ⅳ", "iv", "ⅴ", "v")
)

// literal is a name as coding compares it. Unlike fold it keeps marks such as ? and -, which change the meaning.
func literal(name string) string { return spellings.Replace(strings.ToLower(normal.Text(name))) }

// Code reads a note's diagnoses, which semicolons separate. One that is not exactly a known name, or a list of them,
// is returned without a code: so are doubted diseases, negations and family history. A symptom with 待查 has the
// symptom's code. Pinyin and spoken names are replaced by the standard name.
func (x *Index) Code(text string) (out []Entry) {
	headed := false // by words such as 待查： or 家族史：, which may cover what follows
	for _, name := range Statements(text) {
		if name == "" {
			continue
		}
		found, heading := []Entry{x.codeOne(name)}, strings.ContainsAny(name, ":：")
		headed = headed || heading && x.symptomCode(literal(name)) == ""
		if found[0].Code == "" {
			found = nil
			for _, part := range listSeparator.Split(name, -1) {
				found = append(found, x.codeOne(part))
			}
		}
		if headed || slices.ContainsFunc(found, func(e Entry) bool { return e.Code == "" }) {
			found = []Entry{{Name: name}}
		}
		out, headed = append(out, found...), headed || heading
	}
	return out
}

func (x *Index) codeOne(name string) Entry {
	key := literal(strings.TrimRight(name, "。."))
	name = cmp.Or(wording().standard[key], wording().standard[strings.TrimSuffix(key, "了")], name)
	if code := cmp.Or(x.codes[x.listedName(key)], x.symptomCode(key)); code != "" {
		return Entry{code, name}
	}
	if pinyinOnly.MatchString(name) {
		if e := Starter().spelled(name); e.Code != "" {
			return Entry{x.codes[literal(e.Name)], e.Name}
		}
	}
	return Entry{Name: name}
}

// listedName drops qualifiers from a literal name until the list has it. It is empty if the list never does.
func (x *Index) listedName(key string) string {
	for before := ""; key != before; {
		before = key
		for _, qualifier := range wording().qualifiers {
			if x.codes[key] != "" {
				return key
			}
			key = qualifier.ReplaceAllString(key, "")
		}
	}
	return ""
}

// symptomCode codes a literal name such as 发热待查. The symptom is certain and only its cause is open, whereas 待查
// after a disease doubts the disease.
func (x *Index) symptomCode(key string) string {
	match := unexplained.FindStringSubmatch(key)
	if match == nil {
		return ""
	}
	name := x.listedName(match[1])
	if code := x.codes[name]; strings.HasPrefix(code, "R") || slices.Contains(wording().symptoms, name) {
		return code
	}
	return ""
}

// spelled is the only entry that has a name of which q is the whole pinyin or initials.
func (x *Index) spelled(q string) (only Entry) {
	for _, k := range x.keys {
		if x.match(k.chars, q) != len(k.chars) {
			continue
		}
		if only.Code != "" && only != x.Entries[k.entry] {
			return Entry{}
		}
		only = x.Entries[k.entry]
	}
	return only
}

// codesByName gives each name of the list its first code. A starter name that the list lacks gets the list's code for
// the same diagnosis, or else its own.
func codesByName(entries []Entry) map[string]string {
	codes, listed := map[string]string{}, map[string]string{}
	for _, e := range slices.Backward(entries) {
		codes[literal(e.Name)], listed[e.Code] = e.Code, e.Code
	}
	for _, e := range starter().entries {
		code := cmp.Or(codes[literal(e.Name)], listed[InsuranceCode(e.Code)], e.Code)
		for _, name := range append([]string{e.Name}, starter().aliases[e.Name]...) {
			codes[literal(name)] = cmp.Or(codes[literal(name)], code)
		}
	}
	return codes
}

// Unstaged gives the code of the disease for that of one of its stages, and any other code unchanged.
func Unstaged(code string) string { return cmp.Or(wording().unstaged[code], code) }

// Illness is equal for diagnoses that name the same illness: an ICD-10 category, or the name of one without a code.
func Illness(e Entry) string {
	if len(e.Code) < 3 {
		return literal(e.Name)
	}
	return cmp.Or(wording().illness[e.Code[:3]], e.Code[:3])
}
