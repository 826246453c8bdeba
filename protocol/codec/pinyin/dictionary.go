package pinyin

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	dictionary "github.com/mozillazg/go-pinyin"
)

// condensed returns the dictionary's characters in order, and their sounds. The library's map takes ten times the memory,
// and every garbage collection scans it.
var condensed = sync.OnceValues(condense)

type character struct {
	r     rune
	sound uint16 // in sounds
}

func condense() (all []character, sounds []string) {
	all = make([]character, 0, len(dictionary.PinyinDict))
	known := map[string]uint16{}
	for r, way := range dictionary.PinyinDict {
		n, there := known[way]
		if !there {
			n = uint16(len(sounds))
			known[way], sounds = n, append(sounds, way)
		}
		all = append(all, character{rune(r), n})
	}
	slices.SortFunc(all, func(a, b character) int { return cmp.Compare(a.r, b.r) })
	dictionary.PinyinDict = nil // it then asks Fallback, which is look
	return all, slices.Clip(sounds)
}

func look(r rune, _ dictionary.Args) []string {
	characters, sounds := condensed()
	i, there := slices.BinarySearchFunc(characters, r, func(c character, r rune) int { return cmp.Compare(c.r, r) })
	if !there {
		return nil
	}
	return strings.Split(sounds[characters[i].sound], ",")
}

// read returns the readings of one character in letters a to z, ü as v.
func read(r rune) []string {
	condensed() // before the library reads the map that it replaces
	var out []string
	for _, way := range dictionary.SinglePinyin(r, dictionary.Args{Heteronym: true, Fallback: look}) {
		if way != "" && strings.Trim(way, "abcdefghijklmnopqrstuvwxyz") == "" {
			out = append(out, way)
		}
	}
	return out
}
