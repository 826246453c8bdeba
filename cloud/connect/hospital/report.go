package hospital

import (
	"cmp"
	"context"
	"errors"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

// reports reads ORU and OUL: one report for each patient and report number. One that is wrong is refused alone; the
// actions are then returned together with the fault. Attachments come last, so that no alert waits for them.
func (in *Inbox) reports(ctx context.Context, m *hl7.Message) ([]deed, error) {
	issuer, err := in.issuer(ctx, m)
	if err != nil {
		return nil, err
	}
	orders := readOrders(m, issuer)
	if len(orders) == 0 {
		return nil, noOrder()
	}
	var out, files []deed
	for _, o := range orders {
		var f *fault
		if errors.As(o.err, &f) {
			out, err = append(out, refusal(m, &o.report, f)), cmp.Or(err, o.err)
			continue
		}
		events, readErr := in.compareWithOrders(ctx, o)
		if readErr != nil {
			return nil, readErr
		}
		out = append(append(out, deed{name: report.Receive, input: &o.report}), events...)
		for _, pdf := range o.files {
			for _, chunk := range report.Chunks(report.ReportID(o.report.Source, o.report.Number), pdf) {
				files = append(files, deed{name: report.StoreChunk, input: chunk})
			}
		}
	}
	return append(out, files...), err
}

func noOrder() error { return wrong(hl7.SegmentSequence, "OBR", 0, "缺少报告段 OBR") }

// order is the panels of one patient under one report number. It is read to its end even if err refuses it.
type order struct {
	groups    []*group
	report    diagnosticreport.Incoming
	files     [][]byte
	fileBytes int
	tests     int // of susceptibility, so far
	err       error
}

func readOrders(m *hl7.Message, from sender) (out []*order) {
	type key struct {
		pid    *hl7.Segment
		number string
	}
	known := map[key]*order{}
	for _, g := range groupsOf(m) {
		k := key{g.pid, g.number()}
		if known[k] == nil {
			known[k] = &order{}
			out = append(out, known[k])
		}
		known[k].groups = append(known[k].groups, g)
	}
	for _, o := range out {
		var panels []diagnosticreport.Incoming
		for _, g := range o.groups {
			panels = append(panels, o.panel(g, m, from))
		}
		o.report = report.Join(panels[0], panels[1:]...)
		if refusal, refused := protocol.AsRefusal(o.report.Check()); refused {
			o.fail(faultOf(refusal))
		}
	}
	return out
}

// fail notes the first fault.
func (o *order) fail(err error) { o.err = cmp.Or(o.err, err) }

func (g *group) number() string { return cmp.Or(g.obr.Text(3), g.orc.Text(3)) }

// sender is which hospital speaks.
type sender struct{ id, name string }

// issuer names the hospital as our own records do, if it is configured, else as
// it names itself.
func (in *Inbox) issuer(ctx context.Context, m *hl7.Message) (sender, error) {
	msh := m.First("MSH")
	self := cmp.Or(msh.Text(4), msh.Text(3))
	if in.Organisation == "" {
		if self == "" {
			return sender{}, wrong(hl7.RequiredFieldMissing, "MSH", 4, "缺少发送机构 MSH-4")
		}
		return sender{self, cmp.Or(msh.At(4, 1, 2, 1), self)}, nil
	}
	out := sender{string(in.Organisation), cmp.Or(self, string(in.Organisation))}
	err := connect.View(ctx, in.Store, in.Engine, func(r protocol.Reader) error {
		o, _, err := care.Read(r, care.OrganisationKind, in.Organisation)
		if err == nil && o.Name != "" {
			out.name = o.Name
		}
		if errors.Is(err, protocol.ErrNotFound) {
			return nil
		}
		return err
	})
	return out, err
}

// panel maps one group.
func (o *order) panel(g *group, m *hl7.Message, from sender) diagnosticreport.Incoming {
	out := diagnosticreport.Incoming{Name: nameOf(g.pid), Patient: patientOf(g.pid)}
	if g.obr == nil {
		o.fail(noOrder())
	}
	if out.Name == "" {
		o.fail(wrong(hl7.RequiredFieldMissing, "PID", 5, "缺少病人姓名 PID-5"))
	}
	o.fail(g.whose(&out))
	c := &out.Content
	c.Source, c.Issuer, c.Number = from.id, from.name, g.number()
	c.Service, c.Title = coded(g.obr, 4)
	c.Category = categoryOf(code(g.obr, 24))
	c.Reviewer = lines(g.obr.At(32, 1, 1, 1))
	c.ReviewerName = lines(g.obr.At(32, 1, 1, 2) + g.obr.At(32, 1, 1, 3))
	switch {
	case c.Number == "":
		o.fail(g.wrong(hl7.RequiredFieldMissing, 3, "缺少报告编号 OBR-3"))
	case c.Title == "":
		o.fail(g.wrong(hl7.RequiredFieldMissing, 4, "缺少检查项目名称 OBR-4"))
	}
	o.fail(g.state(m, c))
	files := o.content(g, c)
	p := c.AsPanel()
	p.Order, p.Study = g.placer(), g.study(c.Category)
	if parent := g.obr.At(26, 1, 2, 1); parent != "" {
		p.Key += "/" + parent
	}
	p.Specimen, p.Attachments = cmp.Or(text(g.spm.Field(4)), text(g.obr.Field(15))), files
	p.Sent, _, _ = hl7.ParseTime(code(m.First("MSH"), 7), care.Zone) // state has refused a malformed one
	out.Panels = []diagnosticreport.Panel{p}
	return out
}

func (g *group) wrong(code hl7.ErrorCode, field int, text string) *fault {
	f := wrong(code, "OBR", field, text)
	f.Nth = g.nth
	return f
}

// state reads how far the report is done and when. It reads on after a fault, because limits by age need the time.
func (g *group) state(m *hl7.Message, c *diagnosticreport.Content) (first error) {
	status, ok := reportStates[code(g.obr, 25)]
	if !ok {
		first = g.wrong(hl7.TableValueNotFound, 25, "报告状态 OBR-25 缺少或不认识，应为 F、P、C、X 之一")
	}
	c.Status = status
	for _, t := range []struct {
		at    *time.Time
		s     *hl7.Segment
		field int
	}{{&c.Ordered, g.orc, 9}, {&c.Ordered, g.obr, 6}, {&c.Collected, g.spm, 17}, {&c.Collected, g.obr, 7},
		{&c.Issued, m.First("MSH"), 7}, {&c.Issued, g.obr, 22}} {
		text := code(t.s, t.field)
		if text == "" {
			continue
		}
		at, _, err := hl7.ParseTime(text, care.Zone)
		if err == nil {
			*t.at = at
		} else if first == nil && t.s != g.spm {
			first = wrong(hl7.DataType, t.s.Name, t.field, "时间的格式不对，应为 YYYYMMDDHHMMSS")
		}
	}
	if first == nil && c.Issued.IsZero() {
		return g.wrong(hl7.RequiredFieldMissing, 22, "缺少报告时间 OBR-22")
	}
	return first
}
