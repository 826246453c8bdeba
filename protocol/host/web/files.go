package web

import (
	"bytes"
	"context"
	"errors"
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
	// Timeout replaces the server's 30 seconds for receiving the form. Such uploads run one at a time.
	Timeout time.Duration
}

const (
	maxFile   = 12 << 20
	refSuffix = ".ref"
)

func tooBig() *protocol.Refusal {
	return protocol.Refuse("file-too-large", "照片太大，请选 12 MB 以内的")
}

// readForm parses a post, and keeps its files. A field of files is a Blob of the
// action's input; what the browser itself says to that is taken out.
func (h *Host) readForm(w http.ResponseWriter, r *http.Request, who Session, name protocol.ActionName) error {
	if !strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/form-data") {
		r.Body = http.MaxBytesReader(w, r.Body, h.formLimit())
		if err := r.ParseForm(); err != nil {
			return protocol.Refuse("too-large", "填写的内容太长，请缩短后再试")
		}
		h.dropRefs(r)
		return nil
	}
	// Bytes are taken only from somebody who may do something with them.
	action, ok := h.Engine.Action(name)
	if role := h.Actor(who).Role; !ok || h.Blobs == nil || !slices.Contains(action.Roles, role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	files := h.filesOf(name)
	release, err := files.admit(r.ContentLength)
	if err != nil {
		return err
	}
	defer release()
	if err := files.receive(w, r); err != nil {
		return err
	}
	h.dropRefs(r)
	for field, given := range r.MultipartForm.File {
		if !action.Takes(field) || len(given) != 1 || given[0].Size == 0 {
			continue
		}
		f, err := given[0].Open()
		if err != nil {
			return err
		}
		raw, err := io.ReadAll(f)
		if err := errors.Join(err, f.Close()); err != nil {
			return err
		}
		kept, err := files.Keep(r.Context(), field, raw)
		if err != nil {
			return err
		}
		for name, value := range kept {
			r.PostForm.Set(name, value)
		}
	}
	return nil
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
	return Files{Most: maxFile, Long: tooBig(), Keep: h.keep}
}

// keep makes a picture of a form's file and keeps it as a blob.
func (h *Host) keep(_ context.Context, field string, raw []byte) (map[string]string, error) {
	if field == voiceField {
		return h.keepVoice(raw)
	}
	data, err := normalPhoto(field, raw)
	if err != nil {
		return nil, err
	}
	ref, err := h.Blobs.Put(picture.MediaType, data)
	if errors.Is(err, protocol.ErrSpace) {
		return nil, protocol.Refuse("no-space", "本机的存储空间不够，暂时存不了照片。请联系运维人员。")
	}
	return BlobValues(field, ref, picture.MediaType, len(data)), err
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
		`<text x="320" y="128" font-size="22" text-anchor="middle" fill="#333">` + htmlEscape(text) + `</text></svg>`
}
