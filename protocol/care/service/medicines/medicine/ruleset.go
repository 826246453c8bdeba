package medicine

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// Each kind has one record. The history of the rule set holds its earlier versions.
const (
	kindRuleSet      protocol.Kind = "rule-set"
	kindRuleSetDraft protocol.Kind = "rule-set-draft"
)

var (
	ruleSetRef      = protocol.Ref{Kind: kindRuleSet, ID: "prescribing"}
	ruleSetDraftRef = protocol.Ref{Kind: kindRuleSetDraft, ID: "prescribing"}
)

// Amendments are how a county's rules differ from the built-in ones. Only differences are stored, so that an
// update still improves the rules that the county left alone.
type Amendments struct {
	Rules  []Rule  `json:"rules,omitempty"` // added or rewritten; one without Drugs only regrades the built-in rule
	Labels []Label `json:"labels,omitempty"`
}

// Label is what one product's package insert forbids or cautions against: conditions, separated by semicolons.
type Label struct {
	Medicine care.ID `json:"medicine"`
	Bans     string  `json:"bans,omitempty"`
	Cautions string  `json:"cautions,omitempty"`
}

// RuleSet is an approved version. The zero value stands for the built-in rules, which nobody has approved.
type RuleSet struct {
	Amendments
	Version  int           `json:"version"`
	Builtin  string        `json:"builtin"` // digest of the built-in rules that the approver saw
	Note     string        `json:"note"`
	By       care.ID       `json:"by"`
	Approver string        `json:"approver"` // their name, which a station may not know otherwise
	Role     care.Role     `json:"role"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

// A rule set is approved as a whole.
var ruleSetKind = care.Declare[RuleSet](kindRuleSet, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist, Stands: true})

// RuleSetDraft is a version that waits for approval. The rules in force stay unchanged meanwhile.
type RuleSetDraft struct {
	Amendments
	Waiting bool          `json:"waiting,omitzero"`
	Edit    int           `json:"edit"` // counts the drafts, so that an approval names the one that was read
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var ruleSetDraftKind = care.Declare[RuleSetDraft](kindRuleSetDraft, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist, Stands: true})

func ruleSetKinds() []care.Kind {
	return []care.Kind{ruleSetKind.Kind(), ruleSetDraftKind.Kind()}
}

func ruleSetInForce(r protocol.Reader) (RuleSet, error) {
	return care.ReadOrNone(r, ruleSetKind, ruleSetRef.ID)
}

var builtinDigest = sync.OnceValue(func() string {
	return seal.Sum(fmt.Appendf(nil, "%q%q", BuiltinRules(), references().exceptionRows)).String()[:8]
})

// edition names a version together with the built-in rules under it. An exported workbook carries it.
func (s *RuleSet) edition() string { return fmt.Sprintf("v%d-%s", s.Version, builtinDigest()) }

// table is the built-in rules as amended, and then the added ones. orphans counts regradings of rules that are
// not built in.
func (a *Amendments) table() (rows []Rule, orphans int) {
	rows = BuiltinRules()
	for _, r := range a.Rules {
		switch at := indexOfRule(rows, r.ID); {
		case r.Drugs == "" && at < 0:
			orphans++
		case r.Drugs == "":
			rows[at].Grade = r.Grade
		case at < 0:
			rows = append(rows, r)
		default:
			rows[at] = r
		}
	}
	return rows, orphans
}

func indexOfRule(rows []Rule, id string) int {
	return slices.IndexFunc(rows, func(r Rule) bool { return r.ID == id })
}

// amendmentsTo is the inverse of table.
func amendmentsTo(rows []Rule) (out []Rule) {
	builtin := BuiltinRules()
	for _, r := range rows {
		regraded := Rule{}
		if at := indexOfRule(builtin, r.ID); at >= 0 {
			if regraded = builtin[at]; regraded == r {
				continue
			}
		}
		if regraded.Grade = r.Grade; regraded == r {
			r = Rule{ID: r.ID, Grade: r.Grade}
		}
		out = append(out, r)
	}
	return out
}

func (a *Amendments) label(id care.ID) Label {
	if at := slices.IndexFunc(a.Labels, func(l Label) bool { return l.Medicine == id }); at >= 0 {
		return a.Labels[at]
	}
	return Label{Medicine: id}
}

const labelRulePrefix = "label-"

var (
	labelSeparator   = regexp.MustCompile(`[;；、,，。\n]+`)
	labelConjunction = regexp.MustCompile(`以?及([^以])`) // but not 65岁及以上
	banSuffix        = regexp.MustCompile(`(患者|者)?(禁用|禁服|忌用|忌服)?$`)
	cautionSuffix    = regexp.MustCompile(`(患者|者)?(慎用|慎服)?$`)
)

// labelConditions splits a cell, and drops the words that merely repeat its column.
func labelConditions(cell string, suffix *regexp.Regexp) (out []string) {
	cell = labelConjunction.ReplaceAllString(normal.Alphanumerics(cell), "；$1")
	for _, c := range labelSeparator.Split(cell, -1) {
		if c = suffix.ReplaceAllString(strings.TrimSpace(c), ""); c != "" && !slices.Contains(out, c) {
			out = append(out, c)
		}
	}
	return out
}

// rules gives one for each condition. A label speaks of its own product, so they also apply to local routes.
func (l Label) rules() (out []Rule) {
	add := func(conditions []string, grade, words string) {
		for _, c := range conditions {
			out = append(out, Rule{
				ID:        fmt.Sprintf("%s%d.%s", labelRulePrefix, len(out)+1, l.Medicine),
				Drugs:     "product:" + string(l.Medicine),
				Condition: c + " any-route",
				Grade:     grade,
				Message:   words + c,
				Source:    "药品说明书（本县录入）",
			})
		}
	}
	add(labelConditions(l.Bans, banSuffix), "reason", "说明书禁用：")
	add(labelConditions(l.Cautions, cautionSuffix), "tell", "说明书慎用：")
	return out
}

// compile gives the rules that apply. An amendment that this program cannot understand is counted as unusable, and
// the built-in rule that it would replace stays.
func (a *Amendments) compile() (rules *aid, unusable int) {
	if len(a.Rules)+len(a.Labels) == 0 {
		return tables(), 0
	}
	rows, orphans := a.table()
	for _, l := range a.Labels {
		rows = append(rows, l.rules()...)
	}
	rules, faults := compileRules(rows)
	for _, f := range faults {
		if at := indexOfRule(BuiltinRules(), rows[f.Row].ID); at >= 0 {
			rules.rules = append(rules.rules, tables().rules[at])
		}
	}
	return rules, orphans + len(faults)
}

// gradeLabels are the grades as the workbook names them.
var gradeLabels = []care.Coded{{Code: "reason", Label: "严重"}, {Code: "tell", Label: "提示"}, {Code: "off", Label: "停用"}}

func gradeLabel(grade string) string { return cmp.Or(care.CodedLabel(gradeLabels, grade), grade) }
