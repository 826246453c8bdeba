package consult

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// OfferCalls is the action with which the leader publishes its CallSettings.
const OfferCalls protocol.ActionName = "consult.call-offer"

// CallSettings tells the stations whether the county has a media relay. Without the record it has none.
type CallSettings struct {
	Relay bool          `json:"relay"`
	Rest  protocol.Rest `json:",unknown"`
}

// CallOffer is the input of OfferCalls.
type CallOffer struct {
	Relay bool `json:"relay,omitzero"`
}

const kindCallSettings protocol.Kind = "consult-call-settings"

var callSettingsRef = protocol.Ref{Kind: kindCallSettings, ID: "county"}

var callSettingsKind = care.Declare[CallSettings](kindCallSettings, protocol.ClassInternal, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor, Stands: true})

// callsOffered reports whether the county has published that it relays calls.
func callsOffered(r protocol.Reader) (bool, error) {
	s, err := care.ReadOrNone(r, callSettingsKind, callSettingsRef.ID)
	return s.Relay, err
}

func callOfferAction() care.Action {
	a := careAction(OfferCalls, "公布通话是否开通", care.InCounty, system)
	a.Purpose, a.Lane = care.ForOperations, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in CallOffer) error {
		s, err := care.ReadOrNone(d, callSettingsKind, callSettingsRef.ID)
		if err != nil || s.Relay == in.Relay {
			return err
		}
		s.Relay = in.Relay
		draft := protocol.Draft{Ref: callSettingsRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err = care.Write(d, callSettingsKind, draft, &s)
		return err
	})
}

// offeredModes lists the modes in which a resident can request a type of case.
func offeredModes(r protocol.Reader, t consultation.Type) ([]consultation.Mode, error) {
	if calls, err := callsOffered(r); !calls || t == consultation.Question {
		return []consultation.Mode{consultation.ByText}, err
	}
	return []consultation.Mode{consultation.ByText, consultation.ByVoice, consultation.ByVideo}, nil
}

func checkMode(r protocol.Reader, c *consultation.Case) error {
	modes, err := offeredModes(r, c.Type)
	if err == nil && !slices.Contains(modes, c.Mode) {
		return protocol.Refuse("mode-off", "这种问诊没有开通语音和视频，请选“文字和照片”").OnField("mode")
	}
	return err
}
