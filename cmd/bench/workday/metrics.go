package workday

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// Metrics are a node's newest command, its quarantined Changes, and its point reads.
type Metrics struct{ Applied, Quarantined, Reads float64 }

// LeaderMetrics asks /metrics, because /status sums the digests of all residents for up to a second.
func (c *County) LeaderMetrics(ctx context.Context) (m Metrics, _ error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+c.Leader.Door+"/metrics", nil)
	if err != nil {
		return m, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return m, err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return m, fmt.Errorf("read the leader's metrics: %w", err)
	}
	wanted := map[string]*float64{
		"xiangyi_node_applied":           &m.Applied,
		"xiangyi_node_quarantine":        &m.Quarantined,
		"xiangyi_node_point_reads_total": &m.Reads,
	}
	for name, value := range wanted {
		_, rest, _ := strings.Cut(string(text), "\n"+name+" ")
		if _, err := fmt.Sscan(rest, value); err != nil {
			return m, fmt.Errorf("find %s in the leader's metrics (HTTP %d): %w", name, response.StatusCode, err)
		}
	}
	return m, nil
}
