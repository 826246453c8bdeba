package store

import (
	"errors"
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/seal"
)

// Values rest sealed under the key of their person and class, bound to the
// revision and record that they belong to: a value cannot be moved to another.

func valueContext(rev protocol.Rev, ref protocol.Ref) []byte {
	b := append(make([]byte, 0, 128), "xiangyi/value/1\x00"...)
	b = append(append(protocol.AppendRev(b, rev), ref.Kind...), '/')
	return append(b, ref.ID...)
}

// seal asks for the key each time: it may have been destroyed a moment ago.
func (c *Core) seal(rev protocol.Rev, w *protocol.Write) ([]byte, error) {
	cipher := c.ciphers.Of(c.keyOf(w, c.under.Load()))
	sealValue := cipher.SealValue
	if c.dictionary.Load() {
		sealValue = cipher.SealRecord
	}
	sealed, err := sealValue(c.opts.Rand, w.Value, valueContext(rev, w.Ref))
	return sealed, unsealed(rev, err)
}

// UseDictionary has the store compress values with seal's dictionary until it is closed. Release 0.4 cannot read them.
func (b *Batch) UseDictionary() { b.core.dictionary.Store(true) }

func unsealed(rev protocol.Rev, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("seal %s: %w", rev, err)
}

// open gives nil for what was destroyed with its person's key.
func (s *Snapshot) open(rev protocol.Rev, w *protocol.Write, sealed []byte) (protocol.Value, error) {
	now := s.core.under.Load()
	plain, err := s.openUnder(now, rev, w, sealed)
	if errors.Is(err, seal.ErrOpen) { // it was sealed before Renew came to it, or while this look did
		plain, err = s.openElse(now, rev, w, sealed)
	}
	if errors.Is(err, seal.ErrOpen) && s.core.opts.Keys.Life(string(w.Subject)) > 0 {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", rev, err)
	}
	return plain, nil
}

// openElse tries all secrets but one: those before it first, since a later one only began to count a moment ago.
func (s *Snapshot) openElse(but uint32, rev protocol.Rev, w *protocol.Write, sealed []byte) (plain protocol.Value, err error) {
	for _, later := range []bool{false, true} {
		for _, m := range s.core.marks {
			if m.Number == but || m.Number > but != later {
				continue
			}
			if plain, err = s.openUnder(m.Number, rev, w, sealed); !errors.Is(err, seal.ErrOpen) {
				return plain, err
			}
		}
	}
	return s.openUnder(shared, rev, w, sealed)
}

// openUnder opens a value with its key under a secret of the site, or with that which all sites have.
func (s *Snapshot) openUnder(secret uint32, rev protocol.Rev, w *protocol.Write, sealed []byte) (protocol.Value, error) {
	return s.core.ciphers.Of(s.core.keyOf(w, secret)).OpenValue(sealed, valueContext(rev, w.Ref))
}
