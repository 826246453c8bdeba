package station

import (
	"context"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/keystore"
)

// slotCheckInterval is between two comparisons of the keystore's staff slots with the accounts.
const slotCheckInterval = 2 * time.Second

// keepSlot lets a password that the desk has accepted unlock this station. It costs an Argon2 run only for a new one.
func (s *Station) keepSlot(ctx context.Context, holder care.ID, password string) {
	if s.Keystore == nil {
		return
	}
	if err := s.admitPassword(ctx, holder, password); err != nil {
		s.Log.Error("this sign-in will not unlock the station", "err", err)
	}
}

func (s *Station) admitPassword(ctx context.Context, holder care.ID, password string) error {
	current, err := s.passwordOf(context.WithoutCancel(ctx), holder)
	if err != nil {
		return err
	}
	account := keystore.Account{ID: string(holder), Revision: current.Revision}
	if slices.Contains(s.Keystore.Accounts(), account) {
		return nil
	}
	if !current.Matches(password) { // it has just been changed elsewhere
		return nil
	}
	return s.Keystore.Admit(account, current.Login, password)
}

func (s *Station) passwordOf(ctx context.Context, holder care.ID) (p identity.StaffPassword, err error) {
	err = s.store.View(ctx, func(r protocol.Reader) (err error) {
		p, err = identity.PasswordOf(r, holder)
		return err
	})
	return p, err
}

// tendKeystore removes the slots of passwords that no longer sign in here, and ends a migration when it can.
func (s *Station) tendKeystore(ctx context.Context) error {
	failing := false
	for {
		if err := protocol.Pause(ctx, slotCheckInterval); err != nil {
			return err
		}
		if s.Keystore == nil {
			continue
		}
		err := s.removeStaleSlots(ctx)
		if err == nil {
			s.Keystore.Advance()
		} else if !failing {
			s.Log.Warn("the keystore's staff slots are not up to date", "err", err)
		}
		failing = err != nil
	}
}

func (s *Station) removeStaleSlots(ctx context.Context) error {
	level := s.uplink.State().Fresh.Level
	var stale []keystore.Account
	for _, a := range s.Keystore.Accounts() {
		current, err := s.passwordOf(ctx, care.ID(a.ID))
		if errors.Is(err, protocol.ErrNotFound) {
			if level { // otherwise an empty or repaired store may still be fetching the account
				stale = append(stale, a)
			}
			continue
		}
		if err != nil {
			return err
		}
		if current.Revision != a.Revision {
			stale = append(stale, a)
		}
	}
	return s.Keystore.Remove(stale)
}

// clearKeys says what is awaited before a locked disk shows nothing. It is empty if nothing is.
func (s *Station) clearKeys() (awaited fleet.Problem) {
	if s.Keystore != nil {
		awaited = s.Keystore.Awaited()
	}
	if awaited == "" && s.store.InClear() {
		return fleet.StoreInClear
	}
	return awaited
}
