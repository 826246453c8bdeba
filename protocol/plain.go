package protocol

import (
	"encoding/binary"
	"unicode/utf8"
)

// plain checks and indexes a canonical value in one pass. Every replicated write takes that path, and jsontext needs about
// four times the CPU for it. plain leaves escapes, names beyond ASCII, -0 and deep nesting to jsontext.
type plain struct {
	v    []byte
	at   int
	keep wanted
}

// deepest is how far plain follows objects and lists into each other.
const deepest = 32

// isPlain reports whether v is a canonical object beyond doubt.
func isPlain(v []byte) bool {
	_, ok := readPlain(v, nil)
	return ok
}

// readPlain gives the wanted members of an object, as readTree does. It is not ok when v
// is not canonical, or not plain.
func readPlain(v []byte, keep wanted) (tree any, ok bool) {
	if len(v) == 0 || v[0] != '{' || len(v) > MaxValueBytes {
		return nil, false
	}
	p := &plain{v: v, keep: keep}
	tree, ok = p.object(len(keep) > 0, deepest)
	return tree, ok && p.at == len(v)
}

// take moves behind a byte if it is the next one.
func (p *plain) take(c byte) bool {
	if p.at == len(p.v) || p.v[p.at] != c {
		return false
	}
	p.at++
	return true
}

// value reads what stands here; it gives nil unless it is to be kept.
func (p *plain) value(keep bool, deep int) (any, bool) {
	if p.at == len(p.v) || deep == 0 {
		return nil, false
	}
	switch c := p.v[p.at]; c {
	case '{':
		return p.object(keep, deep)
	case '[':
		return p.list(keep, deep)
	case '"':
		text, ok := p.text()
		if !keep {
			return nil, ok
		}
		return string(text), ok
	case 't':
		return true, p.word("true")
	case 'f':
		return false, p.word("false")
	case 'n':
		return nil, p.word("null")
	}
	from := p.at
	if ok := p.number(); !ok || !keep {
		return nil, ok
	}
	return string(p.v[from:p.at]), true
}

func (p *plain) object(keep bool, deep int) (any, bool) {
	var tree map[string]any
	if keep {
		tree = map[string]any{}
	}
	if p.take('{'); p.take('}') {
		return tree, true
	}
	for before := []byte(nil); ; {
		name, ok := p.text()
		if !ok || before != nil && string(name) <= string(before) || !ascii(name) || !p.take(':') {
			return nil, false
		}
		of := keep && p.keep.has(name)
		v, ok := p.value(of, deep-1)
		if !ok {
			return nil, false
		}
		if of {
			tree[string(name)] = v
		}
		if before = name; !p.take(',') {
			return tree, p.take('}')
		}
	}
}

func (p *plain) list(keep bool, deep int) (any, bool) {
	var list []any
	if p.take('['); p.take(']') {
		return list, true
	}
	for {
		v, ok := p.value(keep, deep-1)
		if !ok {
			return nil, false
		}
		if keep {
			list = append(list, v)
		}
		if !p.take(',') {
			return list, p.take(']')
		}
	}
}

// text reads a string without escapes.
func (p *plain) text() ([]byte, bool) {
	if !p.take('"') {
		return nil, false
	}
	from := p.at
	all := p.ordinary()
	for ; p.at < len(p.v); p.at++ {
		c := p.v[p.at]
		if c == '"' {
			text := p.v[from:p.at]
			p.at++
			return text, all < utf8.RuneSelf || utf8.Valid(text)
		}
		if c < ' ' || c == '\\' {
			return nil, false
		}
		all |= c
	}
	return nil, false
}

// ordinary moves over text eight bytes at a time, up to near what ends it or needs a look. It
// gives a byte with all bits that it saw.
func (p *plain) ordinary() (all byte) {
	const each, high = 0x0101010101010101, 0x8080808080808080
	seen := uint64(0)
	for ; len(p.v)-p.at >= 8; p.at += 8 {
		w := binary.LittleEndian.Uint64(p.v[p.at:])
		quote, slash := w^each*'"', w^each*'\\'
		// A byte below n has its high bit set after n was taken from each, and not before.
		if ((w-each*' ')&^w|(quote-each)&^quote|(slash-each)&^slash)&high != 0 {
			break
		}
		seen |= w
	}
	if seen&high != 0 {
		return utf8.RuneSelf
	}
	return 0
}

func ascii(text []byte) bool {
	for _, c := range text {
		if c >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

func (p *plain) word(w string) bool {
	if len(p.v)-p.at < len(w) || string(p.v[p.at:p.at+len(w)]) != w {
		return false
	}
	p.at += len(w)
	return true
}

// number reads one whose digits may stay as they are.
func (p *plain) number() bool {
	below := p.take('-')
	if p.take('0') {
		if below {
			return false
		}
	} else if !p.digits() {
		return false
	}
	if p.take('.') && !p.digits() {
		return false
	}
	if p.take('e') || p.take('E') {
		if !p.take('+') {
			p.take('-')
		}
		return p.digits()
	}
	return true
}

func (p *plain) digits() bool {
	from := p.at
	for p.at < len(p.v) && p.v[p.at] >= '0' && p.v[p.at] <= '9' {
		p.at++
	}
	return p.at > from
}
