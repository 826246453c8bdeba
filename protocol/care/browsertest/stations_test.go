package browsertest

import (
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestOperatorAllowsAnUnlockInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, serviceregistry.Services()...)
		county, gateway, box := w.County(), care.Machine("gateway"), strings.Repeat("a1", 32)
		county.Seed(care.AdmissionRef("v01"), "", &care.Admission{Site: "v01", Standing: care.Admitted, Box: box, At: w.Now()})
		visit := stations.HostVisit{Claim: stations.Claim{Site: "v01", Box: box}, Serial: 1, From: "10.1.1.7", Network: "10.1.1.0/24"}
		signIn := stations.Unlock{At: w.Now(), Method: stations.BySignIn, Staff: "d01"}
		county.Do(gateway, stations.ActCheckIn, stations.CheckInReport{HostVisit: visit, Unlocks: []stations.Unlock{signIn}})
		w.Advance(time.Hour)
		visit.From, visit.Network = "10.9.9.7", "10.9.9.0/24"
		request := stations.UnlockRequest{HostVisit: visit, Attempt: "one", SlotOpens: true}
		county.Do(gateway, stations.ActRefuseUnlock, request)

		sites := pagetest.Sites{Services: serviceregistry.Services(), County: county, Now: w.Now}
		operator := care.Actor{ID: "o01", Role: care.Operator, Assurance: 2, Terminal: "portal"}
		b := sites.Serve(t, first, pagetest.On(care.Portal, lang), operator)
		b.Open("/stations/v01")
		b.Check("unlock-refused", "主机不在上次的网络", "not on its last network")
		b.Press("[action='/do/stations.allow-unlock'] button")
		b.Check("unlock-allowed", "已允许解锁一次", "One unlock is allowed")
		county.Do(gateway, stations.ActUnlock, request)
		b.Open("/stations")
		b.Check("unlock-list", "县中心自动解锁", "By the county")
	}
}
