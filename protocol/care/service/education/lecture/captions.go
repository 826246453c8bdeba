package lecture

import (
	"cmp"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// captionPartBytes leaves room in a record of 64 KiB for the rest of a draft.
const captionPartBytes = 48 << 10

// splitCaptions cuts WebVTT into parts that each fit a record as JSON, between cues where there is a choice.
func splitCaptions(text string) []string {
	cue, size := 0, 0
	for i, r := range text {
		if size += jsonSize(r); size > captionPartBytes {
			end := cmp.Or(cue, i)
			return append([]string{text[:end]}, splitCaptions(text[end:])...)
		}
		if strings.HasSuffix(text[:i], "\n\n") {
			cue = i
		}
	}
	return []string{text}
}

func jsonSize(r rune) int {
	switch {
	case r == '\n' || r == '"' || r == '\\':
		return 2
	case r < ' ':
		return len(`\u0000`)
	}
	return len(string(r))
}

// setCaptions keeps the first part in the draft, and stores the others under their digests.
func (dr *draft) setCaptions(d *care.Deed, text string) error {
	parts := splitCaptions(text)
	dr.Captions, dr.MoreCaptions = parts[0], nil
	for _, part := range parts[1:] {
		id := care.ID(seal.Sum([]byte(part)).String()[:24])
		if err := care.Put(d, captionsKind, id, &captionTrack{WebVTT: part}); err != nil {
			return err
		}
		dr.MoreCaptions = append(dr.MoreCaptions, id)
	}
	return nil
}

func (dr *draft) track() captionTrack {
	return captionTrack{WebVTT: dr.Captions, More: dr.MoreCaptions}
}

// publishCaptions sends a draft's captions to every station.
func publishCaptions(d *care.Deed, id care.ID, track captionTrack) error {
	for _, more := range track.More {
		part, err := find(d, captionsKind, more)
		if err != nil {
			return err
		}
		if err := putIn(d, captionsKind, more, &part, everyStation...); err != nil {
			return err
		}
	}
	return putIn(d, captionsKind, id, &track, everyStation...)
}

// text joins a track's parts.
func (t captionTrack) text(r protocol.Reader) (string, error) {
	for _, more := range t.More {
		part, err := find(r, captionsKind, more)
		if err != nil {
			return "", err
		}
		t.WebVTT += part.WebVTT
	}
	return t.WebVTT, nil
}

func publishedCaptions(r protocol.Reader, id care.ID) (string, error) {
	track, err := find(r, captionsKind, id)
	if err != nil {
		return "", err
	}
	return track.text(r)
}
