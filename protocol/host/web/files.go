package web

import (
	"bytes"
	"context"
	"errors"
	"html"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/picture"
)

// Blobs keeps the large bytes of a site by their refs.
type Blobs interface {
	// Put keeps bytes, durable when it returns. Error: protocol.ErrSpace.
	Put(mediaType string, data []byte) (ref string, err error)
	// Read gives them back. Error: protocol.ErrNotFound when they are not here,
	// or not yet.
	Read(ref string) (mediaType string, data []byte, err error)
}

// Files keeps the files of one action's form.
type Files struct {
	Most int64             // bytes
	Long *protocol.Refusal // of a file that has more
	// Keep gives the form's values that say what was kept.
	Keep func(ctx context.Context, field string, raw []byte) (map[string]string, error)
	// Store, if set, stores the file that Keep has only checked and named. It does not run for a refused form.
	Store func(ctx context.Context, field string, raw []byte) error
	// Timeout replaces the usual five minutes for receiving the form. Such uploads run one at a time.
	Timeout time.Duration
}

const (
	maxFile   = 12 << 20
	refSuffix = ".ref"
)

func tooBig() *protocol.Refusal {
	return protocol.Refuse("file-too-large", "照片太大，请选 12 MB 以内的")
}

// readForm parses a post, and stages its files. A field of files is a Blob of the action's input; what the browser
// itself says to that is taken out.
func (h *Host) readForm(w http.ResponseWriter, r *http.Request, who Session, action *care.Action, budget *reservation) ([]stagedFile, error) {
	if !isMultipart(r) {
		err := h.readText(w, r)
		h.dropRefs(r)
		return nil, err
	}
	// Bytes are taken only from somebody who may do something with them.
	if h.Blobs == nil || !slices.Contains(action.Roles, h.Actor(who).Role) {
		_ = h.readText(w, r) // only to screen it
		return nil, protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	files := h.filesOf(action.Name)
	received, err := files.receive(w, r, h.formLimit(), budget)
	if err != nil {
		return nil, err
	}
	h.dropRefs(r)
	var staged []stagedFile
	for field, chunks := range received {
		if !action.Takes(field) {
			continue
		}
		raw := slices.Concat(chunks...)
		clear(chunks) // they must not stay in memory while a picture is decoded
		values, file, err := h.stage(r.Context(), files, field, raw)
		if err != nil {
			return nil, err
		}
		for name, value := range values {
			r.PostForm.Set(name, value)
		}
		staged = append(staged, file)
	}
	return staged, nil
}

// dropRefs takes out what names a blob: only the host may say which file a form
// brought.
func (h *Host) dropRefs(r *http.Request) {
	for name := range r.PostForm {
		if strings.HasSuffix(name, refSuffix) {
			r.PostForm.Del(name)
		}
	}
}

// filesOf says who keeps an action's files: pictures, when nothing else is known.
func (h *Host) filesOf(name protocol.ActionName) Files {
	if files, ok := h.Files[name]; ok {
		return files
	}
	return Files{Most: maxFile, Long: tooBig()}
}

// stage checks and converts a form's file, and gives the form's values that name it.
func (h *Host) stage(ctx context.Context, files Files, field string, raw []byte) (map[string]string, stagedFile, error) {
	if files.Keep != nil {
		values, err := files.Keep(ctx, field, raw)
		file := stagedFile{ref: values[field+refSuffix], size: int64(len(raw))}
		if files.Store != nil {
			file.store = func(ctx context.Context) (func(), error) { return nil, files.Store(ctx, field, raw) }
		}
		return values, file, err
	}
	if field == voiceField {
		return h.stageVoice(raw)
	}
	data, err := normalPhoto(field, raw)
	if err != nil {
		return nil, stagedFile{}, err
	}
	full := protocol.Refuse("no-space", "本机的存储空间不够，暂时存不了照片。请联系运维人员。")
	return h.stageBlob(field, picture.MediaType, data, full)
}

// BlobValues are the form's values of a Blob field.
func BlobValues(field, ref, mediaType string, size int) map[string]string {
	return map[string]string{field + refSuffix: ref, field + ".type": mediaType, field + ".size": strconv.Itoa(size)}
}

// Save answers with a file that the browser keeps.
func Save(w http.ResponseWriter, f care.File) {
	w.Header().Set("Content-Type", f.Type)
	w.Header().Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(f.Name))
	w.Header().Set("Content-Length", strconv.Itoa(len(f.Data)))
	_, _ = w.Write(f.Data) // the reader may have gone
}

// bytes serves what a view's Blob names, or its File. What is not on this host yet is said in
// a picture, for it stands where a picture would: nothing is fetched while
// somebody waits for a page.
func (h *Host) bytes(p servedPage) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		who := h.Sessions.Of(r)
		s, err := h.show(r, who, p, h.values(p.Path, r))
		if err != nil {
			h.fail(w, r, who, err)
			return
		}
		if file, ok := s.body.(care.File); ok {
			Save(w, file)
			return
		}
		blob, ok := s.body.(care.Blob)
		if !ok || h.Blobs == nil {
			h.missing(w, r)
			return
		}
		mediaType, data, err := h.Blobs.Read(blob.Ref)
		switch {
		case errors.Is(err, protocol.ErrNotFound):
			_, lang := lookOf(r)
			w.Header().Set("Content-Type", "image/svg+xml")
			w.WriteHeader(http.StatusNotFound)
			_, _ = io.WriteString(w, onTheWay(h.Words.Text(lang, "照片还没有到这里，到了以后再打开就能看。")))
			return
		case err != nil:
			h.fail(w, r, who, err)
			return
		}
		w.Header().Set("Content-Type", mediaType)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data)) // audio players ask for ranges
	})
}

func onTheWay(text string) string {
	return `<svg xmlns="http://www.w3.org/2000/svg" width="640" height="240"><rect width="640" height="240" fill="#f2f2f2"/>` +
		`<text x="320" y="128" font-size="22" text-anchor="middle" fill="#333">` + html.EscapeString(text) + `</text></svg>`
}
