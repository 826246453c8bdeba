package payment

import (
	"cmp"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

// CodeType says what a Mapping is of.
type CodeType string

// The types, with what Mapping.Own is.
const (
	CodeInstitution CodeType = "institution" // an organisation's ID
	CodeStaff       CodeType = "staff"       // a doctor's or pharmacist's ID
	CodeMedicine    CodeType = "medicine"    // a medicine's ID
	CodeService     CodeType = "service"     // a code of the price lists: a service or a material
	CodeLot         CodeType = "lot"         // a LotKey; its Code is the production date that the receipt of stock lacked
	CodeDiagnosis   CodeType = "diagnosis"   // an ICD-10 code of a note; it is stored in its DiagnosisCategory
)

// codeShapes are the national codes that we know. They tell a code's type and catch typing errors, and a bureau's list
// overrules them.
var codeShapes = map[CodeType]*regexp.Regexp{
	CodeInstitution: regexp.MustCompile(`^H[0-9]{11}$`),
	CodeStaff:       regexp.MustCompile(`^[DNY][0-9]{12}$`),
	CodeMedicine:    chart.InsuranceCodeShape,
	CodeService:     regexp.MustCompile(`^([0-9]{15}(-[0-9A-Za-z.-]{1,34})?|C[0-9]{19}|C[0-9]{26})$`),
}

// codeText is any code that the platform's fields could carry.
var codeText = regexp.MustCompile(`^[0-9A-Za-z][0-9A-Za-z.+*/_()-]{1,49}$`)

func wellFormed(code string) bool { return codeText.MatchString(code) }

func isGranuleCode(code string) bool { return len(code) == 20 && code[0] == 'T' }

// badCode says what a code of a type looks like. It is nil for an unknown type.
func badCode(t CodeType) *protocol.Refusal {
	switch t {
	case CodeInstitution:
		return protocol.Refuse("bad-code", "机构编码是 H 加 11 位数字")
	case CodeStaff:
		return protocol.Refuse("bad-code", "医师编码是 D 加 12 位数字，药师以 Y 开头，护士以 N 开头")
	case CodeMedicine:
		return protocol.Refuse("bad-code", "西药编码以 X 开头，共 23 位；中成药以 Z 开头，共 20 位；饮片以 T 开头，共 10 位；配方颗粒以 T 开头，共 20 位")
	case CodeService:
		return protocol.Refuse("bad-code", "服务项目编码是 15 位数字，有的地方再加“-”和地方编码；耗材以 C 开头，共 20 或 27 位")
	case CodeDiagnosis:
		return protocol.Refuse("bad-code", "医保版诊断编码的小数点后至少有 3 位，例如 K29.700、I10.x09")
	case CodeLot:
		return protocol.Refuse("bad-code", "生产日期请按 2026-01-31 的格式填写，不能晚于今天")
	}
	return nil
}

// Mapping gives something of the county's its national insurance code.
type Mapping struct {
	Type CodeType      `json:"type"`
	Own  string        `json:"own"`
	Code string        `json:"code"` // empty: unmapped
	Rest protocol.Rest `json:",unknown"`
}

var MappingKind = care.Declare[Mapping](KindMapping, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Decider: care.Finance})

// mappingID hashes the own code, which may be any text. Price lists ignore its case.
func mappingID(t CodeType, own string) care.ID {
	return care.ID(string(t) + "." + care.PaperCode(seal.Sum([]byte(strings.ToLower(own)))))
}

// NationalCode is "" for something unmapped. A medicine that was never mapped has the code of its catalogue entry.
func NationalCode(r protocol.Reader, t CodeType, own string) (string, error) {
	if t == CodeDiagnosis {
		return DiagnosisCode(r, own)
	}
	m, err := care.ReadOrNone(r, MappingKind, mappingID(t, own))
	if err != nil {
		return "", err
	}
	if t != CodeMedicine || m.Own != "" {
		return m.Code, nil
	}
	entry, _, err := chart.FindMedicine(r, care.ID(own))
	return entry.InsuranceCode, err
}

