package report

import (
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/clinical"
)

// band turns a reference range into a stripe of a chart. One without two ends, such as "<5.2", gives none.
func band(interval string) []screen.Band {
	low, high, ok := clinical.LabInterval(interval, clinical.Patient{})
	if !ok || low == high {
		return nil
	}
	return []screen.Band{{Label: "参考范围", Low: low, High: high}}
}
