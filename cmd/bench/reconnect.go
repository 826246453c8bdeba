package main

import (
	"context"
	"time"

	"xiangyi/cmd/internal/testcluster"
)

// cellReconnect takes the whole county away from its stations and measures, from
// the moment that it is there again, until each has a receipt for what it did
// meanwhile: one frame of 8 Changes.
func cellReconnect(r *run, program string) error {
	stations := sized(r, 50, 500, 3000)
	g, all, stop, err := r.connectedCell(program, stations)
	if err != nil {
		return err
	}
	defer stop()
	ctx, cancel := context.WithTimeout(r.ctx, 10*time.Minute)
	defer cancel()
	frames := make([]testcluster.Packed, len(all)) // before the county goes: the longer it is away, the more slowly stations look for it
	for i, s := range all {
		if frames[i], err = s.Pack(8); err != nil {
			return err
		}
	}
	for _, n := range g.Nodes {
		n.Kill()
	}
	for _, n := range g.Nodes {
		if err := n.Start(); err != nil {
			return err
		}
	}
	took, err := atOnce(len(all), func(i int) error { return all[i].Send(ctx, &frames[i]) })
	if err != nil {
		return err
	}
	r.emit(Figure{Bench: "cell.reconnect", Metric: "seconds", Value: took.Seconds(), Unit: "s"})
	r.emit(Figure{Bench: "cell.reconnect", Metric: "stations", Value: float64(stations), Unit: ""})
	return nil
}
