package wst846

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/codec/markup"
)

// readElements lists, by parent and name, the parts of a medicine's entry that are read or only hold others, with the
// attributes that are read. "." is the element's text. Anything else that is filled keeps the directions as text.
var readElements = map[string]string{
	"section/entry":                               "",
	"entry/act":                                   "",
	"entry/organizer":                             "",
	"entry/substanceAdministration":               "",
	"act/code":                                    "code displayName",
	"act/statusCode":                              "code",
	"act/entryRelationship":                       "",
	"organizer/statusCode":                        "code",
	"organizer/component":                         "",
	"component/substanceAdministration":           "",
	"entryRelationship/substanceAdministration":   "",
	"substanceAdministration/text":                ".",
	"substanceAdministration/statusCode":          "code",
	"substanceAdministration/routeCode":           "code displayName",
	"substanceAdministration/doseQuantity":        "value unit",
	"substanceAdministration/rateQuantity":        "value unit",
	"substanceAdministration/effectiveTime":       "",
	"effectiveTime/low":                           "value",
	"effectiveTime/period":                        "value unit",
	"substanceAdministration/precondition":        "",
	"precondition/criterion":                      "",
	"substanceAdministration/consumable":          "",
	"consumable/manufacturedProduct":              "",
	"manufacturedProduct/manufacturedMaterial":    "",
	"manufacturedProduct/manufacturedLabeledDrug": "",
	"manufacturedMaterial/name":                   ".",
	"manufacturedLabeledDrug/name":                ".",
	"manufacturedMaterial/code":                   "code displayName",
	"manufacturedLabeledDrug/code":                "code displayName",
}

// What cannot change how a medicine is taken. An attribute with "=" is neutral only with that value.
var (
	neutralElements = strings.Fields(`templateId id author informant performer translation lotNumberText
		manufacturerOrganization administrationUnitCode`)
	neutralAttributes = strings.Fields(`type classCode typeCode determinerCode contextConductionInd inversionInd ID xmlns
		xsi nullFlavor codeSystem codeSystemName codeSystemVersion institutionSpecified operator=A inclusive=true
		moodCode=INT moodCode=EVN moodCode=RQO negationInd=false code=ASSERTION`)
)

// elementLabels name unread elements for the doctor.
var elementLabels = map[string]string{
	"low": "起", "high": "止", "width": "持续", "period": "每", "repeatNumber": "次数", "maxDoseQuantity": "最大剂量",
	"approachSiteCode": "部位", "event": "时机", "doseQuantity": "剂量", "rateQuantity": "频次",
}

// medicineSegments translates the entries of a medication section into pharmacy orders. Whatever is not read becomes
// a further repeat of RXE-7, which the inbox shows and does not read.
func medicineSegments(section *markup.Element) (out []hl7.Segment) {
	var remarks []string // entries without a medicine can qualify any
	entries := slices.DeleteFunc(slices.Clone(section.Children()), func(e *markup.Element) bool { return e.Name() != "entry" })
	for _, entry := range entries {
		if entry.Find("substanceAdministration") == nil {
			remarks = append(remarks, describe(section, entry))
		}
	}
	for _, entry := range entries {
		orders := administrations(entry, false)
		for _, o := range orders {
			o.section, o.entry, o.all, o.seen = section, entry, orders, map[string]bool{}
			if len(remarks) == 0 && o.singleDose() {
				continue
			}
			out = append(out, o.segments(remarks)...)
		}
	}
	return out
}

// administration is one medicine of an entry.
type administration struct {
	*markup.Element
	stopped        bool
	section, entry *markup.Element
	all            []administration // of the entry
	seen           map[string]bool  // keys of readElements
}

// administrations finds an entry's medicines, but for those entered in error.
func administrations(e *markup.Element, stopped bool) (out []administration) {
	status := strings.ToLower(e.At("statusCode").Attr("code"))
	if status == "nullified" {
		return nil
	}
	stopped = stopped || ended(e) || status == "held" || e.Attr("negationInd") == "true"
	if e.Name() == "substanceAdministration" {
		return []administration{{Element: e, stopped: stopped}}
	}
	for _, child := range e.Children() {
		out = append(out, administrations(child, stopped)...)
	}
	return out
}

func (a *administration) name() string {
	drug := cmp.Or(a.Find("manufacturedMaterial"), a.Find("manufacturedLabeledDrug"))
	return cmp.Or(nameIn(a.section, drug, "code"), nameIn(a.section, a.Element, "text"))
}

// singleDose reports a dose that was given at one point in time, with nothing that could say that more follow.
// The mood EVN is not enough, since WS/T 500 also uses it for orders.
func (a administration) singleDose() bool {
	given := a.Attr("moodCode") == "EVN" && strings.EqualFold(a.At("statusCode").Attr("code"), "completed")
	point := a.At("effectiveTime")
	if !given || a.stopped || point.Attr("value") == "" || len(point.Children()) > 0 {
		return false
	}
	for _, part := range []string{"rateQuantity", "text", "precondition", "period", "low"} {
		if a.Find(part) != nil {
			return false
		}
	}
	a.seen = map[string]bool{}
	onlyTimeUnread := len(a.unread("section", a.entry)) == 1
	return onlyTimeUnread && len(a.narrative(a.name())) == 0
}

