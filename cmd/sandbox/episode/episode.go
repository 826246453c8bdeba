// Package episode plays online care in a sandbox county, through the pages that people use: one villager's episode
// under faults (Play), every function on every channel (Tour), and a village doctor's day (Day).
package episode

import (
	"context"
	"fmt"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/protocol/seal"
)

// fields are the values typed into a form.
type fields = scripted.Fields

// Who uses a page: the villager on a channel, or any member of staff by login.
const (
	kiosk         = scripted.Kiosk
	phone         = scripted.Phone
	television    = "tv"
	internist     = "county1"
	cardiologist  = "county2"
	villageDoctor = "doctor1"
	pharmacist    = "pharmacist1"
	centre        = "scheduler"
)

// episode is a villager, with the state that steps share.
type episode struct {
	*scripted.Resident
	pins  map[string]*seal.PrivateKey // by login
	cases []string                    // that the villager opened, oldest first
	kept  map[string]int64            // by order page: fen that the providers should hold in the end
}

func newEpisode(ctx context.Context, c *county.County) *episode {
	villager := scripted.New(ctx, c).A.Resident(0, "13800138000")
	return &episode{Resident: villager, pins: map[string]*seal.PrivateKey{}, kept: map[string]int64{}}
}

// Play runs the episode in a new county that is ready, and reports each step. It stops at the first that fails.
func Play(ctx context.Context, c *county.County, report scripted.Report) error {
	e, step := newEpisode(ctx, c), scripted.NewStep
	defer e.Close()
	r, t := &renewal{episode: e}, &teleconsult{episode: e}
	return e.Play(report, []scripted.Step{
		step("a villager registers at station A, which lists the online doctors", 2*time.Minute, e.register),
		step("图文问诊: written offline with a reading, a photo and a voice message", time.Minute, e.askOffline),
		step("图文问诊: paid when the uplink returns, accepted only after the real-name check", 2*time.Minute, e.payAndAccept),
		step("图文问诊: answered and closed, with a visit note and a survey", time.Minute, func() string { return e.answer(kiosk) }),
		step("图文问诊: a red flag stops a paid case, calls the village doctor and refunds", 2*time.Minute, e.redFlag),
		step("报告解读: requested on the phone from a report, and handed over to a colleague", 2*time.Minute, e.requestInterpretation),
		step("报告解读: signed, and filed with the report at A", 2*time.Minute, func() string { return e.interpret(kiosk) }),
		step("复诊续方: requested during the first uplink cut, with the hospital's discharge summary", 2*time.Minute, r.ask),
		step("复诊续方: paid once, although the payment notice is repeated", 2*time.Minute, r.payFee),
		step("复诊续方: found eligible and signed; then the leader is killed", 3*time.Minute, r.prescribe),
		step("复诊续方: the pharmacist rejects the prescription, and approves its correction", 2*time.Minute, r.correct),
		step("复诊续方: paid online, and collected during the second uplink cut", 2*time.Minute, r.collect),
		step("复诊续方: a medicine that A lacks is delivered and tracked", 2*time.Minute, r.deliver),
		step("复诊续方: every record exists once", time.Minute, r.count),
		step("断网发药: dispensed under the county's policy, and reviewed after sync", 3*time.Minute, e.dispenseOffline),
		step("基层医院会诊: requested offline with written consent, scheduled by the centre", 2*time.Minute, t.ask),
		step("基层医院会诊: three doctors discuss, the expert signs the opinion", 2*time.Minute, t.discuss),
		step("基层医院会诊: the village doctor signs the four follow-on actions offline", 2*time.Minute, t.followOn),
		step("转诊: accepted with a booking, and returned with a signed summary", 2*time.Minute, t.refer),
		step("each case exists once, and the money balances", time.Minute, e.balance),
		step("digests equal everywhere, chains verify", 2*time.Minute, e.Converge),
	})
}

func (e *episode) register() string {
	detail := e.Register()
	e.As(kiosk).Sees("/consult/doctors/consult", "曾内科", "主任医师", "高血压", "8.00", "解全科")
	return detail
}

// killLeader kills the leading node, waits for its successor and restarts it.
func (e *episode) killLeader() string {
	e.Eventually(func() { e.Leader() })
	dead, next := e.KillLeader()
	scripted.Check(e.County.Process(dead).Start())
	e.Ready()
	return fmt.Sprintf("%s was killed, %s leads", dead, next)
}
