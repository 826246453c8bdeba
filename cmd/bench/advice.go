package main

import (
	"fmt"
	"runtime"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// adviceSearch times anonymous questions through a station's engine and store, from the emergency check to the page's
// content. It then publishes nine copies of every starter article and times them again.
func adviceSearch(r *run) error {
	db, engine, err := clinicOf(r, "advice")
	if err != nil {
		return err
	}
	defer db.Close()
	order := protocol.Order{Actor: care.Machine("bench"), Action: "catalogue.online", Lane: protocol.Administrative}
	if _, err := db.Do(r.ctx, order, func(tx protocol.Tx) error {
		return care.Put(tx, care.ItemKind, care.ItemRef(advice.Item).ID, &care.Item{State: care.ItemOnline})
	}); err != nil {
		return err
	}
	before := liveHeapMB()
	if err := r.timeQuestions(engine, "", before); err != nil {
		return err
	}
	do := func(who care.ID, name protocol.ActionName, in any) error {
		return act(r.ctx, engine, care.Actor{ID: who, Role: care.CountyDoctor, Method: care.ByPassword, Assurance: 2}, name, in)
	}
	for n := range 9 {
		for _, a := range knowledge.Starters() {
			a.ID = fmt.Sprint(a.ID, "-", n)
			if err := do("author", "advice.save", advice.Save{Article: a, Review: true}); err != nil {
				return err
			}
			if err := do("reviewer", "advice.review", advice.Step{ID: a.ID, Serial: 1, Approve: true}); err != nil {
				return err
			}
		}
	}
	return r.timeQuestions(engine, "_10x", before)
}

func (r *run) timeQuestions(engine *care.Engine, suffix string, heapBefore float64) error {
	var times []time.Duration
	for _, form := range []string{"%s", "请问%s，平时要注意什么", "我今年七十岁，有高血压，这几天不太舒服，想问一下%s，要不要去医院"} {
		for _, a := range knowledge.Starters() {
			in, err := protocol.Encode(advice.Search{Q: fmt.Sprintf(form, a.Title)})
			if err != nil {
				return err
			}
			began := time.Now()
			q := care.Request{Actor: care.Actor{Role: care.Visitor}, Name: "advice.search", Input: in}
			if _, err := engine.Show(r.ctx, q); err != nil {
				return err
			}
			times = append(times, time.Since(began))
		}
	}
	emit := func(metric, unit string, v float64) {
		r.emit(Figure{Bench: "advice.search", Metric: metric + suffix, Value: v, Unit: unit})
	}
	emit("first_ms", "ms", percentile(times[:1], 0.5)) // builds the index
	emit("p50_ms", "ms", percentile(times, 0.5))
	emit("p95_ms", "ms", percentile(times, 0.95))
	emit("heap_mb", "MB", liveHeapMB()-heapBefore)
	runtime.KeepAlive(engine)
	return nil
}
