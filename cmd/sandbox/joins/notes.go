package joins

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/outsider"
	"xiangyi/protocol/care/chart"
)

// note is a visit note, which goes to the hospital, the platforms and the subscriber.
type note struct {
	patient int
	marker  string // in its text
}

var markerPattern = regexp.MustCompile(`第\d+次复诊`)

func (r *run) write(patient int) action {
	return func(ctx context.Context) error {
		_, err := r.writeNote(ctx, patient, "")
		return err
	}
}

func (r *run) writeNote(ctx context.Context, patient int, icd10 string) (*outsider.Page, error) {
	n := note{patient, fmt.Sprintf("第%d次复诊", len(r.notes)+1)}
	r.notes = append(r.notes, n)
	p, err := r.submit(ctx, doctor, "/record/new/"+r.patients[patient], "record.write", fields{
		"complaint": "皮肤痒，" + n.marker, "illness": "两天", "allergies": "无", "findings": "风团", "diagnosis": "荨麻疹", "plan": "观察",
		"code": icd10,
	})
	if err != nil {
		return nil, err
	}
	signing := "/signature/of/" + string(chart.KindVisitNote) + "/" + path.Base(p.URL.Path)
	_, err = r.submit(ctx, doctor, signing, "signature.sign", fields{"password.text": county.SigningPassword})
	return p, err
}

// certifyDoctor gets the doctor a signing certificate, without which no note leaves the county.
func (r *run) certifyDoctor(ctx context.Context) error {
	const mine = "/signature/mine"
	secret := fields{"secret.text": county.SigningPassword, "secret.again": county.SigningPassword}
	p, err := r.submit(ctx, doctor, mine, "signature.ask", secret)
	if err != nil {
		return err
	}
	key, err := p.Form("/do/signature.end")
	if err != nil {
		return err
	}
	if _, err := r.submit(ctx, "security", "/signature/key/"+key.Get("id"), "signature.approve", nil); err != nil {
		return err
	}
	return r.sees(doctor, mine, "您可以签名")(ctx)
}

// writeNotes gives the first patient's second note a chance to overtake.
func (r *run) writeNotes(ctx context.Context) error {
	return inOrder(ctx, r.write(0), r.write(1), r.write(0))
}

// recipients lists the markers that each system has filed, in order.
func (r *run) recipients() map[string][]string {
	all := map[string][]string{records: nil, regulator: r.subscriber.markers()}
	for _, d := range r.hospital.Documents() {
		all[records] = append(all[records], markerPattern.FindString(fmt.Sprint(d.Says)))
	}
	for _, p := range r.platforms {
		var markers []string
		for _, m := range p.Filed() {
			if m.Type != "" {
				markers = append(markers, string(markerPattern.Find(m.Document)))
			}
		}
		all[p.system()] = markers
	}
	return all
}

// onceAndInOrder compares what a system filed with what was written.
func onceAndInOrder(written []note, filed []string) error {
	last := map[int]int{}
	for _, n := range written {
		at := slices.Index(filed, n.marker)
		if at < 0 {
			return fmt.Errorf("%s is missing", n.marker)
		}
		if at < last[n.patient] {
			return fmt.Errorf("%s overtook an earlier note of its patient", n.marker)
		}
		last[n.patient] = at
	}
	return expect("notes filed", len(filed), len(written))
}

// delivered waits until every system but the excepted has all notes.
func (r *run) delivered(except ...string) action {
	return eventually(func(context.Context) error {
		for system, filed := range r.recipients() {
			if err := onceAndInOrder(r.notes, filed); err != nil && !slices.Contains(except, system) {
				return fmt.Errorf("%s: %w", system, err)
			}
		}
		if slices.Contains(except, records) {
			return nil
		}
		// The simulator would hide a repeat, which a real hospital may file twice.
		accepted := 0
		for _, m := range r.hospital.Messages() {
			if m.Type == "MDM^T02" && m.Answer == "AA" {
				accepted++
			}
		}
		return expect("documents that the hospital acknowledged", accepted, len(r.notes))
	})
}

// outage is the step in which a recipient of notes is down.
func (r *run) outage(name, system string, p *port) step {
	return script(name+" is down", "the console shows the backlog and why; the others are served; then all arrives in order",
		p.down, r.writeNotes, r.delivered(system), r.shows(system, refusesConnections, backlog), p.up, r.delivered())
}

// spoiled writes notes, the first of which meets a fault.
func (r *run) spoiled(p *port, f fault) action {
	return func(ctx context.Context) error {
		return inOrder(ctx, p.inject(f), r.writeNotes, r.delivered(), p.struck)
	}
}
