package layout

import (
	"slices"
	"strings"
	"testing"
)

// notLinked lists, by program, the packages that it must not import through any chain of ours.
var notLinked = map[string][]string{
	"cmd/station": {
		"xiangyi/cloud", "xiangyi/cmd/sandbox", "xiangyi/cmd/internal/demo", "xiangyi/cmd/internal/install",
		"github.com/minio/minio-go", "github.com/hashicorp/raft", "github.com/pion",
	},
	"cmd/cloud": {"xiangyi/edge", "xiangyi/devices", "xiangyi/cmd/sandbox"},
	// The export and the upgrade check read a backup through the services, so xyctl links those.
	"cmd/xyctl": {
		"xiangyi/cloud/cluster", "xiangyi/cloud/portal", "xiangyi/cloud/gateway", "xiangyi/edge/station",
		"xiangyi/protocol/host/web", "xiangyi/protocol/host/pdf", "xiangyi/devices/voice", "xiangyi/devices/voicecommand",
		"github.com/pion", "github.com/yuin/goldmark",
	},
	"cmd/sandbox": {
		"xiangyi/edge", "xiangyi/cloud/cluster", "xiangyi/cloud/portal", "xiangyi/protocol/host/pdf",
		"github.com/nats-io/nats-server", "github.com/pion",
	},
}

func TestProgramsLinkOnlyWhatTheyRun(t *testing.T) {
	imports := map[string][]string{}
	for _, f := range tree(t) {
		if !f.test {
			imports[module+f.pkg] = append(imports[module+f.pkg], f.imports...)
		}
	}
	for program, forbidden := range notLinked {
		if len(imports[module+program]) == 0 {
			t.Errorf("%s is no program", program)
		}
		seen := map[string]bool{}
		var follow func(chain []string)
		follow = func(chain []string) {
			pkg := chain[len(chain)-1]
			if seen[pkg] {
				return
			}
			seen[pkg] = true
			if below(pkg, forbidden...) {
				t.Errorf("%s links what it does not run: %s", program, strings.Join(chain, " → "))
				return
			}
			for _, next := range imports[pkg] {
				follow(append(slices.Clip(chain), next))
			}
		}
		follow([]string{module + program})
	}
}
