package lecture

import (
	"strings"
	"testing"

	"xiangyi/protocol/care/caretest"
)

func TestCaptionsUpToTheLimitReachStationsWhole(t *testing.T) {
	h := newHall(t)
	const cue = "\n00:00:01.000 --> 00:00:02.000\n"
	for name, text := range map[string]string{
		"many cues":          "WEBVTT\n" + strings.Repeat(cue+"每天吃盐不超过五克\n", maxCaptionsSize/59),
		"one cue of escapes": "WEBVTT\n" + cue + strings.Repeat(`"盐`, (maxCaptionsSize-40)/4),
		"short again":        testCaptions,
	} {
		before := caretest.Show[Media](h.station, visitor, MediaView, Named{h.salt}).Captions
		h.county.Do(author, Attach, Upload{Lecture: h.salt, Captions: text})
		h.Settle()
		equal(t, name+" in the preview", caretest.Show[Media](h.county, author, PreviewView, Named{h.salt}).Captions == text, true)
		equal(t, name+" before review", caretest.Show[Media](h.station, visitor, MediaView, Named{h.salt}).Captions == before, true)
		h.approve(h.salt)
		equal(t, name+" at the station", caretest.Show[Media](h.station, visitor, MediaView, Named{h.salt}).Captions == text, true)
	}
}
