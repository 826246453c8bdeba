package export

import (
	"archive/tar"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/service/people/signature"
)

const (
	signedIndex = "signed/index.jsonl"

	// volumeSize is the number of signatures in one tar file, about 100 MB. As loose files, six to a signature, a large
	// county's would exhaust a disk's inodes.
	volumeSize = 10_000
)

// signedLine says where the files of one signature are.
type signedLine struct {
	Archive   string    `json:"archive"`
	Directory string    `json:"directory"`
	Record    string    `json:"record"`
	Revision  string    `json:"revision"`
	Signature care.ID   `json:"signature"`
	As        string    `json:"as"`
	Signer    care.ID   `json:"signer"`
	At        time.Time `json:"at"`
	Subject   care.ID   `json:"subject,omitempty"`
	marks
}

// signedWriter holds the open volume.
type signedWriter struct {
	issuer signature.Issuer
	name   string
	file   *file
	tar    *tar.Writer
}

func (w *signedWriter) close() error {
	if w.tar == nil {
		return nil
	}
	err := errors.Join(w.tar.Close(), w.file.Close())
	w.tar = nil
	return err
}

func (e *exporter) writeRevocations() (err error) {
	if e.signed.issuer, err = signature.ReadIssuer(e.Snapshot); err != nil {
		return fmt.Errorf("read the signing authority: %w", err)
	}
	if e.signed.issuer.Revocations == "" {
		return nil
	}
	return e.writeFile("signed/revocations.pem", strings.NewReader(e.signed.issuer.Revocations))
}

func (e *exporter) writeSignature(h *protocol.Head) error {
	if h.Ref.Kind != attestation.KindSignature {
		return nil
	}
	var s attestation.Signature
	if err := h.Decode(&s); err != nil {
		return err
	}
	signed, m, err := e.signedRevision(&s)
	if errors.Is(err, protocol.ErrNotFound) {
		return e.writeMissing(Missing{Record: h.Ref.String(), Reason: destroyed})
	}
	if err != nil {
		return err
	}
	files, err := signature.FilesOf(e.Snapshot, &s, signed.Value, &e.signed.issuer)
	if care.IsRefusal(err) {
		return e.writeMissing(Missing{Record: h.Ref.String(), Reason: noCertificate})
	}
	if err != nil {
		return err
	}
	directory := fmt.Sprintf("%s.%s/signature.%s", signed.Ref.Kind, signed.Ref.ID, h.Ref.ID)
	if err := e.archive(directory, files, s.At); err != nil {
		return err
	}
	return e.appendJSON(signedIndex, &signedLine{
		Archive:   e.signed.name,
		Directory: directory,
		Record:    s.Record,
		Revision:  s.Revision,
		Signature: h.Ref.ID,
		As:        s.As,
		Signer:    s.Signer,
		At:        s.At.In(care.Zone),
		Subject:   signed.Subject,
		marks:     m,
	})
}

func (e *exporter) signedRevision(s *attestation.Signature) (*protocol.Head, marks, error) {
	ref, err := protocol.ParseRef(s.Record)
	if err != nil {
		return nil, marks{}, err
	}
	history, err := e.Snapshot.History(ref)
	if err != nil {
		return nil, marks{}, err
	}
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.String() == s.Revision })
	if at < 0 {
		return nil, marks{}, protocol.ErrNotFound
	}
	if e.kinds[ref.Kind] == nil {
		return nil, marks{}, ErrUnknownKind
	}
	record, err := e.Snapshot.Get(ref)
	if err != nil {
		return nil, marks{}, err
	}
	m, err := e.reader.marksOf(&history[at], &record)
	return &history[at], m, err
}

func (e *exporter) archive(directory string, files []care.File, at time.Time) (err error) {
	w, count := &e.signed, &e.manifest.Counts.Signatures
	if *count%volumeSize == 0 {
		if err := w.close(); err != nil {
			return err
		}
		w.name = fmt.Sprintf("signed/%06d.tar", *count/volumeSize+1)
		if w.file, err = e.create(w.name); err != nil {
			return err
		}
		w.tar = tar.NewWriter(w.file)
	}
	*count++
	for _, f := range files {
		header := tar.Header{Name: directory + "/" + f.Name, Mode: 0o600, Size: int64(len(f.Data)), ModTime: at}
		if err := w.tar.WriteHeader(&header); err != nil {
			return err
		}
		if _, err := w.tar.Write(f.Data); err != nil {
			return err
		}
	}
	return nil
}
