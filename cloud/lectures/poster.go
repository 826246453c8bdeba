package lectures

import (
	"bytes"
	"context"
	"io"
	"os/exec"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/codec/picture"
)

const maxPosterFile = 8 << 20

// readPoster stores an uploaded picture as a JPEG without its metadata.
func (u *Uploader) readPoster(file io.Reader) (lecture.Poster, error) {
	raw, err := io.ReadAll(io.LimitReader(file, maxPosterFile+1))
	if err != nil {
		return lecture.Poster{}, err
	}
	bad := protocol.Refuse("bad-poster", "封面图须是 8 MB 以内的 JPG、PNG 或 WebP").OnField("poster")
	if len(raw) > maxPosterFile {
		return lecture.Poster{}, bad
	}
	jpeg, err := picture.Normal(raw)
	if err != nil || len(jpeg) > lecture.SegmentSize {
		return lecture.Poster{}, bad
	}
	return storePoster(jpeg, u.Put)
}

func storePoster(jpeg []byte, put PutBlob) (lecture.Poster, error) {
	ref, err := put(picture.MediaType, jpeg)
	if err != nil {
		return lecture.Poster{}, err
	}
	return lecture.Poster{Ref: ref, Size: int64(len(jpeg))}, nil
}

// frame takes a picture from a checked MP4 file. A video without one shows its category's icon.
func (u *Uploader) frame(ctx context.Context, path string, second int) lecture.Poster {
	jpeg, err := exec.CommandContext(ctx, u.FFmpeg,
		"-nostdin", "-v", "error", "-protocol_whitelist", "file", "-format_whitelist", "mov", "-ss", strconv.Itoa(second),
		"-i", "file:"+path, "-frames:v", "1", "-vf", "scale=480:-2", "-f", "mjpeg", "pipe:1").Output()
	var poster lecture.Poster
	if err == nil {
		poster, err = u.readPoster(bytes.NewReader(jpeg))
	}
	if err != nil {
		u.Host.Log.Warn("no picture was taken from a video", "err", err)
	}
	return poster
}
