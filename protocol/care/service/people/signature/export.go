package signature

import (
	"archive/zip"
	"bytes"
	_ "embed"
	"errors"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/seal"
)

type signatureInput struct {
	Signature care.ID `json:"signature"`
}

// file gives one signature with all that a stranger needs to check it, and how.
func (t desk) file() care.View {
	return care.Show(care.View{Name: "signature.file", Roles: care.Signers, Purpose: care.ForCare, Personal: true}, func(l *care.Look, in signatureInput) (care.File, error) {
		s, _, err := care.Read(l, attestation.SignatureKind, in.Signature)
		if errors.Is(err, protocol.ErrNotFound) {
			err = protocol.Refuse("no-such-record", "没有这条记录")
		}
		if err != nil {
			return care.File{}, err
		}
		ref, err := protocol.ParseRef(s.Record)
		if err != nil {
			return care.File{}, err
		}
		head, err := readable(l, l.Actor.ID, ref, l.NeedConsent)
		if err != nil {
			return care.File{}, err
		}
		l.Saw(head.Subject, 1)
		history, err := l.History(ref)
		if err != nil {
			return care.File{}, err
		}
		by, err := ReadIssuer(l)
		if err != nil {
			return care.File{}, err
		}
		data, err := exportSignature(l, &s, contentOf(history, s.Revision), &by)
		return care.File{Name: "signature-" + string(in.Signature) + ".zip", Type: "application/zip", Data: data}, err
	})
}

// howTo goes with each file, in both languages.
//
//go:embed howto.txt
var howTo string

func exportSignature(r protocol.Reader, s *attestation.Signature, content protocol.Value, by *Issuer) ([]byte, error) {
	files, err := FilesOf(r, s, content, by)
	if err != nil {
		return nil, err
	}
	files = slices.Insert(files, 0, care.File{Name: "README.txt", Data: []byte(howTo)})
	if by.Revocations != "" {
		files = append(files, care.File{Name: "revocations.pem", Data: []byte(by.Revocations)})
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, file := range files {
		w, err := z.CreateHeader(&zip.FileHeader{Name: file.Name, Method: zip.Deflate, Modified: s.At})
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(file.Data); err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return out.Bytes(), err
}

// FilesOf gives the signed bytes, the signature, its certificates and the county's time stamp, under the names that
// howto.txt uses. content is the value of the signed revision. It refuses if the signer's certificate is not here.
func FilesOf(r protocol.Reader, s *attestation.Signature, content protocol.Value, by *Issuer) ([]care.File, error) {
	certificate, err := certificateOfSignature(r, s)
	if errors.Is(err, errNoCertificate) {
		return nil, protocol.Refuse("certificate-missing", "本站尚未收到签名人的证书，请同步后再试")
	}
	if err != nil {
		return nil, err
	}
	cert, err := seal.ParseCertificate([]byte(certificate))
	if err != nil {
		return nil, err
	}
	document, err := signedText(s, content, cert)
	if err != nil {
		return nil, err
	}
	roots, err := by.roots() // more than one after all nodes were lost
	if err != nil {
		return nil, err
	}
	files := []care.File{
		{Name: "document.json", Data: document},
		{Name: "document.sig", Data: s.Signature},
		{Name: "certificate.pem", Data: []byte(certificate)},
	}
	for _, root := range roots {
		if cert.TrustedAt(s.At, root) == nil {
			files = append(files, care.File{Name: "authority.pem", Data: root.MarshalPEM()})
			break
		}
	}
	if s.Time == nil {
		return files, nil
	}
	text, err := stampedText(s.Time, s.Signature)
	if err != nil {
		return nil, err
	}
	return append(files, care.File{Name: "time.json", Data: text}, care.File{Name: "time.sig", Data: s.Time.Signature}), nil
}
