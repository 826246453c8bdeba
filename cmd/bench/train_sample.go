package main

import (
	"context"
	"errors"
	"os"
	"slices"
	"time"

	sandbox "xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/sample"
	"xiangyi/protocol"
)

// sampleFrames adds what the corpus lacks to a dictionary's training data: notes, prescriptions, follow-up visits,
// orders, payments and consultations, from the sandbox's sample year.
func sampleFrames(ctx context.Context) (frames [][]protocol.Change, err error) {
	dir, err := os.MkdirTemp("", "xiangyi-train")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	c, err := sandbox.Open(sandbox.Options{Dir: dir})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	lanes, err := sample.Journals(ctx, c, time.Now())
	for _, lane := range lanes {
		for _, n := range []int{2, 8, 64} {
			frames = slices.AppendSeq(frames, slices.Chunk(lane, n))
		}
	}
	return frames, err
}
