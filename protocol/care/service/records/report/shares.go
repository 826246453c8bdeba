package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// shares lists the copies that people took with them, on paper or as a file.
func shares(r protocol.Reader, from, to time.Time) ([]care.Share, error) {
	found, err := care.All(r, PrintKind, AllPrints.Since(from).Before(to))
	var out []care.Share
	for _, f := range found {
		p := &f.Value
		if p.State != PrintDone {
			continue
		}
		s := care.Share{At: p.Asked, To: "领取报告的人", What: "打印的报告", Person: p.Person, Purpose: care.ForPrint, By: p.By}
		if p.Medium == AsFile {
			s.What = "存成文件的报告"
		}
		out = append(out, s)
	}
	return out, err
}
