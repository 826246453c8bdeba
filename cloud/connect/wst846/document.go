package wst846

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"xiangyi/protocol/clinical"
	"xiangyi/protocol/codec/hip"
	"xiangyi/protocol/codec/hl7"
	"xiangyi/protocol/codec/markup"
)

// reportSections gives OBR-24 for the document types that are reports.
var reportSections = map[string]string{"C0006": "RAD", "C0007": "LAB", "HSDC00.01": "PHY"}

// document reads DocumentRegister: a report becomes ORU, any other document MDM.
func (t *translation) document(e *markup.Element) {
	content := e.At("storageCode/originalText")
	raw, decodeErr := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(cmp.Or(content.Attr("value"), content.Text())), ""))
	doc, err := markup.Parse(raw)
	if cmp.Or(decodeErr, err) != nil || len(doc.All("recordTarget")) != 1 || doc.Find("structuredBody") == nil {
		t.refuse(e, "storageCode/originalText 应为 Base64 编码的 CDA 文档，含一位患者和 structuredBody")
		return
	}
	patient, outer := pid(doc.Find("patientRole")), pid(e.Find("patient"))
	switch national := func(s hl7.Segment) bool { return s.At(3, 1, 5, 1) == "NI" }; {
	case !national(patient) && outer.Text(3) != "":
		patient.Set(3, outer.Field(3))
	case national(outer) && !strings.EqualFold(patient.Text(3), outer.Text(3)):
		// Without an identifier the inbox refuses it, and still raises any critical value.
		t.refusal = cmp.Or(t.refusal, "消息和文档里的身份证号不一致")
		patient.Set(3, nil)
	}
	if reportSections[doc.At("code").Attr("code")] != "" {
		t.emit("ORU", "R01", append([]hl7.Segment{patient, request(e, doc)}, results(doc)...)...)
		return
	}
	event, parent := "T02", idOf(doc.Find("parentDocument"))
	if ended(e) {
		event = "T11"
	} else if parent != "" && parent != idOf(doc) {
		event = "T10"
	}
	txa := segment("TXA", texts{4: stampOf(doc.At("author/time")), 6: stampOf(doc.At("effectiveTime")), 12: idOf(doc), 17: "DO"})
	txa.Set(2, hl7.Parts(doc.At("code").Attr("code"), doc.At("title").Text()))
	if event == "T10" {
		txa.Set(13, hl7.Text(parent))
	}
	if id, _ := signer(cmp.Or(doc.At("legalAuthenticator"), doc.At("authenticator"))); id != "" {
		txa.Set(17, hl7.Text("LA"))
	}
	segments := []hl7.Segment{segment("EVN", texts{2: t.created()}), patient}
	for _, section := range doc.All("section") {
		if sectionHeadings[section.At("code").Attr("code")] == "出院带药" {
			segments = append(segments, medicineSegments(section)...)
		}
	}
	segments = append(segments, txa)
	for _, section := range doc.All("section") {
		segments = append(segments, sectionSegments(section)...)
	}
	t.emit("MDM", event, append(segments, attachments(doc)...)...)
}

func signer(e *markup.Element) (id, name string) {
	name = textOf(e.Find("assignedPerson").At("name"))
	return cmp.Or(idOf(e.At("assignedEntity")), name), name
}

func request(e, doc *markup.Element) hl7.Segment {
	role, status, title := doc.Find("patientRole"), "F", doc.At("title").Text()
	if version, _ := strconv.Atoi(e.At("versionNumber").Attr("value")); ended(e) {
		status = "X"
	} else if version > 1 || idOf(doc.Find("parentDocument")) != "" {
		status = "C"
	}
	collected := ""
	for _, o := range doc.All("observation") {
		switch line := observation(o); line.code {
		case "DE04.30.018.00":
			title = cmp.Or(hip.Stated(line.value), title)
		case "DE04.50.134.00":
			collected = stampOf(o.At("effectiveTime/low"))
		}
	}
	number := cmp.Or(hip.Identifier(role, "2.16.156.10011.1.33"), hip.Identifier(role, "2.16.156.10011.1.32"),
		doc.At("setId").Attr("extension"), idOf(doc))
	obr := segment("OBR", texts{1: "1", 2: hip.Identifier(role, hip.RootRequest), 3: number, 7: collected,
		22: stampOf(doc.At("effectiveTime")), 24: reportSections[doc.At("code").Attr("code")], 25: status})
	obr.Set(4, hl7.Parts(title, title))
	if id, name := signer(doc.At("legalAuthenticator")); id != "" {
		obr.Set(32, hl7.Field{hl7.Repeat{hl7.Component{id, name}}})
	}
	return obr
}

type result struct {
	code, name, value, unit, interval string
	flags                             []string
}

