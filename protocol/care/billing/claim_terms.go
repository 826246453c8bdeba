package billing

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// KindClaimTerms is the kind of ClaimTerms. The payment service owns it.
const KindClaimTerms protocol.Kind = "insurance-terms"

// ChronicCover is a disease for which the insurer has registered a person: hypertension or diabetes (两病), or another
// chronic or special disease (门特). The zero value is general outpatient cover.
type ChronicCover struct {
	Code string `json:"code"` // opsp_dise_code
	Name string `json:"name"`
}

// ClaimTerms is what a doctor has confirmed for the claims of one order, or the cover that the county chose for a first
// claim without an estimate. An ordinary visit has none. ID: the order's.
type ClaimTerms struct {
	Person    care.ID       `json:"person"`
	Cover     ChronicCover  `json:"cover,omitzero"`
	Dropped   bool          `json:"dropped,omitzero"`    // Cover replaces one whose diagnosis was taken back, and nobody chose it
	Indicated []string      `json:"indicated,omitempty"` // own codes of restricted items whose indication is met; sorted
	Replaces  care.ID       `json:"replaces,omitempty"`  // a settlement under another cover, for the county to redo
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

var ClaimTermsKind = care.Declare[ClaimTerms](KindClaimTerms, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Subject: "person", Decider: care.Finance})

// Same reports whether both would make the same claim.
func (t *ClaimTerms) Same(other *ClaimTerms) bool {
	return t.Cover.Code == other.Cover.Code && slices.Equal(t.Indicated, other.Indicated)
}

// generalCover is the form value of general outpatient cover.
const generalCover = "general"

// CoverField offers general cover, a person's chronic covers, and the one that the terms have. It is nil if that
// leaves no choice.
func (t *ClaimTerms) CoverField(covers []ChronicCover) *screen.Field {
	if t.Cover.Code != "" && !slices.Contains(covers, t.Cover) { // it has ended, or its name is withheld
		covers = append(slices.Clip(covers), t.Cover)
	}
	if len(covers) == 0 {
		return nil
	}
	f := &screen.Field{Name: "disease", Label: "待遇类别", Type: "select", Value: t.Cover.Code}
	f.Options = []screen.Option{{Value: generalCover, Label: "普通门诊"}}
	for _, c := range covers {
		f.Options = append(f.Options, screen.Option{Value: c.Code, Label: c.Name})
	}
	return f
}

// ChooseCover applies the answer to a CoverField. An empty answer keeps the cover.
func (t *ClaimTerms) ChooseCover(answer string, covers []ChronicCover) error {
	switch i := slices.IndexFunc(covers, func(c ChronicCover) bool { return c.Code == answer }); {
	case i >= 0:
		t.Cover = covers[i]
	case answer == generalCover:
		t.Cover = ChronicCover{}
	case answer != "" && answer != t.Cover.Code:
		return protocol.Refuse("cover-unknown", "医保没有这位居民的这项备案，请重新选择待遇类别").OnField("disease")
	}
	return nil
}
