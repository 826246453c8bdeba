package station

import (
	"context"
	"crypto/tls"
	"errors"
	"path/filepath"
	"time"

	"xiangyi/edge/credentials"
	"xiangyi/protocol"
	"xiangyi/protocol/host/doccert"
	"xiangyi/protocol/retry"
)

const (
	// documentCheckInterval is between two looks at a certificate. A look sends nothing.
	documentCheckInterval = time.Minute
	// documentRequestInterval is the most between two requests while a certificate is due.
	documentRequestInterval = time.Hour
)

func (s *Station) documentFile() doccert.File {
	return doccert.File{Path: filepath.Join(s.Dir, "document-certificate.json"), Secret: s.Secrets.Site}
}

// documentCertificate signs the PDF files of kiosk and desk.
func (s *Station) documentCertificate() (*tls.Certificate, error) {
	held, err := s.documentFile().Load()
	if err != nil {
		return nil, err
	}
	if held == nil {
		return nil, errors.New("the county has not issued a document certificate to this station yet")
	}
	return held, nil
}

// renewDocumentCertificate gets the first certificate as soon as the uplink is up, and each later one when it is due.
func (s *Station) renewDocumentCertificate(ctx context.Context) error {
	wait, requests := lookTime, 0
	for {
		if err := protocol.Pause(ctx, wait); err != nil {
			return err
		}
		if s.TLS == nil || !s.uplink.State().Up {
			wait = lookTime
			continue
		}
		due, err := s.replaceDocumentCertificate(ctx)
		if err != nil && ctx.Err() == nil {
			s.Log.Warn("the document certificate will be requested again", "err", err)
		}
		if due { // also after a success: with a wrong clock, the new certificate is due at once
			requests++
			wait = retry.Delay(lookTime, documentRequestInterval, requests)
		} else {
			wait, requests = documentCheckInterval, 0
		}
	}
}

func (s *Station) replaceDocumentCertificate(ctx context.Context) (due bool, err error) {
	var subject doccert.Subject
	err = s.store.View(ctx, func(r protocol.Reader) (err error) {
		subject, err = doccert.StationSubject(r, s.Site)
		return err
	})
	if err != nil {
		return false, err
	}
	held, err := s.documentFile().Load()
	if err != nil {
		s.Log.Warn("the document certificate is unreadable, and is replaced", "err", err)
	}
	if !doccert.Due(held, subject, s.Now()) {
		return false, nil
	}
	issued, err := credentials.DocumentCertificate(ctx, s.Rand, s.known(ctx), s.TLS, s.Road)
	if err != nil {
		return true, err
	}
	return true, s.documentFile().Save(s.Rand, issued)
}
