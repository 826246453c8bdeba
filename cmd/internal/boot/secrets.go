package boot

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/seal"
)

// secretsFile is how secrets stand on disk, readable by their owner alone.
type secretsFile struct {
	County string `json:"county"`
	Site   string `json:"site"`
	Key    string `json:"key"`
	Line   string `json:"line,omitempty"` // of a station: its uplink secret; empty: it has none of its own
	// Persons is a county's tree of secrets of single people. The programs write this file anew when one of them is destroyed.
	Persons []byte        `json:"persons,omitempty"`
	Later   []laterSecret `json:"later,omitempty"` // those that "xyctl keys rotate" drew, oldest first
	Next    []nextKey     `json:"next,omitempty"`  // those that "xyctl keys next" drew, oldest first
}

type nextKey struct {
	Key  string    `json:"key"`
	From time.Time `json:"from"`
}

type laterSecret struct {
	Number uint32 `json:"number"`
	Values string `json:"values,omitempty"` // gone once nothing rests under it
	Lines  string `json:"lines"`
}

// Secrets reads a site's secrets, from the safe if k is one. The file must not be readable by others.
func Secrets(path string, k *keystore.Key) (seal.Secrets, error) {
	info, err := os.Stat(path)
	if err != nil {
		return seal.Secrets{}, fmt.Errorf("secrets: %w", err)
	}
	if info.Mode().Perm()&0o077 != 0 {
		return seal.Secrets{}, fmt.Errorf("secrets %s: others can read it; set its mode to 0600", path)
	}
	var f secretsFile
	if err := load(k, path, &f); err != nil {
		return seal.Secrets{}, fmt.Errorf("secrets: %w", err)
	}
	s, err := f.parse()
	if err != nil {
		return s, fmt.Errorf("secrets %s: %w", path, err)
	}
	if s.Persons != nil {
		s.Persons.Save = func(tree []byte) error {
			now := secretsFile{} // somebody may have changed it meanwhile
			if err := load(k, path, &now); err != nil {
				return err
			}
			now.Persons = tree
			return now.write(path, k)
		}
	}
	return s, nil
}

// UnmarshalSecrets reverses MarshalSecrets. An erasure in the result is not saved.
func UnmarshalSecrets(raw []byte) (seal.Secrets, error) {
	var f secretsFile
	if json.Unmarshal(raw, &f) != nil {
		return seal.Secrets{}, errors.New("secrets: malformed") // the decoder's error would quote them
	}
	return f.parse()
}

func (f *secretsFile) parse() (s seal.Secrets, err error) {
	parts := map[*[32]byte]string{&s.County: f.County, &s.Site: f.Site}
	if f.Line != "" {
		s.Line.Box = 1 // a machine that was set up by hand is a site's first
		parts[&s.Line.Secret] = f.Line
	}
	s.Later = make([]seal.Later, len(f.Later))
	for i, l := range f.Later {
		if s.Later[i].Number = l.Number; l.Number <= seal.First || i > 0 && l.Number <= f.Later[i-1].Number {
			return s, errors.New("later secrets must stand in order")
		}
		parts[&s.Later[i].Lines] = l.Lines
		if l.Values != "" {
			parts[&s.Later[i].Values] = l.Values
		}
	}
	for into, text := range parts {
		b, err := hex.DecodeString(text)
		if err != nil || len(b) != 32 {
			return s, errors.New("want 64 hexadecimal digits")
		}
		*into = [32]byte(b)
	}
	if s.Key, err = seal.ParsePrivateKey([]byte(f.Key)); err != nil {
		return s, err
	}
	for _, n := range f.Next {
		key, err := seal.ParsePrivateKey([]byte(n.Key))
		if err != nil {
			return s, fmt.Errorf("next key: %w", err)
		}
		s.Next = append(s.Next, seal.NextKey{Key: key, From: n.From})
	}
	if f.Persons != nil {
		s.Persons, err = seal.ParsePersons(f.Persons)
	}
	return s, err
}

// write puts the file in place of the one before, whole or not at all.
func (f *secretsFile) write(path string, k *keystore.Key) error {
	b, err := json.Marshal(f)
	if err == nil {
		err = k.WriteFile(rand.Reader, path, b)
	}
	if err != nil {
		return fmt.Errorf("write secrets: %w", err)
	}
	return nil
}

// WriteSecrets writes a site's secrets as Secrets reads them.
func WriteSecrets(path string, s seal.Secrets) error {
	raw, err := MarshalSecrets(s)
	if err == nil {
		err = keystore.Write(path, raw)
	}
	if err != nil {
		return fmt.Errorf("write secrets: %w", err)
	}
	return nil
}

// MarshalSecrets gives the content of a secrets file.
func MarshalSecrets(s seal.Secrets) ([]byte, error) {
	key, err := s.Key.MarshalPEM()
	if err != nil {
		return nil, err
	}
	f := secretsFile{County: hex.EncodeToString(s.County[:]), Site: hex.EncodeToString(s.Site[:]), Key: string(key)}
	if s.Line.Box != 0 {
		f.Line = hex.EncodeToString(s.Line.Secret[:])
	}
	if s.Persons != nil {
		f.Persons = s.Persons.Marshal()
	}
	if err := f.setLater(s); err != nil {
		return nil, err
	}
	return json.Marshal(f)
}

// setLater puts in what a site drew since it began.
func (f *secretsFile) setLater(s seal.Secrets) error {
	f.Later, f.Next = nil, nil
	for _, n := range s.Next {
		key, err := n.Key.MarshalPEM()
		if err != nil {
			return err
		}
		f.Next = append(f.Next, nextKey{string(key), n.From})
	}
	for i := range s.Later {
		l := laterSecret{Number: s.Later[i].Number, Lines: hex.EncodeToString(s.Later[i].Lines[:])}
		if s.Later[i].Values != [32]byte{} {
			l.Values = hex.EncodeToString(s.Later[i].Values[:])
		}
		f.Later = append(f.Later, l)
	}
	return nil
}

// ChangeLater puts other later secrets and keys into a file, and leaves all else there as it is.
func ChangeLater(path string, k *keystore.Key, change func(*seal.Secrets) error) error {
	s, err := Secrets(path, k)
	if err != nil {
		return err
	}
	if err := change(&s); err != nil {
		return err
	}
	var f secretsFile
	if err := load(k, path, &f); err != nil {
		return fmt.Errorf("secrets: %w", err)
	}
	if err := f.setLater(s); err != nil {
		return fmt.Errorf("secrets: %w", err)
	}
	return f.write(path, k)
}
