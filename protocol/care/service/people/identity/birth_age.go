package identity

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol/care"
)

// ageForm matches 62, 62岁, 3岁半, 1岁3个月, 8个月 and 20天, without spaces.
var ageForm = regexp.MustCompile(`^(?:([1-9]\d{0,2})|(?:(\d{1,3})周?岁(半)?)?(?:(\d\d?)个月|(\d\d?)天)?)$`)

// birthAtAge gives the middle of the days on which somebody of a stated age can have been born. Its estimate is the
// year for an age in years, and else the month.
func birthAtAge(text string, now time.Time) (born time.Time, estimate string, ok bool) {
	text = strings.NewReplacer("半岁", "6个月", "两", "2").Replace(compact(text))
	m := ageForm.FindStringSubmatch(text)
	if m == nil || text == "" {
		return born, "", false
	}
	count := func(digits string) int {
		n, _ := strconv.Atoi(digits) // zero if the part is absent
		return n
	}
	if underOneYear := m[2] != "" && count(m[2]) == 0; underOneYear && m[3]+m[4]+m[5] == "" {
		return born, "", false // the middle of 0岁 would pass a newborn through the checks for six months
	}
	born = now.In(care.Zone).AddDate(-count(m[1]+m[2]), -count(m[4]), -count(m[5]))
	layout := "2006-01"
	switch {
	case m[3] != "":
		born = born.AddDate(0, -6, 0)
	case m[4] != "":
		born = born.AddDate(0, 0, -15)
	case m[5] == "":
		born, layout = born.AddDate(0, -6, 0), "2006"
	}
	return born, born.Format(layout), count(m[1]+m[2]) < maxAge
}
