package endings

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/service/visits/referral"
)

// TestAfterAnEndingNothingIsOpenWithoutAnOwner plays random histories at two stations and the county, with cut
// uplinks. It judges by the records' own states, not by what the services declare.
func TestAfterAnEndingNothingIsOpenWithoutAnOwner(t *testing.T) {
	seeds := 60
	if testing.Short() {
		seeds = 4
	}
	judged := map[string]int{}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			h := &history{county: newCounty(t, services), rand: rand.New(rand.NewPCG(uint64(seed), 7)), judged: judged}
			h.play()
			h.checkCommitments()
			h.checkMoney()
			h.checkUrgentTasks()
		})
	}
	t.Log(judged)
	for _, what := range []string{"appointment", "service-request", "consult-case", "prescription", "transfer", "refund", "urgent"} {
		if judged[what] == 0 {
			t.Errorf("no history had an ending with: %s", what)
		}
	}
}

type member struct {
	care.Actor
	home *place
}

type made struct {
	protocol.Ref
	person, doctor care.ID
}

type history struct {
	*county
	rand     *rand.Rand
	patients []member
	made     []made
	judged   map[string]int
}

func pick[T any](h *history, from ...T) T { return from[h.rand.IntN(len(from))] }

func (h *history) play() {
	for i, name := range []string{"林示甲", "林示乙", "林示丙", "林示丁"} {
		home := []*place{h.v01, h.v02}[i%2]
		h.patients = append(h.patients, member{h.register(home, name), home})
	}
	h.Settle()
	h.lenient = true
	for n := range 60 {
		h.refused = false
		p := pick(h, h.patients...)
		anywhere := pick(h, p.home, &place{h.hq.Site, protocol.County, p.home.doctor})
		switch roll := h.rand.IntN(100); {
		case roll < 10:
			p.home.Cut()
		case roll < 20:
			p.home.Restore()
		case roll < 75 || n < 20:
			h.commit(p, anywhere)
		case roll < 87:
			h.end(anywhere, p.Actor, pick(h, causes...))
		case roll < 92:
			h.takeBack(anywhere, p.Actor, pick(h, causes...))
		case roll < 97:
			h.suspend(pick[care.ID](h, "d01", "d02"), h.rand.IntN(4) > 0)
		default:
			h.do(p.home, p.home.doctor, "identity.same", form{"person": p.ID, "other": pick(h, h.patients...).ID})
		}
		if h.Advance(time.Minute); h.rand.IntN(2) == 0 {
			h.Settle()
		}
	}
	h.lenient, h.refused = false, false
	h.v01.Restore()
	h.v02.Restore()
	h.confirmCancellations()
}

func (h *history) commit(p member, anywhere *place) {
	m := made{person: p.ID}
	switch h.rand.IntN(7) {
	case 0, 1:
		m.doctor = pick[care.ID](h, "d01", "d02")
		m.Ref = h.book(anywhere, p.Actor, m.doctor)
	case 2:
		m.Ref = h.order(anywhere, p.Actor)
	case 3:
		m.doctor = pick[care.ID](h, "d01", "d02")
		m.Ref = h.ask(anywhere, p.Actor, m.doctor)
	case 4:
		m.Ref = h.prescribe(p.home, p.Actor)
	case 5:
		m.Ref = h.refer(p.home, p.Actor, h.rand.IntN(3) == 0)
	default:
		h.do(p.home, p.home.doctor, "exam.enter", form{"person": p.ID, "systolic": 214, "diastolic": 128, "technique": "own-device"})
		return
	}
	if h.refused {
		return
	}
	if h.made = append(h.made, m); m.Kind == referral.KindProgress {
		return
	}
	switch h.rand.IntN(3) {
	case 0:
		h.payCash(p.home, m.Ref)
	case 1:
		h.payOnline(p.Actor, m.Ref)
	}
}

// ended reports whether the county has a patient's ending, and whether the doctor has left.
func (h *history) ended(m made) (patient, doctor bool) {
	h.hq.Look(func(r protocol.Reader) error {
		e, err := care.PatientEnding(h.hq.Engine.Linked(r), m.person, care.Contributions[care.EndingSource](services))
		patient = e.Cause != ""
		return err
	})
	return patient, m.doctor != "" && read[care.StaffMember](h.hq, care.KindStaff, m.doctor).Suspended
}

