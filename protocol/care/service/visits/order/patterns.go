package order

import "regexp"

// Patterns for mentions, which folds case and drops punctuation.
var (
	// Entry check-ups must not test for hepatitis B (人社部发〔2010〕12号, recalled), alone or in the usual panels.
	entryExam  = regexp.MustCompile(`入职|入学|入园|入托|就业|招工|招聘|录用|公务员|employment|school`)
	hepatitisB = regexp.MustCompile(`乙肝|[乙b]型(病毒性?)?肝|[两二2]对半|澳抗|[大小]三阳|(表面|核心|e)抗[原体]|前s1|` +
		`hb[vsec]|hep(atitis)?b|肝炎(病毒|标志|全套|系列|筛查)|(肝炎|传染病|感染|术前|输血前).{0,3}[四五六八九4-9]项`)

	radiation = regexp.MustCompile(`x(线|光|射线|ray)|胸片|胸透|透视|钼靶|造影|骨密度|碳14|c14|(^|[^a-z])(ct|dr|ldct)([^a-z]|$)`)
)

// Patterns for a test's preparation.
var (
	fastingWord = regexp.MustCompile(`空腹|禁食`) // also where it is not needed
	noFasting   = regexp.MustCompile(`^不用空腹。`)
)
