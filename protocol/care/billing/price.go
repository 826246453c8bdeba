package billing

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindPrice is the kind of what things cost. The catalogue service owns it.
const KindPrice protocol.Kind = "price"

// Price is what a place charges for one thing, for everybody to read before they agree to it. ID: organisation.code.
type Price struct {
	Organisation care.ID       `json:"organisation"`
	Code         string        `json:"code"` // of the province's list of charges
	Name         string        `json:"name"`
	Unit         string        `json:"unit,omitempty"` // for which it is: once, a day
	Fen          care.Fen      `json:"fen"`
	Note         string        `json:"note,omitempty"`
	Basis        string        `json:"basis,omitempty"` // the document that sets it
	Keys         []string      `json:"keys,omitempty"`  // search keys of the name (pinyin)
	Stopped      bool          `json:"stopped,omitzero"`
	Type         string        `json:"type,omitempty"` // see internal/feetype; empty: by name and unit
	Rest         protocol.Rest `json:",unknown"`
}

// PriceRef names a place's price by its code, in whatever case somebody wrote that.
func PriceRef(organisation care.ID, code string) protocol.Ref {
	return protocol.Ref{Kind: KindPrice, ID: organisation + "." + care.ID(strings.ToLower(strings.TrimSpace(code)))}
}

// VisitFee is what a visit costs by the list of the place as it stands now; nil: the list does not say.
// The department's own price comes first, then that of the doctor's title, then that of all.
func VisitFee(r protocol.Reader, organisation care.ID, department, title string) (*care.Fen, error) {
	o, err := care.ReadOrNone[care.Organisation](r, care.OrganisationRef(organisation))
	if err != nil {
		return nil, err
	}
	for _, code := range []string{department, o.VisitCode(title), o.VisitCode("")} {
		if code == "" {
			continue
		}
		if p, err := care.ReadOrNone[Price](r, PriceRef(organisation, code)); err != nil || p.Code != "" && !p.Stopped {
			return &p.Fen, err
		}
	}
	return nil, nil
}
