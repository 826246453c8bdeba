package printing

import (
	"context"
	"strconv"
	"time"

	"xiangyi/devices/printer/escpos"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/service/records/vitalsigns"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/payment"
)

// awaitCounty holds back the slip of a direct request for the few seconds in which it becomes a booking.
func (p *Printing) awaitCounty(ctx context.Context, id care.ID) error {
	for {
		var due bool
		err := p.Store.View(ctx, func(r protocol.Reader) (err error) {
			due, err = appointment.AnswerDue(r, id)
			return err
		})
		if err != nil || !due {
			return err
		}
		if err := protocol.Pause(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
}

// slipPaper makes a slip as things stand now: a level of receipt that was
// reached while it waited for paper is on it.
func (p *Printing) slipPaper(ctx context.Context, j *job) ([]byte, error) {
	if j.About.Kind == appointment.KindAppointment {
		if err := p.awaitCounty(ctx, j.About.ID); err != nil {
			return nil, err
		}
	}
	if j.About.Kind == prescription.KindPrint {
		labels, err := show[[]parts.Slip](ctx, p.Engine, prescription.LabelFile, "print", j.About.ID)
		return p.encodeSlips(j, labels...), err
	}
	if j.About.Kind == vitalsigns.KindPrint {
		slip, err := show[parts.Slip](ctx, p.Engine, vitalsigns.SlipFile, "observation", j.About.ID)
		return p.encodeSlips(j, slip), err
	}
	if j.About.Kind == record.KindPrint {
		slip, err := show[parts.Slip](ctx, p.Engine, record.SlipFile, "note", j.About.ID)
		return p.encodeSlips(j, slip), err
	}
	var slip parts.Slip
	err := p.Store.View(ctx, func(r protocol.Reader) (err error) {
		if j.About.Kind == chart.KindPrescription {
			slip, err = prescription.SlipOf(r, j.About.ID)
			slip.QR = p.Address + slip.QR
			return err
		}
		if j.About.Kind == servicerequest.KindRequest {
			slip, err = order.SlipOf(r, j.About.ID)
			return err
		}
		if j.About.Kind == payment.KindPrint {
			slip, err = payment.SlipOf(r, j.About.ID)
			return err
		}
		slip, err = appointment.SlipOf(r, j.About.ID)
		return err
	})
	if err != nil {
		return nil, err
	}
	return p.encodeSlips(j, slip), nil
}

// encodeSlips cuts the paper after each slip.
func (p *Printing) encodeSlips(j *job, slips ...parts.Slip) []byte {
	s := escpos.New(p.Profile)
	for _, slip := range slips {
		head(s, &slip, j)
		for _, f := range slip.Facts {
			if f[1] != "" {
				s.Pair(f[0], f[1])
			}
		}
		s.Rule().Align(escpos.Center).Bold(true).Line(slip.Level).Bold(false)
		foot(s, &slip, j)
	}
	p.missing(j, len(s.Missing()))
	return s.Bytes()
}

func head(s *escpos.Slip, slip *parts.Slip, j *job) {
	s.Align(escpos.Center).Bold(true).Size(1, 2).Line(slip.Title).Size(1, 1)
	if j.Copy > 0 {
		s.Line("补打 第 " + strconv.Itoa(j.Copy) + " 次")
	}
	s.Size(2, 2).Line(slip.Number).Size(1, 1).Bold(false)
	if slip.Turn != "" {
		s.Line("当天叫号 " + slip.Turn)
	}
	s.Align(escpos.Left).Rule()
}

func foot(s *escpos.Slip, slip *parts.Slip, j *job) {
	s.Align(escpos.Left)
	for _, n := range slip.Notes {
		s.Line(n)
	}
	if slip.QR != "" && s.Align(escpos.Center).QR(slip.QR, 5, escpos.Medium) == nil {
		s.Feed(1)
	}
	s.Align(escpos.Left).Line("打印时间 " + j.now.In(care.Zone).Format("2006-01-02 15:04"))
	s.Cut()
}

// missing counts characters that were printed as 〓, for whoever chooses fonts.
func (p *Printing) missing(j *job, n int) {
	if n > 0 {
		p.Log.Warn("paper lacks characters", "job", string(j.id), "what", string(j.What), "missing", n)
	}
}
