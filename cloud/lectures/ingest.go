package lectures

import (
	"context"
	"errors"
	"io"
	"os"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/codec/mp4"
)

// PutBlob stores one segment durably and gives its ref.
type PutBlob func(mediaType string, data []byte) (ref string, err error)

// maxBitRate is the rate above which a playable video is still transcoded, to spare the stations' uplinks.
const maxBitRate = 1_000_000

func badVideo(code protocol.Code, words string, args ...any) error {
	return protocol.Refuse(code, words, args...).OnField("video")
}

func tooLarge(limit int64) error {
	return badVideo("file-too-large", "视频超过 %d MB，请压缩或分成几集", limit>>20)
}

func damaged() error {
	return badVideo("bad-video", "这个文件不是完整的视频，请重新导出后上传")
}

// probe reads a file's header. A file of another format is not playable, and no error.
func probe(path string) (info mp4.Info, size int64, err error) {
	f, err := os.Open(path)
	if err != nil {
		return info, 0, err
	}
	defer f.Close()
	if size, err = f.Seek(0, io.SeekEnd); err != nil {
		return info, 0, err
	}
	switch info, err = mp4.Probe(f, size); {
	case errors.Is(err, mp4.ErrFormat):
		err = nil
	case errors.Is(err, mp4.ErrDamaged):
		err = damaged()
	case info.Seconds > lecture.MaxSeconds:
		err = badVideo("too-long", "视频超过 60 分钟，请分成几集")
	}
	return info, size, err
}

// ingest checks an uploaded file, transcodes it where that is needed and possible, strips its metadata and stores it.
func (u *Uploader) ingest(ctx context.Context, path string, id care.ID, generated bool) (lecture.Video, error) {
	info, size, err := probe(path)
	heavy, unlabelled := size > min(int64(info.Seconds)*maxBitRate/8, lecture.MaxVideoSize), generated && !info.AIGC
	if err == nil && u.FFmpeg != "" && (!info.Playable || heavy || unlabelled) {
		label := ""
		if unlabelled {
			label = aigcLabel(id)
		}
		if path, err = u.transcode(ctx, path, label); err == nil {
			info, size, err = probe(path)
		}
	}
	switch {
	case err != nil:
		return lecture.Video{}, err
	case size > lecture.MaxVideoSize:
		return lecture.Video{}, tooLarge(lecture.MaxVideoSize)
	case !info.Playable:
		return lecture.Video{}, badVideo("video-format", "不支持这种格式。请导出为 1080p 以内的 MP4（H.264 和 AAC），或请运维人员启用转码")
	}
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return lecture.Video{}, err
	}
	defer f.Close()
	if err := mp4.Strip(f, size); errors.Is(err, mp4.ErrDamaged) {
		return lecture.Video{}, damaged()
	} else if err != nil {
		return lecture.Video{}, err
	}
	v, err := store(f, size, info, u.Put)
	if err == nil && u.FFmpeg != "" {
		v.Poster = u.frame(ctx, path, info.Seconds/4)
	}
	return v, err
}

func store(file io.Reader, size int64, info mp4.Info, put PutBlob) (lecture.Video, error) {
	v := lecture.Video{Size: size, Seconds: info.Seconds, AIGC: info.AIGC}
	for left := size; left > 0; left -= lecture.SegmentSize {
		segment := make([]byte, min(left, lecture.SegmentSize))
		if _, err := io.ReadFull(file, segment); err != nil {
			return v, err
		}
		ref, err := put("video/mp4", segment)
		if err != nil {
			return v, err
		}
		v.Segments = append(v.Segments, ref)
	}
	return v, nil
}
