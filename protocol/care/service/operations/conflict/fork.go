package conflict

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Reasons of the tasks that offer no choice: a person checks, and writes down what they found.
const (
	reasonCollision = "collision"
	reasonFork      = "fork"
)

func isReview(t *care.Task) bool { return t.Reason == reasonCollision || t.Reason == reasonFork }

// forkActions are those by which a station's store says that its journal is not the only one under its name, or is not
// whole.
var forkActions = []protocol.ActionName{"store.journal-ended", "store.copy-seen"}

// Fork is the input of conflict.fork.
type Fork struct {
	Site protocol.Site `json:"site"`
}

func watchForks() care.Reaction {
	return care.Reaction{Name: "fork", Place: care.InCounty, Unread: true,
		Do: func(_ protocol.Reader, c protocol.Change) ([]care.Request, error) {
			if !slices.Contains(forkActions, c.Action) {
				return nil, nil
			}
			in, err := protocol.Encode(Fork{c.Site})
			key := "fork:" + mark(protocol.Ref{}, []protocol.Rev{c.Rev(0)})
			return []care.Request{{Actor: care.Machine("resolver"), Name: "conflict.fork", Input: in, Key: key}}, err
		}}
}

const forkWords = "这个站点的记录与县中心所存的不连续：机器可能从旧的副本还原过、磁盘丢失过记录，或者另有一台机器在使用它的身份。请向运维人员核实。如果没有人还原过，请系统管理员在“站点管理”里更换机器，使原来的身份失效。"

const forkDoctorWords = "本站的机器曾被还原或复制，有一段时间看不到最新的记录。请核对那段时间的就诊：处方是否与补回的过敏史、用药冲突，药品库存是否与实物相符。"

// reportFork opens a task for the security officer and one for the station's doctor, unless theirs is still open.
func reportFork() care.Action {
	return care.Do(care.Action{
		Name: "conflict.fork", Title: "站点记录不连续", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Fork) error {
		if err := openForkTask(d, care.Security, in.Site, forkWords); err != nil {
			return err
		}
		return openForkTask(d, care.Doctor, in.Site, forkDoctorWords, protocol.SiteScope(in.Site))
	})
}

func openForkTask(d *care.Deed, role care.Role, site protocol.Site, words string, scopes ...protocol.Scope) error {
	q := care.TasksBySite.Where(string(role), string(site), "open")
	open, err := care.All(d, care.TaskKind, q)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(open, func(t care.Found[care.Task]) bool { return t.Value.Reason == reasonFork }) {
		return nil
	}
	id := "fork-" + d.NewID()
	task := care.Task{Reason: reasonFork, For: role, Site: site, Words: words, Path: "/conflict/" + string(id)}
	return task.Open(d, id, scopes...)
}

// UncheckedForks lists the stations whose fork the security officer has not checked yet.
func UncheckedForks(r protocol.Reader) (sites []protocol.Site, err error) {
	q := care.TasksByFor.Where(string(care.Security), "open")
	open, err := care.All(r, care.TaskKind, q)
	for _, t := range open {
		if t.Value.Reason == reasonFork {
			sites = append(sites, t.Value.Site)
		}
	}
	return sites, err
}
