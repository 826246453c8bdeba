package install

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/keystore"
)

// Decisions lists the protections that the node lacks. A trial needs none. It reads the disks, and may wait for them.
func (f *NodeConfig) Decisions() (open []fleet.Problem) {
	if f.Trial {
		return nil
	}
	for _, rule := range []struct {
		problem fleet.Problem
		applies bool
	}{
		{fleet.BackupsOnDataDisk, !f.backupsApart()},
		{fleet.KitOnNode, f.holdsKit()},
		{fleet.KeysUnsealed, !f.keysSealed()},
		{fleet.KeysInTPM, f.sealedToTPM()},
		{fleet.SwapExposed, boot.ServiceSwapExposed(f.path)},
		{fleet.KeyFileMissing, len(f.Safe.Keys) > 0 && len(f.unlockFiles()) == 0},
		{fleet.CAKeyMissing, f.CAKey == "" || f.GM.Listen != "" && f.GM.CAKey == ""},
		{fleet.TrialOption, f.SMSDir != "" || len(f.Demo) > 0},
	} {
		if rule.applies {
			open = append(open, rule.problem)
		}
	}
	return open
}

func (f *NodeConfig) backupsApart() bool {
	if f.Backups.Dir == "" {
		return f.Backups.S3.Bucket != ""
	}
	return !f.onDataDisk(f.Backups.Dir)
}

// onDataDisk is false for a missing path. Its disk is not mounted, which is another fault.
func (f *NodeConfig) onDataDisk(path string) bool {
	if _, err := os.Stat(path); err != nil {
		return false
	}
	return CheckApart(path, f.Dir) != nil
}

// holdsKit looks in the node's own directories. A copy elsewhere on the machine is not found.
func (f *NodeConfig) holdsKit() bool {
	isKit := func(e os.DirEntry) bool {
		return strings.HasSuffix(e.Name(), ".kit") && !strings.HasSuffix(e.Name(), kitNoteSuffix)
	}
	dirs := []string{filepath.Dir(f.path), filepath.Dir(f.Dir), filepath.Dir(f.Secrets)}
	if f.Backups.Dir != "" {
		dirs = append(dirs, f.Backups.Dir, filepath.Dir(f.Backups.Dir))
	}
	return slices.ContainsFunc(dirs, func(dir string) bool {
		entries, _ := os.ReadDir(dir) // a missing one holds none
		return slices.ContainsFunc(entries, isKit)
	})
}

func (f *NodeConfig) keysSealed() bool {
	var noKey *keystore.Key
	if _, err := noKey.ReadFile(f.Secrets); !errors.Is(err, keystore.ErrShut) {
		return false
	}
	return !slices.ContainsFunc(f.unlockFiles(), f.onDataDisk)
}

// SoundKeyFile is the keystore's key file if it is present on another disk, and otherwise empty.
func (f *NodeConfig) SoundKeyFile() string {
	if files := slices.DeleteFunc(f.unlockFiles(), f.onDataDisk); len(files) > 0 {
		return files[0]
	}
	return ""
}

// unlockFiles are the keystore's key files that are present.
func (f *NodeConfig) unlockFiles() (files []string) {
	for _, pattern := range f.Safe.Keys {
		found, _ := filepath.Glob(pattern) // the node does not start with a malformed one
		files = append(files, found...)
	}
	return files
}
