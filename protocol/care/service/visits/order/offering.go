package order

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/codec/normal"
)

// OfferingInput is the input of order.set-offering.
type OfferingInput struct {
	Org         care.ID                 `json:"org"`
	Code        string                  `json:"code" form:"code"`
	LOINC       bool                    `json:"loinc,omitzero"`
	Name        string                  `json:"name"`
	Category    servicerequest.Category `json:"category"`
	Items       string                  `json:"items,omitempty"` // one a line
	Preparation string                  `json:"preparation"`
	Price       string                  `json:"price"` // yuan
	Doctor      care.ID                 `json:"doctor"`
	servicerequest.Rules
	Replace bool `json:"replace,omitzero"`
	Approve bool `json:"approve,omitzero"`
}

// Limits of the allow-list. Lengths are in characters.
const (
	maxOfferings = 500
	maxItems     = 60
	maxName      = 40
	maxText      = 500
)

// OfferingID names an offering.
func OfferingID(org care.ID, code string) care.ID { return org + "." + care.ID(strings.ToLower(code)) }

func offeringIDOf(t *servicerequest.Test) care.ID { return OfferingID(t.Org, t.Code) }

func offerings(r protocol.Reader) ([]care.Found[servicerequest.Offering], error) {
	all, err := care.All(r, servicerequest.OfferingKind, servicerequest.AllOfferings)
	rank := func(c servicerequest.Category) int {
		return slices.IndexFunc(categories, func(e care.Coded) bool { return e.Code == string(c) })
	}
	sorting.SortFunc(all, func(a, b care.Found[servicerequest.Offering]) int {
		x, y := &a.Value, &b.Value
		return cmp.Or(rank(x.Category)-rank(y.Category), cmp.Compare(x.Fen, y.Fen), cmp.Compare(a.Ref.ID, b.Ref.ID))
	})
	return all, err
}

// offered refuses what is not on the allow-list.
func offered(r protocol.Reader, id care.ID) (*servicerequest.Offering, error) {
	o, err := care.ReadOrNone(r, servicerequest.OfferingKind, id)
	if err == nil && (o.Code == "" || o.Stopped) {
		err = protocol.Refuse("not-offered", "医院没有开放这个项目，请选别的或问村医").Offer(o.Category.Home())
	}
	return &o, err
}

func needText(field, text string, limit int) error {
	if strings.TrimSpace(text) == "" || utf8.RuneCountInString(text) > limit {
		return protocol.Refuse("bad-text", "这一项要填写，最多 %d 个字", limit).OnField(field)
	}
	return nil
}

func needCode(field string, list []care.Coded, codes ...string) error {
	if slices.ContainsFunc(codes, func(code string) bool { return care.CodedLabel(list, code) == "" }) {
		return protocol.Refuse("bad-choice", "请从列出的选项里选择").OnField(field)
	}
	return nil
}

func needRange(field string, n, low, high int) error {
	if n < low || n > high {
		return protocol.Refuse("bad-range", "请填 %d 到 %d 之间的整数", low, high).OnField(field)
	}
	return nil
}

func splitAt(text, separators string) (out []string) {
	for _, part := range strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		if part = strings.TrimSpace(part); part != "" {
			out = append(out, part)
		}
	}
	return out
}

// mentions matches regardless of case, width and punctuation.
func mentions(pattern *regexp.Regexp, texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool {
		return pattern.MatchString(strings.Map(func(r rune) rune {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				return unicode.ToLower(r)
			}
			return -1
		}, normal.Text(text)))
	})
}

