package web

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"
)

func TestPatchHasOnlyTheRowsThatChanged(t *testing.T) {
	messages := make(chan []byte, 1)
	out := &subscription{patches: true, messages: messages}
	s := stream{w: out, out: http.NewResponseController(out)}
	const a, b, c = "<tr><td>a\n\ndata: 0</td></tr>", "<tr><td>b</td></tr>", "<tr><td>c</td></tr>"
	const head, tail = "<table>", "<tr><td>"
	var previous []string
	for _, step := range []struct{ region, sent []string }{
		{[]string{head, a, b, tail, "<form>1", "</form>"}, []string{head, a, b, tail, "<form>1", "</form>"}},
		{[]string{head, c, b, a, tail, "<form>2", "</form>"}, []string{c, "<form>2"}},
		{[]string{head, a, a}, nil},
		{[]string{head, a, b}, []string{b}},
	} {
		if err := s.sendRegion([]byte(strings.Join(step.region, ""))); err != nil {
			t.Fatal(err)
		}
		message := string(<-messages)
		data, isPatch := strings.CutSuffix(strings.TrimPrefix(message, "event: 0\ndata: "), "\nid: patch\n\n")
		if !isPatch || strings.Contains(data, "\n") {
			t.Fatalf("the message is %q", message)
		}
		var patch []any
		if err := json.Unmarshal([]byte(data), &patch); err != nil {
			t.Fatal(err)
		}
		var region, sent []string
		for _, piece := range patch {
			if html, isNew := piece.(string); isNew {
				region, sent = append(region, html), append(sent, html)
			} else {
				region = append(region, previous[int(piece.(float64))])
			}
		}
		if !slices.Equal(region, step.region) || !slices.Equal(sent, step.sent) {
			t.Errorf("%q arrived as %q, of which %q was sent", step.region, region, sent)
		}
		previous = region
	}
}
