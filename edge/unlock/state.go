package unlock

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/host/escrow"
	"xiangyi/protocol/host/keystore"
)

// stateFile lies beside the keystore, in clear.
const stateFile = "unlock.json"

// state is all that a locked station knows.
type state struct {
	County  []string      `json:"county"`
	Roots   []byte        `json:"roots"` // of the county's nodes, PEM
	Ticket  escrow.Ticket `json:"ticket"`
	Issued  time.Time     `json:"issued"`            // of the ticket; stands in for a clock that a power cut has reset
	Attempt string        `json:"attempt,omitempty"` // see escrow.Unlock

	Address screen.Address    `json:"address,omitzero"`  // of the station, for the locked kiosk's first aid
	Unlocks []stations.Unlock `json:"unlocks,omitempty"` // that the county has not heard of
}

func statePath(keystore string) string { return filepath.Join(filepath.Dir(keystore), stateFile) }

// load takes a missing or damaged file for an empty one, which the next check-in fills.
func load(keystore string) (state, error) {
	raw, err := os.ReadFile(statePath(keystore))
	if errors.Is(err, fs.ErrNotExist) {
		return state{}, nil
	}
	if err != nil {
		return state{}, fmt.Errorf("read the unlock ticket: %w", err)
	}
	var s state
	if json.Unmarshal(raw, &s) != nil {
		return state{}, nil
	}
	return s, nil
}

func (s *state) save(keystorePath string) error {
	raw, err := json.Marshal(s)
	if err != nil {
		return err
	}
	if err := keystore.Write(statePath(keystorePath), raw); err != nil {
		return fmt.Errorf("store the unlock ticket: %w", err)
	}
	return nil
}

// Address is the station's, as it was stored last. It is zero if unknown.
func Address(keystore string) screen.Address {
	s, _ := load(keystore) // the Asker reports an error
	return s.Address
}

// Note keeps an unlock without the county for the next check-in. Call it while no Asker or Host runs.
func Note(keystore string, u stations.Unlock) error {
	s, err := load(keystore)
	if err != nil {
		return err
	}
	s.Unlocks = append(s.Unlocks, u)
	s.Unlocks = s.Unlocks[max(0, len(s.Unlocks)-stations.MaxUnlocks):]
	return s.save(keystore)
}
