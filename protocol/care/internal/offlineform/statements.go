package offlineform

import (
	"net/url"

	"xiangyi/protocol"
	"xiangyi/protocol/care/internal/summary"
)

// StatementReader gives the statements that a form's action would record, so that an entry counts in the checks while
// it is held. The values are as they arrived: they may be incomplete or invalid.
type StatementReader func(r protocol.Reader, typed url.Values) ([]summary.Statement, error)

// readers is written only while packages are initialised. It is no field of Form, since summaries are built without a roster.
var readers = map[string]StatementReader{}

// RegisterStatements is called from the init function of a service whose form states allergies or medicines.
func RegisterStatements(form string, read StatementReader) { readers[form] = read }

// Statements reads the values of the named form. Most forms state nothing.
func Statements(r protocol.Reader, form string, typed url.Values) ([]summary.Statement, error) {
	read := readers[form]
	if read == nil {
		return nil, nil
	}
	return read(r, typed)
}
