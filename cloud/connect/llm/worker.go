package llm

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice"
)

const (
	concurrency  = 4
	stepInterval = time.Second
	retryPause   = 10 * time.Second
)

// Worker publishes the configured uses and answers pending requests.
type Worker struct {
	Config
	Engine *care.Engine
	Store  protocol.Store
	Log    *slog.Logger
}

// Run works until ctx ends. With no use configured it returns once that is on record.
func (w *Worker) Run(ctx context.Context) {
	for ctx.Err() == nil {
		last := w.Store.Last()
		switch err := w.Step(ctx); {
		case err != nil && ctx.Err() == nil:
			w.Log.Warn("language model requests will be tried again", "err", err)
			protocol.Pause(ctx, retryPause)
		case !w.Answers && !w.Suggestions:
			return
		default:
			_ = connect.Await(ctx, w.Store, last, stepInterval, connect.MaxWait) // the loop's condition says when to end
		}
	}
}

// Step records changed settings, or else answers one batch.
func (w *Worker) Step(ctx context.Context) error {
	settings := advice.Settings{Model: w.Model, Answers: w.Answers, Suggestions: w.Suggestions}
	var current bool
	var jobs []advice.Job
	err := connect.View(ctx, w.Store, w.Engine, func(r protocol.Reader) (err error) {
		if current, err = settings.Current(r); err == nil {
			jobs, err = advice.Jobs(r, concurrency)
		}
		return err
	})
	if err != nil {
		return err
	}
	if !current {
		return w.do(ctx, advice.ConfigureAction, settings)
	}
	var work sync.WaitGroup
	errs := make([]error, len(jobs))
	for i, job := range jobs {
		work.Go(func() { errs[i] = w.answer(ctx, job) })
	}
	work.Wait()
	return errors.Join(errs...)
}

// answer does not retry a failed request: the asker already has the article.
func (w *Worker) answer(ctx context.Context, job advice.Job) (err error) {
	result := advice.Completion{Generation: job.ID, Sent: job.Refusal == ""}
	if !result.Sent {
		w.Log.Warn("language model request not sent", "code", string(job.Refusal))
	} else if result.Text, err = w.chat(ctx, job.System, job.User); err != nil {
		w.Log.Warn("language model request failed", "err", err)
	}
	return w.do(ctx, advice.CompleteAction, result)
}

func (w *Worker) do(ctx context.Context, name protocol.ActionName, in any) error {
	raw, err := protocol.Encode(in)
	if err == nil {
		_, err = w.Engine.Do(ctx, care.Request{Actor: care.Machine("llm"), Name: name, Input: raw})
	}
	return err
}
