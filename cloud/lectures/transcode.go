package lectures

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strconv"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
)

// aigcLabel is the value of the AIGC metadata key (GB 45438-2025).
func aigcLabel(id care.ID) string {
	return fmt.Sprintf(`{"Label":"1","ContentProducer":"xiangyi","ProduceID":%q}`, id)
}

// transcode converts to H.264 Main and AAC within 1280×720, at a rate at which an hour fits MaxVideoSize. The output
// stops just past the limits, where the caller refuses it.
func (u *Uploader) transcode(ctx context.Context, path, label string) (string, error) {
	out := path + ".mp4"
	args := []string{
		"-nostdin", "-v", "error", "-xerror", "-y", "-threads", "2",
		// Only containers: a playlist would make ffmpeg open other files or addresses.
		"-protocol_whitelist", "file", "-format_whitelist", "mov,matroska,avi,flv,asf,mpeg,mpegts",
		"-max_pixels", strconv.Itoa(4096 * 2304), "-i", "file:" + path,
		"-map", "0:V:0", "-map", "0:a:0?",
		"-vf", "scale='min(1280,iw)':'min(720,ih)':force_original_aspect_ratio=decrease:force_divisible_by=2",
		"-c:v", "libx264", "-profile:v", "main", "-pix_fmt", "yuv420p", "-preset", "veryfast", "-threads", "2",
		"-crf", "26", "-maxrate", "500k", "-bufsize", "2M", "-fpsmax", "30",
		"-c:a", "aac", "-b:a", "64k", "-ac", "1", "-ar", "44100",
		"-t", strconv.Itoa(lecture.MaxSeconds + 1), "-fs", strconv.Itoa(lecture.MaxVideoSize + 1),
		"-movflags", "+faststart+use_metadata_tags",
	}
	if label != "" {
		args = append(args, "-metadata", "AIGC="+label)
	}
	var messages tail
	cmd := exec.CommandContext(ctx, u.FFmpeg, append(args, "file:"+out)...)
	cmd.Stderr = &messages
	err := cmd.Run()
	switch _, failed := errors.AsType[*exec.ExitError](err); {
	case ctx.Err() != nil:
		return "", badVideo("transcode-timeout", "转码超时，请降低分辨率或分成几集")
	case failed || bytes.Contains(messages, []byte("ended prematurely")): // truncated Matroska exits with 0
		u.Host.Log.Warn("ffmpeg rejected a video", "err", err, "output", string(messages))
		return "", damaged()
	case err != nil:
		return "", fmt.Errorf("run ffmpeg: %w", err)
	}
	return out, nil
}

// tail keeps the last kilobyte written.
type tail []byte

func (t *tail) Write(p []byte) (int, error) {
	*t = append(*t, p...)
	*t = (*t)[max(0, len(*t)-1024):]
	return len(p), nil
}
