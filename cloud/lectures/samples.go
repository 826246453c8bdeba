package lectures

import (
	"bytes"
	"embed"
	"fmt"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/protocol/codec/mp4"
)

// samples/build.py makes the videos and captions from samples/lectures.json.
var (
	//go:embed samples/*.mp4 samples/*.vtt samples/*.jpg
	sampleMedia embed.FS
	//go:embed samples/lectures.json
	sampleList []byte
)

// Samples stores the videos of the bundled lectures and gives the requests that publish them. Both can be repeated.
func Samples(put PutBlob) (requests []care.Request, err error) {
	var samples []lecture.Sample
	if err := json.Unmarshal(sampleList, &samples); err != nil {
		return nil, fmt.Errorf("sample lectures: %w", err)
	}
	for _, s := range samples {
		input, err := storeSample(s, put)
		if err != nil {
			return nil, fmt.Errorf("sample lecture %s: %w", s.Lecture, err)
		}
		requests = append(requests, care.Request{
			Actor: care.Machine("setup"), Name: lecture.InstallSample, Input: input, Key: "lecture:" + string(s.Lecture),
		})
	}
	return requests, nil
}

func storeSample(s lecture.Sample, put PutBlob) (input []byte, err error) {
	track, err := sampleMedia.ReadFile("samples/" + string(s.Lecture) + ".vtt")
	if err != nil {
		return nil, err
	}
	raw, err := sampleMedia.ReadFile("samples/" + string(s.Lecture) + ".mp4")
	if err != nil {
		return nil, err
	}
	file := bytes.NewReader(raw)
	info, err := mp4.Probe(file, file.Size())
	if err != nil {
		return nil, err
	}
	if s.Content.Video, err = store(file, file.Size(), info, put); err != nil {
		return nil, err
	}
	jpeg, err := sampleMedia.ReadFile("samples/" + string(s.Lecture) + ".jpg")
	if err != nil {
		return nil, err
	}
	if s.Content.Video.Poster, err = storePoster(jpeg, put); err != nil {
		return nil, err
	}
	s.Captions, s.Content.Generated = string(track), info.AIGC
	return protocol.Encode(&s)
}
