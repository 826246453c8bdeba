package sorting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

const numerals = "一二三四五六七八九十"

// Natural compares texts by the values of the numbers in them, so that 二组 comes before 三组, and 9 before 10. It reads
// Chinese numbers up to 99.
func Natural(a, b string) int {
	x, y := a, b
	for x != y && x != "" && y != "" {
		var m, n uint64
		m, x = nextToken(x)
		n, y = nextToken(y)
		if m != n {
			return cmp.Compare(m, n)
		}
	}
	return cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(a, b))
}

// nextToken ranks the number that begins s, or else its first character, which comes after all numbers.
func nextToken(s string) (rank uint64, rest string) {
	const numberBits = 62
	if rest = strings.TrimLeft(s, "0123456789"); rest != s {
		rank, _ = strconv.ParseUint(s[:len(s)-len(rest)], 10, numberBits) // the largest, if it is too long
		return rank, rest
	}
	if rest = strings.TrimLeft(s, numerals); rest == s {
		r, size := utf8.DecodeRuneInString(s)
		return 1<<numberBits + uint64(r), s[size:]
	}
	for _, r := range s[:len(s)-len(rest)] {
		if r == '十' {
			rank = max(rank, 1) * 10
		} else {
			rank += uint64(slices.Index([]rune(numerals), r) + 1)
		}
	}
	return rank, rest
}
