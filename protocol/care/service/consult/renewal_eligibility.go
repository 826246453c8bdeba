package consult

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/clinical"
)

//go:embed renewal_conditions.txt
var renewalConditionsText string

// renewalConditions are coded by ICD-10 category. noteCodes gives each category the code that a note starts with.
var renewalConditions, noteCodes = func() (out []care.Coded, codes map[string]string) {
	codes = map[string]string{}
	for line := range strings.Lines(renewalConditionsText) {
		if code, name, ok := strings.Cut(strings.TrimSpace(line), " "); ok && code != "#" {
			out = append(out, care.Coded{Code: code[:3], Label: name})
			codes[code[:3]] = code
		}
	}
	return out, codes
}()

// KindEligibility is the kind of Eligibility. ID: the case. The prescription service reads it.
const KindEligibility protocol.Kind = "consult-eligibility"

// Eligibility is the doctor's decision whether a case is a revisit. Its basis is an event in the timeline.
type Eligibility struct {
	Conditions []string      `json:"conditions,omitempty"` // ICD-10 categories; none: not eligible
	Entries    []care.ID     `json:"entries,omitempty"`    // the documents relied on
	By         care.ID       `json:"by"`
	At         time.Time     `json:"at"`
	Rest       protocol.Rest `json:",unknown"`
}

func eligibilityRef(id care.ID) protocol.Ref { return protocol.Ref{Kind: KindEligibility, ID: id} }

// allows is false after a hand-over: the new doctor decides for themself.
func (e *Eligibility) allows(c *Case) bool { return len(e.Conditions) > 0 && e.By == c.Doctor }

func listedConditions(codes []string) []care.Coded {
	return slices.DeleteFunc(slices.Clone(renewalConditions), func(c care.Coded) bool { return !slices.Contains(codes, c.Code) })
}

func eligibleConditions(r protocol.Reader, c *Case) ([]care.Coded, error) {
	e, err := care.ReadOrNone[Eligibility](r, eligibilityRef(c.ID))
	if err == nil && !e.allows(c) {
		err = protocol.Refuse("eligibility-missing", "请先看首诊资料，判断是否符合复诊条件").Offer("/consult/evidence/" + string(c.ID))
	}
	return listedConditions(e.Conditions), err
}

func needEligible(r protocol.Reader, c *Case) error {
	_, err := eligibleConditions(r, c)
	return err
}

// confirmedDiagnosis is what the doctor chose in the decision.
func (c *Case) confirmedDiagnosis(r protocol.Reader) (diagnosis, code string, err error) {
	if c.rules().Conditions == nil {
		return "", "", nil
	}
	conditions, err := c.rules().Conditions(r, c)
	var names, codes []string
	for _, condition := range conditions {
		names, codes = append(names, condition.Label), append(codes, noteCodes[condition.Code])
	}
	return strings.Join(names, "；"), strings.Join(codes, " "), err
}

// proposedDiagnosis is confirmedDiagnosis, led by a condition that the requested medicines treat.
func (c *Case) proposedDiagnosis(r protocol.Reader) (diagnosis, code string, err error) {
	if diagnosis, code, err = c.confirmedDiagnosis(r); err != nil {
		return "", "", err
	}
	if code == "" {
		return diagnosis, code, nil
	}
	wanted, err := c.wantedMedicines(r)
	if err != nil {
		return "", "", err
	}
	var substances []clinical.Substance
	for i := range wanted {
		use, err := chart.MedicineUse(r, &wanted[i])
		if err != nil {
			return "", "", err
		}
		substances = append(substances, use.Substances()...)
	}
	ordered := summary.TreatedFirst(diagnosis, code, substances)
	return ordered.Diagnosis, ordered.Code, nil
}

// checkDiagnosis refuses a note that diagnoses anything else.
func (c *Case) checkDiagnosis(r protocol.Reader, code string) error {
	_, allowed, err := c.confirmedDiagnosis(r)
	codes, _ := clinical.ParseICD10(code)
	other := func(code string) bool { return !slices.Contains(strings.Fields(allowed), noteCodes[code[:3]]) }
	if err == nil && allowed != "" && (len(codes) == 0 || slices.ContainsFunc(codes, other)) {
		err = protocol.Refuse("not-eligible", "诊断代码须属于已确认的复诊病种（%s），新的病请转线下", allowed).OnField("code")
	}
	return err
}

type eligibilityInput struct {
	Explained
	Eligible   string    `json:"eligible"` // "yes" or "no"
	Conditions []string  `json:"conditions,omitempty"`
	Entries    []care.ID `json:"entries,omitempty"`
}

// checkBasis requires listed conditions, and documents that the doctor can have read.
func (in *eligibilityInput) checkBasis(d *care.Deed, chart Chart, c *Case) error {
	exhibits, err := c.exhibits(d, d.Actor, chart)
	unreadable := func(id care.ID) bool {
		return !slices.ContainsFunc(exhibits, func(x Exhibit) bool { return x.Entry == id && x.Absent == "" })
	}
	switch {
	case err != nil:
		return err
	case in.Eligible != "yes":
		return protocol.Refuse("decision-missing", "请选择是否符合复诊条件").OnField("eligible")
	case len(in.Entries) == 0 || slices.ContainsFunc(in.Entries, unreadable):
		return protocol.Refuse("no-document", "请勾选看得到、写有明确诊断的首诊资料").OnField("entries")
	case len(in.Conditions) == 0 || len(listedConditions(in.Conditions)) != len(in.Conditions):
		return protocol.Refuse("condition-unlisted", "请勾选复诊病种。不在其中的病请转线下").OnField("conditions")
	}
	return nil
}

// eligibilityAction records the decision. "Not eligible" ends the case, which refunds its fee.
func eligibilityAction(chart Chart) care.Action {
	a := careAction("consult.eligibility", "判断是否符合复诊条件", care.InCounty, countyDoctor)
	return care.Do(a, func(d *care.Deed, in eligibilityInput) error {
		c, err := doctorsCase(d, d.Actor, in.Case, Active)
		if err != nil {
			return err
		}
		_, err = eligibleDoctor(d, c.Doctor)
		err = cmp.Or(err, c.needType(Renewal), care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth))
		decision := Eligibility{By: d.Actor.ID, At: d.Now()}
		if in.Eligible != "no" {
			decision.Conditions, decision.Entries, err = in.Conditions, in.Entries, cmp.Or(err, in.checkBasis(d, chart, c))
		}
		if err == nil {
			_, err = care.Write(d, protocol.Draft{Ref: eligibilityRef(c.ID), Subject: c.Person}, &decision)
		}
		if err != nil {
			return err
		}
		if !decision.allows(c) {
			c.Cause = "unsuitable"
			return c.finish(d, Referred, in.Text)
		}
		if err := c.post(d, Entry{Event: true, Label: "符合复诊条件", Text: in.Text}); err != nil {
			return err
		}
		return c.markAnswered(d)
	})
}
