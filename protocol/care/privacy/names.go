package privacy

import (
	"strings"
	"sync"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// names puts kinds and fields into words, so that people can read what is held.
var names = sync.OnceValue(func() (out struct {
	Kinds  map[protocol.Kind]string `json:"kinds"`
	Fields map[string]string        `json:"fields"` // by the last part of the path
}) {
	for _, table := range care.FieldNameTables() {
		if err := json.Unmarshal(table, &out); err != nil {
			panic(err) // the program was built without its texts
		}
	}
	return out
})

// Words end in a second key: 报告 is a page elsewhere, and has another English there.
const asData = "||data"

func kindName(k protocol.Kind) string {
	if name := names().Kinds[k]; name != "" {
		return name + asData
	}
	return string(k)
}

func fieldName(path string) string {
	leaf := strings.TrimSuffix(path[strings.LastIndexByte(path, '.')+1:], "[]")
	if name := names().Fields[leaf]; name != "" {
		return name + asData
	}
	return path
}
