package triage

import (
	"slices"
	"unicode"

	"xiangyi/protocol/codec/pinyin"
)

// speller restores words in which a pinyin keyboard or a speech recogniser put one wrong character of the same sound.
// It lists words by the sound of their first two characters.
type speller map[[2]string][]spelling

type spelling struct {
	word   []rune
	sounds []string
}

func sounds(text []rune) []string {
	out := make([]string, len(text))
	for i, r := range text {
		if unicode.Is(unicode.Han, r) {
			out[i] = pinyin.Syllable(r)
		}
	}
	return out
}

// add ignores anything but a word of Chinese characters.
func (s speller) add(word string) {
	w := spelling{word: []rune(word)}
	if len(w.word) < 2 || slices.Min(w.word) <= unicode.MaxASCII {
		return
	}
	if w.sounds = sounds(w.word); !slices.Contains(w.sounds, "") {
		key := [2]string(w.sounds)
		s[key] = append(s[key], w)
	}
}

// correct leaves alone the characters that are marked as part of a known word.
func (s speller) correct(text []rune, known []bool) []rune {
	out, heard := slices.Clone(text), sounds(text)
	for at := 0; at+1 < len(text); at++ {
		for _, w := range s[[2]string(heard[at:])] {
			if !slices.Equal(heard[at:min(at+len(w.word), len(text))], w.sounds) {
				continue
			}
			var wrong []int
			for i, r := range w.word {
				if out[at+i] != r {
					wrong = append(wrong, at+i)
				}
			}
			if len(wrong) == 1 && !known[wrong[0]] {
				copy(out[at:], w.word)
			}
		}
	}
	return out
}
