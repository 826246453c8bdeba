package keystore

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"xiangyi/protocol/seal"
)

// Staff holds the slots that staff open with their sign-in. Login and password are stretched together under one salt, so
// an attempt costs one Argon2 run, and the file shows how many slots there are but not whose.
type Staff struct {
	Stretch
	Slots []StaffSlot `json:"slots,omitempty"`
}

// StaffSlot is the site's key, sealed to one login and password.
type StaffSlot struct {
	Public  []byte `json:"public"`
	Key     []byte `json:"key"`
	Account []byte `json:"account"` // sealed to Safe.Waiting, which stays readable when the site's key changes
}

// Account says whose a staff slot is.
type Account struct {
	ID       string `json:"id"`
	Revision string `json:"revision"` // of the password that opens the slot
}

const (
	staffLock    = "staff"
	aboutAccount = "xiangyi safe account 1"
	accountSize  = 256 // accounts are padded to it, so that their length does not identify them
)

func (s *StaffSlot) lock() *Lock { return &Lock{Name: staffLock, Public: s.Public, Key: s.Key} }

func (s *StaffSlot) close(rand io.Reader, site *seal.Key) error {
	l := s.lock()
	if err := l.close(rand, site); err != nil {
		return err
	}
	s.Key = l.Key
	return nil
}

func (s *StaffSlot) account(k *Key) (a Account, err error) {
	raw, err := k.OpenWaiting(s.Account, []byte(aboutAccount))
	if err != nil {
		return a, fmt.Errorf("read the account of a staff slot: %w", err)
	}
	return a, json.Unmarshal(raw, &a)
}

// SetStaffSlot lets a login and password open the keystore, in place of the account's earlier ones.
func (s *Safe) SetStaffSlot(rand io.Reader, k *Key, a Account, login, password string) (err error) {
	if s.Staff.Salt == nil {
		if s.Staff.Stretch, err = newStretch(rand); err != nil {
			return err
		}
	}
	holder, err := s.Staff.holder(login + "\x00" + password)
	if err != nil {
		return err
	}
	slot := StaffSlot{Public: holder.Public().Marshal()}
	if err := slot.close(rand, &k.site); err != nil {
		return err
	}
	text, err := json.Marshal(a)
	if err != nil {
		return err
	}
	text = fmt.Appendf(nil, "%-*s", accountSize, text)
	if slot.Account, err = seal.SealTo(k.waiting[0].Public(), rand, text, []byte(aboutAccount)); err != nil {
		return fmt.Errorf("seal the account of a staff slot: %w", err)
	}
	s.RemoveStaffSlots(k, func(old Account) bool { return old.ID == a.ID })
	s.Staff.Slots = append(s.Staff.Slots, slot)
	return nil
}

// Accounts lists those that have a slot. A damaged slot is listed as the zero Account.
func (s *Safe) Accounts(k *Key) (all []Account) {
	for i := range s.Staff.Slots {
		a, _ := s.Staff.Slots[i].account(k)
		all = append(all, a)
	}
	return all
}

// RemoveStaffSlots removes the chosen accounts' slots, and damaged ones. They are never the last way in, because Save
// requires one of Locks.
func (s *Safe) RemoveStaffSlots(k *Key, chosen func(Account) bool) {
	s.Staff.Slots = slices.DeleteFunc(s.Staff.Slots, func(slot StaffSlot) bool {
		a, err := slot.account(k)
		if err != nil {
			return true
		}
		return chosen(a)
	})
}

// OpenWithSignIn opens the keystore with a login and password, and says whose they are. Errors: ErrWrong.
func (s *Safe) OpenWithSignIn(login, password string) (*Key, Account, error) {
	if len(s.Staff.Slots) == 0 {
		return nil, Account{}, ErrWrong
	}
	holder, err := s.Staff.holder(login + "\x00" + password)
	if err != nil {
		return nil, Account{}, err
	}
	public := holder.Public().Marshal()
	at := slices.IndexFunc(s.Staff.Slots, func(slot StaffSlot) bool { return bytes.Equal(slot.Public, public) })
	if at < 0 {
		return nil, Account{}, ErrWrong
	}
	slot := &s.Staff.Slots[at]
	k, err := s.open(holder, slot.lock())
	if err != nil {
		return nil, Account{}, err
	}
	a, _ := slot.account(k) // the key is right, even if this is damaged
	return k, a, nil
}
