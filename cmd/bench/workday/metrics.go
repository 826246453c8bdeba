package workday

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// leaderGauges reads the leader's newest command and the number of quarantined Changes. It asks /metrics, because /status
// sums the digests of all residents for up to a second.
func (c *County) leaderGauges(ctx context.Context) (applied, quarantined float64, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+c.Leader.Door+"/metrics", nil)
	if err != nil {
		return 0, 0, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, 0, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, 0, fmt.Errorf("read the leader's metrics: %w", err)
	}
	for name, value := range map[string]*float64{"xiangyi_node_applied": &applied, "xiangyi_node_quarantine": &quarantined} {
		_, rest, _ := strings.Cut(string(text), "\n"+name+" ")
		if _, err := fmt.Sscan(rest, value); err != nil {
			return 0, 0, fmt.Errorf("find %s in the leader's metrics (HTTP %d): %w", name, response.StatusCode, err)
		}
	}
	return applied, quarantined, nil
}
