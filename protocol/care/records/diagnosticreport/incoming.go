package diagnosticreport

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// Incoming is the input of report.receive: one version of a report, as a
// connector took it out of the hospital's message. The person is named by our
// identifier, by a document, or by both.
type Incoming struct {
	Content
	Person   care.ID       `json:"person,omitempty"`
	Document care.Document `json:"document,omitzero"`
	Name     string        `json:"name"`              // of the patient, as the hospital writes it
	Critical bool          `json:"critical,omitzero"` // the hospital itself called it critical
	Station  protocol.Site `json:"station,omitempty"` // which station asked for it, if one did
	Panels   []Panel       `json:"panels,omitempty"`  // with them it updates those panels; without, the whole report
	Patient  Patient       `json:"patient,omitzero"`

	OtherOrder bool `json:"otherOrder,omitzero"` // its placer order number is another patient's
}

// Check refuses what cannot be filed.
func (in Incoming) Check() error {
	bad := func(what string) error {
		return protocol.Refuse("bad-report", "报告内容不完整：%s", what)
	}
	if err := in.checkSize(); err != nil {
		return err
	}
	switch {
	case in.Source == "" || in.Number == "":
		return bad("报告编号")
	case in.Title == "" || in.Issuer == "":
		return bad("名称")
	case in.Issued.IsZero() || in.Version < 0:
		return bad("报告时间")
	case in.Status != Preliminary && in.Status != Cancelled && !in.Status.Issued():
		return bad("状态")
	case in.Category != Lab && in.Category != Imaging && in.Category != Exam:
		return bad("类别")
	case strings.TrimSpace(in.Name) == "":
		return bad("姓名")
	case in.Person == "" && in.Document.Number == "" || in.Person != "" && !in.Person.Valid():
		return bad("证件号")
	case len(in.Panels) > 0 && !Covers(in.Panels, len(in.Items)):
		return bad("检查项目")
	case in.Station != "" && !in.Station.Valid():
		return bad("站点")
	}
	for _, i := range in.Items {
		if i.Code == "" || i.Name == "" {
			return bad("检查项目")
		}
	}
	return nil
}

// checkSize names the first limit that a report exceeds.
func (in *Incoming) checkSize() error {
	if len(in.Items) > MaxItems {
		return protocol.Refuse("bad-report", "报告有 %d 个项目，最多 %d 个，请分成几份发送", len(in.Items), MaxItems)
	}
	type field struct {
		name        string
		bytes, most int
	}
	fields := []field{
		{"发送方", len(in.Source), maxSource},
		{"报告编号", len(in.Number), MaxLine},
		{"名称", max(len(in.Title), len(in.Issuer)), MaxLine},
		{"姓名", len(in.Name), MaxLine},
		{"报告结论", len(in.Conclusion), MaxText},
		{"报告备注", len(in.Comment), MaxText},
	}
	for _, i := range in.Items {
		fields = append(fields,
			field{"检查项目", len(i.Code) + len(i.Name) + len(i.Unit) + len(i.Range), 4 * MaxLine},
			field{"项目的结果值", len(i.Value), MaxValue})
	}
	for _, f := range fields {
		if f.bytes > f.most {
			return protocol.Refuse("bad-report", "%s太长：有 %d 字节（UTF-8），最多 %d 字节", f.name, f.bytes, f.most)
		}
	}
	return nil
}

// LimitTimes leaves Version as stated, so that a repeated message keeps its Key.
func (in *Incoming) LimitTimes(arrival time.Time) {
	for i := range in.Panels {
		in.Panels[i].LimitTimes(arrival)
	}
	if len(in.Panels) > 0 && in.Issued.After(arrival) {
		in.Issued = arrival.Truncate(time.Second)
	}
}

// version is the given one; where the hospital counts none, the second in
// which the version was issued.
func (in *Incoming) Normal() {
	if in.Version == 0 {
		in.Version = in.Issued.Unix()
	}
	in.Name = strings.TrimSpace(in.Name)
}

// Key is the idempotency key of a version, at most 64 bytes.
func (in Incoming) Key() string {
	in.Normal()
	d := seal.Sum([]byte(in.Source), []byte{0}, []byte(in.Number), []byte{0}, []byte(strconv.FormatInt(in.Version, 10)))
	return "report:" + d.String()[:48]
}

// Covers reports whether panels account for exactly n items.
func Covers(panels []Panel, n int) bool {
	for _, p := range panels {
		if p.Kept < 0 || p.Kept > p.Items {
			return false
		}
		n -= p.Items
	}
	return n == 0 && len(panels) > 0
}

// Limits of one report. A longer one belongs into a document beside it.
const (
	MaxItems  = 200
	maxSource = 64   // bytes of the sending system's name
	MaxLine   = 200  // bytes of a name, unit or range
	MaxValue  = 1000 // bytes of a value
	MaxText   = 8000 // bytes of a conclusion
)
