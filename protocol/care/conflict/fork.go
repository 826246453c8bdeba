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
// whole. Every release writes the first.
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

// reportFork opens a task for the security officer, unless one about that station is open.
func reportFork() care.Action {
	return care.Do(care.Action{
		Name: "conflict.fork", Title: "站点记录不连续", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Fork) error {
		q := protocol.Query{Kind: care.KindTask, Index: "site", Match: []string{string(care.Security), string(in.Site), "open"}}
		open, err := care.Collect[care.Task](d, q)
		if err != nil {
			return err
		}
		for _, t := range open {
			if t.Value.Reason == reasonFork {
				return nil
			}
		}
		id := "fork-" + d.NewID()
		task := care.Task{Reason: reasonFork, For: care.Security, Site: in.Site, Words: forkWords, Path: "/conflict/" + string(id)}
		return task.Open(d, id)
	})
}
