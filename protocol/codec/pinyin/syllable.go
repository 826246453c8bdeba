package pinyin

import "sync"

// syllables caches Syllable for the dictionary's characters, because the library runs a regular expression each time.
var syllables sync.Map

// Syllable returns the most common reading of a character, without its tone, or "" if it has none.
func Syllable(r rune) string {
	if known, ok := syllables.Load(r); ok {
		return known.(string)
	}
	ways := read(r)
	if len(ways) == 0 {
		return ""
	}
	syllables.Store(r, ways[0])
	return ways[0]
}
