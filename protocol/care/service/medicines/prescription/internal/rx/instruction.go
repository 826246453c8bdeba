package rx

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care/parts"
)

// Instruction is the parts.CountyInstruction of a prescription's note.
func Instruction(r protocol.Reader, c *Case) (string, error) {
	return parts.CountyInstruction(r, c.Site, c.Note)
}
