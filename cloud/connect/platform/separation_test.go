package platform_test

import (
	"testing"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/sandbox/peer/region"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/visits/staffhome"
)

func (f fixture) link(on bool) {
	f.put(care.KindSame, "p9", &care.Same{Person: "p1", Other: "p9", On: on, At: visitTime})
	time.Sleep(time.Minute)
}

func (f fixture) operatorTasks() (open []care.Found[care.Task]) {
	f.Look(func(r protocol.Reader) (err error) {
		open, err = care.All(r, care.TaskKind, care.OpenTasksOf(care.Operator, ""))
		return err
	})
	return open
}

func TestUndoneMergeWithdrawsDocumentsUntilThePlatformHasSeparated(t *testing.T) {
	for _, standard := range []string{platform.WST790, platform.WST846} {
		inBubble(t, standard, func(f fixture) {
			var merged, unaware region.Platform
			f.join("a", &merged, platform.Mapping{Standard: standard})
			f.join("b", &unaware, platform.Mapping{Standard: standard, Send: []string{"note"}})
			f.Seed(care.ResidentKind.Ref("p9"), "p9", resident(""))
			f.note("n1", "p1", "休息")
			f.note("n2", "p9", "休息")
			f.link(true)
			f.link(false)
			f.link(false)
			f.note("n3", "p9", "多喝水")
			time.Sleep(time.Minute)
			f.expect(&merged, "p9", "C0002 -C0002")
			f.expect(&unaware, "p9", "C0002 C0002")
			tasks := f.operatorTasks()
			if len(tasks) != 1 || tasks[0].Value.Subject != "platform.a · p1 / p9" {
				f.t.Fatalf("tasks: %+v", tasks)
			}

			f.Do(operator, "today.close", staffhome.TaskInput{Task: tasks[0].Ref.ID})
			time.Sleep(time.Minute)
			f.expect(&merged, "p9", "C0002 -C0002 +C0002 C0002")
			f.expect(&merged, "p1", "C0002")
			f.expect(&unaware, "p9", "C0002 C0002")
		})
	}
}

func TestLinkingAgainEndsTheSeparation(t *testing.T) {
	inBubble(t, "linked again", func(f fixture) {
		var p region.Platform
		f.join("a", &p, platform.Mapping{Standard: platform.WST790})
		f.Seed(care.ResidentKind.Ref("p9"), "p9", resident(""))
		f.link(true)
		f.link(false)
		f.put(care.KindSame, "p9", &care.Same{Person: "p8", Other: "p9", On: true, At: visitTime})
		if ended := f.OutlivedTasks(); len(ended) != 0 {
			f.t.Errorf("a link to a third record ends %v", ended)
		}
		f.link(true)
		if ended := f.OutlivedTasks(); len(ended) != 1 {
			f.t.Errorf("the same link ends %v", ended)
		}
	})
}