func observation(o *markup.Element) *result {
	v, interval := o.At("value"), o.At("referenceRange/observationRange")
	r := &result{
		code: o.At("code").Attr("code"), name: displayOf(o.At("code")), unit: v.Attr("unit"),
		value:    cmp.Or(v.Attr("value"), v.Text(), displayOf(v), v.Attr("code"), bounds(v)),
		interval: cmp.Or(interval.At("text").Text(), bounds(interval.At("value"))),
	}
	r.unit = cmp.Or(r.unit, v.At("low").Attr("unit"), v.At("high").Attr("unit"))
	r.flags = []string{o.At("interpretationCode").Attr("code")}
	return r
}

func bounds(interval *markup.Element) string {
	switch low, high := interval.At("low").Attr("value"), interval.At("high").Attr("value"); {
	case low != "" && high != "":
		return low + "-" + high
	case low != "":
		return "≥" + low
	case high != "":
		return "≤" + high
	}
	return ""
}

func (r *result) obx() hl7.Segment {
	s := segment("OBX", texts{2: "ST", 5: r.value, 6: hip.Stated(r.unit), 7: hip.Stated(r.interval),
		8: strings.TrimSpace(strings.Join(r.flags, " "))})
	s.Set(3, hl7.Parts(r.code, cmp.Or(r.name, r.code)))
	return s
}

// results reads the entries in order: DE04.30.019.00 begins an item, and what follows in the same organizer or section
// describes it. Other measurements become items of their own and other texts notes, so that nothing is dropped.
func results(doc *markup.Element) (out []hl7.Segment) {
	var items []*result
	var item *result
	var notes []hl7.Segment
	for _, e := range doc.Find("structuredBody").All("*") {
		if e.Name() == "section" || e.Name() == "organizer" {
			item = nil
		}
		if e.Name() != "observation" {
			continue
		}
		switch o := observation(e); {
		case o.code == "DE04.30.019.00":
			o.code, o.name, o.value = cmp.Or(e.At("value").Attr("code"), o.value), o.value, ""
			items, item = append(items, o), o
		case item != nil && item.absorb(o, e.At("value")), o.code == "DE04.30.018.00":
		case o.code == "DE04.50.130.00", o.code == "DE04.50.131.00", o.code == "DE04.50.132.00":
			out = append(out, segment("OBX", texts{2: "TX", 5: cmp.Or(o.name, o.code) + "：" + o.value}))
		case o.code == "DE04.30.015.00", o.unit != "", o.flags[0] != "", !strings.HasPrefix(o.code, "DE"):
			items, item = append(items, o), o
		case o.value != "":
			label := strings.TrimSpace(cmp.Or(item, &result{}).name + " " + cmp.Or(o.name, o.code))
			notes = append(notes, segment("NTE", texts{3: label + "：" + o.value}))
		}
	}
	for _, item := range items {
		item.value = cmp.Or(item.value, "见结论")
		out = append(out, item.obx())
	}
	return slices.Concat(notes, out, narrative(doc), attachments(doc))
}

// absorb takes an observation that describes the item.
func (r *result) absorb(o *result, value *markup.Element) bool {
	switch {
	case (o.code == "DE04.30.015.00" || o.code == "DE04.30.009.00") && r.value == "":
		r.value, r.unit = o.value, cmp.Or(o.unit, r.unit)
	case o.code == "DE04.30.016.00":
		r.unit = cmp.Or(o.unit, o.value)
	case o.code == "DE04.30.020.00":
		r.name = o.value
	case o.code == "DE04.30.017.00":
		// Implementations disagree on whether 1 or 2 is normal, so only the words count.
		words := cmp.Or(displayOf(value), value.Text())
		if words == "" || words == "不确定" || words == "不详" {
			return false
		}
		o.flags = append(o.flags, words)
	case strings.Contains(o.name, "参考"):
		r.interval = o.value
	default:
		return false
	}
	r.flags, r.interval = append(r.flags, o.flags...), cmp.Or(r.interval, o.interval)
	return true
}

// narrative keeps the sections' own text.
func narrative(doc *markup.Element) (out []hl7.Segment) {
	for _, section := range doc.All("section") {
		if text := section.At("text").AllText(); text != "" {
			out = append(out, segment("OBX", texts{2: "TX", 5: text}))
		}
	}
	return out
}

// attachments passes embedded files on as the inbox gets them in HL7 v2.
func attachments(doc *markup.Element) (out []hl7.Segment) {
	for i, media := range doc.All("observationMedia") {
		obx := segment("OBX", texts{2: "ED"})
		obx.Set(3, hl7.Parts("attachment-"+strconv.Itoa(i+1), "附件"))
		obx.Set(5, hl7.Parts("", "", "", "Base64", strings.Join(strings.Fields(media.At("value").Text()), "")))
		out = append(out, obx)
	}
	return out
}

// sectionHeadings names the sections whose entries or narrative the inbox reads as facts, by LOINC code.
var sectionHeadings = map[string]string{"48765-2": "过敏史", "10183-2": "出院带药", "75311-1": "出院带药", "11535-2": "出院诊断"}

// allergyElement is the WS 363 data element 过敏史.
const allergyElement = "DE02.10.022.00"

