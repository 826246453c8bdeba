package clinical

import "regexp"

var (
	skinTestNamed = regexp.MustCompile(`(?i)皮试|skin test`)
	// A waiver ends its clause: 不做皮试不能用 is none.
	skinTestWaived = regexp.MustCompile(`(?i)([免不无][需须用必要]*再?(做|进行)?皮试|no skin test)($|[\pP\s])`)
)

// AsksForSkinTest reports whether a medicine's instructions name a skin test without waiving it. 皮试阴性 asks for one
// too, since a result counts only as a record with its time and reader.
func AsksForSkinTest(instructions string) bool {
	return skinTestNamed.MatchString(skinTestWaived.ReplaceAllString(instructions, ""))
}
