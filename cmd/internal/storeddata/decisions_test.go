package storeddata

import (
	"context"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/nodeapi"
	"xiangyi/cmd/sandbox/formclient"
)

func TestOpenDecisionsBlockFinishAndNoStart(t *testing.T) {
	f := openFixture(t, lastRelease)
	f.configure(Node, "trial", false)
	f.configure(Node, "caKey", "")
	f.configure(Node, "portalRoot", false)
	f.configure(Station, "updates", map[string]string{"anchors": "deleted.pem"})
	f.start(Node)
	f.connectStation()
	f.checkFacts("with open decisions", Node, f.County)

	ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
	defer cancel()
	said, err := f.Xyctl(ctx, "upgrade", "finish", "--node", f.ops(Node), "--leave", "v01,v02")
	for _, want := range []string{"[backups-on-data-disk]", "[ca-key-missing]", "[keys-unsealed]", "[kit-on-node]"} {
		if err == nil || !strings.Contains(said, want) {
			t.Errorf("want finish to wait for %s: %s", want, said)
		}
	}
	status, err := formclient.Ask[nodeapi.Status](t.Context(), f.ops(Node), "/status")
	noError(t, err)
	if !status.Upgrade.Unfinished {
		t.Error("the upgrade is finished")
	}
}
