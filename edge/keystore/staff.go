package keystore

import (
	"fmt"
	"slices"

	"xiangyi/protocol/host/keystore"
)

// Accounts lists the staff whose sign-in unlocks the station.
func (k *Keystore) Accounts() []keystore.Account {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.accounts
}

// Admit lets a login and password unlock the station, in place of the account's earlier ones. A migration relies on
// these slots, so during one a slot is kept only if it has opened the keystore.
func (k *Keystore) Admit(a keystore.Account, login, password string) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.change(func(s *keystore.Safe) error {
		if err := s.SetStaffSlot(k.Rand, k.key, a, login, password); err != nil {
			return err
		}
		if !k.keepClear {
			return nil
		}
		if _, _, err := s.OpenWithSignIn(login, password); err != nil {
			return fmt.Errorf("try the new slot: %w", err)
		}
		return nil
	})
}

// Remove takes the slots of accounts away. One that has another revision by now stays.
func (k *Keystore) Remove(accounts []keystore.Account) error {
	if len(accounts) == 0 {
		return nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.change(func(s *keystore.Safe) error {
		s.RemoveStaffSlots(k.key, func(a keystore.Account) bool { return slices.Contains(accounts, a) })
		return nil
	})
}
