package prescription

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/normal"
)

const (
	herbHandling = `(先煎|后下|包煎|另煎|另炖|烊化|冲服|捣碎|打碎|研末|研粉|擘开|掰开)(?: ?(\d+(?:\.\d+)?|半) ?(分钟|min|小时|h))?`
	herbAmount   = `(\d+(?:\.\d+)?) ?([gG克片枚个段根只条粒])`
	herbEach     = "各"
)

var (
	handlingToken = regexp.MustCompile(`^` + herbHandling)
	amountToken   = regexp.MustCompile(`^` + herbAmount + `?`) // grams need no unit, except in brackets
	// Other brackets belong to the name: 附子(制).
	herbRemark = regexp.MustCompile(`^[(\[【]((?:` + herbHandling + `|` + herbAmount + `|[ ,、])+)[)\]】]`)
)

// writtenHerb is one herb of a typed formula.
type writtenHerb struct {
	name         string
	grams        string
	count, piece string // 3 and 片
	handling     []string
}

// herbText reads a formula as doctors write it: 制附子（先煎30分钟）10g，白术、茯苓各10g，生姜3片.
type herbText struct {
	herbs []writtenHerb
	group int  // the first of the herbs that share the last amount, or that wait for one
	dosed bool // whether they have it
	each  bool // 各 stands before the next amount
}

// readHerbText never guesses. It returns the words from which on the text makes no sense, if there are any.
func readHerbText(text string) (_ []writtenHerb, unread string) {
	var t herbText
	text = normal.Text(strings.ReplaceAll(text, "\n", ";"))
	for {
		var gap int
		if text, gap = cutGap(text); gap == lineGap && !t.dosed && len(t.herbs) > 0 {
			return nil, t.herbs[t.group].name
		}
		if text == "" {
			return t.herbs, ""
		}
		if t.lacksAmount() && amountToken.MatchString(text) {
			return nil, t.herbs[t.group].name
		}
		rest, ok := t.next(text, gap)
		if !ok {
			if len(t.herbs) > 0 {
				text = t.herbs[t.group].name + "…" + text
			}
			return nil, string([]rune(text)[:min(len([]rune(text)), 20)])
		}
		text = rest
	}
}

// lacksAmount is true when several herbs wait for an amount without 各, so that the next amount is only the last one's.
func (t *herbText) lacksAmount() bool { return !t.dosed && !t.each && len(t.herbs)-t.group > 1 }

// How far apart two words stand.
const (
	spaceGap = 1 + iota
	commaGap
	lineGap
)

func cutGap(text string) (rest string, gap int) {
	rest = strings.TrimLeft(text, " ,、;。")
	switch between := text[:len(text)-len(rest)]; {
	case rest == "" || strings.ContainsAny(between, ";。"):
		return rest, lineGap
	case strings.ContainsAny(between, ",、"):
		return rest, commaGap
	case between != "":
		return rest, spaceGap
	}
	return rest, 0
}

// nameLength is the number of bytes before the next word that is no part of a name.
func nameLength(text string) int {
	for at := range text {
		rest := text[at:]
		_, gap := cutGap(rest)
		remark := herbRemark.MatchString(rest) || handlingToken.MatchString(rest)
		if gap > 0 || remark || amountToken.MatchString(rest) || strings.HasPrefix(rest, herbEach) {
			return at
		}
	}
	return len(text)
}

// next reads one word. gap is what stands before it.
func (t *herbText) next(text string, gap int) (rest string, ok bool) {
	if n := nameLength(text); n > 0 {
		if t.dosed {
			t.group, t.dosed = len(t.herbs), false
		}
		t.herbs = append(t.herbs, writtenHerb{name: text[:n]})
		return text[n:], !t.each && !strings.ContainsAny(text[:n], "-~.")
	}
	if len(t.herbs) == 0 {
		return "", false
	}
	if m := herbRemark.FindStringSubmatch(text); m != nil {
		inner, _ := cutGap(m[1])
		for ok = true; ok && inner != ""; inner, _ = cutGap(inner) {
			inner, ok = t.next(inner, 0)
		}
		return text[len(m[0]):], ok
	}
	if m := amountToken.FindStringSubmatch(text); m != nil {
		return text[len(m[0]):], t.addAmount(m[1], m[2])
	}
	if m := handlingToken.FindStringSubmatch(text); m != nil {
		following, after := cutGap(text[len(m[0]):])
		mayMeanNext := after < gap && nameLength(following) > 0 // 黄芪10g，先煎附子6g
		return text[len(m[0]):], !mayMeanNext && t.addHandling(m[1]+minutesText(m[2], m[3]))
	}
	t.each = true
	return text[len(herbEach):], !t.dosed
}

func minutesText(number, unit string) string {
	n, err := strconv.ParseFloat(strings.Replace(number, "半", "0.5", 1), 64)
	if err != nil {
		return ""
	}
	if unit == "小时" || unit == "h" {
		n *= 60
	}
	return chart.ShortNumber(n) + "分钟"
}

func (t *herbText) addAmount(number, unit string) bool {
	if several := len(t.herbs)-t.group > 1; !t.dosed && several != t.each {
		return false
	}
	t.dosed, t.each = true, false
	for i := t.group; i < len(t.herbs); i++ {
		h := &t.herbs[i]
		amount := &h.grams
		if !strings.Contains("gG克", unit) {
			amount, h.piece = &h.count, unit
		}
		if *amount != "" {
			return false
		}
		*amount = number
	}
	return true
}

func boiledFirst(handling string) bool { return strings.HasPrefix(handling, "先煎") }

// addHandling applies to the last name or, after an amount, to all that share it.
func (t *herbText) addHandling(handling string) bool {
	from := len(t.herbs) - 1
	if t.dosed {
		from = t.group
	}
	handling = strings.Replace(handling, "另炖", "另煎", 1)
	timed := func(word string) bool { return boiledFirst(word) || strings.HasPrefix(word, "后下") }
	for i := from; i < len(t.herbs); i++ {
		h := &t.herbs[i]
		if slices.Contains(h.handling, handling) || timed(handling) && slices.ContainsFunc(h.handling, timed) {
			return false
		}
		h.handling = append(h.handling, handling)
	}
	return true
}

// weight is the grams as written or, for pieces alone, by the catalogue's weight of one; empty if it has none.
func (h *writtenHerb) weight(m *chart.Medicine) string {
	each, known := m.CountedGrams.Float()
	samePiece := strings.Replace(h.piece, "个", "枚", 1) == strings.Replace(m.Counted, "个", "枚", 1)
	if h.grams != "" || !known || !samePiece {
		return h.grams
	}
	count, _ := strconv.ParseFloat(h.count, 64) // the pattern admits only numbers
	return chart.ShortNumber(count * each)
}

// remark is the herb's Line.Prepare.
func (h *writtenHerb) remark() string {
	return strings.Trim(h.count+h.piece+"，"+strings.Join(h.handling, "，"), "，")
}
