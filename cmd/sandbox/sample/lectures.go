package sample

import (
	"cmp"

	"xiangyi/cloud/lectures"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/education/lecture"
	"xiangyi/replication/blobs"
)

// planLectures publishes the bundled lectures and gives each an audience.
// Only the videos' content addresses are needed here: each node stores the bytes when it starts.
func (h *history) planLectures() {
	requests, err := lectures.Samples(func(mediaType string, data []byte) (string, error) {
		m, err := blobs.MakeManifest(mediaType, data)
		return m.Ref().String(), err
	})
	for _, q := range requests {
		var s lecture.Sample
		err = cmp.Or(err, protocol.Decode(q.Input, &s))
		h.request(h.county.site, q)
		h.spread(8, 1, func(i int) { h.watchLecture(pick(h, h.residents), &s, i) })
	}
	h.err = cmp.Or(h.err, err)
	h.sync(h.stations...)
}

// watchLecture plays the nth viewing. Every fourth viewer leaves early.
func (h *history) watchLecture(p *resident, s *lecture.Sample, n int) {
	respond := func(action protocol.ActionName, in form) {
		in["lecture"], in["version"] = s.Lecture, 1
		h.do(p.home.site, p.Actor, action, in)
	}
	finished := n%4 != 3
	respond("lecture.track", form{"finished": finished})
	if finished {
		respond("lecture.answer", form{"question": 1, "choice": s.Content.Quiz[0].Answer})
		respond("lecture.rate", form{"choice": h.between(4, 5)})
	}
}

func (h *history) askLecturer(p *resident) {
	h.do(p.home.site, p.Actor, "lecture.post", form{"lecture": "salt", "text": "酱油和腐乳里的盐也要算进去吗？", "public": true})
}
