package administration

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
)

const (
	KindFeePolicy protocol.Kind       = "fee-policy"
	ActFeePolicy  protocol.ActionName = "prescription.fee-policy"
)

// feePolicyRef names the county's one FeePolicy.
var feePolicyRef = protocol.Ref{Kind: KindFeePolicy, ID: "county"}

// FeePolicy says what the stations' visit fee (一般诊疗费) covers.
type FeePolicy struct {
	InjectionsIncluded bool          `json:"injectionsIncluded"` // giving injections and infusions, not their materials
	Rest               protocol.Rest `json:",unknown"`
}

var FeePolicyKind = care.Declare[FeePolicy](KindFeePolicy, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})

type feePolicyInput struct {
	InjectionsIncluded bool `json:"injectionsIncluded"`
}

var setupOperator = protocol.Actor{ID: "setup", Role: care.Operator, Method: care.ByItself}

// NationalFeePolicy has a new county's visit fee include injections and infusions, as 国办发〔2010〕62号 does.
func NationalFeePolicy() care.Request {
	return care.Request{
		Actor: setupOperator,
		Name:  ActFeePolicy,
		Input: []byte(`{"injectionsIncluded":true}`),
		Key:   "initial/" + string(ActFeePolicy),
	}
}

// SetFeePolicy is the action that says what the visit fee includes.
func SetFeePolicy() care.Action {
	a := forms.AdminAction(ActFeePolicy, "设置一般诊疗费包含的项目", care.InCounty, care.Operator)
	return care.Do(a, func(d *care.Deed, in feePolicyInput) error {
		policy, err := care.ReadOrNone(d, FeePolicyKind, feePolicyRef.ID)
		if err != nil {
			return err
		}
		policy.InjectionsIncluded = in.InjectionsIncluded
		_, err = care.Write(d, FeePolicyKind, protocol.Draft{Ref: feePolicyRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, &policy)
		return err
	})
}

// FeePolicyPage is that policy's form.
type FeePolicyPage struct{ Included screen.Choices }

// FeePolicyForm shows it.
func FeePolicyForm() care.View {
	v := care.View{Name: "prescription.fee-rules", Place: care.InCounty, Roles: care.Roles(care.Operator), Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (FeePolicyPage, error) {
		policy, err := care.ReadOrNone(l, FeePolicyKind, feePolicyRef.ID)
		return FeePolicyPage{screen.Choices{
			Name:   "injectionsIncluded",
			Legend: "注射费和静脉输液费",
			Hint:   "国办发〔2010〕62号将其并入一般诊疗费；广东省现行规定未经核实，请向医保局确认。皮试和材料费照常收取",
			Options: []screen.Option{
				{Value: "true", Label: "已含在一般诊疗费中，不另收", Checked: policy.InjectionsIncluded},
				{Value: "false", Label: "按收费标准另收", Checked: !policy.InjectionsIncluded},
			},
		}}, err
	})
}

// InjectionFeesPass gives a county without a FeePolicy the one by which it has been charging.
var InjectionFeesPass = care.UpgradePass{
	Name: "prescription.injection-fees",
	Effect: "The county has not said what its visit fee includes. It gets the setting that charges injections and " +
		"infusions beside it, so no price changes. National policy includes them: an operator can choose that at " +
		"/prescription/fee-rules in the portal. The stations listed price both",
	Pending: missingFeePolicy,
}
