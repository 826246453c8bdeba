package identity

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// refuseClosed keeps out a number or password that was set at a site which had not heard of the account's closure.
// A card, the doctor's word or a guardian still signs in, to take a copy or to reopen the account.
func refuseClosed(d *care.Deed, s *care.SignIn) error {
	if s.Method == care.ByCard || s.By != "" {
		return nil
	}
	e, err := care.AuthorityEnding(d, s.Holder, care.Contributions[care.EndingSource](d.Roster()))
	if err != nil {
		return err
	}
	if e.Cause == care.EndedByClosure {
		return protocol.Refuse("account-closed", "这个账户已经注销。要再用，请带身份证到村卫生站")
	}
	return nil
}
