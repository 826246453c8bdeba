package identity

import (
	"strconv"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// The field on which people write their name, as sign.js has it.
const (
	handWidth, handHeight = 240, 80
	mostHand              = 4096 // bytes; a name of three characters takes one or two thousand
)

// written reports whether a text is lines of points on that field: it becomes part of a page.
func written(hand string) bool {
	if len(hand) > mostHand {
		return false
	}
	for line := range strings.SplitSeq(hand, ";") {
		for point := range strings.SplitSeq(line, " ") {
			x, y, two := strings.Cut(point, ",")
			if !two || !below(x, handWidth) || !below(y, handHeight) {
				return false
			}
		}
	}
	return true
}

func below(number string, most uint64) bool {
	n, err := strconv.ParseUint(number, 10, 16)
	return err == nil && n <= most && len(number) <= 3
}

// digest names the text of a form as people were shown it.
func (f *ConsentForm) digest() (string, error) {
	b, err := protocol.Encode(f)
	return seal.Sum(b).String(), err
}

// Paper is what somebody agreed to, as it stands on record.
type Paper struct {
	Lines []string // of the name that they wrote
	Text  string   // the beginning of the digest of the text
	Other bool     // the text of that version is not the one that they saw
}

func paperOf(r protocol.Reader, c *care.Consent) (Paper, error) {
	p := Paper{Text: c.Text[:min(16, len(c.Text))]}
	if c.Hand != "" {
		p.Lines = strings.Split(c.Hand, ";")
	}
	if c.Text == "" { // from before it was written down
		return p, nil
	}
	form, known, err := FormShown(r, c.Purpose, c.Version)
	if err != nil || !known {
		return p, err
	}
	now, err := form.digest()
	p.Other = now != c.Text
	return p, err
}
