package main

import (
	"cmp"
	"fmt"
	"slices"
	"sync"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/care/service/operations/stations"
)

// ofDoors is who was turned away at the nodes' doors of late: once each, whichever nodes
// it tried.
func ofDoors(all []answer) (out []finding) {
	var refused []nodeapi.Refusal
	for i := range all {
		if all[i].node == nil {
			continue
		}
		for _, r := range all[i].node.Refused {
			same := func(o nodeapi.Refusal) bool { return o.Site == r.Site && o.Code == r.Code }
			if j := slices.IndexFunc(refused, same); j >= 0 {
				refused[j].Count += r.Count
				continue
			}
			refused = append(refused, r)
		}
	}
	for _, r := range refused {
		who := cmp.Or(string(r.Site), r.From)
		out = append(out, finding{who, "turned-away", false,
			fmt.Sprintf("the county refused it %d times of late (%s), last from %s", r.Count, r.Code, r.From), inEnglish(r.Words),
			fmt.Sprintf("最近被县中心拒绝 %d 次（%s），来自 %s", r.Count, r.Code, r.From), r.Words})
	}
	return out
}

var doorWords = sync.OnceValues(func() (*screen.Words, error) {
	return screen.LoadWords(stations.Service().Screens, fleet.Service().Screens, equipment.Service().Screens)
})

// inEnglish translates what the county's doors, its fleet survey and the equipment page say.
func inEnglish(text string) string {
	words, err := doorWords()
	if err != nil {
		return text
	}
	return words.Text(screen.English, text)
}