func isOpen(at *place, m made) bool {
	switch m.Kind {
	case appointment.KindAppointment:
		a := booking(at, m.Ref)
		return a.Live() || a.State == appointment.Displaced
	case servicerequest.KindRequest:
		return read[servicerequest.ServiceRequest](at, m.Kind, m.ID).Status != servicerequest.Cancelled
	case consultation.KindCase:
		return read[consultation.Case](at, m.Kind, m.ID).State != consultation.Closed
	case chart.KindPrescription:
		return !stopped(at, m.Ref)
	}
	return read[referral.Progress](at, m.Kind, m.ID).State == referral.Sent
}

func (h *history) openTasks(about protocol.Ref) []care.Found[care.Task] {
	return slices.DeleteFunc(all[care.Task](h.hq, care.KindTask, "about", string(about.ID)), func(f care.Found[care.Task]) bool {
		return f.Value.State != "open" || !slices.Contains(care.Staff, f.Value.For)
	})
}

func (h *history) checkCommitments() {
	for _, m := range h.made {
		patient, doctor := h.ended(m)
		if !patient && !doctor {
			continue
		}
		h.judged[string(m.Kind)]++
		open, tasks := isOpen(h.hq, m), h.openTasks(m.Ref)
		urgent := slices.ContainsFunc(tasks, func(f care.Found[care.Task]) bool { return f.Value.Now })
		if open && (len(tasks) == 0 || patient && !urgent) {
			h.t.Errorf("%s is open with %d tasks; patient ended: %v, doctor left: %v", m.Ref, len(tasks), patient, doctor)
		}
		home := h.patients[slices.IndexFunc(h.patients, func(p member) bool { return p.ID == m.person })].home
		if isOpen(home, m) != open {
			h.t.Errorf("%s differs at %s", m.Ref, home.name)
		}
	}
	for doctor, id := range h.sessions {
		left := read[care.StaffMember](h.hq, care.KindStaff, doctor).Suspended
		for _, at := range []*place{h.hq, h.v01, h.v02} {
			h.want("session stopped", read[appointment.Session](at, appointment.KindSession, id).State == appointment.SessionStopped, left)
		}
		for _, s := range all[appointment.Slot](h.hq, appointment.KindSlot, "session", string(id)) {
			if s.Value.State != appointment.SlotBooked {
				continue
			}
			if a := booking(h.hq, appointment.AppointmentKind.Ref(s.Value.Appointment)); !a.Holding() {
				h.t.Errorf("slot %s at %s is kept for a booking that is %s", s.Ref.ID, s.Value.Holder, a.State)
			}
		}
	}
}

// checkMoney adds up the payments and refunds themselves. Cash is owed while a task asks for its return.
func (h *history) checkMoney() {
	for _, m := range h.made {
		var received, returned care.Fen
		id := string(care.OrderID(m.Ref))
		for _, p := range all[billing.Payment](h.hq, billing.KindPayment, "order", id) {
			received += p.Value.Received()
			if read[care.Task](h.hq, care.KindTask, "cash-refund-"+p.Ref.ID).State == "open" {
				returned += p.Value.Fen
			}
		}
		for _, r := range all[billing.Refund](h.hq, billing.KindRefund, "order", id) {
			returned += r.Value.Fen
		}
		want := received
		if isOpen(h.hq, m) && (m.Kind != appointment.KindAppointment || booking(h.hq, m.Ref).State != appointment.Displaced) {
			want = 0
		} else if received > 0 {
			h.judged["refund"]++
		}
		if returned != want {
			h.t.Errorf("%s: received %d, returned %d, want %d", m.Ref, received, returned, want)
		}
	}
}

// checkUrgentTasks relies on nobody having attended to one.
func (h *history) checkUrgentTasks() {
	for _, role := range care.Staff {
		h.judged["urgent"] += len(all[care.Task](h.hq, care.KindTask, "now", string(role), "true", "open"))
		for _, t := range all[care.Task](h.hq, care.KindTask, "now", string(role), "true", "done") {
			if !t.Value.Joined() {
				h.t.Errorf("urgent task %s was closed: %s", t.Ref.ID, t.Value.Result)
			}
		}
	}
}
