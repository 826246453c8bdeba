package licensing

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

//go:embed access.txt
var accessTable string

func init() {
	care.Register(care.Policy{Service: "dossier", Access: accessTable, Fields: fieldTable, Labels: kindLabels})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	care.KindDossier: {Name: "执业证件"},
}
