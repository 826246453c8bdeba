package fhir

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"strconv"

	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/recording"
)

var errLink = fail(http.StatusGone, "expired", "this link is used, expired or withdrawn; read the resource again")

// media redeems a one-time link. A link is not spent while its bytes have yet to reach this node.
func (s *Server) media(r *request) error {
	ctx, link := r.Context(), r.PathValue("link")
	id, err := s.redeem(r, "link", link, errLink)
	if err != nil {
		return err
	}
	v, err := s.lookup(ctx, id, 0, "Media", "Communication")
	if err != nil {
		return err
	}
	var content *resource.Content
	var streams []consult.CallStream
	err = s.render(ctx, r.client, func(renderer *resource.Renderer) (err error) {
		if content, err = renderer.Content(v); err == nil && content != nil && content.Call != "" {
			streams, err = consult.CallStreams(renderer.Reader, content.Call)
		}
		return err
	})
	if err != nil || content == nil {
		return cmp.Or(err, errLink)
	}
	file, complete, err := s.openMedia(content, streams)
	if err != nil {
		return err
	}
	used, err := s.audit(ctx, r.client, "download "+v.Type(), s.onceKey("link", link), tally{v.Subject: 1})
	if err != nil || used {
		return cmp.Or(err, errLink)
	}
	if content.Call != "" {
		notice := consult.Explained{Case: content.Case, Text: r.client.Title + "：" + r.client.Why}
		if _, err := s.do(ctx, r.client.actor(), consult.DiscloseRecording, "", notice); err != nil {
			return err
		}
	}
	r.w.Header().Set("Content-Type", cmp.Or(content.Blob.Type, "video/webm"))
	r.w.Header().Set("Content-Disposition", "attachment")
	r.w.Header().Set("X-Recording-Complete", strconv.FormatBool(complete))
	if _, err := io.Copy(r, file); err != nil {
		s.config.Log.Warn("FHIR media download aborted", "client", r.client.Name, "err", err)
		panic(http.ErrAbortHandler)
	}
	return nil
}

func (s *Server) openMedia(c *resource.Content, streams []consult.CallStream) (file io.Reader, complete bool, err error) {
	if c.Call == "" {
		_, data, err := s.config.Blobs.Read(c.Blob.Ref)
		return bytes.NewReader(data), true, err
	}
	for _, stream := range streams {
		if stream.Number == c.Stream {
			file, err = recording.File(s.config.Blobs, stream.Segments)
			return file, stream.Complete, err
		}
	}
	return nil, false, errLink
}
