package pdf

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"errors"
	"math/big"
	"slices"
)

var (
	oidData               = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 1}
	oidSignedData         = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}
	oidContentType        = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 3}
	oidMessageDigest      = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 4}
	oidSigningCertificate = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 9, 16, 2, 47} // version 2, RFC 5035
	oidSHA256             = asn1.ObjectIdentifier{2, 16, 840, 1, 101, 3, 4, 2, 1}
	oidECDSAWithSHA256    = asn1.ObjectIdentifier{1, 2, 840, 10045, 4, 3, 2}
	oidRSA                = asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 1, 1}
)

// The structures of RFC 5652.
type (
	attribute struct {
		Type   asn1.ObjectIdentifier
		Values []any `asn1:"set"`
	}
	issuerAndSerial struct {
		Issuer asn1.RawValue
		Serial *big.Int
	}
	signerInfo struct {
		Version    int
		Signer     issuerAndSerial
		Digest     pkix.AlgorithmIdentifier
		Attributes []attribute `asn1:"set,tag:0"`
		Algorithm  pkix.AlgorithmIdentifier
		Signature  []byte
	}
	signedContent struct {
		Version      int
		Digests      []pkix.AlgorithmIdentifier `asn1:"set"`
		Content      struct{ Type asn1.ObjectIdentifier }
		Certificates asn1.RawValue
		Signers      []signerInfo `asn1:"set"`
	}
	contentInfo struct {
		Type    asn1.ObjectIdentifier
		Content signedContent `asn1:"explicit,tag:0"`
	}
)

// signedData is a detached CAdES signature of the parts, one after the other. smallstep/pkcs7 always signs a
// signing-time attribute, which PAdES forbids (ETSI EN 319 142-1, table 1).
func signedData(key *tls.Certificate, parts ...[]byte) ([]byte, error) {
	signer, ok := key.PrivateKey.(crypto.Signer)
	if !ok || len(key.Certificate) == 0 {
		return nil, errors.New("no key or no certificate")
	}
	leaf, err := x509.ParseCertificate(key.Certificate[0])
	if err != nil {
		return nil, err
	}
	content, certificate := sha256.Sum256(slices.Concat(parts...)), sha256.Sum256(leaf.Raw)
	info := signerInfo{
		Version: 1,
		Signer:  issuerAndSerial{asn1.RawValue{FullBytes: leaf.RawIssuer}, leaf.SerialNumber},
		Digest:  pkix.AlgorithmIdentifier{Algorithm: oidSHA256},
		Attributes: []attribute{
			{oidContentType, []any{oidData}},
			{oidMessageDigest, []any{content[:]}},
			{oidSigningCertificate, []any{[][][][]byte{{{certificate[:]}}}}}, // three nested sequences
		},
	}
	switch signer.Public().(type) {
	case *ecdsa.PublicKey:
		info.Algorithm.Algorithm = oidECDSAWithSHA256
	case *rsa.PublicKey:
		info.Algorithm = pkix.AlgorithmIdentifier{Algorithm: oidRSA, Parameters: asn1.NullRawValue}
	default:
		return nil, errors.New("the key is neither ECDSA nor RSA")
	}
	attributes, err := asn1.MarshalWithParams(info.Attributes, "set")
	if err != nil {
		return nil, err
	}
	digest := sha256.Sum256(attributes)
	if info.Signature, err = signer.Sign(rand.Reader, digest[:], crypto.SHA256); err != nil {
		return nil, err
	}
	out := contentInfo{Type: oidSignedData, Content: signedContent{
		Version:      1,
		Digests:      []pkix.AlgorithmIdentifier{info.Digest},
		Certificates: asn1.RawValue{Class: asn1.ClassContextSpecific, IsCompound: true, Bytes: bytes.Join(key.Certificate, nil)},
		Signers:      []signerInfo{info},
	}}
	out.Content.Content.Type = oidData
	return asn1.Marshal(out)
}
