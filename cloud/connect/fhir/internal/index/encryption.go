package index

import (
	"bytes"
	"fmt"
	"io"
	"slices"

	bolt "go.etcd.io/bbolt"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol/seal"
)

// keys keep every name out of the file: a bucket's key holds a token for it, and a value holds it encrypted.
//
// Resource ids and types, cursors, dates and lengths are in clear, because scans order and skip versions by them.
type keys struct {
	tokens *seal.Tokens
	cipher *seal.Cipher
	rand   io.Reader
}

// newKeys takes the file's own salt, so that all nodes and rebuilds do not share one key's 2³² random nonces.
func newKeys(c *Config, salt []byte) *keys {
	tokenKey := seal.DeriveSecret(c.Secret, "xiangyi fhir index tokens", salt)
	return &keys{
		tokens: seal.NewTokens(tokenKey[:]),
		cipher: seal.Derive(c.Secret, "xiangyi fhir index values", salt).Prepare(),
		rand:   c.Rand,
	}
}

// token differs between buckets for one name.
func (k *keys) token(bucket []byte, name ...[]byte) []byte {
	token := k.tokens.Make(append([][]byte{bucket}, name...)...)
	return token[:]
}

// patientPrefix begins a patient's keys of one type in byPatient. FHIR clients know the patient's id, so it is not
// stored.
func (k *keys) patientPrefix(patient resource.ID, typ string) []byte {
	return k.token(byPatient, patient[:], typePrefix(typ))
}

// sealedTx reads and writes the buckets of one transaction, and keeps the first error.
type sealedTx struct {
	*keys
	tx    *bolt.Tx
	dirty bool
	err   error
}

func (s *sealedTx) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

// encrypt binds a value to its key.
func (s *sealedTx) encrypt(key, value []byte) []byte {
	sealed, err := s.cipher.Seal(s.rand, value, key)
	s.fail(err)
	return sealed
}

func (s *sealedTx) decrypt(key, sealed []byte) []byte {
	value, err := s.cipher.Open(sealed, key)
	if err != nil {
		s.fail(fmt.Errorf("damaged entry in the FHIR index: %w", err))
	}
	return value
}

// putRaw is for keys and values that hold no name in clear.
func (s *sealedTx) putRaw(bucket, key, value []byte) {
	s.dirty = true
	s.fail(s.tx.Bucket(bucket).Put(key, value))
}

func (s *sealedTx) put(bucket, name, value []byte) {
	key := s.token(bucket, name)
	s.putRaw(bucket, key, s.encrypt(key, value))
}

// get returns nil for a name that has no value.
func (s *sealedTx) get(bucket, name []byte) []byte {
	key := s.token(bucket, name)
	sealed := s.tx.Bucket(bucket).Get(key)
	if sealed == nil {
		return nil
	}
	return s.decrypt(key, sealed)
}

func (s *sealedTx) has(bucket, name []byte) bool {
	return s.tx.Bucket(bucket).Get(s.token(bucket, name)) != nil
}

// add puts a member into the set of that name.
func (s *sealedTx) add(bucket, set, member []byte) {
	key := slices.Concat(s.token(bucket, set), s.token(bucket, set, member))
	s.putRaw(bucket, key, s.encrypt(key, member))
}

// members sorts its result, since the order of tokens differs between nodes.
func (s *sealedTx) members(bucket, set []byte) (all [][]byte) {
	prefix, c := s.token(bucket, set), s.tx.Bucket(bucket).Cursor()
	for key, sealed := c.Seek(prefix); bytes.HasPrefix(key, prefix); key, sealed = c.Next() {
		if member := s.decrypt(key, sealed); member != nil {
			all = append(all, member)
		}
	}
	slices.SortFunc(all, bytes.Compare)
	return all
}