func (a *administration) segments(remarks []string) []hl7.Segment {
	name := a.name()
	dose, rate, route := a.At("doseQuantity"), a.At("rateQuantity"), a.At("routeCode")
	words := []string{cmp.Or(displayOf(route), route.Attr("code")), rate.Attr("value") + rate.Attr("unit")}
	var start, period *markup.Element
	for _, child := range a.Children() {
		if child.Name() == "effectiveTime" {
			start, period = cmp.Or(start, child.At("low")), cmp.Or(period, child.At("period"))
		}
	}
	if every := period.Attr("value") + period.Attr("unit"); every != "" {
		words = append(words, "q"+every)
	}
	if a.At("precondition") != nil {
		words = append(words, "必要时")
	}
	words = strings.Fields(strings.Join(append(words, a.At("text").Text()), " "))
	instructions := hl7.Field{hl7.Repeat{hl7.Component{strings.Join(words, " ")}}}
	for _, note := range slices.Concat(a.unread("section", a.entry), remarks, a.narrative(name)) {
		shown := func(r hl7.Repeat) bool { return strings.Contains(r.Text(1), note) }
		if !slices.ContainsFunc(instructions[1:], shown) {
			instructions = append(instructions, hl7.Text(note)...)
		}
	}
	rxe := segment("RXE", texts{2: name, 3: dose.Attr("value"), 5: dose.Attr("unit")})
	rxe.Set(7, instructions)
	control := "NW"
	if a.stopped {
		control = "DC"
	}
	return []hl7.Segment{segment("ORC", texts{1: control}), rxe, segment("TQ1", texts{7: stampOf(start)})}
}

// unread describes what is filled in and below an element, and is neither read nor neutral.
func (a *administration) unread(parent string, e *markup.Element) (out []string) {
	otherMedicine := e != a.Element && slices.ContainsFunc(a.all, func(o administration) bool { return o.Element == e })
	if otherMedicine || slices.Contains(neutralElements, e.Name()) {
		return nil
	}
	key := parent + "/" + e.Name()
	listed, known := readElements[key]
	read := strings.Fields(listed)
	repeated := len(read) > 0 && a.seen[key]
	a.seen[key] = true
	unreadAttribute := func(name string) bool { return !slices.Contains(read, name) }
	unreadText := e.Text() != "" && !slices.Contains(read, ".")
	if !known || repeated || unreadText || slices.ContainsFunc(filledAttributes(e), unreadAttribute) {
		return []string{describe(a.section, e)}
	}
	for _, child := range e.Children() {
		out = append(out, a.unread(e.Name(), child)...)
	}
	return out
}

// narrative is the part of the section's text that may qualify a medicine: the rows that name it, or else all of it.
// An entry of type DRIV declares that the text says nothing more.
func (a *administration) narrative(name string) []string {
	if a.entry.Attr("typeCode") == "DRIV" {
		return nil
	}
	rows := narrativeRows(a.section)
	naming := slices.DeleteFunc(slices.Clone(rows), func(row string) bool { return !strings.Contains(row, name) })
	if len(naming) > 0 {
		return naming
	}
	return rows
}

func filledAttributes(e *markup.Element) []string {
	return slices.DeleteFunc(e.AttrNames(), func(name string) bool {
		value := e.Attr(name)
		return value == "" || slices.Contains(neutralAttributes, name) || slices.Contains(neutralAttributes, name+"="+value)
	})
}

// describe puts the content of an element into words, with the narrative to which it refers. It is empty if nothing
// is filled.
func describe(section, e *markup.Element) string {
	if slices.Contains(neutralElements, e.Name()) {
		return ""
	}
	var words []string
	for _, name := range filledAttributes(e) {
		switch value := e.Attr(name); {
		case e.Name() == "reference" && name == "value":
			words = append(words, cmp.Or(referenced(section, e), value))
		case name == "code" && (displayOf(e) != "" || e.Name() == "statusCode"):
		case slices.Contains([]string{"code", "displayName", "value", "unit"}, name):
			words = append(words, value)
		default:
			words = append(words, name+"="+value)
		}
	}
	words = append(words, e.Text())
	for _, child := range e.Children() {
		words = append(words, describe(section, child))
	}
	content := strings.Join(strings.Fields(strings.Join(words, " ")), " ")
	if content == "" {
		return ""
	}
	return strings.TrimSpace(elementLabels[e.Name()] + " " + content)
}

// referenced is the narrative that a reference points to.
func referenced(section, reference *markup.Element) string {
	for _, n := range section.At("text").All("*") {
		if "#"+n.Attr("ID") == reference.Attr("value") {
			return n.AllText()
		}
	}
	return ""
}
