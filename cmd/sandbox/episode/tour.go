package episode

import (
	"context"
	"time"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/scripted"
)

// stepLimit bounds a step of the tour on a busy machine.
const stepLimit = 2 * time.Minute

// function is one of the standard's functions. play starts on its entry page, which the home page must offer.
type function struct {
	name, entry string
	play        func(*journey) (detail string)
}

var lectures = function{"健康讲堂 health lectures", "/lecture", (*journey).lecture}

// residentFunctions are in the standard's order. A later one may use what an earlier one left.
var residentFunctions = []function{
	{"智能导诊 triage", "/triage", (*journey).triage},
	{"预约挂号 appointment booking", "/appointment", (*journey).book},
	{"便捷支付 payment", "/payment", (*journey).payBooking},
	{"图文问诊 text and photo consultation", "/consult", (*journey).consult},
	{"报告查询 reports", "/report", (*journey).readReport},
	{"报告解读 report interpretation", "/report", (*journey).interpretReport},
	{"复诊续方 prescription renewal", "/consult/renewal", (*journey).renew},
	{"健康咨询 health advice", "/advice", (*journey).advice},
	{"自助开单 self-ordered tests", "/order", (*journey).orderTest},
	{"健康体检 check-up", "/checkup", (*journey).checkUp},
	lectures,
}

// tourist is somebody who uses one channel throughout the tour.
type tourist struct {
	*episode
	channel, label      string
	pharmacy, dispenser string         // where they collect medicines, and from whom
	viewer              int            // 1 for the first to watch the lecture
	tv                  *scripted.User // on that channel, which has no sign-in

	carePath, department, booking string // pages that earlier steps reached
}

// Tour completes each function on each channel that must offer it, in a new county that is ready, and reports one step
// for each. It stops at the first that fails.
//
// Each channel has its own resident, so that none passes on another's records. Station B's terminal is the government's.
func Tour(ctx context.Context, c *county.County, report scripted.Report) error {
	atA := newEpisode(ctx, c)
	defer atA.Close()
	atB := *atA // shares the staff and the record of payments
	atB.Resident = atA.B.Resident(3, "13800138002")
	var steps []scripted.Step
	for _, t := range []*tourist{
		{episode: &atB, channel: kiosk, label: "government kiosk", pharmacy: "示范县人民医院", dispenser: pharmacist, viewer: 1},
		{episode: atA, channel: phone, label: "phone", pharmacy: "青石村卫生站", dispenser: villageDoctor, viewer: 2},
	} {
		for _, f := range residentFunctions {
			steps = append(steps, t.step(f))
		}
	}
	desk := scripted.NewStep("desk: 基层医院会诊 teleconsultation", stepLimit, atA.teleconsultAtDesk)
	tv := &tourist{episode: atA, channel: television, label: "TV", viewer: 3}
	return atA.Play(report, append(steps, desk, tv.step(lectures)))
}

func (t *tourist) step(f function) scripted.Step {
	return scripted.NewStep(t.label+": "+f.name, stepLimit, func() string {
		if t.ID == "" {
			t.enrol()
		}
		if t.channel == television {
			t.tv = t.Visitor(t.County.Plan.Nodes[0].TV)
		}
		j := &journey{tourist: t}
		j.enter(f.entry)
		return f.play(j)
	})
}

// enrol registers the resident by card, and checks who owns the kiosk. For the phone it waits until the county has the
// number, since a sign-in code can be requested only once a minute.
func (t *tourist) enrol() {
	t.register()
	if t.channel == kiosk {
		t.As(t.Doctor).Sees("/catalogue/terminals", "政务服务")
	} else {
		t.CaughtUp()
	}
}

func (e *episode) teleconsultAtDesk() string {
	t := teleconsult{episode: e}
	t.ask()
	return "requested offline, scheduled and discussed; the desk has the expert's signed opinion; " + t.discuss()
}
