package cluster

import (
	"crypto/tls"
	"fmt"
	"path/filepath"
	"slices"

	"xiangyi/cloud/lectures"
	"xiangyi/cloud/tv"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/care/service/operations/fleet"
	"xiangyi/protocol/host/video"
	"xiangyi/protocol/host/web"
	"xiangyi/replication/blobs"
)

// LectureConfig is the lecture hall and its television channel.
type LectureConfig struct {
	FFmpeg  string      // path of the transcoder; empty: only playable MP4 files are accepted
	Samples bool        // publish the bundled lectures
	TV      string      // listen address; empty: this node serves no televisions
	TVTLS   *tls.Config // nil: plain HTTP
}

// openLectures needs the portal and the phone channel.
func (n *Node) openLectures() error {
	videos := blobs.Segmented{Source: n.blobs, SegmentSize: lecture.SegmentSize}
	video.Mount(n.portal.Host, videos)
	if n.phone != nil {
		video.Mount(n.phone.Host, videos)
	}
	uploader := &lectures.Uploader{
		Host: n.portal.Host, Put: n.uploads().Put, Dir: filepath.Join(n.Dir, "lecture-upload"), FFmpeg: n.Lectures.FFmpeg,
	}
	uploader.Mount()
	if n.Lectures.Samples {
		samples, err := lectures.Samples(blobs.Named{Store: n.blobs}.Put)
		if err != nil { // a full disk must not keep the node from starting
			n.Log.Warn("sample lectures are not installed", "err", err)
		}
		n.Seed = slices.Concat(samples, n.Seed)
	}
	if n.Lectures.TV == "" {
		return nil
	}
	handler, err := tv.New(tv.Config{
		Engine: n.engine, Videos: videos, Closed: n.offline, Phone: n.Phone.Address, Now: n.Now, Log: n.Log,
	})
	if err != nil {
		return fmt.Errorf("open TV channel: %w", err)
	}
	l, err := web.Listen(n.Lectures.TV, n.Lectures.TVTLS, web.County)
	if err != nil {
		return fmt.Errorf("open TV channel: %w", err)
	}
	n.listeners, n.serveTV = append(n.listeners, l), web.Serve(l, handler, grace)
	return nil
}

// publicBlob reports whether every station may read a blob: an update package or part of a published video.
func publicBlob(r protocol.Reader, ref string) (bool, error) {
	if ok, err := fleet.Offered(r, ref); ok || err != nil {
		return ok, err
	}
	return lecture.Offered(r, ref)
}

// sharedBlobs lists the update packages and videos, which every node keeps.
func sharedBlobs(r protocol.Reader) ([]string, error) {
	packages, err := fleet.Packages(r)
	if err != nil {
		return nil, err
	}
	segments, err := lecture.Segments(r)
	return append(packages, segments...), err
}

func addsSharedBlob(c *protocol.Change) bool {
	return c.Action == fleet.Publish || c.Action == lecture.Attach || c.Action == lecture.Import ||
		c.Action == lecture.InstallSample
}
