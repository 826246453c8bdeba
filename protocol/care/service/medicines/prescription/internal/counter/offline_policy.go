package counter

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// KindOfflinePolicy is the kind of the county's one OfflinePolicy.
const KindOfflinePolicy protocol.Kind = "drug-offline-policy"

// OfflinePolicyRef names the county's one OfflinePolicy.
var OfflinePolicyRef = protocol.Ref{Kind: KindOfflinePolicy, ID: "county"}

// OfflineRules say what may be dispensed before review. The zero value forbids it.
type OfflineRules struct {
	Enabled   bool      `json:"enabled"`
	Days      int       `json:"days,omitzero"`
	Medicines []care.ID `json:"medicines,omitempty"`
}

// LaterReview is the input of prescription.offline-policy.
type LaterReview struct {
	OfflineRules
	Wait int `json:"wait,omitzero"`
}

// OfflinePolicy says what a village doctor may dispense before review, during an outage or when no pharmacist
// answers.
type OfflinePolicy struct {
	OfflineRules
	Wait int           `json:"wait,omitzero"` // minutes without a review after which it applies too; zero: only in an outage
	By   care.ID       `json:"by"`
	At   time.Time     `json:"at"`
	Rest protocol.Rest `json:",unknown"`
}

var OfflinePolicyKind = care.Declare[OfflinePolicy](KindOfflinePolicy, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Pharmacist})

const (
	maxOfflineMedicines = 200
	maxWait             = 240 // minutes
)

// listable excludes specially managed medicines and restricted antibiotics.
func listable(m *chart.Medicine) bool {
	return m.Controlled().Special == "" && (m.Antibiotic == "" || m.Antibiotic == "1")
}

// policyForm is a LaterReview that tells an unanswered question from a no.
type policyForm struct {
	Enabled   answer    `json:"enabled,omitzero"`
	Days      int       `json:"days,omitzero"`
	Medicines []care.ID `json:"medicines,omitempty"`
	Wait      int       `json:"wait,omitzero"`
}

// answer is "true" or "false", from a form's text or a JSON boolean.
type answer string

func (a *answer) UnmarshalJSON(raw []byte) error {
	*a = answer(bytes.Trim(raw, `"`))
	return nil
}

func setOfflinePolicy() care.Action {
	a := forms.AdminAction("prescription.offline-policy", "设置断网发药", care.InCounty, care.Supervisor)
	return care.Do(a, func(d *care.Deed, form policyForm) error {
		in := LaterReview{OfflineRules{form.Enabled == "true", form.Days, form.Medicines}, form.Wait}
		switch {
		case !in.Enabled && form.Enabled != "false":
			return protocol.Refuse("answer-missing", "请选择是否允许先发药").OnField("enabled")
		case in.Enabled && (in.Days < 1 || in.Days > rx.UsualDays):
			return protocol.Refuse("days-wrong", "请写 1 到 7 天").OnField("days")
		case in.Wait < 0 || in.Wait > maxWait:
			return protocol.Refuse("wait-wrong", "请写 1 到 240 分钟，或者留空").OnField("wait")
		case in.Enabled && len(in.Medicines) == 0, len(in.Medicines) > maxOfflineMedicines:
			return protocol.Refuse("medicine-missing", "请选 1 到 200 种药").OnField("medicines")
		}
		for _, id := range in.Medicines {
			m, found, err := chart.FindMedicine(d, id)
			if err != nil {
				return err
			}
			if !found || !listable(&m) {
				return protocol.Refuse("not-listable", notListable).OnField("medicines")
			}
		}
		draft := protocol.Draft{Ref: OfflinePolicyRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err := care.Write(d, OfflinePolicyKind, draft, &OfflinePolicy{OfflineRules: in.OfflineRules, Wait: in.Wait, By: d.Actor.ID, At: d.Now()})
		return err
	})
}

const notListable = "只能选目录里的药，不含特殊管理药品和限制使用的抗菌药"

type OfflinePolicyPage struct {
	Enabled, Medicines screen.Choices
	Days, Wait         screen.Field
	Saved              time.Time
	Proposed           bool // the ticks are the program's proposal
}

func offlinePolicyForm() care.View {
	v := care.View{
		Name: "prescription.offline-rules", Place: care.InCounty, Roles: care.Roles(care.Supervisor), Purpose: care.ForOperations,
	}
	return care.Show(v, func(l *care.Look, _ struct{}) (OfflinePolicyPage, error) {
		policy, err := care.ReadOrNone(l, OfflinePolicyKind, OfflinePolicyRef.ID)
		if err != nil {
			return OfflinePolicyPage{}, err
		}
		answered := !policy.At.IsZero()
		out := OfflinePolicyPage{
			Saved: policy.At,
			Enabled: screen.Choices{Name: "enabled", Legend: "断网发药", Required: true, Options: []screen.Option{
				{Value: "false", Label: "不允许，一律先审核", Checked: answered && !policy.Enabled},
				{Value: "true", Label: "允许先发药，由药师补审", Checked: policy.Enabled},
			}},
			Days: screen.Field{Name: "days", Label: "最多发药天数", Type: "number", Width: 4},
			Wait: screen.Field{
				Name: "wait", Label: "无药师审核时等待的分钟数", Hint: "联网时过了这么久仍无人审核，也可以先发药；留空则只在断网时适用",
				Type: "number", Value: forms.CountText(policy.Wait), Width: 4, Optional: true,
			},
			Medicines: screen.Choices{Name: "medicines", Legend: "允许先发的药品", Hint: notListable, Many: true},
		}
		out.Days.Value = strconv.Itoa(cmp.Or(policy.Days, rx.UsualDays))
		if len(policy.Medicines) == 0 {
			out.Proposed = true
			if policy.Medicines, err = proposedMedicines(l); err != nil {
				return out, err
			}
		}
		options, err := forms.MedicineOptions(l, listable)
		for _, o := range options {
			o.Checked = slices.Contains(policy.Medicines, care.ID(o.Value))
			out.Medicines.Options = append(out.Medicines.Options, o)
		}
		return out, err
	})
}
