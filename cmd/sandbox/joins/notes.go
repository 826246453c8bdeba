package joins

import (
	"fmt"
	"regexp"
	"slices"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/care/chart"
)

// note is a visit note, which goes to the hospital, the platforms and the subscriber.
type note struct {
	patient int
	marker  string // in its text
}

var markerPattern = regexp.MustCompile(`第\d+次复诊`)

func (r *run) write(patient int) func() { return func() { r.writeNote(patient, "") } }

// writeNote writes and signs one.
func (r *run) writeNote(patient int, icd10 string) (id string) {
	n := note{patient, fmt.Sprintf("第%d次复诊", len(r.notes)+1)}
	r.notes = append(r.notes, n)
	id = r.submit(doctor, "/record/new/"+r.patients[patient], "record.write", fields{
		"complaint": "皮肤痒，" + n.marker, "illness": "两天", "allergies": "无", "findings": "风团", "diagnosis": "荨麻疹", "plan": "观察",
		"code": icd10,
	}).ID()
	signing := "/signature/of/" + string(chart.KindVisitNote) + "/" + id
	r.submit(doctor, signing, "signature.sign", fields{"password.text": county.SigningPassword})
	return id
}

// writeNotes gives the first patient's second note a chance to overtake.
func (r *run) writeNotes() { inOrder(r.write(0), r.write(1), r.write(0)) }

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
	if len(filed) != len(written) {
		return fmt.Errorf("%d notes are filed, want %d", len(filed), len(written))
	}
	return nil
}

// delivered waits until every system has all notes.
func (r *run) delivered() { r.deliveredExcept("")() }

// deliveredExcept is the action of waiting until all other systems have all notes.
func (r *run) deliveredExcept(down string) func() {
	check := func() {
		for system, filed := range r.recipients() {
			if err := onceAndInOrder(r.notes, filed); err != nil && system != down {
				scripted.Failf("%s: %w", system, err)
			}
		}
		if down != records { // the simulator would hide a repeat, which a real hospital may file twice
			scripted.Expect("documents that the hospital acknowledged", len(r.accepted("MDM^T02")), len(r.notes))
		}
	}
	return func() { r.Eventually(check) }
}

// outage is the step in which a recipient of notes is down.
func (r *run) outage(name, system string, p *port) scripted.Step {
	return step(name+" is down", "the console shows the backlog and why; the others are served; then all arrives in order",
		p.down, r.writeNotes, r.deliveredExcept(system), r.shows(system, refusesConnections, backlog), p.up, r.delivered)
}

// spoiled writes notes, the first of which meets a fault.
func (r *run) spoiled(p *port, f fault) func() {
	return func() { inOrder(p.inject(f), r.writeNotes, r.delivered, p.struck) }
}
