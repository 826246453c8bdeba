package rx

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Instruction is the care.CountyInstruction of a prescription's note.
func Instruction(r protocol.Reader, c *Case) (string, error) {
	return care.CountyInstruction(r, c.Site, c.Note)
}
