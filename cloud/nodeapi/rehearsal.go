package nodeapi

import (
	"fmt"
	"path/filepath"

	"xiangyi/protocol/host/keystore"
)

// RehearsalMark is a file in the data directory, so that it outlasts restarts and changes of configuration.
const RehearsalMark = "REHEARSAL"

// MarkRehearsal makes every node that opens this data directory a rehearsal: a copy that contacts nothing.
func MarkRehearsal(dir string) error {
	const text = "These records are a recovery rehearsal. Do not remove this file: delete the whole directory.\n"
	if err := keystore.Write(filepath.Join(dir, RehearsalMark), []byte(text)); err != nil {
		return fmt.Errorf("mark the rehearsal: %w", err)
	}
	return nil
}
