package lecture

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Limits of a stored lecture.
const (
	SegmentSize     = 2 << 20 // part of the stored format
	MaxVideoSize    = 256 << 20
	MaxSeconds      = 3600
	maxCaptionsSize = 96 << 10
)

// Video is an MP4 file stored as consecutive blobs of SegmentSize, so that no host holds it in memory.
type Video struct {
	Segments []string `json:"segments"`
	Size     int64    `json:"size"`
	Seconds  int      `json:"seconds"`
	AIGC     bool     `json:"aigc,omitzero"` // the file's metadata labels it as AI-generated
	Poster   Poster   `json:"poster,omitzero"`
}

// Poster is a video's picture: one JPEG blob, which only the county's nodes keep.
type Poster struct {
	Ref  string `json:"ref"`
	Size int64  `json:"size"`
}

// Media is what MediaView gives of a published lecture, and PreviewView of a draft.
type Media struct {
	Video     Video
	Captions  string // WebVTT
	Generated bool
}

// Named is the input that names a lecture.
type Named struct {
	Lecture care.ID `json:"lecture"`
}

func mediaView() care.View {
	return care.Show(publicView(MediaView), func(l *care.Look, in Named) (Media, error) {
		lec, err := findPublished(l, in.Lecture)
		if err != nil {
			return Media{}, err
		}
		text, err := publishedCaptions(l, in.Lecture)
		return Media{lec.Content.Video, text, lec.Content.Generated}, err
	})
}

func previewView() care.View {
	return care.Show(staffView(PreviewView), func(l *care.Look, in Named) (Media, error) {
		dr, err := find(l, draftKind, in.Lecture)
		if err != nil {
			return Media{}, err
		}
		text, err := dr.track().text(l)
		return Media{dr.Content.Video, text, dr.Content.Generated}, err
	})
}

// Offered reports whether a blob belongs to a published lecture, which any station may fetch.
func Offered(r protocol.Reader, segment string) (bool, error) {
	return care.Any(r, lecturesBySegment.Where(published, segment).NewestFirst())
}

// Revisions identifies the set of published lectures without decoding them.
func Revisions(r protocol.Reader) (revs []protocol.Rev, err error) {
	q := publishedQuery()
	q.Shut = true
	for rec, err := range care.Every(r, q) {
		if err != nil {
			return nil, err
		}
		revs = append(revs, rec.Revs()...)
	}
	return revs, nil
}

// CachePlan lists the segments of the whole videos that fit a budget in bytes, in the order to fetch them: the newest
// of each category, then the second newest of each, and so on. It also counts the videos left out.
func CachePlan(r protocol.Reader, budget int64) (segments []string, omitted int, err error) {
	all, err := care.All(r, lectureKind, publishedQuery())
	ranks, seen := make([][]Video, len(all)), map[string]int{}
	for i := range all {
		c := &all[i].Value.Content
		ranks[seen[c.Category]] = append(ranks[seen[c.Category]], c.Video)
		seen[c.Category]++
	}
	for _, rank := range ranks {
		for _, v := range rank {
			if v.Size > budget {
				omitted++
				continue
			}
			budget -= v.Size
			segments = append(segments, v.Segments...)
		}
	}
	return segments, omitted, err
}

// Segments lists the blobs that every county node needs: those of published lectures and of drafts.
func Segments(r protocol.Reader) (segments []string, err error) {
	type withContent struct {
		Content Content `json:"content"`
	}
	for _, q := range []protocol.Query{publishedQuery(), allDrafts.NewestFirst()} {
		for f, err := range care.Each(r, care.As[withContent](q.Kind), q) {
			if err != nil {
				return nil, err
			}
			segments = append(segments, f.Value.Content.Video.Segments...)
			if poster := f.Value.Content.Video.Poster.Ref; poster != "" {
				segments = append(segments, poster)
			}
		}
	}
	return segments, nil
}
