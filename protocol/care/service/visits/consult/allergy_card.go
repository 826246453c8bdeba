package consult

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/screen"
)

// The card is a message with this text. It ends on 过敏, for prose.AllergiesInReply to read a typed reply. The card's
// own answer is an entry like a request's allergy field.
const allergyQuestion = "您对什么药或食物过敏吗？"

const maxAllergenLength = 100 // characters

var plainAnswers = map[string]string{"none": "没有", "unsure": "记不清"}

// The card's choices; their values go into the chart. The drugs follow the 个人基本信息表 of 国家基本公共卫生服务规范, with
// common additions (recalled, not opened; not clinician-reviewed).
var (
	commonAllergens = []screen.Option{
		{Value: "青霉素", Label: "青霉素、阿莫西林"},
		{Value: "头孢", Label: "头孢||card"},
		{Value: "磺胺", Label: "磺胺||card"},
		{Value: "链霉素", Label: "链霉素||card"},
		{Value: "解热镇痛药", Label: "退烧药、止痛药"},
		{Value: "海鲜", Label: "海鲜||card"},
	}
	commonReactions = []screen.Option{
		{Value: "皮疹", Label: "起疹子、发痒"},
		{Value: "面部肿胀", Label: "脸肿、嘴肿"},
		{Value: "呼吸困难", Label: "憋气、喘不上气"},
		{Value: "休克", Label: "休克、抢救过"},
	}
)

// allergenCodes are those of package clinical for the drugs among commonAllergens.
var allergenCodes = map[string]string{
	"青霉素":   "penicillins",
	"头孢":    "cephalosporins",
	"磺胺":    "sulfonamides",
	"链霉素":   "streptomycin",
	"解热镇痛药": "analgesics",
}

func allergyCard() care.Service {
	answer := careAction("consult.answer-allergies", "回答过敏史", care.Everywhere, resident)
	answer.Asks = care.AsksHealth
	return care.Service{
		Actions: []care.Action{
			care.Do(careAction("consult.ask-allergies", "问过敏史", care.InCounty, countyDoctor), askAllergies),
			care.Do(answer, answerAllergies),
		},
		Views: []care.View{care.Show(careView("consult.allergy-form", care.Everywhere, resident), allergyForm)},
		Pages: []care.Page{{
			Path:         "/consult/allergies/{case}",
			Channels:     "kiosk",
			View:         "consult.allergy-form",
			Template:     "consult/allergies",
			Title:        labelAllergies,
			NamesPatient: true,
		}},
	}
}

// IsCard reports whether the entry is the question about allergies.
func (item TimelineItem) IsCard() bool {
	return item.Role != care.Resident && item.Text == allergyQuestion
}

// awaitsAllergyAnswer also follows a typed question, whose typed answers may come in several messages.
func awaitsAllergyAnswer(items []TimelineItem) (awaits bool) {
	for i := range items {
		asks := items[i].Role != care.Resident && items[i].isMessage() && prose.AsksAboutAllergy(items[i].Text)
		awaits = asks || awaits && items[i].Label != labelAllergies
	}
	return awaits
}

func askAllergies(d *care.Deed, in ByCase) error {
	c, err := doctorsCase(d, d.Actor, in.Case, consultation.Active)
	if err != nil {
		return err
	}
	if rulesOf(c).StaffOnly {
		return c.NeedType(consultation.Question)
	}
	if err := maySend(d, c); err != nil {
		return err
	}
	entries, err := entriesOf(d, c)
	if err != nil {
		return err
	}
	if pressedTwice := len(entries) > 0 && entries[len(entries)-1].Value.Text == allergyQuestion; pressedTwice {
		return nil
	}
	if err := announceReply(d, c, false); err != nil {
		return err
	}
	if err := postEntry(d, c, Entry{Text: allergyQuestion}); err != nil {
		return err
	}
	return markAnswered(d, c)
}

