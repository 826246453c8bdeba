package handover

import (
	"cmp"

	"xiangyi/protocol/care"
)

// LabelRaised heads the line that tells sender and receiver why a routine request was made urgent.
const LabelRaised = "系统已改为紧急，原因"

// RaisedBy is that reason, for a red flag in the request's description of the illness.
func RaisedBy(flag string) string { return "病情描述提示" + cmp.Or(care.SignOf(flag), "急症") }
