package lectures

import (
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/host/web"
)

func discard(string, []byte) (string, error) { return "ref", nil }

func wantRefusal(t *testing.T, err error, code protocol.Code) {
	t.Helper()
	if refusal, ok := protocol.AsRefusal(err); !ok || refusal.Code != code {
		t.Errorf("got %v, want %s", err, code)
	}
}

func TestSamplesAreSmallLabelledAndCoverEveryCategory(t *testing.T) {
	requests, err := Samples(discard)
	var categories []string
	for _, q := range requests {
		var s lecture.Sample
		c := &s.Content
		if protocol.Decode(q.Input, &s) != nil || c.Video.Size >= 300_000 || !c.Generated || len(c.Quiz) == 0 {
			t.Errorf("%+v", s)
		}
		if _, err := readCaptions(strings.NewReader(s.Captions)); err != nil {
			t.Errorf("%s: %v", s.Lecture, err)
		}
		categories = append(categories, c.Category)
	}
	if err != nil || fmt.Sprint(categories) != "[habits disease exams care]" {
		t.Errorf("%v, %v", categories, err)
	}
}

func TestCaptionsLargerThanARecordReachTheAction(t *testing.T) {
	text, err := readCaptions(strings.NewReader(strings.Repeat("1\n00:00:01,000 --> 00:00:02,000\n每天吃盐不超过五克\n\n", 1600)))
	in := lecture.Upload{Lecture: "salt", Captions: text}
	if err != nil || in.Check() != nil || len(text) <= protocol.MaxValueBytes {
		t.Fatalf("%d bytes: %v, %v", len(text), err, in.Check())
	}
	q, err := attachRequest(protocol.Actor{}, &in)
	if err != nil {
		t.Fatal(err)
	}
	var got lecture.Upload
	if err := protocol.Decode(q.Input, &got); err != nil || got.Captions != text {
		t.Errorf("%d of %d bytes: %v", len(got.Captions), len(text), err)
	}
}

func TestRefusalsHaveEnglish(t *testing.T) {
	caretest.SoundScreens(t, lecture.Service(nil).Screens, os.DirFS("."))
}

func TestOtherFormatsNeedTheTranscoder(t *testing.T) {
	ffmpeg, err := exec.LookPath("ffmpeg")
	if testing.Short() || err != nil {
		t.Skip("runs ffmpeg")
	}
	host := &web.Host{Config: web.Config{Log: slog.New(slog.NewTextHandler(t.Output(), nil))}}
	plain, transcoding := &Uploader{Host: host, Put: discard}, &Uploader{Host: host, Put: discard, FFmpeg: ffmpeg}
	for name, options := range map[string]string{
		"odd-size.webm": "-c:v libvpx -s 161x91", "silent.avi": "-an", "444.mp4": "-pix_fmt yuv444p", "pcm.mov": "-c:a pcm_s16le",
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), name)
			args := strings.Fields("-v error -i samples/salt.mp4 -t 2.6 -s 160x90 -map_metadata -1 " + options)
			if out, err := exec.Command(ffmpeg, append(args, path)...).CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			_, err := plain.ingest(t.Context(), path, "l1", false)
			wantRefusal(t, err, "video-format")
			generated := name == "444.mp4"
			if v, err := transcoding.ingest(t.Context(), path, "l1", generated); err != nil || v.Seconds != 3 || v.AIGC != generated {
				t.Errorf("%+v, %v", v, err)
			}
			_, size, _ := probe(path)
			if err := os.Truncate(path, size/2); err != nil {
				t.Fatal(err)
			}
			_, err = transcoding.ingest(t.Context(), path, "l1", false)
			wantRefusal(t, err, "bad-video")
		})
	}
	t.Run("playlist", func(t *testing.T) {
		dir := t.TempDir()
		path := filepath.Join(dir, "list")
		if os.CopyFS(dir, sampleMedia) != nil || os.WriteFile(path, []byte("ffconcat version 1.0\nfile samples/salt.mp4\n"), 0o600) != nil {
			t.Fatal("cannot write the playlist")
		}
		_, err := transcoding.ingest(t.Context(), path, "l1", false)
		wantRefusal(t, err, "bad-video")
	})
}
