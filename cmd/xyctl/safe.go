package main

import (
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"xiangyi/cmd/internal/boot"
	stationkeys "xiangyi/edge/keystore"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// A machine's secrets lie in a safe while its power is off. These give it locks and take them away. A program that runs
// there meanwhile loses nothing; it knows of a new key from its next start on.

// locksmith is who works on a safe.
type locksmith struct {
	config, name   string
	passphraseFile string // of the passphrase that opens it
	newFile        string // of the one that is added
	keyOut         string // of the key that is added
	login          string // with whose password it is opened
	at             machine
	secrets        []string // files that belong into the safe
}

// begin reads what somebody wants who changes a safe. Nothing is changed when a secret is not where the configuration says: a
// lock that is taken away would take the key with it under which that one lies.
func (l *locksmith) begin(command string, args []string) (err error) {
	if err := l.read(command, args, "config", "name"); err != nil {
		return err
	}
	l.secrets, err = l.at.secretFiles()
	return err
}

func (l *locksmith) read(command string, args []string, need ...string) error {
	if err := options(command, args, func(f *flag.FlagSet) {
		f.StringVar(&l.config, "config", "", "")
		f.StringVar(&l.name, "name", "", "")
		f.StringVar(&l.passphraseFile, "passphrase-file", "", "")
		f.StringVar(&l.newFile, "new-passphrase-file", "", "")
		f.StringVar(&l.keyOut, "key-out", "", "")
		f.StringVar(&l.login, "login", "", "")
	}); err != nil {
		return err
	}
	for _, n := range need {
		if map[string]string{"config": l.config, "name": l.name}[n] == "" {
			return fmt.Errorf("--%s is missing", n)
		}
	}
	if err := boot.Look(l.config, &l.at); err != nil {
		return err
	}
	if l.at.Safe.File == "" && l.at.Desk != "" {
		l.at.Safe.File = boot.StationKeystore(l.at.Papers, l.at.Secrets, l.at.Site)
	}
	if l.at.Safe.File == "" {
		return fmt.Errorf("the machine of %s has no keystore", l.config)
	}
	return nil
}

// lock adds the lock that the options describe; without any it is a new passphrase.
func (l *locksmith) lock(s *keystore.Safe, k *keystore.Key) error {
	now := time.Now()
	if l.keyOut != "" {
		return l.drive(s, k, now)
	}
	text, err := unseen("new passphrase for "+l.name, l.newFile, "a new passphrase is needed: type it, or name a file that holds it (--new-passphrase-file)")
	if err != nil {
		return err
	}
	if l.newFile == "" {
		again, err := unseen("the same once more", "", "type it once more")
		if err != nil {
			return err
		}
		if again != text {
			return errors.New("the two differ: nothing was changed")
		}
	}
	return s.AddPassphrase(rand.Reader, now, k, l.name, text)
}

// drive writes the key of a new lock to where it is to lie, and nowhere else.
func (l *locksmith) drive(s *keystore.Safe, k *keystore.Key, now time.Time) error {
	if _, err := os.Stat(l.keyOut); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%s is there already: another machine may need it", l.keyOut)
	}
	holder, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		return err
	}
	text, err := holder.MarshalPEM()
	if err != nil {
		return err
	}
	if err := s.AddKey(rand.Reader, now, k, l.name, holder.Public()); err != nil {
		return err
	}
	return keystore.Write(l.keyOut, text)
}

// finish stores a safe, and then seals what lies beside it.
func (l *locksmith) finish(out io.Writer, s *keystore.Safe, k *keystore.Key) error {
	if err := s.Save(l.at.Safe.File); err != nil {
		return err
	}
	if err := k.Take(rand.Reader, l.secrets...); err != nil {
		return err
	}
	return l.tell(out, s)
}

func (l *locksmith) tell(out io.Writer, s *keystore.Safe) error {
	var locks []map[string]any
	for i := range s.Locks {
		kind := "key"
		if s.Locks[i].Salt != nil {
			kind = "passphrase"
		}
		locks = append(locks, map[string]any{"name": s.Locks[i].Name, "opens by": kind, "made": s.Locks[i].Made})
	}
	return line(out, map[string]any{"safe": l.at.Safe.File, "locks": locks, "staff": len(s.Staff.Slots)})
}

