package medicine

import (
	"regexp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/normal"
)

// The words with which an insert forbids a use, and with which it advises against one.
const (
	insertBans     = `禁用|禁服|忌用|忌服|(?:禁止|不得|不可|不能|不应)[使服]用`
	insertCautions = `慎用|慎服|(?:不宜|不推荐|不建议|避免|谨慎)[使服]用`
)

var (
	insertNumbering = regexp.MustCompile(`^(\(?\d+[.、)]\s*|[①-⑳])(\D|\d+\s*(岁|个月))`)
	insertSentence  = regexp.MustCompile(`[。;；\n]+`)
	insertClause    = regexp.MustCompile(`(.*?)(?:均|应|须)?(` + insertBans + `|` + insertCautions + `)(?:本品)?[,:]?`)
	insertCaution   = regexp.MustCompile(insertCautions)
	// insertAgeGroup matches an age limit with the people that it names, which add nothing: 2岁以下小儿.
	insertAgeGroup = regexp.MustCompile(`(\d+)周?(岁及?以[上下])的?(?:儿童|小儿|患儿|婴?幼儿|青?少年|未成年人|老年?人|老年)?`)
	// insertCovered needs no rule: the allergy check covers the product's own substances.
	insertCovered = regexp.MustCompile(`^(对?本[品药](中?任何成[分份])?过敏|尚不明确|无|(下列|以下)(情况|患者)?)$`)
)

// insertConditions is what the sections of a package insert forbid or caution against.
type insertConditions struct {
	bans, cautions []string
	unread         []string // that no rule can express
}

// read takes the clauses of a section that forbid or caution. Under 禁忌, one that does neither is a ban.
func (c *insertConditions) read(section string, contraindications bool) {
	for _, sentence := range insertSentence.Split(section, -1) {
		sentence = insertNumbering.ReplaceAllString(normal.Text(sentence), "$2")
		var rest *[]string
		if contraindications {
			rest = &c.bans
		}
		for _, m := range insertClause.FindAllStringSubmatch(sentence, -1) {
			list := &c.bans
			if insertCaution.MatchString(m[2]) {
				list = &c.cautions
			}
			if c.add(list, m[1]); strings.HasSuffix(m[0], ":") || strings.HasSuffix(m[1], "本品") || m[1] == "" {
				rest = list // 下列情况慎用：… and 禁用于…
			}
		}
		if rest != nil {
			c.add(rest, strings.TrimPrefix(insertClause.ReplaceAllString(sentence, ""), "于"))
		}
	}
}

func (c *insertConditions) add(list *[]string, text string) {
	text = strings.ReplaceAll(insertAgeGroup.ReplaceAllString(text, "$1$2"), "或", "；")
	for _, condition := range labelConditions(text, banSuffix) {
		when, unknown := references().parseCondition(condition)
		switch {
		case condition == "本品", insertCovered.MatchString(condition), slices.Contains(*list, condition):
		case unknown != "", len(when) != 1, when.has("twice", "any-route"):
			c.unread = append(c.unread, condition)
		default:
			*list = append(*list, condition)
		}
	}
}
