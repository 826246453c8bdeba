package ipp

import (
	"context"

	"github.com/OpenPrinting/goipp"

	"xiangyi/devices/printer"
)

// Cancel asks the printer to drop a job (RFC 8011, 4.3.3). Only JobStatus says whether it did: the job may finish first.
// A printer reuses numbers after a restart, so check the job's name beforehand.
func (c *Client) Cancel(ctx context.Context, id printer.JobID) error {
	m := c.request(goipp.OpCancelJob)
	m.Operation.Add(goipp.MakeAttr("job-id", goipp.TagInteger, goipp.Integer(id)))
	_, err := c.do(ctx, m, nil)
	return err
}
