package prescription

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
)

// Print is a request to print at a station.
type Print = paper.Print

// What a station's printing follows, and the views that lay the papers out.
const (
	KindPrint       = paper.KindPrint
	Ask             = paper.Ask
	OnInfusionSheet = paper.OnInfusionSheet
	OnLabels        = paper.OnLabels
	Page            = paper.Page
	File            = paper.File
	BrowserFile     = paper.BrowserFile
	InfusionFile    = paper.InfusionFile
	LabelFile       = paper.LabelFile
)

// SlipOf makes the slip with which the medicine is collected, as things stand now. It does not say what for.
func SlipOf(r protocol.Reader, id care.ID) (out parts.Slip, err error) {
	return paper.SlipOf(r, id)
}