type allergyAnswer struct {
	Case      care.ID  `json:"case"`
	Answer    string   `json:"answer,omitempty"` // a key of plainAnswers; an allergen overrules it
	Allergens []string `json:"allergens,omitempty"`
	Other     string   `json:"text,omitempty"`
	Reactions []string `json:"reactions,omitempty"` // of all the allergens
}

// Check implements care.Checked.
func (in allergyAnswer) Check() error {
	switch {
	case len(ticked(commonAllergens, in.Allergens)) != len(in.Allergens),
		len(ticked(commonReactions, in.Reactions)) != len(in.Reactions):
		return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择")
	case len([]rune(in.Other)) > maxAllergenLength:
		return protocol.Refuse("too-long", "这一项最多 %d 个字", maxAllergenLength).OnField("text")
	case in.history() == "":
		return protocol.Refuse("allergen-missing", "请选一样，或者写下对什么过敏").OnField("allergens")
	}
	return nil
}

func ticked(options []screen.Option, values []string) []screen.Option {
	return slices.DeleteFunc(slices.Clone(options), func(o screen.Option) bool { return !slices.Contains(values, o.Value) })
}

func (in allergyAnswer) tickedDrugs() (out []summary.TickedAllergen) {
	reaction, severe := strings.Join(in.Reactions, "，"), slices.Contains(in.Reactions, "休克")
	for _, name := range in.Allergens {
		if code := allergenCodes[name]; code != "" {
			out = append(out, summary.TickedAllergen{Code: code, Name: name, Reaction: reaction, Severe: severe})
		}
	}
	return out
}

// history words the answer as an allergy history.
func (in allergyAnswer) history() string {
	parts := slices.Clone(in.Allergens)
	reaction := ""
	if len(in.Reactions) > 0 {
		reaction = "（" + strings.Join(in.Reactions, "，") + "）"
	}
	for i := range parts {
		parts[i] += reaction
	}
	named := len(prose.StatedAllergies(in.Other)) > 0
	if len(parts) == 0 && !named && reaction != "" {
		parts = append(parts, "某种药物或食物"+reaction)
	}
	if !named {
		reaction = ""
	}
	if !invisible(in.Other) {
		parts = append(parts, strings.TrimSpace(in.Other)+reaction)
	}
	return cmp.Or(strings.Join(parts, "；"), plainAnswers[in.Answer])
}

// answerAllergies also takes an answer to a case that was closed while the resident filled it in.
func answerAllergies(d *care.Deed, in allergyAnswer) error {
	c, err := joinCase(d, in.Case)
	if err != nil {
		return err
	}
	answer := Entry{Label: labelAllergies, Text: in.history(), Ticked: in.tickedDrugs(), Past: true}
	u, err := assessUrgency(d, c, Entry{Text: in.Other, Past: true})
	if err != nil {
		return err
	}
	if u.Flag == "" {
		if err := mayAppend(d, c); err != nil {
			return err
		}
	}
	if err := postEntry(d, c, answer); err != nil {
		return err
	}
	if u.Flag != "" {
		return stopForEmergency(d, c, u.Flag, in.Other)
	}
	return u.store(d, c)
}

type allergyPage struct {
	caseForm
	Allergens, Reactions screen.Choices
	Other                screen.Field
}

func allergyForm(l *care.Look, in ByCase) (allergyPage, error) {
	c, err := viewCase(l, in.Case)
	return allergyPage{
		caseForm:  caseForm{c},
		Allergens: screen.Choices{Name: "allergens", Legend: "哪些过敏？可以多选", Many: true, Options: slices.Clone(commonAllergens)},
		Reactions: screen.Choices{Name: "reactions", Legend: "当时有什么反应？", Many: true, Options: slices.Clone(commonReactions)},
		Other:     screen.Field{Name: "text", Label: "别的药或食物", MaxLength: maxAllergenLength, Optional: true},
	}, err
}
