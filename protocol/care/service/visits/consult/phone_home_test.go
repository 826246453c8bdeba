package consult_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestPhonesFirstScreenHoldsTheMainServices(t *testing.T) {
	browser := webtest.Browser(t, 800, 600)
	r := newRegular(t)
	son := r.son(care.ErrandConsult, care.ErrandResults, care.ErrandBooking)
	son.For = ""
	for i := range 4 {
		for _, who := range []care.ID{patient.ID, son.ID} {
			at := r.day(1 + i).Add(9 * time.Hour)
			r.county.Seed(appointment.AppointmentKind.Ref(care.ID(fmt.Sprint(who, i))), who, &appointment.Appointment{
				Person: who, State: appointment.Booked, Org: "c1", Department: "c1-03", Doctor: doctor.ID, Start: at, End: at,
			})
		}
	}
	r.Settle()
	const belowTheFold = `[...document.querySelectorAll('.first .tile')].slice(0, 6)
		.map((e) => e.getBoundingClientRect().bottom - document.querySelector('.tab-bar').getBoundingClientRect().top)
		.reduce((a, b) => Math.max(a, b))`
	for name, who := range map[string]care.Actor{"medicine": patient, "relative": son} {
		for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
			for _, elder := range []bool{false, true} {
				t.Run(fmt.Sprint(name, "-", lang, "-", elder), func(t *testing.T) {
					d := pagetest.On(care.Phone, lang)
					d.Equipped = true
					d.Width, d.Height, d.Elder = 390, 750, elder
					sites := r.sites()
					sites.Names = []string{"曾内科", "示范县人民医院", "青石村卫生站", "氨氯地平片", "二甲双胍片", "多喝水"}
					b := sites.Serve(t, browser, d, who)
					b.Check("home", "看全部", "")
					if !b.Has(".home > .waiting:first-child .todo") || name == "relative" && !b.Has(".home .family button") {
						t.Errorf("what is waiting does not come first: %s", b.Text())
					}
					if height := webtest.Eval[int](t, b.Tab, "document.documentElement.scrollHeight"); height > d.Height*3/2 {
						t.Errorf("the page is %d px long, more than one and a half screens", height)
					}
					if over := webtest.Eval[float64](t, b.Tab, belowTheFold); over > 0 {
						t.Errorf("the six main services end %.0f px below the first screen", over)
					}
					b.Press(`[href="/?group=more"]`)
					b.Check("more", "我的处方", "")
				})
			}
		}
	}
}
