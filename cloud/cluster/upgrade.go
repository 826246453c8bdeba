package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func (n *Node) upgradeStatus(ctx context.Context) (s nodeapi.UpgradeStatus, err error) {
	err = n.ledger.View(ctx, func(r protocol.Reader) (err error) {
		s, err = nodeapi.ReadUpgrade(r)
		return err
	})
	return s, err
}

// finishAnswer is the leader's answer to "finish-upgrade".
type finishAnswer struct {
	Obstacle string
	Status   nodeapi.UpgradeStatus
}

// finishUpgrade passes the request to the leader. Asking again is harmless, and tells what is awaited, or
// how far the passes are.
func (n *Node) finishUpgrade(w http.ResponseWriter, r *http.Request) {
	var answer finishAnswer
	if n.askLeader(w, r, "finish-upgrade", []byte(r.URL.Query().Get("leave")), &answer) {
		replyToConsole(w, answer.Obstacle, answer.Status)
	}
}

// answerFinish runs on the leader. The passes run once, so it waits for every station that is behind, except those to leave.
// It also waits for every decision, so that a finished county has the protections of a new one.
func (n *Node) answerFinish(ctx context.Context, leave []protocol.Site) ([]byte, error) {
	status, err := n.upgradeStatus(ctx)
	if err != nil {
		return nil, err
	}
	if !status.Unfinished {
		return json.Marshal(finishAnswer{Status: status})
	}
	seats, err := n.steward().seats(ctx)
	if err != nil {
		return nil, err
	}
	if obstacle := finishObstacle(seats); obstacle != "" {
		return json.Marshal(finishAnswer{Obstacle: obstacle})
	}
	awaited, obstacle, err := n.awaitedStations(ctx, leave)
	if err != nil {
		return nil, err
	}
	if obstacle != "" {
		return json.Marshal(finishAnswer{Obstacle: obstacle})
	}
	level, err := n.ledger.Level()
	if err != nil {
		return nil, fmt.Errorf("read the ledger level: %w", err)
	}
	due := slices.DeleteFunc(care.UpgradePasses(n.roster), func(p care.UpgradePass) bool { return !p.DueFrom(level) })
	if !awaited.Any() { // this reads many records, and a station's unsent ones count too
		if awaited.Records, err = n.awaitedRecords(ctx, due); err != nil {
			return nil, err
		}
	}
	if awaited.Any() {
		status.Awaited = awaited
		return json.Marshal(finishAnswer{Status: status})
	}
	var passes []string
	for _, pass := range due {
		passes = append(passes, pass.Name)
	}
	if err := n.ledger.FinishUpgrade(ctx, passes); err != nil {
		return nil, fmt.Errorf("finish the upgrade: %w", err)
	}
	n.Log.Info("the operator finished the upgrade", "level", protocol.SupportedLevel(), "left", leave)
	return json.Marshal(finishAnswer{Status: nodeapi.UpgradeStatus{Passes: slices.Concat(status.Passes, passes)}})
}

// finishObstacle names a member that the new level could stop, or is empty.
func finishObstacle(seats []seat) string {
	for i := range seats {
		switch s := &seats[i]; {
		case !s.there:
		case s.word == nil:
			return fmt.Sprintf("node %s does not answer: start it with the new program, or remove it, and try again", s.Name)
		case s.word.Level < protocol.SupportedLevel():
			return fmt.Sprintf("node %s still runs an earlier release: replace its program first", s.Name)
		}
	}
	return ""
}
