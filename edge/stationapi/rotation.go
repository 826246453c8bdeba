package stationapi

import (
	"os"
)

// AskTurn has the next start of whoever has these papers draw a secret.
func AskTurn(papers string) error { return os.WriteFile(TurnFile(papers), nil, 0o600) }

// TurnFile is the file by which AskTurn asks.
func TurnFile(papers string) string { return papers + ".turn" }
