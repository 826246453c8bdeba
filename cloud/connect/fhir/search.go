package fhir

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"path"
	"strconv"
	"strings"

	"xiangyi/cloud/connect/fhir/internal/index"
	"xiangyi/cloud/connect/fhir/resource"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// entry is a rendered version. A nil body is a deletion.
type entry struct {
	resource.Version
	body object
}

func (e *entry) etag() string { return `W/"` + e.VersionID() + `"` }

// find returns up to limit matches and advances q.After. It gives up after maxExamined versions, so a page can be
// short although there are more.
func (s *Server) find(ctx context.Context, c *client, q *query, limit int) (out []entry, more bool, err error) {
	batch := max(limit+1, 64)
	err = s.render(ctx, c, func(r *resource.Renderer) (err error) {
		more = true
		for examined := 0; more && examined < maxExamined; examined += batch {
			var found []resource.Version
			if found, more, err = s.index.Scan(&q.Query, batch); err != nil {
				return err
			}
			for i := range found {
				body, err := r.Render(&found[i])
				if err != nil {
					return fmt.Errorf("render %s: %w", found[i].Path(), err)
				}
				if body == nil && (!q.deletions || found[i].First) || body != nil && !q.matches(body) {
					continue
				}
				if len(out) == limit {
					q.After, more = index.At(&out[limit-1].Version), true
					return nil
				}
				out = append(out, entry{found[i], body})
			}
			if len(found) < batch {
				break // the end, or the index's own limit
			}
		}
		return nil
	})
	return out, more, err
}

// lookup finds a resource's version at a cursor; zero is the current one.
func (s *Server) lookup(ctx context.Context, id string, at protocol.Cursor, types ...string) (*resource.Version, error) {
	head, err := s.head(ctx)
	if err != nil {
		return nil, err
	}
	q := index.Query{Types: types, IDs: parseIDs([]string{id}, ""), AsOf: head.Cursor, Reverse: true}
	if at != 0 {
		q.AsOf = min(at, q.AsOf)
	}
	found, _, err := s.index.Scan(&q, 1)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 || at != 0 && found[0].Cursor != at {
		return nil, errNotFound
	}
	return &found[0], nil
}

// instance looks up the resource that a request names.
func (s *Server) instance(r *request, at protocol.Cursor) (v *resource.Version, err error) {
	err = s.confirmAbsence(r, func() (err error) {
		v, err = s.lookup(r.Context(), r.PathValue("id"), at, r.typ.Name)
		return err
	})
	return v, err
}

func (s *Server) read(r *request) error {
	if err := cmp.Or(r.client.need(r.typ.Name, "r"), r.only()); err != nil {
		return err
	}
	at, _ := strconv.ParseUint(r.PathValue("version"), 10, 64)
	if at == 0 && r.PathValue("version") != "" {
		return errNotFound
	}
	v, err := s.instance(r, protocol.Cursor(at))
	if err != nil {
		return err
	}
	e := entry{Version: *v}
	err = s.render(r.Context(), r.client, func(renderer *resource.Renderer) (err error) {
		e.body, err = renderer.Render(v)
		return err
	})
	if err != nil {
		return err
	}
	if earlier := at != 0 && v.Superseded != 0; earlier && e.body != nil && !resource.HasHistory(r.typ.Name) {
		return fail(http.StatusNotFound, "not-supported", "earlier versions of %s are not kept", r.typ.Name)
	}
	if _, err := s.audit(r.Context(), r.client, "read "+r.typ.Name, "", tallyOf([]entry{e})); err != nil {
		return err
	}
	if e.body == nil {
		return fail(http.StatusGone, "deleted", "this resource is not available")
	}
	r.w.Header().Set("ETag", e.etag())
	r.w.Header().Set("Last-Modified", e.Updated.UTC().Format(http.TimeFormat))
	return r.reply(http.StatusOK, e.body)
}

func (s *Server) search(r *request) error {
	if err := r.client.need(r.typ.Name, "s"); err != nil {
		return err
	}
	if err := r.addForm(); err != nil {
		return err
	}
	r.dropIgnored(searchParameters(r.typ))
	params := maps.Clone(r.params)
	for _, name := range resultParameters {
		if delete(params, name); len(r.params[name]) > 1 {
			return invalid("%s is given twice", name)
		}
	}
	q, err := s.criteria(r.client, r.typ, params)
	if err != nil {
		return err
	}
	var order string
	if order, q.Reverse = strings.CutPrefix(r.params.Get("_sort"), "-"); r.params.Has("_sort") && order != "_lastUpdated" {
		return invalid("_sort: want _lastUpdated or -_lastUpdated")
	}
	// An encounter has one patient, whose index is far shorter than the type's.
	if id := params.Get("encounter"); id != "" && !strings.Contains(id, ",") && q.Patients == nil {
		q.Patients = []resource.ID{}
		if v, err := s.lookup(r.Context(), path.Base(id), 0, "Encounter"); err == nil {
			q.Patients = append(q.Patients, s.ids.Patient(v.Subject))
		} else if err != errNotFound {
			return err
		}
	}
	return s.page(r, q, "searchset", "search "+r.typ.Name)
}