// open opens the safe: with a key that lies where the configuration says, else with a sign-in or a passphrase.
func (l *locksmith) open() (*keystore.Safe, *keystore.Key, error) {
	s, err := l.at.Safe.Load()
	if err != nil {
		return nil, nil, err
	}
	if stationkeys.IsMigrating(s) {
		return nil, nil, errors.New("the station's keys are still in clear: xyctl doctor says what is awaited")
	}
	if k := l.at.Safe.Find(s); k != nil {
		return s, k, nil
	}
	if l.login != "" {
		password, err := unseen("password of "+l.login, l.passphraseFile, "type the password, or name a file that holds it (--passphrase-file)")
		if err != nil {
			return nil, nil, err
		}
		k, _, err := s.OpenWithSignIn(identity.CanonicalLogin(l.login), password)
		return s, k, err
	}
	if !s.HasPassphrase() {
		return nil, nil, errors.New("no key that opens the keystore was found: at a station, give --login of somebody who has signed in there")
	}
	text, err := unseen("passphrase of "+l.at.Safe.File, l.passphraseFile, "a passphrase that opens the safe is needed: type it, or name a file that holds it (--passphrase-file)")
	if err != nil {
		return nil, nil, err
	}
	k, err := s.OpenWithPassphrase(text)
	return s, k, err
}

func safeAdd(out io.Writer, args []string) error {
	var l locksmith
	if err := l.begin("safe add", args); err != nil {
		return err
	}
	s, k, err := l.open()
	if err != nil {
		return err
	}
	if err := l.lock(s, k); err != nil {
		return err
	}
	return l.finish(out, s, k)
}

func safeRemove(out io.Writer, args []string) error {
	var l locksmith
	if err := l.begin("safe remove", args); err != nil {
		return err
	}
	s, k, err := l.open()
	if err != nil {
		return err
	}
	if err := k.Take(rand.Reader, l.secrets...); err != nil { // an earlier removal may have been cut off
		return err
	}
	next, err := s.Remove(rand.Reader, k, l.name)
	if err != nil {
		return err
	}
	return l.finish(out, s, next)
}

func safeList(out io.Writer, args []string) error {
	var l locksmith
	if err := l.read("safe list", args, "config"); err != nil {
		return err
	}
	s, err := l.at.Safe.Load()
	if err != nil {
		return err
	}
	return l.tell(out, s)
}

// openForCounty opens a safe that may have its lock from before the county's secret was changed.
func openForCounty(s *keystore.Safe, county seal.Secrets) (k *keystore.Key, err error) {
	for number := county.Newest(); number >= seal.First; number-- {
		escrow, missing := seal.Escrow(county, number)
		if missing != nil {
			continue
		}
		if k, err = s.Open(escrow); !errors.Is(err, keystore.ErrNoLock) {
			break
		}
	}
	return k, err
}

// safeRecover gives a station's safe a new passphrase with the county's key, when nobody there can open it any more. The
// safe travels, and tells nobody anything.
func safeRecover(out io.Writer, args []string) error {
	var l locksmith
	var secrets string
	if err := options("safe recover", args, func(f *flag.FlagSet) {
		f.StringVar(&l.at.Safe.File, "safe", "", "")
		f.StringVar(&secrets, "secrets", "", "")
		f.StringVar(&l.name, "name", "", "")
		f.StringVar(&l.newFile, "new-passphrase-file", "", "")
	}); err != nil {
		return err
	}
	county, err := countySecrets(secrets)
	if err != nil {
		return err
	}
	s, err := keystore.Load(l.at.Safe.File)
	if err != nil {
		return err
	}
	k, err := openForCounty(s, county)
	if errors.Is(err, keystore.ErrNoLock) {
		return errors.New("this safe has no lock for the county: it opens by its own locks alone")
	}
	if err != nil {
		return err
	}
	if err := l.lock(s, k); err != nil {
		return err
	}
	return l.finish(out, s, k)
}

// safeRead shows a file that lies in the safe, for whoever has to see it: a drill, a repair.
func safeRead(out io.Writer, args []string) error {
	var l locksmith
	if len(args) == 0 {
		return errors.New("name the file: safe read FILE --config C")
	}
	if err := l.read("safe read", args[1:], "config"); err != nil {
		return err
	}
	_, k, err := l.open()
	if err != nil {
		return err
	}
	content, err := k.ReadFile(args[0])
	if err == nil {
		_, err = out.Write(content)
	}
	return err
}
