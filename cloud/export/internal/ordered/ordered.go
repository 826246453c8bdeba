// Package ordered prepares items on every core, and writes the results in the order of the items.
package ordered

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"sync"

	"xiangyi/protocol"
)

// ErrPanic is a worker's panic.
var ErrPanic = errors.New("the program has failed")

// View calls look with a reader of its own. All calls must see the same records.
type View func(look func(protocol.Reader) error) error

// Step writes a result. Steps run on the goroutine that called Run, in the order of their items.
type Step func() error

// Prepare does one item's work, and hands its steps to then.
type Prepare[T any] func(item T, then func(Step)) error

// These bound the memory, whatever one item yields.
const (
	batchItems = 64
	chunkSteps = 512
)

type batch[T any] struct {
	items []T
	steps chan []Step // closed when all items are prepared
}

type pipeline[T any] struct {
	ctx     context.Context
	work    chan *batch[T]
	pending []*batch[T] // oldest first
	next    []T
}

// Run prepares each item that produce adds, and stops at the first error. start makes one worker, on its reader.
func Run[T any](
	ctx context.Context, view View, start func(protocol.Reader) Prepare[T], produce func(add func(T) error) error,
) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	cores := runtime.GOMAXPROCS(0)
	p := &pipeline[T]{ctx: ctx, work: make(chan *batch[T], 2*cores)}
	var workers sync.WaitGroup
	for range cores {
		workers.Go(func() {
			if err := view(func(r protocol.Reader) error { return p.serve(start(r)) }); err != nil {
				fail(err)
			}
		})
	}
	err := produce(p.add)
	if err == nil {
		err = p.dispatch(0)
	}
	if err != nil {
		fail(err)
	}
	close(p.work)
	workers.Wait()
	return context.Cause(ctx) // a view reports damage only at its end
}

func (p *pipeline[T]) add(item T) error {
	if p.next = append(p.next, item); len(p.next) < batchItems {
		return nil
	}
	return p.dispatch(cap(p.work) - 1)
}

// dispatch hands the gathered items to the workers, and then writes until at most keep batches are pending.
func (p *pipeline[T]) dispatch(keep int) error {
	b := &batch[T]{items: p.next, steps: make(chan []Step, 2)}
	p.next, p.pending = nil, append(p.pending, b)
	p.work <- b // it has room for all that are pending
	for len(p.pending) > keep {
		select {
		case <-p.ctx.Done():
			return context.Cause(p.ctx)
		case steps, open := <-p.pending[0].steps:
			if !open {
				p.pending = p.pending[1:]
			}
			if err := p.write(steps); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *pipeline[T]) write(steps []Step) error {
	for _, step := range steps {
		if p.ctx.Err() != nil {
			return context.Cause(p.ctx)
		}
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// serve turns a panic into an error, so that the caller still removes what it has written.
func (p *pipeline[T]) serve(prepare Prepare[T]) (err error) {
	defer func() {
		if fault := recover(); fault != nil {
			err = fmt.Errorf("%w: %v\n%s", ErrPanic, fault, debug.Stack())
		}
	}()
	for b := range p.work {
		if err := p.prepare(b, prepare); err != nil {
			return err
		}
	}
	return nil
}

func (p *pipeline[T]) prepare(b *batch[T], prepare Prepare[T]) error {
	var steps []Step
	send := func() {
		select {
		case b.steps <- steps:
		case <-p.ctx.Done():
		}
		steps = nil
	}
	then := func(step Step) {
		if steps = append(steps, step); len(steps) == chunkSteps {
			send()
		}
	}
	for _, item := range b.items {
		if p.ctx.Err() != nil {
			return context.Cause(p.ctx)
		}
		if err := prepare(item, then); err != nil {
			return err
		}
	}
	send()
	close(b.steps)
	return nil
}
