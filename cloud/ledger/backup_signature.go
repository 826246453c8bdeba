package ledger

import (
	"fmt"
	"slices"

	"xiangyi/protocol/proof"
	"xiangyi/protocol/seal"
)

// backupHead is the proof head in a backup file, with the county's signature of that file's content. Readers that
// know only proof.Head ignore the signature.
type backupHead struct {
	proof.Head
	ContentSignature []byte `json:"contentSignature,omitempty"`
}

func (h *backupHead) signed() bool { return len(h.ContentSignature) > 0 }

// message binds the content to this head. The digest covers the magic, so a link cannot pass for a dump.
func (h *backupHead) message(content seal.Digest) []byte {
	return slices.Concat([]byte("xiangyi/backup/1\x00"), content[:], h.Signature)
}

// signBackup uses the key that signed the head.
func (l *Ledger) signBackup(head proof.Head, content seal.Digest) (backupHead, error) {
	h := backupHead{Head: head}
	keys, err := proof.KeysOf(l.opts.Keys.Signs()[0], head.Keys)
	if err == nil {
		h.ContentSignature, err = l.opts.Keys.SignBy(keys.At(head.At), l.opts.Rand, h.message(content))
	}
	return h, err
}

// checkContent passes an unsigned file, which the caller must audit before using it.
func (h *backupHead) checkContent(county seal.PublicKey, content seal.Digest) error {
	if !h.signed() {
		return nil
	}
	keys, err := proof.KeysOf(county, h.Keys)
	if err == nil {
		err = keys.Verify(h.At, h.message(content), h.ContentSignature)
	}
	if err != nil {
		return fmt.Errorf("%w: it was altered after the county signed it: %w", ErrBackup, err)
	}
	return nil
}
