package consult

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/records/consultation"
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

func listedConditions(codes []string) []care.Coded {
	return slices.DeleteFunc(slices.Clone(renewalConditions), func(c care.Coded) bool { return !slices.Contains(codes, c.Code) })
}

func eligibleConditions(r protocol.Reader, c *consultation.Case) ([]care.Coded, error) {
	e, err := care.ReadOrNone(r, consultation.EligibilityKind, c.ID)
	if err == nil && !e.Allows(c) {
		err = protocol.Refuse("eligibility-missing", "请先看首诊资料，判断是否符合复诊条件").Offer("/consult/evidence/" + string(c.ID))
	}
	return listedConditions(e.Conditions), err
}

func needEligible(r protocol.Reader, c *consultation.Case) error {
	_, err := eligibleConditions(r, c)
	return err
}

// confirmedDiagnosis is what the doctor chose in the decision.
func confirmedDiagnosis(r protocol.Reader, c *consultation.Case) (diagnosis, code string, err error) {
	if rulesOf(c).Conditions == nil {
		return "", "", nil
	}
	conditions, err := rulesOf(c).Conditions(r, c)
	var names, codes []string
	for _, condition := range conditions {
		names, codes = append(names, condition.Label), append(codes, noteCodes[condition.Code])
	}
	return strings.Join(names, "；"), strings.Join(codes, " "), err
}

// proposedDiagnosis is confirmedDiagnosis, led by a condition that the requested medicines treat.
func proposedDiagnosis(r protocol.Reader, c *consultation.Case) (diagnosis, code string, err error) {
	if diagnosis, code, err = confirmedDiagnosis(r, c); err != nil {
		return "", "", err
	}
	if code == "" {
		return diagnosis, code, nil
	}
	wanted, err := wantedMedicines(r, c)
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
func checkDiagnosis(r protocol.Reader, c *consultation.Case, code string) error {
	_, allowed, err := confirmedDiagnosis(r, c)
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
func (in *eligibilityInput) checkBasis(d *care.Deed, chart Chart, c *consultation.Case) error {
	exhibits, err := exhibitsOf(d, c, d.Actor, chart)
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
		c, err := doctorsCase(d, d.Actor, in.Case, consultation.Active)
		if err != nil {
			return err
		}
		_, err = eligibleDoctor(d, c.Doctor)
		err = cmp.Or(err, c.NeedType(consultation.Renewal), care.NeedConsent(d, d.Actor, c.Person, care.ConsentHealth))
		decision := consultation.Eligibility{By: d.Actor.ID, At: d.Now()}
		if in.Eligible != "no" {
			decision.Conditions, decision.Entries, err = in.Conditions, in.Entries, cmp.Or(err, in.checkBasis(d, chart, c))
		}
		if err == nil {
			draft := protocol.Draft{Ref: consultation.EligibilityKind.Ref(c.ID), Subject: c.Person}
			_, err = care.Write(d, consultation.EligibilityKind, draft, &decision)
		}
		if err != nil {
			return err
		}
		if !decision.Allows(c) {
			c.Cause = "unsuitable"
			return finishCase(d, c, consultation.Referred, in.Text)
		}
		if err := postEntry(d, c, Entry{Event: true, Label: "符合复诊条件", Text: in.Text}); err != nil {
			return err
		}
		return markAnswered(d, c)
	})
}
