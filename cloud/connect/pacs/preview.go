package pacs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/picture"
)

const (
	maxSide       = 1024 // pixels asked for
	maxImageBytes = 512 << 10
)

// previews gives JPEGs of the patient's study, and how many images it has.
func (c *Client) previews(ctx context.Context, s diagnosticreport.Study, p *patient) (images [][]byte, total int, err error) {
	studies, err := c.find(ctx, s, p)
	if err != nil {
		return nil, 0, err
	}
	var all []instance
	for _, study := range studies {
		listed, n, err := c.instances(ctx, study)
		if err != nil {
			return nil, 0, err
		}
		all, total = append(all, listed...), total+n
	}
	if total == 0 {
		return nil, 0, stateError(report.ImagesAbsent)
	}
	for _, i := range choose(all, report.MaxImages) {
		image, err := c.render(ctx, i)
		if err != nil {
			return nil, 0, err
		}
		if image != nil {
			images = append(images, image)
		}
	}
	if len(images) == 0 {
		return nil, 0, stateError(report.ImagesUnreadable)
	}
	return images, total, nil
}

// choose shares n places among the series, and spaces each series' share evenly.
func choose(all []instance, n int) (out []instance) {
	slices.SortFunc(all, func(a, b instance) int {
		return cmp.Or(a.seriesNumber-b.seriesNumber, cmp.Compare(a.series, b.series), a.number-b.number, cmp.Compare(a.uid, b.uid))
	})
	var series [][]instance
	for i := range all {
		if i == 0 || all[i].series != all[i-1].series {
			series = append(series, nil)
		}
		series[len(series)-1] = append(series[len(series)-1], all[i])
	}
	shares := make([]int, len(series))
	for i, left := 0, min(n, len(all)); left > 0; i = (i + 1) % len(series) {
		if shares[i] < len(series[i]) {
			shares[i]++
			left--
		}
	}
	for i, s := range series {
		for k := range shares[i] {
			out = append(out, s[(2*k+1)*len(s)/(2*shares[i])])
		}
	}
	return out
}

// unrenderable are the statuses with which a working PACS declines one instance.
var unrenderable = []statusError{400, 404, 406, 410, 413, 415, 500, 501}

// retryPauses tell a passing 500 from that of an instance which the PACS can never render.
var retryPauses = []time.Duration{200 * time.Millisecond, 2 * time.Second}

// render gives nil for an instance that cannot be shown. Encoding it again drops whatever is not pixels.
func (c *Client) render(ctx context.Context, i instance) ([]byte, error) {
	path, query := i.series+"/instances/"+i.uid, url.Values{}
	if i.frames > 1 {
		path += fmt.Sprintf("/frames/%d", (i.frames+1)/2)
	}
	if side := max(i.width, i.height); side <= 0 || side > maxSide { // a viewport would enlarge smaller ones
		query.Set("viewport", fmt.Sprintf("%d,%d", maxSide, maxSide))
	}
	raw, err := c.get(ctx, path+"/rendered", query, picture.MediaType)
	for _, pause := range retryPauses {
		if status, _ := errors.AsType[statusError](err); status != 500 {
			break
		}
		if err := protocol.Pause(ctx, pause); err != nil {
			return nil, err
		}
		raw, err = c.get(ctx, path+"/rendered", query, picture.MediaType)
	}
	if status, _ := errors.AsType[statusError](err); slices.Contains(unrenderable, status) || errors.Is(err, errTooLarge) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	if image, err := picture.Normal(raw); err == nil && len(image) <= maxImageBytes {
		return image, nil
	}
	return nil, nil
}
