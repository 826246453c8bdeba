package station

import (
	"context"
	"errors"
	"io"

	"xiangyi/devices/idcard"
	"xiangyi/edge/kiosk"
	"xiangyi/protocol/care/service/people/identity"
)

// cardReader is the kiosk's.
type cardReader struct{ plugged[*idcard.Reader] }

func (s *Station) reader() kiosk.Reader {
	if s.Reader == "" {
		return nil
	}
	s.cards = &cardReader{plugged[*idcard.Reader]{addr: s.Reader, mode: idcard.Mode,
		over: func(c io.ReadWriteCloser) *idcard.Reader { return idcard.Open(c, idcard.Options{}) },
		broke: func(err error) bool {
			var f *idcard.Fault
			return errors.As(err, &f) && f.Condition == idcard.Offline
		}}}
	return s.cards
}

// Poll implements kiosk.Reader.
func (c *cardReader) Poll(ctx context.Context) (card identity.Card, present bool, err error) {
	err = c.with(ctx, func(r *idcard.Reader) (err error) {
		var read idcard.Card
		read, present, err = r.Poll(ctx)
		card = identity.Card{ // without the photo, which only a licensed decoder can show
			Name: read.Name, Number: read.Number, Sex: read.Sex, Ethnic: read.Ethnic, Birth: read.Birth,
			Address: read.Address, ValidTo: read.ValidTo,
		}
		return err
	})
	if ctx.Err() != nil {
		_ = c.Close() // the station stops
	}
	return card, present, err
}

// Senses implements kiosk.Reader.
func (c *cardReader) Senses() bool { return c.open != nil && c.open.Senses() }
