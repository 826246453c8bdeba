package dossier

import (
	_ "embed"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed fields.txt
var fieldTable string

func init() {
	care.Register(care.Policy{Service: "dossier", Fields: fieldTable, Labels: kindLabels})
}

var kindLabels = map[protocol.Kind]care.KindLabel{
	care.KindDossier: {Name: "执业证件"},
}
