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

func init() {
	care.Register(care.Policy{Service: "subscribers", Fields: fieldTable, Names: nameTable, Labels: kindLabels})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	"regulator-batch": {Name: "监管数据||upload"},
}
