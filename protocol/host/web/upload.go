package web

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol"
)

const (
	stallTimeout = time.Minute
	photoTimeout = 5 * time.Minute // a minute of voice takes four at 16 kbit/s
	maxFraming   = 32 << 10        // of a multipart form: boundaries, part headers and the parser's read-ahead
	uploadChunk  = 32 << 10
)

func formTooLarge() *protocol.Refusal {
	return protocol.Refuse("too-large", "填写的内容太长，请缩短后再试")
}

func interrupted() error {
	return protocol.Refuse("upload-interrupted", "文件没有传完，可能是网络太慢或断了，请再传一次")
}

func isMultipart(r *http.Request) bool {
	return strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/form-data")
}

// readText fills r.PostForm, up to a form's first file. After an error it holds what arrived, perhaps cut off.
func (h *Host) readText(w http.ResponseWriter, r *http.Request) error {
	if isMultipart(r) {
		_, err := Files{}.receive(w, r, h.formLimit(), nil)
		return err
	}
	var body bytes.Buffer
	r.Body = io.NopCloser(io.TeeReader(http.MaxBytesReader(w, r.Body, h.formLimit()), &body))
	if r.ParseForm() == nil {
		return nil
	}
	text := body.String()
	if at := strings.LastIndexByte(text, '%'); at >= 0 && at >= len(text)-2 {
		text = text[:at] // half an escape would drop the whole value
	}
	r.PostForm, _ = url.ParseQuery(text) // it gives the values that it could read
	return formTooLarge()
}

// receive reads a multipart form: its text into r.PostForm and its files, in chunks, into memory. Without a reservation
// it stops at the first file. After an error r.PostForm holds what arrived, perhaps cut off.
func (f Files) receive(w http.ResponseWriter, r *http.Request, maxText int64, budget *reservation) (map[string][][]byte, error) {
	r.PostForm = url.Values{}
	if f.Timeout > 0 && r.ContentLength > f.Most+maxText {
		return nil, f.Long
	}
	if budget != nil {
		ctx, cancel := context.WithTimeout(r.Context(), cmp.Or(f.Timeout, photoTimeout))
		defer cancel()
		r.Body = SlowBody(ctx, w, r.Body)
	}
	m := multipartForm{
		Files:    f,
		budget:   budget,
		body:     &io.LimitedReader{R: r.Body, N: maxText + maxFraming},
		textLeft: maxText,
		values:   r.PostForm,
		files:    map[string][][]byte{},
	}
	limited := r.WithContext(r.Context()) // the server must keep its own body, to see what was left unread
	limited.Body = io.NopCloser(m.body)
	parts, err := limited.MultipartReader()
	if err == nil {
		err = m.read(parts)
	}
	if err == nil && budget != nil {
		_, err = io.Copy(io.Discard, m.body) // SlowBody lifts its deadline at the end of the body
	}
	switch _, refused := protocol.AsRefusal(err); {
	case refused:
		return nil, err
	case m.body.N <= 0:
		return nil, formTooLarge()
	case err != nil:
		return nil, interrupted()
	}
	return m.files, m.busy
}

// multipartForm is a form that is being received.
type multipartForm struct {
	Files
	budget    *reservation
	body      *io.LimitedReader // limits all but the files' content
	textLeft  int64
	fileBytes int64
	values    url.Values
	files     map[string][][]byte
	busy      error // the budget's refusal
}

func (m *multipartForm) read(parts *multipart.Reader) error {
	for {
		part, err := parts.NextPart()
		switch {
		case err == io.EOF: // a wrapped one is a form without its end
			return nil
		case err != nil:
		case part.FileName() == "":
			err = m.readValue(part)
		case m.budget == nil:
			return nil
		default:
			err = m.readFile(part)
		}
		if err != nil {
			return err
		}
	}
}

func (m *multipartForm) readValue(part *multipart.Part) error {
	value, err := io.ReadAll(io.LimitReader(part, m.textLeft+1))
	if len(value) > 0 || !strings.Contains(part.Header.Get("Content-Disposition"), "filename=") { // not an empty file input
		m.values.Add(part.FormName(), string(value))
	}
	if m.textLeft -= int64(len(value)); m.textLeft < 0 {
		return formTooLarge()
	}
	return err
}

// readFile discards the file once the budget has refused it, and the form is read on: a browser shows no answer that
// comes while it still sends, and the fields behind the file are needed to show the form again.
func (m *multipartForm) readFile(part *multipart.Part) error {
	var chunks [][]byte
	buffer := make([]byte, uploadChunk)
	for {
		n, err := part.Read(buffer)
		m.body.N += int64(n)
		if m.fileBytes += int64(n); m.fileBytes > m.Most {
			return m.Long
		}
		if n > 0 && m.busy == nil {
			if m.busy = m.budget.grow(int64(n)); m.busy != nil {
				chunks, m.files = nil, nil
			} else {
				chunks = appendChunked(chunks, buffer[:n])
			}
		}
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
	}
	if len(chunks) > 0 {
		m.files[part.FormName()] = chunks
	}
	return nil
}

// appendChunked grows by one chunk at a time, so that memory stays at what the budget counted.
func appendChunked(chunks [][]byte, data []byte) [][]byte {
	if n := len(chunks); n == 0 || len(chunks[n-1])+len(data) > uploadChunk {
		chunks = append(chunks, make([]byte, 0, uploadChunk))
	}
	last := &chunks[len(chunks)-1]
	*last = append(*last, data...)
	return chunks
}

// SlowBody replaces the server's deadline for a whole request with a minute for each read, until ctx ends.
func SlowBody(ctx context.Context, w http.ResponseWriter, body io.ReadCloser) io.ReadCloser {
	return slowBody{body, http.NewResponseController(w), ctx.Err}
}

type slowBody struct {
	io.ReadCloser
	conn    *http.ResponseController
	expired func() error
}

func (b slowBody) Read(p []byte) (int, error) {
	if err := b.expired(); err != nil {
		return 0, err
	}
	_ = b.conn.SetReadDeadline(time.Now().Add(stallTimeout)) // where unsupported, the server's deadline stays
	n, err := b.ReadCloser.Read(p)
	if err == io.EOF {
		_ = b.conn.SetReadDeadline(time.Time{}) // its expiry would cancel the request while the file is processed
	}
	return n, err
}
