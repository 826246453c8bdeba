package storeddata

import (
	"context"
	"os"
	"strings"
	"testing"
)

// lastRelease is the fixture of the commit in .ci/release.
const lastRelease = "0.7"

func TestUpgradeFromLastReleaseCanBeUndoneUntilItIsFinished(t *testing.T) {
	released := os.Getenv("RELEASED_BIN")
	if released == "" {
		t.Skip(".ci/upgrade builds the released programs and runs this")
	}
	f := openFixture(t, lastRelease)
	current := f.Bin
	for _, f.Bin = range []string{current, released} {
		stopNode := f.start(Node)
		stopStation := f.connectStation()
		f.checkFacts("with the node of "+f.Bin, Node, f.County)
		f.checkFacts("with the station of "+f.Bin, Station, f.Unsent)
		f.await(func() error { return f.CheckSynced(t.Context(), Station) })
		stopStation()
		stopNode()
	}

	f.Bin = current
	stop := f.start(Node)
	f.finishUpgrade()
	f.checkChangesKept(f.changes(), CountyChanges, UnsentChanges)
	stop()

	f.Bin = released
	ctx, cancel := context.WithTimeout(t.Context(), stepTimeout)
	defer cancel()
	out, err := f.command(ctx, Node.Name, "-config", Node.Config).CombinedOutput()
	noError(t, ctx.Err())
	if err == nil || !strings.Contains(string(out), "this program is older than the county's records") {
		t.Errorf("after finish, the released node ends with %v:\n%s", err, out)
	}
}
