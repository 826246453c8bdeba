// Package lectures takes lecture videos into the county: upload, optional transcoding, storage and the bundled samples.
package lectures

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/codec/captions"
	"xiangyi/protocol/host/video"
	"xiangyi/protocol/host/web"
)

const (
	maxSourceSize   = 1 << 30 // with a transcoder
	maxCaptionsFile = 1 << 20
	maxFields       = 16
	maxFieldSize    = 4 << 10
	uploadTimeout   = 45 * time.Minute // transfer and transcoding
)

// Uploader handles the portal's upload form, one upload at a time. The video passes through a file, not memory.
type Uploader struct {
	Host   *web.Host
	Put    PutBlob
	Dir    string // scratch directory of its own, emptied after each upload
	FFmpeg string // path of the transcoder; empty: none

	busy sync.Mutex
}

// Mount replaces the host's generic handlers of the actions, so that only uploaded files can name blobs.
func (u *Uploader) Mount() {
	u.clean()
	u.Host.Handle("POST /do/"+string(lecture.Import), http.HandlerFunc(u.serveFolder))
	u.Host.Handle("POST /do/"+string(lecture.Attach), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.PostForm = url.Values{}
		err := u.exclusively(r, lecture.Attach, func(who protocol.Actor) error { return u.receive(w, r, who) })
		if err != nil {
			u.Host.Refuse(w, r, err)
			return
		}
		http.Redirect(w, r, "/lecture/draft/"+url.PathEscape(r.PostForm.Get("lecture")), http.StatusSeeOther)
	}))
}

// exclusively runs an editor's upload, unless another is under way.
func (u *Uploader) exclusively(r *http.Request, name protocol.ActionName, upload func(who protocol.Actor) error) error {
	who := u.Host.Actor(u.Host.Sessions.Of(r))
	if action, _ := u.Host.Engine.Action(name); !slices.Contains(action.Roles, who.Role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	if !u.busy.TryLock() {
		return protocol.Refuse("uploads-busy", "正在处理另一个视频，请过几分钟再传")
	}
	defer u.busy.Unlock()
	defer u.clean()
	return upload(who)
}

func (u *Uploader) clean() {
	if err := os.RemoveAll(u.Dir); err != nil {
		u.Host.Log.Warn("cannot remove upload files", "err", err)
	}
}

func (u *Uploader) sourceLimit() int64 {
	if u.FFmpeg == "" {
		return lecture.MaxVideoSize
	}
	return maxSourceSize
}

func (u *Uploader) receive(w http.ResponseWriter, r *http.Request, who protocol.Actor) error {
	h := u.Host
	ctx, cancel := context.WithTimeout(r.Context(), uploadTimeout)
	defer cancel()
	r.Body = web.SlowBody(ctx, w, http.MaxBytesReader(w, r.Body, u.sourceLimit()+2*maxCaptionsFile+maxPosterFile))
	in, path, err := u.readForm(r)
	if err != nil {
		return err
	}
	draft, err := video.Find(ctx, h.Engine, who, lecture.PreviewView, string(in.Lecture))
	if err == nil && path != "" {
		in.Video, err = u.ingest(ctx, path, in.Lecture, draft.Generated)
	}
	if err != nil {
		return err
	}
	q, err := attachRequest(who, &in)
	if err == nil {
		_, err = h.Do(ctx, q)
	}
	return err
}

// attachRequest avoids protocol.Encode, whose limit is one record's: captions may fill several.
func attachRequest(who protocol.Actor, in *lecture.Upload) (care.Request, error) {
	input, err := json.Marshal(in)
	return care.Request{Actor: who, Name: lecture.Attach, Input: input, Key: rand.Text()}, err
}

// readForm fills r.PostForm, and gives the path of the video if there is one.
func (u *Uploader) readForm(r *http.Request) (in lecture.Upload, path string, err error) {
	parts, err := r.MultipartReader()
	if err != nil {
		return in, "", in.Check()
	}
	for n := 0; err == nil && n < maxFields; n++ {
		var part *multipart.Part
		switch part, err = parts.NextPart(); {
		case err == io.EOF: // a wrapped EOF is a truncated body
			in.Lecture = care.ID(r.PostForm.Get("lecture"))
			return in, path, nil
		case err != nil:
		case part.FileName() == "":
			var value []byte
			value, err = io.ReadAll(io.LimitReader(part, maxFieldSize))
			r.PostForm.Set(part.FormName(), string(value))
		case r.ContentLength > u.sourceLimit()+maxCaptionsFile+maxPosterFile:
			err = tooLarge(u.sourceLimit())
		case part.FormName() == "captions":
			if in.Captions, err = readCaptions(part); err == nil {
				err = in.Check()
			}
		case part.FormName() == "poster":
			in.Poster, err = u.readPoster(part)
		case part.FormName() == "video":
			path, err = u.spool(part)
		}
	}
	if _, large := errors.AsType[*http.MaxBytesError](err); large {
		return in, "", tooLarge(u.sourceLimit())
	}
	_, disk := errors.AsType[*os.PathError](err)
	if _, refused := protocol.AsRefusal(err); !refused && !disk {
		err = protocol.Refuse("upload-interrupted", "文件没有传完，请重新上传")
	}
	return in, "", err
}

func (u *Uploader) spool(part io.Reader) (string, error) {
	if err := os.MkdirAll(u.Dir, 0o700); err != nil {
		return "", err
	}
	f, err := os.Create(filepath.Join(u.Dir, "source"))
	if err != nil {
		return "", err
	}
	_, err = io.Copy(f, part)
	return f.Name(), errors.Join(err, f.Close())
}

func readCaptions(part io.Reader) (string, error) {
	raw, err := io.ReadAll(io.LimitReader(part, maxCaptionsFile+1))
	if err != nil {
		return "", err
	}
	if len(raw) > maxCaptionsFile {
		return "", protocol.Refuse("file-too-large", "字幕文件超过 1 MB，请核对是否选错了文件").OnField("captions")
	}
	cues, err := captions.Parse(raw)
	if line, bad := errors.AsType[captions.LineError](err); bad {
		return "", protocol.Refuse("bad-captions",
			"字幕第 %d 行无法识别。请用 SRT 或 WebVTT 格式，时间写成 00:00:01,000 --> 00:00:04,000", int(line)).OnField("captions")
	}
	return captions.WebVTT(cues), err
}