// ItemCode is the national code of a bill's line.
func ItemCode(r protocol.Reader, item billing.ChargeItem) (string, error) {
	if item.Type == billing.LineMedicine || item.Type == billing.LineHerb || item.Type == "" {
		if code, err := NationalCode(r, CodeMedicine, item.Code); code != "" || err != nil || item.Type != "" {
			return code, err
		}
	}
	return NationalCode(r, CodeService, item.Code)
}

// LotKey names a batch of a medicine.
func LotKey(medicine, batch string) string { return medicine + " " + batch }

// MaxMappings is how many codes one action takes. Each is a write, of which a Change has at most protocol.MaxWrites.
const MaxMappings = 50

// Mappings is the input of ActMapCodes. It comes from a bureau's list, so a code may have any shape.
type Mappings struct {
	Codes     []Mapping           `json:"codes"`
	Diagnoses []DiagnosisCategory `json:"diagnoses,omitempty"` // updates, each of another category
}

func mapCodes(d *care.Deed, in Mappings) error {
	if len(in.Codes)+len(in.Diagnoses) > MaxMappings {
		return protocol.Refuse("too-many", "一次最多保存 50 个编码")
	}
	for _, update := range in.Diagnoses {
		if err := updateCategory(d, update); err != nil {
			return err
		}
	}
	for _, m := range in.Codes {
		if err := mapCode(d, mappingForm{OneMapping: OneMapping{m.Type, m.Own, m.Code}, Confirmed: true}); err != nil {
			return err
		}
	}
	return nil
}

// OneMapping is the input of payment.map-code.
type OneMapping struct {
	Type CodeType `json:"type"`
	Own  string   `json:"own"`
	Code string   `json:"code,omitempty"`
}

// mappingForm brings a lot's Code in a field of its own, which is read as a date.
type mappingForm struct {
	OneMapping
	Made string `json:"made,omitempty" form:"date"`

	Confirmed bool `json:"confirmed,omitzero"` // the code is the bureau's, although its shape is unknown
}

func mapCode(d *care.Deed, in mappingForm) error {
	if in.Type == CodeDiagnosis {
		return mapDiagnosis(d, in.Own, in.Code, in.Confirmed)
	}
	if badCode(in.Type) == nil || in.Own == "" || utf8.RuneCountInString(in.Own) > 150 {
		return protocol.Refuse("not-found", "没有找到要对码的项目")
	}
	code := tidyCode(cmp.Or(in.Made, in.Code))
	if err := in.check(code, d.Now()); err != nil {
		return err
	}
	m := Mapping{Type: in.Type, Own: in.Own, Code: code}
	return put(d, MappingKind, mappingID(in.Type, in.Own), "", &m, protocol.CatalogueScope)
}

func (in *mappingForm) check(code string, now time.Time) error {
	field := "code"
	if in.Made != "" {
		field = "made"
	}
	switch {
	case code == "":
	case in.Type == CodeLot:
		if day, err := time.ParseInLocation(time.DateOnly, code, care.Zone); err != nil || day.After(now) {
			return badCode(CodeLot).OnField(field)
		}
	case !wellFormed(code):
		return protocol.Refuse("bad-code", "编码由字母、数字和“-”等符号组成，最多 50 位").OnField(field)
	case typeOfCode(code) != in.Type && !in.Confirmed:
		return protocol.Refuse("bad-code", "这不是常见的编码格式。请对照医保局的文件；确实无误的，勾选下面一项再保存").OnField(field)
	}
	return nil
}

// tidyCode keeps the case of a service's local part, which tells items apart.
func tidyCode(text string) string {
	text = strings.Join(strings.Fields(normal.Text(text)), "")
	if strings.Contains(text, "-") {
		return text
	}
	return strings.ToUpper(text)
}

func typeOfCode(code string) CodeType {
	for t, shape := range codeShapes {
		if shape.MatchString(code) {
			return t
		}
	}
	return ""
}
