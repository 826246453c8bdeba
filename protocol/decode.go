package protocol

import (
	"fmt"
	"sync/atomic"

	"github.com/go-json-experiment/json"
)

// Migrator is a record type that was once stored in another form.
type Migrator interface {
	// Migrate converts an old form to today's, and leaves today's form as it is.
	Migrate()
}

// Decode reads a value into a record. Duplicate names and broken UTF-8 are
// errors; unknown names go to the record's Rest. A Migrator is converted, while the stored revision stays as it is.
func Decode(v Value, record any) error {
	Decodes.Add(1)
	if err := json.Unmarshal(v, record); err != nil {
		return fmt.Errorf("decode %T: %w", record, err)
	}
	if old, ok := record.(Migrator); ok {
		old.Migrate()
	}
	return nil
}

// Decodes counts the values that this process has parsed, for the test of costs.
var Decodes atomic.Uint64
