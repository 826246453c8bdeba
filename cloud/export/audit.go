package export

import (
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const auditFile = "audit.jsonl"

// auditEntry is a Change without its values. Its idempotency key is left out, since it can derive from a form's input.
type auditEntry struct {
	Position  protocol.Cursor     `json:"position"`
	Change    string              `json:"change"`
	Was       string              `json:"was,omitempty"`
	At        time.Time           `json:"at"`
	Site      protocol.Site       `json:"site"`
	Action    protocol.ActionName `json:"action"`
	Outcome   string              `json:"outcome"`
	Refusal   protocol.Code       `json:"refusal,omitempty"`
	Actor     care.ID             `json:"actor"`
	Role      protocol.Role       `json:"role"`
	For       care.ID             `json:"for,omitempty"`
	Method    protocol.Method     `json:"method,omitempty"`
	Assurance uint8               `json:"assurance"`
	Terminal  care.ID             `json:"terminal,omitempty"`
	Purpose   protocol.Purpose    `json:"purpose,omitempty"`
	Consent   care.ID             `json:"consent,omitempty"`
	Subject   care.ID             `json:"subject,omitempty"`
	Count     uint32              `json:"count,omitzero"`
	Wrote     []string            `json:"wrote,omitempty"`
}

var outcomes = map[protocol.Outcome]string{protocol.Done: "done", protocol.Refused: "refused", protocol.Seen: "viewed"}

func encodeAuditEntry(at protocol.Cursor, c *protocol.Change) ([]byte, error) {
	entry := auditEntry{
		Position:  at,
		Change:    c.Position.String(),
		At:        c.HLC.Time().In(care.Zone),
		Site:      c.Site,
		Action:    c.Action,
		Outcome:   outcomes[c.Outcome],
		Refusal:   c.Code,
		Actor:     c.Actor.ID,
		Role:      c.Actor.Role,
		For:       c.Actor.For,
		Method:    c.Actor.Method,
		Assurance: c.Actor.Assurance,
		Terminal:  c.Actor.Terminal,
		Purpose:   c.Purpose,
		Consent:   c.Consent,
		Subject:   c.Subject,
		Count:     c.Count,
	}
	if c.Was != (protocol.Position{}) {
		entry.Was = c.Was.String()
	}
	for i := range c.Writes {
		if ref := c.Writes[i].Ref; !ref.IsZero() {
			entry.Wrote = append(entry.Wrote, ref.String())
		}
	}
	return json.Marshal(&entry)
}
