package normal

import (
	"cmp"
	"strings"
)

// gbkRuns holds the characters that GBK had before Unicode, and that Windows and identity cards therefore keep at
// private-use codes. Each run is keyed by its first such code. The characters are those of GB 18030 for the same bytes.
// The user-defined areas, U+E000 to U+E765, have no standard meaning and are not converted.
var gbkRuns = map[rune]string{
	0xE76C: "€",                                        // A2E3
	0xE78D: "︐︒︑︓︔︕︖︗︘︙",                               // A6D9 to A6DF, A6EC, A6ED, A6F3
	0xE7C7: "ḿǹ",                                       // A8BC, A8BF
	0xE7E7: "〾⿰⿱⿲⿳⿴⿵⿶⿷⿸⿹⿺⿻",                            // A989 to A995
	0xE815: "⺁𠂇𠂉𠃌⺄㑳㑇⺈⺋龴㖞㘚㘎⺌⺗㥮㤘龵㧏㧟㩳㧐龶龷㭎㱮㳠⺧𡗗龸⺪䁖䅟⺮䌷⺳⺶⺷𢦏䎱", // FE50 to FE77
	0xE83D: "䎬⺻䏝䓖䙡䙌龹䜣䜩䝼䞍⻊䥇䥺䥽䦂䦃䦅䦆䦟䦛䦷䦶龺𤇾䲣䲟䲠䲡䱷䲢䴓䴔䴕䴖䴗䴘䴙䶮龻", // FE78 to FEA0
}

var toStandard, toPrivate = func() (standard, private map[rune]rune) {
	standard, private = map[rune]rune{}, map[rune]rune{}
	for code, run := range gbkRuns {
		for _, r := range run {
			standard[code], private[r] = r, code
			code++
		}
	}
	return standard, private
}()

// FromPrivateUse replaces GBK's private-use codes with their Unicode characters: U+E863 becomes 䶮.
func FromPrivateUse(text string) string {
	return strings.Map(func(r rune) rune {
		if r < 0xE000 {
			return r
		}
		return cmp.Or(toStandard[r], r)
	}, text)
}

// ToPrivateUse is the inverse of FromPrivateUse. It gives the key under which an older record may be indexed.
func ToPrivateUse(text string) string {
	return strings.Map(func(r rune) rune { return cmp.Or(toPrivate[r], r) }, text)
}
