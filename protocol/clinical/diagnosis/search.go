package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/pinyin"
)

// maxQuery is in bytes. Matching keeps its positions in the query in one machine word.
const maxQuery = 63

// mainNames is how many names of a starter row win a tie against the others.
const mainNames = 3

// Index is an immutable, searchable list.
type Index struct {
	Entries   []Entry
	keys      []key
	codes     map[string]string // by literal name or alias
	spellings [][]string        // for each character that occurs: itself and its readings
}

// key is a name or alias, as indexes into spellings.
type key struct {
	entry  int
	name   string
	chars  []int32
	common bool // on the starter list
	minor  int  // 1 for a rarer alias
	byCode bool // a starter name that the list lacks, leading to an entry of its code
}

// NewIndex indexes entries. Those named as on the starter list get its aliases and rank higher. A starter name that no
// entry has leads, with its aliases, to the entries of its code.
func NewIndex(entries []Entry) *Index {
	x := &Index{Entries: entries, codes: codesByName(entries)}
	numbers := map[rune]int32{}
	add := func(k key, name string) {
		for i, name := range append([]string{name}, starter().aliases[name]...) {
			k.name, k.chars, k.minor = name, nil, min(i/mainNames, 1)
			for _, r := range fold(name) {
				if _, known := numbers[r]; !known {
					numbers[r] = int32(len(x.spellings))
					readings, limited := wording().readings[string(r)]
					if !limited {
						readings = pinyin.Readings(r)
					}
					x.spellings = append(x.spellings, append([]string{string(r)}, readings...))
				}
				k.chars = append(k.chars, numbers[r])
			}
			x.keys = append(x.keys, k)
		}
	}
	listed, categories := map[string]bool{}, map[string][]int{}
	for i, e := range entries {
		_, common := starter().aliases[e.Name]
		add(key{entry: i, common: common}, e.Name)
		category := e.Code[:min(len(e.Code), 3)]
		listed[e.Name], categories[category] = true, append(categories[category], i)
	}
	for _, e := range starter().entries {
		code := x.codes[literal(e.Name)]
		for _, i := range categories[e.Code[:3]] {
			if !listed[e.Name] && strings.HasPrefix(entries[i].Code, code) {
				add(key{entry: i, byCode: true}, e.Name)
			}
		}
	}
	return x
}

// fold keeps letters and digits, in lower case and half width.
func fold(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == 'ü':
			return 'v'
		case unicode.IsLetter(r) || unicode.IsNumber(r):
			return unicode.ToLower(r)
		}
		return -1
	}, normal.Text(text))
}

// Search finds entries by the beginning of their code, or by any part of their name in characters, pinyin, initials
// or a mixture. The entry that Code gives comes first, then whole names, the entries of a starter name's code,
// common diagnoses, matches nearer the beginning, and short names. Last come the names that lack the query's side.
func (x *Index) Search(query string, limit int) (out []Entry) {
	q := fold(query)
	doubted := strings.ContainsAny(query, "?？") // Enter must not turn it into a definite diagnosis
	if q == "" || len(q) > maxQuery || doubted {
		return nil
	}
	if whole := x.Code(query); len(whole) == 1 && whole[0].Code != "" && !strings.ContainsFunc(q, unicode.IsLower) {
		out = append(out, x.listed(whole[0]))
	}
	type hit struct{ entry, class, offset, length, minor int }
	var hits []hit
	isCode := len(q) > 1 && unicode.IsDigit(rune(q[1]))
	for _, k := range x.keys {
		if isCode && !k.byCode && strings.HasPrefix(fold(x.Entries[k.entry].Code), q) {
			hits = append(hits, hit{entry: k.entry})
			continue
		}
		for offset := range k.chars {
			n := x.match(k.chars[offset:], q)
			if n == 0 {
				continue
			}
			h := hit{k.entry, 0, offset, len(k.chars), k.minor}
			switch whole := n == len(k.chars); {
			case k.byCode && !whole:
				continue
			case k.byCode:
				h.class = 1
			case !whole:
				h.class = 3
			}
			if !k.common {
				h.class++
			}
			hits = append(hits, h)
			break
		}
	}
	slices.SortFunc(hits, func(a, b hit) int {
		return cmp.Or(a.class-b.class, a.offset-b.offset, a.length-b.length, a.minor-b.minor, a.entry-b.entry)
	})
	for i := 0; i < len(hits) && len(out) < limit; i++ {
		if e := x.Entries[hits[i].entry]; !slices.Contains(out, e) {
			out = append(out, e)
		}
	}
	for _, e := range x.withSide(query) {
		if len(out) >= limit {
			break
		}
		if !slices.ContainsFunc(out, func(o Entry) bool { return o.Name == e.Name || o.Code == e.Code }) {
			out = append(out, e)
		}
	}
	return out
}

// listed is the entry of e's name or else of its code. Words around a name, such as a side or a grade, stay as typed.
func (x *Index) listed(e Entry) Entry {
	at := slices.IndexFunc(x.Entries, func(listed Entry) bool { return listed.Code == e.Code })
	if at < 0 || slices.Contains(x.Entries, e) || x.codes[literal(e.Name)] == "" {
		return e
	}
	return x.Entries[at]
}

// match returns how many leading characters q spells, or 0. Bit p of reached says that q[:p] is spelled so far.
func (x *Index) match(chars []int32, q string) (n int) {
	reached := uint64(1)
	for i := 0; i < len(chars) && reached != 0; i++ {
		var next uint64
		for p := 0; p < len(q) && reached>>p != 0; p++ {
			if reached>>p&1 != 0 {
				next |= consumed(x.spellings[chars[i]], q[p:]) << p
			}
		}
		if reached = next; next>>len(q) != 0 {
			n = i + 1
		}
	}
	return n
}

// consumed has a bit for each number of bytes of q that can stand for one character.
func consumed(spellings []string, q string) (lengths uint64) {
	for _, s := range spellings {
		if s[0] != q[0] {
			continue
		}
		if n := min(len(s), len(q)); s[:n] == q[:n] { // the last syllable may be unfinished
			lengths |= 1 << n
		}
		if s[0] <= unicode.MaxASCII {
			lengths |= 1 << 1
		}
		if len(s) > 1 && len(q) > 1 && s[1] == 'h' && q[1] == 'h' {
			lengths |= 1 << 2
		}
	}
	return lengths
}
