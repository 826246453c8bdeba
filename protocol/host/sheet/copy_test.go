package sheet

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol/care/service/oversight/privacy"
)

func TestACopyOfOnesDataIsAReadablePDF(t *testing.T) {
	long := strings.Repeat("很长的说明。", 400)
	doc := Copy(&privacy.Paper{Title: "个人信息副本", Made: time.Date(2030, 1, 7, 8, 0, 0, 0, time.UTC), Facts: [][2]string{{"生成站点", "v01"}},
		Parts: []privacy.Section{{Heading: "基本资料"}, {Heading: "2030-01-07 08:00", Lines: [][2]string{{"名称", "张示例"}, {"说明", long}, {"值", "36.60"}}}}})
	b, err := doc.Bytes()
	if err != nil || !bytes.HasPrefix(b, []byte("%PDF")) || len(doc.Missing()) > 0 {
		t.Errorf("%d bytes, %v, without %q", len(b), err, doc.Missing())
	}
}
