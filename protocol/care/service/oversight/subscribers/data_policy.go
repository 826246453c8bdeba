package subscribers

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed names.json
var nameTable []byte

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "subscribers", Access: accessTable, Fields: fieldTable, Names: nameTable, Labels: kindLabels})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"regulator-batch": {Name: "监管数据||upload"},
}
