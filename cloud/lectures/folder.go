package lectures

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/host/web"
)

const (
	maxFolderVideos = 100
	maxFolderFiles  = 1000
	folderTimeout   = 8 * time.Hour
)

var (
	videoTypes   = []string{".mp4", ".m4v", ".mov", ".webm", ".mkv", ".avi", ".flv", ".wmv", ".mpg", ".mpeg", ".ts"}
	captionTypes = []string{".srt", ".vtt"}
	posterTypes  = []string{".jpg", ".jpeg", ".png", ".webp"}
)

// folder is an upload of many lectures. Files of one name belong together, and arrive in any order.
type folder struct {
	*Uploader
	form     url.Values
	byName   map[string]*lectureFiles
	videos   int
	problems []problem
}

type lectureFiles struct {
	video    lecture.Video
	captions string
	poster   lecture.Poster
	refused  bool // one of them was, so nothing more is said about the others
}

type problem struct {
	file string
	why  *protocol.Refusal
}

func (u *Uploader) serveFolder(w http.ResponseWriter, r *http.Request) {
	r.PostForm = url.Values{}
	f := &folder{Uploader: u, form: r.PostForm, byName: map[string]*lectureFiles{}}
	err := u.exclusively(r, lecture.Import, func(who protocol.Actor) error {
		ctx, cancel := context.WithTimeout(r.Context(), folderTimeout)
		defer cancel()
		r.Body = web.SlowBody(ctx, w, http.MaxBytesReader(w, r.Body, maxFolderVideos*maxSourceSize))
		parts, err := r.MultipartReader()
		if err != nil { // the form is shown again with what was typed
			r.PostForm, r.Body = nil, http.MaxBytesReader(w, r.Body, maxFields*maxFieldSize)
			_ = r.ParseForm()
			return noVideo()
		}
		readErr := f.read(ctx, parts)
		saved, err := f.save(func(in *lecture.Imported) error { // what came before an interruption is kept
			input, err := json.Marshal(in)
			if err == nil {
				q := care.Request{Actor: who, Name: lecture.Import, Input: input, Key: rand.Text()}
				_, err = u.Host.Do(context.WithoutCancel(ctx), q)
			}
			return err
		})
		if err = errors.Join(readErr, err); err != nil {
			return err
		}
		return f.report(saved, func(why *protocol.Refusal) string { return u.Host.Say(r, why) })
	})
	if err != nil {
		u.Host.Refuse(w, r, err)
		return
	}
	http.Redirect(w, r, "/lecture/library", http.StatusSeeOther)
}

func noVideo() error { return protocol.Refuse("no-file", "文件夹里没有视频").OnField("files") }

func (f *folder) lecture(name string) *lecture.Imported {
	return &lecture.Imported{
		Path: name, Title: path.Base(name), Category: f.form.Get("category"), Author: f.form.Get("author"),
		Source: f.form.Get("source"), Generated: f.form.Get("generated") == "true",
	}
}

func (f *folder) read(ctx context.Context, parts *multipart.Reader) error {
	for n := 0; ; n++ {
		part, err := parts.NextPart()
		switch {
		case err == io.EOF: // a wrapped EOF is a truncated body
			return nil
		case err != nil:
		case n >= maxFolderFiles:
			return protocol.Refuse("too-many", "一次最多 1000 个文件，请分几次上传").OnField("files")
		case part.FileName() == "":
			var value []byte
			value, err = io.ReadAll(io.LimitReader(part, maxFieldSize))
			f.form.Set(part.FormName(), string(value))
		default:
			if err := f.lecture("title").Check(); err != nil { // the shared fields
				return err
			}
			err = f.readFile(ctx, part)
		}
		if _, disk := errors.AsType[*os.PathError](err); disk {
			return err
		}
		if err != nil {
			f.Host.Log.Warn("a folder of lectures was not read to its end", "err", err)
			return protocol.Refuse("upload-interrupted", "文件没有传完，请重新上传")
		}
	}
}

