package install

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// Release 0.7 sealed a node's key to its TPM through systemd-creds. The TPM counts each power cut as a wrong guess at
// such a key, and after a few it refuses for a time, so Seal moves the key to a file.
const (
	tpmFile   = "safe.cred" // beside the keystore
	tpmDropIn = "keystore.conf"
)

// sealedToTPM reports whether the keystore has no key file to open it.
func (f *NodeConfig) sealedToTPM() bool { return f.Safe.File != "" && len(f.Safe.Keys) == 0 }

// openWithTPM returns boot.ErrNobodyOpens if the TPM has no key for the keystore, or refuses.
func openWithTPM(config boot.Safe) (*keystore.Key, error) {
	credential := filepath.Join(filepath.Dir(config.File), tpmFile)
	if _, err := os.Stat(credential); err != nil {
		return nil, boot.ErrNobodyOpens
	}
	var complaint bytes.Buffer
	cmd := exec.Command("systemd-creds", "--name=xiangyi-key", "decrypt", credential, "-")
	cmd.Stderr = &complaint
	text, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%w\n  the TPM refused, as it does after several power cuts: %w: %s",
			boot.ErrNobodyOpens, err, bytes.TrimSpace(complaint.Bytes()))
	}
	holder, err := seal.ParsePrivateKey(text)
	if err != nil {
		return nil, err
	}
	s, err := config.Load()
	if err != nil {
		return nil, err
	}
	key, err := s.Open(holder)
	if err != nil {
		return nil, boot.ErrNobodyOpens
	}
	return key, nil
}

// forgetTPM removes the credential from the unit, which would not start while the TPM refuses, and then from the disk.
func (m Machine) forgetTPM(keystore string) error {
	files := []string{filepath.Join(filepath.Dir(keystore), tpmFile)}
	if m.Units != "" {
		files = append([]string{filepath.Join(m.dropIns(), tpmDropIn)}, files...)
	}
	for _, file := range files {
		if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
