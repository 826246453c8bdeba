package fhir

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

const (
	ndjson      = "application/fhir+ndjson"
	deletedFile = "deleted"
	chunkSize   = 1024 // resources that a download renders, audits and sends at a time
	countChunks = 200  // that a manifest renders for its counts, so that it answers in seconds
)

// export starts a Bulk Data job. The job only fixes a range of the ledger, so it is complete at once, puts no personal
// data on disk, and honours a lock or withdrawal that comes before the download.
func (s *Server) export(r *request) error {
	job, err := parseExport(r)
	if err != nil {
		return err
	}
	if job.Unsynced, err = s.config.Unsynced.List(r.Context(), subscribers.Wanted{}); err != nil {
		return err
	}
	if err := s.barrier(r); err != nil {
		return err
	}
	head, err := s.head(r.Context())
	if err != nil {
		return err
	}
	job.Client, job.At, job.Request = r.client.Name, head.Time, s.config.Address+r.URL.RequestURI()
	answer, err := s.do(r.Context(), r.client.actor(), subscribers.SaveExport, "", job)
	if err != nil {
		return err
	}
	r.w.Header().Set("Content-Location", s.base+"/_jobs/"+string(answer.About.ID))
	return r.reply(http.StatusAccepted, outcome("information", "informational", "export accepted"))
}

func parseExport(r *request) (job subscribers.Export, err error) {
	if err := r.addParameters(); err != nil {
		return job, err
	}
	types := r.params["_type"]
	delete(r.params, "_type")
	if err := r.only("_since", "_outputFormat"); err != nil {
		return job, err
	}
	format := strings.ReplaceAll(r.params.Get("_outputFormat"), " ", "+")
	if !slices.Contains([]string{"", ndjson, "application/ndjson", "ndjson"}, format) {
		return job, invalid("_outputFormat: want %s", ndjson)
	}
	if r.params.Has("_since") {
		if job.Since, _, err = parseDate("_since", r.params.Get("_since")); err != nil {
			return job, err
		}
	}
	outside := func(name string) bool {
		t := resource.TypeOf(name)
		return t == nil || !t.Patient && strings.Contains(r.Pattern, "/Patient/")
	}
	if types == nil {
		if job.Types = slices.DeleteFunc(r.client.types("r"), outside); len(job.Types) == 0 {
			err = forbidden("the token can read nothing that this export covers")
		}
		return job, err
	}
	for name := range strings.SplitSeq(strings.Join(types, ","), ",") {
		if name = strings.TrimSpace(name); outside(name) {
			return job, invalid("_type: %.40q is not exported here", name)
		}
		if err = cmp.Or(err, r.client.need(name, "r")); !slices.Contains(job.Types, name) {
			job.Types = append(job.Types, name)
		}
	}
	return job, err
}

// addParameters adds those of a Parameters resource in the body.
func (r *request) addParameters() error {
	body, err := r.body()
	if err != nil || len(body) == 0 {
		return err
	}
	var in struct {
		ResourceType string
		Parameter    []struct{ Name, ValueString, ValueInstant, ValueDateTime string }
	}
	if json.Unmarshal(body, &in) != nil || in.ResourceType != "Parameters" {
		return invalid("want a Parameters resource in JSON")
	}
	for _, p := range in.Parameter {
		r.params.Add(p.Name, cmp.Or(p.ValueString, p.ValueInstant, p.ValueDateTime))
	}
	return nil
}

// job reads the client's job and the range that it covers.
func (s *Server) job(r *request) (job subscribers.Export, q index.Query, err error) {
	if job, err = stored(s, r, subscribers.ExportKind); err != nil {
		return job, q, err
	}
	if job.Client != r.client.Name || job.Cancelled || s.config.Now().After(job.At.Add(exportLifetime)) {
		return job, q, errNotFound
	}
	head, err := s.head(r.Context())
	if err != nil {
		return job, q, err
	}
	if q.Types = job.Types; !job.Since.IsZero() {
		q.From = job.Since.Add(time.Nanosecond)
	}
	q.AsOf, err = s.index.CursorAt(job.At, head)
	return job, q, cmp.Or(err, r.only())
}