// readFile notes a file that is refused as a problem, and goes on.
func (f *folder) readFile(ctx context.Context, part *multipart.Part) (err error) {
	_, header, _ := mime.ParseMediaType(part.Header.Get("Content-Disposition")) // FileName drops the subfolders
	file := strings.ToValidUTF8(header["filename"], "?")
	kind := strings.ToLower(path.Ext(file))
	if strings.HasPrefix(path.Base(file), ".") || !slices.Contains(slices.Concat(videoTypes, captionTypes, posterTypes), kind) {
		return nil
	}
	name := strings.TrimSuffix(file, path.Ext(file))
	if f.byName[name] == nil {
		f.byName[name] = &lectureFiles{}
	}
	switch files := f.byName[name]; {
	case slices.Contains(captionTypes, kind):
		files.captions, err = readCaptions(part)
	case slices.Contains(posterTypes, kind):
		files.poster, err = f.readPoster(part)
	case files.video.Size > 0:
		err = protocol.Refuse("same-name", "有另一个同名的视频")
	default:
		files.video, err = f.readVideo(ctx, part, f.lecture(name))
	}
	if why, refused := protocol.AsRefusal(err); refused {
		f.problems, f.byName[name].refused = append(f.problems, problem{file, why}), true
		return nil
	}
	return err
}

func (f *folder) readVideo(ctx context.Context, part io.Reader, in *lecture.Imported) (lecture.Video, error) {
	if f.videos++; f.videos > maxFolderVideos {
		return lecture.Video{}, protocol.Refuse("too-many", "一次最多 100 个视频，其余的请再传一次")
	}
	if err := in.Check(); err != nil {
		return lecture.Video{}, err
	}
	defer f.clean()
	limited := &io.LimitedReader{R: part, N: f.sourceLimit() + 1}
	spooled, err := f.spool(limited)
	if err != nil {
		return lecture.Video{}, err
	}
	if limited.N == 0 {
		return lecture.Video{}, tooLarge(f.sourceLimit())
	}
	ctx, cancel := context.WithTimeout(ctx, uploadTimeout)
	defer cancel()
	return f.ingest(ctx, spooled, in.ID(), in.Generated)
}

// save makes a draft of each video that was stored.
func (f *folder) save(do func(*lecture.Imported) error) (saved int, err error) {
	for _, name := range slices.Sorted(maps.Keys(f.byName)) {
		files, in := f.byName[name], f.lecture(name)
		var why *protocol.Refusal
		if files.video.Size > 0 {
			if in.Video, in.Captions = files.video, files.captions; files.poster.Size > 0 {
				in.Video.Poster = files.poster
			}
			var refused bool
			err := do(in)
			if why, refused = protocol.AsRefusal(err); err != nil && !refused {
				return saved, err
			}
			if err == nil {
				saved++
			}
		}
		switch {
		case why != nil || files.refused:
		case files.video.Size == 0:
			why = protocol.Refuse("no-video", "没有同名的视频")
		case files.captions == "":
			why = protocol.Refuse("no-captions", "没有字幕，已存为草稿")
		}
		if why != nil {
			f.problems = append(f.problems, problem{name, why})
		}
	}
	return saved, nil
}

// report names every file that needs attention.
func (f *folder) report(saved int, say func(*protocol.Refusal) string) error {
	if f.videos == 0 {
		return noVideo()
	}
	if len(f.problems) == 0 {
		return nil
	}
	var lines []string
	for _, p := range f.problems {
		lines = append(lines, fmt.Sprintf("%s (%s)", p.file, say(p.why)))
	}
	return protocol.Refuse("folder-incomplete", "已上传 %d 个讲座。这些文件还要处理，改好后可以再传整个文件夹：%s",
		saved, strings.Join(lines, "; ")).OnField("files")
}
