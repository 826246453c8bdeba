package nodes

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// KindSettings is the kind of the integration settings that all nodes share. They never leave the county.
const KindSettings protocol.Kind = "node-settings"

// SettingsRef names their one record.
var SettingsRef = protocol.Ref{Kind: KindSettings, ID: "county"}

// Configure is the action that replaces them.
const Configure protocol.ActionName = "nodes.configure"

// Settings hold passwords and keys, so the host encrypts them under a secret that only nodes have.
type Settings struct {
	Sealed string        `json:"sealed"` // base64
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var SettingsKind = care.Declare[Settings](KindSettings, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Operator})

// SealedSettings is the input of nodes.configure.
type SealedSettings struct {
	Sealed string `json:"sealed"`
}

func configure() care.Action {
	return care.Do(hostAction(Configure, "下发对接配置"), func(d *care.Deed, in SealedSettings) error {
		return care.Put(d, SettingsKind, SettingsRef.ID, &Settings{Sealed: in.Sealed, At: d.Now()})
	})
}
