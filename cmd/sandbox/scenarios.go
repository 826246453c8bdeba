package main

import (
	"context"
	"flag"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/episode"
	"xiangyi/cmd/sandbox/joins"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/story"
)

// scenario is a scripted run in a new county. Its flag selects it, and the sandbox ends with it.
type scenario struct {
	flag, usage string
	play        func(context.Context, *county.County, scripted.Report) error
}

// joinsFlag names the scenario that configures and starts the county itself.
const joinsFlag = "joins"

var scenarios = []scenario{
	{"story", "play the story and end", story.Play},
	{"episode", "play an episode of online care and end", episode.Play},
	{"tour", "complete every function on every channel and end", episode.Tour},
	{"day", "play a village doctor's day of 40 visits, check its books, and end", episode.Day},
	{joinsFlag, "make each external system fail in turn, check what is delivered, and end", joins.Play},
}

// scenarioFlags declares a flag for each scenario. After parsing, chosen lists those that were set.
func scenarioFlags(f *flag.FlagSet) (chosen func() []scenario) {
	set := make([]bool, len(scenarios))
	for i, s := range scenarios {
		f.BoolVar(&set[i], s.flag, false, s.usage)
	}
	return func() (out []scenario) {
		for i, s := range scenarios {
			if set[i] {
				out = append(out, s)
			}
		}
		return out
	}
}