var codePattern = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,19}$`)

func (in OfferingInput) items() []string { return splitAt(in.Items, "\r\n") }

// Check implements care.Checked.
func (in OfferingInput) Check() error {
	if !codePattern.MatchString(in.Code) || !OfferingID(in.Org, in.Code).Valid() {
		return protocol.Refuse("bad-code", "项目编码用字母、数字、点和横线，最多 20 位").OnField("code")
	}
	if _, ok := care.ParseYuan(in.Price); !ok {
		return protocol.Refuse("bad-price", "请按元填写价格，例如 25.50；免费填 0").OnField("price")
	}
	return cmp.Or(needText("name", in.Name, maxName), needCode("category", categories, string(in.Category)),
		needText("description", in.Description, maxText), needText("preparation", in.Preparation, maxText),
		needCode("sex", sexes, in.Sex), needCode("questions", questions, in.Questions...),
		needRange("minAge", in.MinAge, 0, 120), needRange("maxAge", cmp.Or(in.MaxAge, 120), in.MinAge, 120),
		needRange("interval", in.Interval, 0, 730), in.checkPackage())
}

func (in OfferingInput) checkPackage() error {
	items := in.items()
	if in.Category != servicerequest.Checkup && len(items) == 0 {
		return nil
	}
	tooLong := func(item string) bool { return utf8.RuneCountInString(item) > maxName }
	if len(items) == 0 || len(items) > maxItems || slices.ContainsFunc(items, tooLong) {
		return protocol.Refuse("bad-items", "每行写一项，1 至 60 项，每项最多 40 个字").OnField("items")
	}
	entry := in.Type == "employment" || in.Type == "school" || mentions(entryExam, in.Name)
	if entry && mentions(hepatitisB, append(items, in.Name, in.Code)...) {
		return protocol.Refuse("hepatitis-b", "入职、入学体检不得包含乙肝项目或含乙肝的组合项目").OnField("items")
	}
	return cmp.Or(needCode("population", populations, in.Population), needCode("type", packageTypes, in.Type))
}

func staffMember(r protocol.Reader, id care.ID) (care.StaffMember, error) {
	return care.ReadOrNone(r, care.StaffKind, id)
}

// needStaffOf admits a hospital's own staff, and the supervisors who reach it.
func needStaffOf(r protocol.Reader, who care.Actor, org care.ID) error {
	me, readErr := staffMember(r, who.ID)
	known, err := care.Exists(r, care.OrganisationKind.Ref(org))
	supervises := who.Role == care.Supervisor && care.ReachHere(r).Has(org)
	if err = cmp.Or(readErr, err); err == nil && (!known || !supervises && me.Organisation != org) {
		err = protocol.Refuse("other-hospital", "只能处理本机构的项目和申请")
	}
	return err
}

func practisesAt(m *care.StaffMember, org care.ID) bool {
	return m.Organisation == org && !m.Suspended && slices.Contains(m.Roles, care.CountyDoctor)
}

func setOffering(d *care.Deed, in OfferingInput) error {
	id := OfferingID(in.Org, in.Code)
	o, readErr := care.ReadOrNone(d, servicerequest.OfferingKind, id)
	n, countErr := care.Tally(d, servicerequest.AllOfferings)
	doctor, err := staffMember(d, in.Doctor)
	switch err = cmp.Or(readErr, countErr, err, needStaffOf(d, d.Actor, in.Org)); {
	case err != nil:
		return err
	case !practisesAt(&doctor, in.Org):
		return protocol.Refuse("no-doctor", "请选择本机构在职的责任医师").OnField("doctor")
	case o.Code != "" && !in.Replace:
		return protocol.Refuse("code-taken", "这个编码已有项目，请在目录里打开修改").OnField("code")
	case o.Code == "" && n >= maxOfferings:
		return protocol.Refuse("too-many", "全县最多 %d 个项目和套餐", maxOfferings)
	}
	fen, _ := care.ParseYuan(in.Price)
	o.Test = servicerequest.Test{
		Org: in.Org, Code: in.Code, LOINC: in.LOINC, Name: in.Name, Category: in.Category, Items: in.items(),
		Preparation: in.Preparation, Fen: fen, Doctor: in.Doctor, Department: doctor.Department,
	}
	if o.Rules, o.Reviewer = in.Rules, ""; in.Approve && d.Actor.Role == care.CountyDoctor {
		o.Reviewer = d.Actor.ID
	}
	return publish(d, servicerequest.OfferingKind, id, &o)
}

func publish[T any](d *care.Deed, c care.Collection[T], id care.ID, record *T) error {
	_, err := care.Write(d, c, protocol.Draft{Ref: c.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}, record)
	return err
}