// Sections that change the meaning of their entries, by LOINC code.
var (
	provisionalSections = []string{"46241-6", "10219-4"} // diagnoses on admission, and before an operation
	// Templates reuse the code of the allergy history for immunisations and the family's history.
	noAllergySections = []string{"11369-6", "10157-6"}
)

// sectionSegments translates a section of a medical record. Its narrative gives diagnoses and directions only if it
// has no entries, and allergies in any case.
func sectionSegments(section *markup.Element) (out []hl7.Segment) {
	code := section.At("code").Attr("code")
	text := result{name: "正文", value: narrativeText(section)}
	if section.At("entry") == nil {
		text.name = cmp.Or(sectionHeadings[code], section.At("title").Text(), text.name)
	}
	out = entrySegments(section, section, code)
	if sectionHeadings[code] != "过敏史" {
		return append(out, text.obx())
	}
	// A text that is derived from coded allergens holds labels and dates, which would pass for unknown allergens.
	derived := section.Find("playingEntity") != nil &&
		!slices.ContainsFunc(section.All("entry"), func(e *markup.Element) bool { return e.Attr("typeCode") != "DRIV" })
	for _, text.value = range narrativeRows(section) {
		if derived && len(clinical.Drugs().FindAllergens(text.value, nil)) == 0 {
			out = append(out, text.obx())
		} else {
			out = append(out, allergyHistory(text.value)...)
		}
	}
	return out
}

// allergyHistory states a text as a fact, and under a heading of its own: the inbox joins the lines of one element.
func allergyHistory(text string) []hl7.Segment {
	if text == "" {
		return nil
	}
	line := result{code: allergyElement, value: "过敏史：" + text}
	return []hl7.Segment{segment("AL1", texts{3: text}), line.obx()}
}

// narrativeText is a section's text, with a line for each item, table row and paragraph.
func narrativeText(section *markup.Element) string {
	narrative := section.At("text")
	if len(narrative.Children()) == 0 {
		return narrative.Text() // with its line breaks
	}
	text := narrative.AllText()
	for _, row := range slices.Concat(narrative.All("item"), narrative.All("tr"), narrative.All("paragraph")) {
		text = strings.Replace(text, row.AllText()+" ", row.AllText()+"\n", 1)
	}
	return text
}

// narrativeRows splits a section's text by its markup, and leaves out the headings of tables.
func narrativeRows(section *markup.Element) []string {
	narrative := section.At("text")
	rows := []string{narrative.AllText()}
	if len(narrative.Children()) > 0 {
		rows = strings.Split(narrativeText(section), "\n")
	}
	return slices.DeleteFunc(rows, func(row string) bool {
		heading := func(tr *markup.Element) bool { return tr.At("td") == nil && tr.AllText() == row }
		return row == "" || slices.ContainsFunc(narrative.All("tr"), heading)
	})
}

// entrySegments descends through a section, but not into a subsection, a discharge medicine or what is negated.
func entrySegments(section, e *markup.Element, code string) (out []hl7.Segment) {
	medicine := e.Name() == "substanceAdministration" && sectionHeadings[code] == "出院带药"
	if medicine || e.Attr("negationInd") == "true" || ended(e) || e.Name() == "section" && e != section {
		return nil
	}
	line, value := observation(e), e.At("value")
	if strings.HasPrefix(line.code, "DE05.01.02") && slices.Contains(provisionalSections, code) {
		line.name = "初步诊断"
	}
	if line.code == allergyElement && slices.Contains(noAllergySections, code) {
		line.code = ""
	}
	switch allergen := e.Find("playingEntity"); {
	case e.Name() != "observation":
	case line.code == "DE05.01.024.00":
		out = append(out, hl7.NewSegment("DG1", nil, nil, hl7.Parts(value.Attr("code"), line.value), nil, nil, hl7.Text(line.name)))
	case allergen.At("code").Attr("code") == allergyElement:
		out = append(out, segment("AL1", texts{3: allergen.At("desc").Text()}))
	case code == "48765-2" && allergen != nil:
		out = append(out, segment("AL1", texts{3: nameIn(section, allergen, "code")}))
	case line.code == allergyElement:
		out = append(out, allergyHistory(line.value)...)
	case code == "11535-2" && !strings.HasPrefix(line.code, "DE"):
		return []hl7.Segment{hl7.NewSegment("DG1", nil, nil, hl7.Parts(value.Attr("code"), nameIn(section, e, "value")))}
	default:
		out = append(out, line.obx())
	}
	for _, child := range e.Children() {
		out = append(out, entrySegments(section, child, code)...)
	}
	return out
}

// nameIn names a coded thing, if need be by the narrative to which it refers.
func nameIn(section, e *markup.Element, coded string) string {
	c := e.At(coded)
	return cmp.Or(e.At("name").Text(), displayOf(c), c.At("originalText").Text(), displayOf(c.At("translation")), c.Text(),
		referenced(section, c.Find("reference")), c.Attr("code"))
}
