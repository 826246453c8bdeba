package install

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// ChooseKeyFile takes the given file, or else a new one beside the backup directory, which keeps it out of the off-site
// copy. It leaves nothing behind.
func (m Machine) ChooseKeyFile(file, data, backups string) (string, error) {
	if file == "" && backups != "" {
		file = filepath.Join(filepath.Dir(backups), newKeyFileName())
	}
	const advice = "give --key-file, a file on another disk or on a USB drive that stays plugged in; " +
		"format that as ext4, and mount it through /etc/fstab"
	if file == "" {
		return "", errors.New("the node's keys need a key file: " + advice)
	}
	file, err := filepath.Abs(file)
	if err != nil {
		return "", err
	}
	if err := m.checkKeyFile(file, data, backups); err != nil {
		return "", fmt.Errorf("the key file: %w\n  %s", err, advice)
	}
	return file, nil
}

// MemoryKeyFile is for a rehearsal, whose copy of the records need not outlast a restart of the machine.
func MemoryKeyFile() string { return filepath.Join("/dev/shm", newKeyFileName()) }

// newKeyFileName differs for nodes that share a network disk.
func newKeyFileName() string { return "xiangyi-" + strings.ToLower(rand.Text()[:8]) + ".key" }

func (m Machine) checkKeyFile(file, data, backups string) error {
	if strings.ContainsAny(file, `*?[\`) { // safe.keys holds patterns
		return fmt.Errorf(`%s contains one of * ? [ \`, file)
	}
	if backups != "" && within(file, backups) {
		return fmt.Errorf("%s would be copied off site with the backups", file)
	}
	if within(file, "/run/media") {
		return fmt.Errorf("%s is mounted only after somebody logs in, so the node could not start by itself", file)
	}
	if err := m.checkUsable(file); err != nil {
		return err
	}
	if err := CheckApart(file, data); err != nil {
		return err
	}
	dir := filepath.Dir(file)
	if backups != "" && within(backups, dir) { // it is created with the backup directory
		dir = existingParent(dir)
	}
	return tryKeyDrive(dir, ServiceAccount(m.Config(Cloud)))
}

func existingParent(dir string) string {
	for _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist); _, err = os.Stat(dir) {
		dir = filepath.Dir(dir)
	}
	return dir
}

// tryKeyDrive does with an empty file what the node will do with its key. FAT and exFAT fail at the owner, and a drive
// that a desktop has mounted fails at the reading.
func tryKeyDrive(dir string, account *syscall.Credential) error {
	probe, err := os.CreateTemp(dir, ".xiangyi-probe-*")
	if err != nil {
		return fmt.Errorf("cannot write in %s: %w", dir, err)
	}
	defer os.Remove(probe.Name())
	defer probe.Close()
	if account == nil {
		return nil
	}
	if err := probe.Chown(int(account.Uid), int(account.Gid)); err != nil {
		return fmt.Errorf("the filesystem of %s keeps no owners, like FAT and exFAT: %w", dir, err)
	}
	read := exec.Command("cat", probe.Name())
	read.SysProcAttr = &syscall.SysProcAttr{Credential: account}
	if err := read.Run(); err != nil {
		return fmt.Errorf("the service's account cannot read files in %s: %w", dir, err)
	}
	return nil
}

// storeKey keeps a key file that exists: an interrupted command may have made it, or another keystore may need it.
func (m Machine) storeKey(file string) (*seal.PrivateKey, error) {
	holder, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	text, err := holder.MarshalPEM()
	if err != nil {
		return nil, err
	}
	existing, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		existing, err = text, keystore.Write(file, text)
	}
	if err != nil {
		return nil, err
	}
	if holder, err = seal.ParsePrivateKey(existing); err != nil {
		return nil, fmt.Errorf("the file exists, and holds no key: %w", err)
	}
	if account := ServiceAccount(m.Config(Cloud)); account != nil {
		if err := os.Chown(file, int(account.Uid), int(account.Gid)); err != nil {
			return nil, err
		}
	}
	return holder, nil
}
