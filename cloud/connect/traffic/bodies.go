package traffic

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/seal"
)

const (
	maxDayBytes = 256 << 20 // of bodies; with eight days on the disk, 2 GiB
	diskBlock   = 4 << 10
)

// Bodies keeps the content of successful exchanges on one node's disk, outside the ledger and its backups. Each is a
// file DAY/ID@PERSON, with the number of the node's secret and then the content, sealed under that person's key.
// PERSON is encrypted too. It is in the name so that a sweep opens no file.
// Files are not synced: they are diagnostics, and a torn one fails to open.
type Bodies struct {
	Dir  string
	Node string
	Keys seal.Keyring
	Rand io.Reader

	day  string // only the Recorder's goroutine uses these two
	used int64  // bytes of that day
}

func dayOf(t time.Time) string { return t.In(care.Zone).Format(time.DateOnly) }

func (b *Bodies) key(secret uint32, person string) seal.Key {
	return b.Keys.Renewed(secret, person, uint8(protocol.ClassHealth))
}

func bodyContext(id care.ID) []byte { return []byte("xiangyi/message-body/1\x00" + id) }

// nameKey derives from the first secret, which is never retired.
func (b *Bodies) nameKey() seal.Key {
	return seal.Derive(b.Keys.Index(seal.First), "xiangyi message name")
}

// fileName derives its nonce from all that it encrypts and authenticates, so a repeated exchange replaces its file.
func (b *Bodies) fileName(id, person care.ID) (string, error) {
	if person == "" {
		return string(id) + "@", nil
	}
	nonce := seal.DeriveSecret(b.Keys.Index(seal.First), "xiangyi message name nonce", []byte(id), []byte(person))
	sealed, err := seal.Seal(b.nameKey(), bytes.NewReader(nonce[:]), []byte(person), []byte(id))
	if err != nil {
		return "", err
	}
	return string(id) + "@" + base64.RawURLEncoding.EncodeToString(sealed), nil
}

// personOf reports false for a name that fileName did not make.
func personOf(nameKey *seal.Cipher, name string) (person care.ID, ok bool) {
	id, text, found := strings.Cut(name, "@")
	if text == "" {
		return "", found
	}
	sealed, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil {
		return "", false
	}
	plain, err := nameKey.Open(sealed, []byte(id))
	return care.ID(plain), err == nil
}

func onDisk(size int64) int64 { return (size + diskBlock - 1) / diskBlock * diskBlock }

// put reports false once the day's quota is used.
func (b *Bodies) put(id care.ID, c *delivery.Content, now time.Time) (kept bool, err error) {
	if c.Person != "" && !c.Person.Valid() {
		return false, errors.New("keep message content: invalid patient ID")
	}
	if err := b.openDay(dayOf(now)); err != nil {
		return false, fmt.Errorf("keep message content: %w", err)
	}
	if b.used >= maxDayBytes {
		return false, nil
	}
	plain, err := protocol.Encode(c)
	if err != nil {
		return false, err
	}
	secret := b.Keys.Marks()[0].Number
	sealed, err := seal.SealValue(b.key(secret, string(c.Person)), b.Rand, plain, bodyContext(id))
	if err != nil {
		return false, err
	}
	name, err := b.fileName(id, c.Person)
	if err != nil {
		return false, err
	}
	file := append(binary.BigEndian.AppendUint32(nil, secret), sealed...)
	b.used += onDisk(int64(len(file)))
	if err := os.WriteFile(filepath.Join(b.Dir, b.day, name), file, 0o600); err != nil {
		return false, fmt.Errorf("keep message content: %w", err)
	}
	return true, nil
}

// openDay counts what an earlier run has stored on that day.
func (b *Bodies) openDay(day string) error {
	dir := filepath.Join(b.Dir, day)
	if err := os.MkdirAll(dir, 0o700); err != nil || day == b.day {
		return err
	}
	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	b.day, b.used = day, 0
	for _, f := range files {
		if info, err := f.Info(); err == nil {
			b.used += onDisk(info.Size())
		}
	}
	return nil
}

// Read returns protocol.ErrNotFound for content that was deleted, or whose key was destroyed.
func (b *Bodies) Read(id care.ID) (c delivery.Content, err error) {
	if !id.Valid() { // it becomes part of a pattern
		return c, protocol.ErrNotFound
	}
	paths, err := fs.Glob(os.DirFS(b.Dir), "*/"+string(id)+"@*")
	if err != nil {
		return c, fmt.Errorf("find message content: %w", err)
	}
	for _, path := range paths {
		file, err := os.ReadFile(filepath.Join(b.Dir, path))
		if err != nil || len(file) < 4 {
			continue
		}
		person, ok := personOf(b.nameKey().Prepare(), filepath.Base(path))
		if !ok {
			continue
		}
		plain, err := seal.OpenValue(b.key(binary.BigEndian.Uint32(file), string(person)), file[4:], bodyContext(id))
		if err == nil {
			err = protocol.Decode(plain, &c)
			return c, err
		}
	}
	return c, protocol.ErrNotFound
}

// Sweep deletes the days that have expired, and each person's files up to the day of their erasure. erasedAt is zero
// for somebody who was never erased.
func (b *Bodies) Sweep(now time.Time, erasedAt func(person care.ID) (time.Time, error)) error {
	days, err := os.ReadDir(b.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	failures := []error{err}
	first, last := dayOf(now.Add(-delivery.BodyRetention)), dayOf(now.AddDate(0, 0, 1))
	for _, day := range days {
		if dir := filepath.Join(b.Dir, day.Name()); day.Name() < first || day.Name() > last {
			failures = append(failures, os.RemoveAll(dir))
		} else {
			failures = append(failures, b.removeErased(dir, erasedAt))
		}
	}
	return errors.Join(failures...)
}

func (b *Bodies) removeErased(dir string, erasedAt func(care.ID) (time.Time, error)) error {
	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	nameKey, names := b.nameKey().Prepare(), map[care.ID][]string{}
	for _, f := range files {
		name := f.Name()
		person, ok := personOf(nameKey, name)
		if !ok {
			if name, person, err = b.encryptName(dir, name); err != nil {
				return err
			}
		}
		if person != "" {
			names[person] = append(names[person], name)
		}
	}
	var obsolete []string
	for person, own := range names {
		at, err := erasedAt(person)
		if err != nil {
			return err
		}
		if dayOf(at) >= filepath.Base(dir) {
			obsolete = append(obsolete, own...)
		}
	}
	for _, name := range obsolete {
		if err := os.Remove(filepath.Join(dir, name)); err != nil {
			return fmt.Errorf("delete message content: %w", err)
		}
	}
	return nil
}

// encryptName renames a file of release 0.6, whose name has the person ID in clear.
func (b *Bodies) encryptName(dir, old string) (name string, person care.ID, err error) {
	id, inClear, _ := strings.Cut(old, "@")
	if name, err = b.fileName(care.ID(id), care.ID(inClear)); err != nil {
		return "", "", err
	}
	if err := os.Rename(filepath.Join(dir, old), filepath.Join(dir, name)); err != nil {
		return "", "", fmt.Errorf("rename message content: %w", errors.Unwrap(err)) // the path names the patient
	}
	return name, care.ID(inClear), nil
}
