package web

import (
	"context"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"xiangyi/protocol"
)

const stallTimeout = time.Minute

// longUpload is separate from the budget for photos, which one such upload would use up for its whole duration.
var longUpload sync.Mutex

func (f Files) admit(length int64) (release func(), err error) {
	switch {
	case f.Timeout == 0:
		return admitUpload(length, f.Most)
	case length > f.Most+maxForm:
		return nil, f.Long
	case !longUpload.TryLock():
		return nil, protocol.Refuse("uploads-busy", "正在接收另一个大文件，请过几分钟再传")
	}
	return longUpload.Unlock, nil
}

// receive parses a multipart form in memory.
func (f Files) receive(w http.ResponseWriter, r *http.Request) error {
	r.Body = http.MaxBytesReader(w, r.Body, f.Most+maxForm)
	if f.Timeout > 0 {
		ctx, cancel := context.WithTimeout(r.Context(), f.Timeout)
		defer cancel()
		r.Body = SlowBody(ctx, w, r.Body)
	}
	switch err := r.ParseMultipartForm(f.Most + maxForm); {
	case errors.As(err, new(*http.MaxBytesError)):
		return f.Long
	case err != nil:
		return protocol.Refuse("upload-interrupted", "文件没有传完，可能是网络太慢或断了，请再传一次")
	}
	return nil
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