// manifest lists a job's files. With counts=false it renders one resource of each, and not all.
func (s *Server) manifest(r *request) error {
	budget, size := countChunks, chunkSize
	switch r.params.Get("counts") {
	case "false":
		budget, size = 0, 1
	case "true", "":
	default:
		return invalid("counts is true or false")
	}
	delete(r.params, "counts")
	job, all, err := s.job(r)
	if err != nil {
		return err
	}
	folder := s.base + "/_jobs/" + string(job.ID) + "/"
	output, deleted, warnings := []any{}, []any{}, []any{}
	if lines, err := s.restoreWarnings(r.Context(), job.Since); err != nil {
		return err
	} else if lines != nil {
		warnings = append(warnings, map[string]string{"type": "OperationOutcome", "url": folder + warningsFile + ".ndjson"})
	}
	files := job.Types
	if !job.Since.IsZero() {
		files = append(slices.Clone(files), deletedFile)
	}
	for _, file := range files {
		entry, q, into := map[string]any{"type": "Bundle", "url": folder + file + ".ndjson"}, all, &deleted
		if file != deletedFile {
			entry["type"], q.Types, into = file, []string{file}, &output
		}
		count, more, err := s.count(r, q, file, size, &budget)
		if err != nil {
			return err
		}
		if !more {
			entry["count"] = count
		}
		if count > 0 || more {
			*into = append(*into, entry)
		}
	}
	r.w.Header().Set("Expires", job.At.Add(exportLifetime).UTC().Format(http.TimeFormat))
	return r.replyJSON(http.StatusOK, map[string]any{
		"transactionTime": job.At.UTC().Format(resource.CommitTime), "request": job.Request, "requiresAccessToken": true,
		"output": output, "deleted": deleted, "error": warnings,
		"extension": map[string]any{"unsynced": append([]protocol.Site{}, job.Unsynced...)},
	})
}

// count renders a file, since only that tells what is withheld. more reports that the budget of chunks ended first.
func (s *Server) count(r *request, q index.Query, file string, size int, budget *int) (count int, more bool, err error) {
	for lines := []byte(nil); ; *budget-- {
		lines, more, err = s.chunk(r, &q, file, size, lines[:0], tally{})
		if count += bytes.Count(lines, []byte{'\n'}); !more || *budget == 0 {
			return count, more, err
		}
	}
}

func (s *Server) cancelExport(r *request) error {
	job, _, err := s.job(r)
	if err != nil {
		return err
	}
	job.Cancelled = true
	if _, err := s.do(r.Context(), r.client.actor(), subscribers.SaveExport, "", job); err != nil {
		return err
	}
	return r.reply(http.StatusAccepted, outcome("information", "informational", "export deleted"))
}

func (s *Server) download(r *request) error {
	job, q, err := s.job(r)
	if err != nil {
		return err
	}
	file := strings.TrimSuffix(r.PathValue("file"), ".ndjson")
	if file == warningsFile {
		lines, err := s.restoreWarnings(r.Context(), job.Since)
		if err == nil {
			r.w.Header().Set("Content-Type", ndjson)
			_, _ = r.Write(lines) // as in reply
		}
		return err
	}
	if slices.Contains(job.Types, file) {
		q.Types = []string{file}
	} else if file != deletedFile {
		return errNotFound
	}
	for _, typ := range q.Types {
		if err := r.client.need(typ, "r"); err != nil {
			return err
		}
	}
	select {
	case s.downloads <- struct{}{}:
		defer func() { <-s.downloads }()
	default:
		return errThrottled
	}
	r.w.Header().Set("Content-Type", ndjson)
	var lines []byte
	for n, more := 0, true; more; n++ {
		sent := tally{}
		if lines, more, err = s.chunk(r, &q, file, chunkSize, lines[:0], sent); err == nil {
			_, err = s.audit(r.Context(), r.client, "export "+file, "", sent)
		}
		if err != nil && n == 0 {
			return err
		}
		if err == nil {
			_, err = r.Write(lines)
		}
		if err != nil {
			s.config.Log.Warn("FHIR download aborted", "client", r.client.Name, "err", err)
			panic(http.ErrAbortHandler) // a clean end would pass for a complete file
		}
	}
	return nil
}

// chunk appends the next lines of a file, and counts them in sent.
func (s *Server) chunk(r *request, q *index.Query, file string, size int, lines []byte, sent tally) ([]byte, bool, error) {
	ctx := r.Context()
	if c, err := s.loadClient(ctx, r.client.Name); err != nil || c.Serial != r.client.Serial {
		return nil, false, cmp.Or(err, errLogin)
	}
	if _, _, err := s.index.CatchUp(ctx); err != nil { // for withdrawals during a long download
		return nil, false, err
	}
	found, more, err := s.index.Scan(q, size)
	if err != nil {
		return nil, false, err
	}
	err = s.render(ctx, r.client, func(renderer *resource.Renderer) error {
		for i := range found {
			body, err := renderer.Render(&found[i])
			switch {
			case err != nil:
				return err
			case file != deletedFile && body != nil:
				sent[found[i].Subject]++
			case file == deletedFile && body == nil && !found[i].First:
				deletion := object{"request", object{"method", http.MethodDelete, "url", found[i].Path()}}
				body = object{"resourceType", "Bundle", "type", "transaction", "entry", list{deletion}}
			default:
				continue
			}
			lines = append(resource.Append(lines, body), '\n')
		}
		return nil
	})
	return lines, more && err == nil, err
}
