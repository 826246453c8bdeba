package consult_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/triage"
)

// askUnstored posts a question that is answered without being stored.
func (h *countyHost) askUnstored(page, text string) *httptest.ResponseRecorder {
	body := url.Values{"_from": {page}, "_health": {"1"}, "q": {text}}.Encode()
	r := h.request(patient, "", "application/x-www-form-urlencoded", strings.NewReader(body))
	r.URL.Path = screen.SeekPath
	return h.send(r)
}

func TestOverlongQuestionIsRefusedWithTheCause(t *testing.T) {
	h := newCountyHost(t)
	if w := h.askUnstored("/triage", strings.Repeat("。", triage.MaxText)); w.Code != http.StatusSeeOther {
		t.Errorf("a text within the limit is answered %d", w.Code)
	}
	for _, characters := range []int{triage.MaxText + 1, 4000, 30000} {
		w := h.askUnstored("/advice", strings.Repeat("。", characters))
		h.refused(w, "填写的内容太长，请缩短后再试。急症请马上打 120。", `href="/advice"`)
	}
}

func TestOverlongQuestionStillRaisesTheAlarm(t *testing.T) {
	for name, text := range map[string]string{
		"at the beginning": chestPain + strings.Repeat("。", triage.MaxText),
		"beyond the limit": strings.Repeat("。", 4000) + chestPain,
		"form too long":    chestPain + strings.Repeat("。", 30000),
	} {
		t.Run(name, func(t *testing.T) {
			h := newCountyHost(t)
			h.refused(h.askUnstored("/advice", text), "可能是急症，请马上打 120", "已经记下")
			h.oneTask(h.county)
		})
	}
}
