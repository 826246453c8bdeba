package main

import "testing"

func TestPullReadsDoNotGrowWithTheVillage(t *testing.T) {
	small, err := countPulls(t.Context(), 30)
	if err != nil {
		t.Fatal(err)
	}
	large, err := countPulls(t.Context(), 1500)
	if err != nil {
		t.Fatal(err)
	}
	few, many := small["return_4"], small["return_40"]
	t.Logf("a returning station: %.0f reads beside 4 others, %.0f beside 40", few, many)
	if few < 100 || many > 1.5*few {
		t.Error("a returning station's cost grows with the county, or it was served from the cache")
	}
	for _, metric := range []string{"node_idle", "station_idle", "node_news", "station_news"} {
		t.Logf("%s: %.1f reads with 30 residents, %.1f with 1,500", metric, small[metric], large[metric])
		if small[metric] == 0 || large[metric] > 1.5*small[metric] {
			t.Errorf("%s grows with the village", metric)
		}
	}
}
