package scripted

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"xiangyi/cmd/sandbox/peer/pay"
)

// Transaction is a line of the simulated payment providers' own books.
type Transaction struct {
	Kind, State, Page string
	Fen               int64
}

// Transactions reads those books.
func (s *Script) Transactions() []Transaction {
	var books struct{ Entries []Transaction }
	Check(json.Unmarshal(Must(os.ReadFile(filepath.Join(s.County.Dir, "simulators", "books.json"))), &books))
	return books.Entries
}

// ScanCode waits for a pending trade, and confirms it as scanning its QR code would.
func (s *Script) ScanCode() {
	s.Eventually(func() {
		all := s.Transactions()
		i := slices.IndexFunc(all, func(t Transaction) bool { return t.Kind == "trade" && t.State == "pending" })
		if i < 0 {
			Failf("the provider has no pending trade")
		}
		Check(pay.Confirm(s.Ctx, "http://"+string(s.County.Plan.Cashier)+"/cashier/"+all[i].Page))
	})
}
