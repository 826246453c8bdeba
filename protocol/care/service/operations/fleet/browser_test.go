package fleet_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

func TestApprovingAnUpdateInABrowser(t *testing.T) {
	first := webtest.Browser(t, 800, 600)
	for _, lang := range []screen.Lang{screen.Chinese, screen.English} {
		w := caretest.New(t, serviceregistry.Services()...)
		county, system := w.County(), care.Machine("test")
		v01, v02 := w.Station("v01"), w.Station("v02")
		report := func(station *caretest.Site, said fleet.Said) {
			station.Do(system, fleet.Report, said)
			w.Settle()
		}
		sites := pagetest.Sites{Services: serviceregistry.Services(), County: county, Now: w.Now}
		open := func(role care.Role) *pagetest.Browser {
			actor := care.Actor{ID: care.ID(role), Role: role, Assurance: 2, Terminal: "portal"}
			b := sites.Serve(t, first, pagetest.On(care.Portal, lang), actor)
			b.Open("/fleet")
			return b
		}
		report(v01, fleet.Said{Version: "1.4.0", Step: fleet.Level})
		report(v02, fleet.Said{Version: "1.4.0", Step: fleet.Level})
		fleet.RegisterKey(t, w)
		county.Do(system, fleet.Publish, fleet.PackageFor(t, w.Now(), "1.5.0", "linux/amd64"))
		county.Do(system, fleet.Publish, fleet.PackageFor(t, w.Now(), "1.5.1", "linux/arm64"))

		b := open(care.Security)
		b.Check("pending", "待安全管理员核准", "Awaiting the security officer")
		b.Press("[action='/do/fleet.approve'] button")
		b.Check("approved", "正在等一个在线的站点", "Waiting for an online station")

		var canary map[string]any
		county.Look(func(r protocol.Reader) error {
			all, err := care.All(r, fleet.RolloutKind, fleet.AllRollouts)
			if err == nil {
				canary = map[string]any{"rollout": all[0].Ref.ID, "open": 1, "canary": "v01"}
			}
			return err
		})
		county.Do(system, "fleet.advance", canary)
		report(v01, fleet.Said{Version: "1.4.0", Wanted: "1.5.0", Step: fleet.RolledBack, Reason: "新版本没有按时就绪，请看站里的日志"})
		b = open(care.Operator)
		webtest.Eval[bool](t, b.Tab, `document.querySelector("details:has(#f-package)").open = true`)
		b.Check("paused", "没有按时就绪", "did not become ready")
		b.Check("upload", "--version 1.5.2", "--version 1.5.2")
		b.Press("[action='/do/fleet.resume'] button")
		b.Check("resumed", "进行中", "Under way")
	}
}
