// Package video serves lectures' videos, captions and player to browsers, from the host's own disk.
package video

import (
	"context"
	"embed"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

//go:embed assets
var assets embed.FS

const (
	maxStreams = 256 // of one channel of a host
	stallLimit = time.Minute
)

// Source opens a stored video.
type Source interface {
	Open(segments []string) (io.ReaderAt, error)
}

// Server serves one channel.
type Server struct {
	Engine *care.Engine
	Source Source
	Actor  func(*http.Request) care.Actor
	Log    *slog.Logger

	streams atomic.Int32
}

// Mount adds a Server to a web host.
func Mount(h *web.Host, source Source) {
	s := &Server{Engine: h.Engine, Source: source, Log: h.Log,
		Actor: func(r *http.Request) care.Actor { return h.Actor(h.Sessions.Of(r)) }}
	s.Routes(h.Handle)
	if h.Channel == care.Portal {
		preview := s.media(lecture.PreviewView)
		h.Handle("GET /lecture/preview/{lecture}/{file}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			h.Tire(r) // counts only visitors, whose refusals go on record
			preview(w, r)
		}))
	}
}

// Routes registers the player and the media of published lectures.
func (s *Server) Routes(handle func(pattern string, h http.Handler)) {
	handle("GET /lecture/media/{lecture}/{file}", s.media(lecture.MediaView))
	handle("GET /static/lecture/{file}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeFileFS(w, r, assets, "assets/"+r.PathValue("file"))
	}))
}

// Find runs lecture.MediaView or lecture.PreviewView.
func Find(ctx context.Context, e *care.Engine, who care.Actor, view protocol.ActionName, id string) (lecture.Media, error) {
	input, err := protocol.Encode(lecture.Named{Lecture: care.ID(strings.ToValidUTF8(id, "?"))})
	if err != nil {
		return lecture.Media{}, err
	}
	body, err := e.Show(ctx, care.Request{Actor: who, Name: view, Input: input})
	media, _ := body.(lecture.Media)
	return media, err
}

func (s *Server) media(view protocol.ActionName) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		media, err := Find(r.Context(), s.Engine, s.Actor(r), view, r.PathValue("lecture"))
		switch _, refused := protocol.AsRefusal(err); {
		case err != nil && !refused:
			s.Log.Warn("cannot read lecture", "err", err)
			unavailable(w)
		case r.PathValue("file") == "captions.vtt" && media.Captions != "":
			w.Header().Set("Content-Type", "text/vtt; charset=utf-8")
			http.ServeContent(w, r, "", time.Time{}, strings.NewReader(media.Captions))
		case r.PathValue("file") == "video.mp4" && media.Video.Size > 0:
			s.stream(w, r, "video/mp4", media.Video)
		case r.PathValue("file") == "poster.jpg" && media.Video.Poster.Size > 0:
			s.stream(w, r, "image/jpeg", lecture.Video{Segments: []string{media.Video.Poster.Ref}, Size: media.Video.Poster.Size})
		default:
			http.NotFound(w, r)
		}
	}
}

func unavailable(w http.ResponseWriter) {
	w.Header().Set("Retry-After", "30")
	http.Error(w, "视频现在放不了，请稍后再试。 / The video is not available now.", http.StatusServiceUnavailable)
}

func (s *Server) stream(w http.ResponseWriter, r *http.Request, mediaType string, v lecture.Video) {
	defer s.streams.Add(-1)
	if s.streams.Add(1) > maxStreams {
		unavailable(w)
		return
	}
	file, err := s.Source.Open(v.Segments)
	if err != nil {
		unavailable(w)
		return
	}
	if strings.Contains(r.Header.Get("Range"), ",") { // players ask for one range, and each costs a chunk
		r.Header.Del("Range")
	}
	w.Header().Set("Content-Type", mediaType)
	w.Header().Set("Cache-Control", "private, no-cache")
	w.Header().Set("ETag", strconv.Quote(seal.Sum([]byte(strings.Join(v.Segments, ""))).String()))
	http.ServeContent(deadlineWriter{w}, r, "", time.Time{}, io.NewSectionReader(file, 0, v.Size))
}

// deadlineWriter frees the stream of a player that stopped reading. The player resumes with a range request.
type deadlineWriter struct{ http.ResponseWriter }

func (w deadlineWriter) Write(p []byte) (int, error) {
	_ = http.NewResponseController(w.ResponseWriter).SetWriteDeadline(time.Now().Add(stallLimit)) // where supported
	return w.ResponseWriter.Write(p)
}
