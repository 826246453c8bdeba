package sms

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Urgent implements connect.Urgent: one-time codes, and notices with a number of their own (care.NotifyNumber), which
// are alarms, alerts to the staff on duty and warnings about an account.
func (*Connector) Urgent(w *protocol.Write) bool {
	var n care.Notice
	if w.Decode(&n) != nil {
		return false
	}
	return n.CarriesCode() || n.Phone != ""
}
