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
	e                   *episode
	channel, label      string
	doctor              string // their village doctor's login
	pharmacy, dispenser string // where they collect medicines, and from whom
	viewer              int    // 1 for the first to watch the lecture

	carePath, department, booking string // pages that earlier steps reached
}

// Tour completes each function on each channel that must offer it, in a new county that is ready, and reports one step
// for each. It stops at the first that fails.
func Tour(ctx context.Context, c *county.County, report scripted.Report) error {
	atA, err := newEpisode(c)
	if err != nil {
		return err
	}
	defer atA.close()
	atB := *atA // shares the staff and the record of payments
	atB.Stage = atA.AtB()
	return atA.play(ctx, tourChapters(atA, &atB), report)
}

// tourChapters gives each channel its own resident, so that none passes on another's records. Station B's terminal is
// the government's.
func tourChapters(atA, atB *episode) (all []chapter) {
	for _, t := range []*tourist{
		{
			e: atB, channel: kiosk, label: "government kiosk", doctor: "doctor2",
			pharmacy: "示范县人民医院", dispenser: pharmacist, viewer: 1,
		},
		{
			e: atA, channel: phone, label: "phone", doctor: villageDoctor,
			pharmacy: "青石村卫生站", dispenser: villageDoctor, viewer: 2,
		},
	} {
		for _, f := range residentFunctions {
			all = append(all, t.chapter(f))
		}
	}
	tv := &tourist{e: atA, channel: television, label: "TV", viewer: 3}
	return append(all, chapter{"desk: 基层医院会诊 teleconsultation", stepLimit, teleconsultAtDesk}, tv.chapter(lectures))
}

func (t *tourist) chapter(f function) chapter {
	return chapter{t.label + ": " + f.name, stepLimit, func(ctx context.Context, _ *episode) (string, error) {
		j := &journey{tourist: t, ctx: ctx}
		if t.e.Person() == "" {
			j.then(j.register)
		}
		j.enter(f.entry)
		detail := f.play(j)
		return detail, j.err
	}}
}

// register enrols the resident by card, and checks who owns the kiosk. For the phone it waits until the county has the
// number, since a sign-in code can be requested only once a minute.
func (j *journey) register() error {
	if _, err := register(j.ctx, j.e); err != nil {
		return err
	}
	if j.channel == kiosk {
		return j.e.sees(j.ctx, j.doctor, "/catalogue/terminals", "政务服务")
	}
	return j.e.Restore(j.ctx)
}

func teleconsultAtDesk(ctx context.Context, e *episode) (string, error) {
	var t teleconsult
	if _, err := t.request(ctx, e); err != nil {
		return "", err
	}
	detail, err := t.discuss(ctx, e)
	return "requested offline, scheduled and discussed; the desk has the expert's signed opinion; " + detail, err
}
