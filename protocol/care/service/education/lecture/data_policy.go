package lecture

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
	care.Register(care.Policy{
		Service:     "lecture",
		Access:      accessTable,
		Fields:      fieldTable,
		Names:       nameTable,
		Protections: protections,
		Exceptions:  accessExceptions,
	})
}

var protections = map[protocol.Kind]care.Protection{
	"lecture-post": {Addressed: true},
}

var accessExceptions = []care.Exception{
	// Residents write comments and questions on a lecture for others to read.
	{
		Name:   "public-post",
		Waives: care.WaiveRelationship,
		Kinds:  []protocol.Kind{"lecture-post", "notice", "task"},
		For: []protocol.ActionName{
			"lecture.moderation", "lecture.moderate", "lecture.hide-comment", "lecture.dashboard",
		},
	},
}
