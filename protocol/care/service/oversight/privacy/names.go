package privacy

import (
	"xiangyi/protocol"
	"xiangyi/protocol/internal/datanames"
)

// names puts kinds and fields into words, so that people can read what is held.
var names = datanames.All

// Words end in a second key: 报告 is a page elsewhere, and has another English there.
const asData = "||data"

func kindName(k protocol.Kind) string {
	if name := names().Kinds[k]; name != "" {
		return name + asData
	}
	return string(k)
}

func fieldName(path string) string {
	if name := names().Field("", path); name != "" {
		return name + asData
	}
	return path
}