// history serves the history of the system, a type or an instance.
func (s *Server) history(r *request) (err error) {
	if err := r.only("_since", "_count", "_cursor"); err != nil {
		return err
	}
	q := &query{Query: index.Query{Types: r.client.types("s"), History: true, Reverse: true}, deletions: true}
	what, permission, id := "history", "s", r.PathValue("id")
	if id != "" {
		permission, q.IDs = "r", parseIDs([]string{id}, "")
	}
	if r.typ != nil {
		what, q.Types, err = "history "+r.typ.Name, []string{r.typ.Name}, r.client.need(r.typ.Name, permission)
	} else if q.Types == nil {
		err = forbidden("the token has no search scope")
	}
	if err == nil && id != "" {
		_, err = s.instance(r, 0)
	}
	if err == nil && r.params.Has("_since") {
		q.From, _, err = parseDate("_since", r.params.Get("_since"))
	}
	if err != nil {
		return err
	}
	return s.page(r, q, "history", what)
}

// bookmark is the content of _cursor. All pages of a result see the ledger as the first did.
type bookmark struct {
	Head  index.Head
	After string
}

func (s *Server) page(r *request, q *query, bundleType, what string) error {
	count := defaultCount
	if r.params.Has("_count") {
		var err error
		if count, err = strconv.Atoi(r.params.Get("_count")); err != nil || count < 0 {
			return invalid("_count: want 0 to %d", maxCount)
		}
	}
	head, err := s.head(r.Context())
	if err != nil {
		return err
	}
	mark, continued := bookmark{Head: head}, r.params.Has("_cursor")
	if continued && !s.unseal("cursor", r.params.Get("_cursor"), &mark) {
		return invalid("_cursor: follow the next link unchanged")
	}
	if err := s.checkBookmark(r.Context(), mark.Head.Cursor); err != nil {
		return err
	}
	if mark.Head.Cursor > head.Cursor {
		return errBehind
	}
	q.AsOf = mark.Head.Cursor
	q.After, _ = index.ParsePosition(mark.After) // zero on the first page
	if count == 0 {
		return s.total(r, q, bundleType, what)
	}
	found, more, err := s.find(r.Context(), r.client, q, min(count, maxCount))
	if err == nil {
		_, err = s.audit(r.Context(), r.client, what, "", tallyOf(found))
	}
	if err != nil {
		return err
	}
	links := list{s.link(r, "self")}
	if more {
		next, err := s.seal("cursor", bookmark{mark.Head, q.After.String()})
		if err != nil {
			return err
		}
		r.params.Set("_cursor", next)
		links = append(links, s.link(r, "next"))
	}
	entries := make(list, len(found))
	for i := range found {
		entries[i] = s.bundleEntry(&found[i], q.History)
	}
	return r.reply(http.StatusOK, object{
		"resourceType", "Bundle",
		"meta", object{"lastUpdated", mark.Head.Time.In(care.Zone).Format(resource.CommitTime)},
		"type", bundleType,
		"total", resource.When(!more && !continued, len(found)),
		"link", links,
		"entry", entries,
	})
}

// total answers _count=0. It counts one page's candidates, and gives no total beyond them.
func (s *Server) total(r *request, q *query, bundleType, what string) error {
	found, more, err := s.find(r.Context(), r.client, q, maxExamined)
	if err == nil {
		_, err = s.audit(r.Context(), r.client, what, "", tallyOf(found))
	}
	if err != nil {
		return err
	}
	return r.reply(http.StatusOK, object{
		"resourceType", "Bundle", "type", bundleType, "total", resource.When(!more, len(found)), "link", list{s.link(r, "self")},
	})
}

var errBehind = fail(http.StatusServiceUnavailable, "transient", "this node is behind the one that answered before")

func (s *Server) link(r *request, relation string) object {
	address := s.config.Address + strings.TrimSuffix(r.URL.EscapedPath(), "/_search") + "?" + r.params.Encode()
	return object{"relation", relation, "url", strings.TrimSuffix(address, "?")}
}

func (s *Server) bundleEntry(e *entry, history bool) object {
	out := object{"fullUrl", s.base + "/" + e.Path(), "resource", e.body}
	if !history {
		return append(out, "search", object{"mode", "match"})
	}
	method, status := http.MethodPut, "200"
	if e.body == nil {
		method, status = http.MethodDelete, "204"
	} else if e.First {
		status = "201"
	}
	return append(out,
		"request", object{"method", method, "url", e.Path()},
		"response", object{"status", status, "etag", e.etag(), "lastModified", e.Updated.In(care.Zone).Format(resource.CommitTime)})
}
