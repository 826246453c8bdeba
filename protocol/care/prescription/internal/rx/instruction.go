package rx

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/prescription/internal/forms"
)

// Instruction is the plan in the note of a county doctor's prescription, which the patient may not have heard.
// It is empty if the note is protected, or the reader may not open it.
func Instruction(r protocol.Reader, c *Case) (string, error) {
	if c.Site != protocol.County || c.Note == "" {
		return "", nil
	}
	note, err := care.ReadOrNone[care.NoteText](care.WithoutProtected(r), care.VisitRef(c.Note))
	return note.Plan, forms.UnlessRefusal(err)
}
