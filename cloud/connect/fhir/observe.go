package fhir

import (
	"context"
	"strings"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/traffic"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

// maxCounted bounds the work of counting a failing subscription's backlog.
const maxCounted = 100

func queueID(subscription care.ID) care.ID { return "fhir." + subscription }

func queueOf(sub *subscribers.Subscription) delivery.Queue {
	return delivery.Queue{ID: queueID(sub.ID), System: subscribers.ClientPartner(sub.Client)}
}

// reportBacklog shows a subscription in the integration console. If its backlog cannot be read, problem says why.
func (s *Server) reportBacklog(ctx context.Context, sub *subscribers.Subscription, head index.Head, problem error) {
	queue := queueOf(sub)
	if problem != nil {
		if c, q, err := s.undelivered(ctx, sub, head); err == nil {
			found, more, _ := s.find(ctx, c, q, maxCounted)
			queue.Waiting, queue.More = len(found), more
		}
	}
	traffic.Report(ctx, queue, problem)
}

func (s *Server) sendLogged(ctx context.Context, sub *subscribers.Subscription, e *entry) error {
	ctx, end := traffic.Begin(ctx, traffic.Entry{
		Message: delivery.Message{System: queueOf(sub).System, Type: e.Type(), ControlID: eventID(e)},
		Key:     string(sub.ID) + eventID(e),
	})
	err := s.send(ctx, sub, e)
	end("", err)
	return err
}

// logRequest shows that a client reads. The audit trail has each request.
func logRequest(ctx context.Context, c *client, what string) {
	if strings.HasPrefix(what, "subscription ") {
		return // sendLogged has it
	}
	traffic.Note(ctx, traffic.Entry{Message: delivery.Message{
		System: subscribers.ClientPartner(c.Name), Direction: delivery.Inbound, Type: what, Outcome: delivery.Succeeded,
	}})
}
