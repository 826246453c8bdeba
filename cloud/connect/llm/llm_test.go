package llm

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/education/advice"
)

func TestWorkerSendsOnlyToAnApprovedRecipient(t *testing.T) {
	requests := make(chan string, 4)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		requests <- r.URL.Path + " " + r.Header.Get("Authorization") + " " + string(body)
		_, _ = io.WriteString(w, `{"choices":[{"finish_reason":"stop","message":{"content":"<think>嗯</think>多休息。"}}]}`)
	}))
	defer server.Close()
	people := caretest.People(care.KindItem, chart.KindVisitNote, chart.KindMedicationStatement)
	for i := range people.Kinds {
		people.Kinds[i].Indexes = []protocol.Index{{Name: "person", Fields: []string{"person"}, Time: "at"}}
	}
	world := caretest.New(t, people, advice.Service(nil))
	county := world.County()
	county.Seed(care.ItemRef(advice.Item), "", &care.Item{State: care.ItemOnline})
	who := county.Register("p1", care.Person{Name: "王样例"}, care.ConsentHealth)
	splittest.Split(t, county.Model, who.ID)
	config := Config{URL: server.URL + "/v1/", Model: "m", Key: "k", Answers: true}
	w := Worker{config, county.Engine, county.Model, slog.New(slog.DiscardHandler)}
	step := func() {
		if err := w.Step(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	rephrase := func() (g advice.Generation) {
		id := county.Do(who, "advice.ask", map[string]string{"person": "p1", "text": "王样例 138 0000 0001 感冒了"}).About.ID
		county.Do(who, "advice.choose", map[string]any{"inquiry": id, "chosen": "感冒了怎么办"})
		county.Do(who, "advice.rephrase", advice.OneInquiry{Inquiry: id})
		step()
		county.Look(func(r protocol.Reader) (err error) {
			g, _, err = care.Read(r, advice.GenerationKind, id)
			return err
		})
		return g
	}
	step()
	if g := rephrase(); g.State != "failed" || len(requests) > 0 {
		t.Fatalf("unregistered recipient: state %s, %d requests", g.State, len(requests))
	}
	county.Seed(care.UseKind.Ref(advice.Partner), "", &care.Use{Terms: []care.Term{{Since: world.Now(), Until: "2999-01-01"}}})
	if g := rephrase(); g.Text != "【AI 生成】多休息。" {
		t.Fatalf("state %s, text %q", g.State, g.Text)
	}
	sent := <-requests
	for _, want := range []string{"/v1/chat/completions Bearer k ", `"*** *** 感冒了"`, "感冒了怎么照顾自己"} {
		if !strings.Contains(sent, want) {
			t.Errorf("the request lacks %s: %s", want, sent)
		}
	}
}

func TestIncompleteResponsesAreErrors(t *testing.T) {
	for _, body := range []string{
		"", "<html>", `{"error":{"message":"x"}}`,
		`{"choices":[{"finish_reason":"length","message":{"content":"多"}}]}`,
		`{"choices":[{"message":{"content":"<think>多"}}]}`,
	} {
		if text, err := readCompletion(strings.NewReader(body)); err == nil {
			t.Errorf("%s gave %q", body, text)
		}
	}
}

func TestConfigCheck(t *testing.T) {
	for c, valid := range map[Config]bool{
		{}: true,
		{URL: "https://llm.example/v1", Model: "m"}: true,
		{URL: "http://llm.example/v1", Model: "m"}:  false,
		{URL: "https://llm.example/v1"}:             false,
		{Answers: true}:                             false,
	} {
		if err := c.Check(); (err == nil) != valid {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestExtraFieldsSatisfyAStrictModel(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if !strings.Contains(string(body), `"enable_thinking":false`) || strings.Contains(string(body), "temperature") {
			http.Error(w, `{"error":{"code":"invalid_parameter_error","message":"头疼"}}`, http.StatusBadRequest)
			return
		}
		io.WriteString(w, `{"choices":[{"message":{"content":"好"}}]}`)
	}))
	defer server.Close()
	c := Config{URL: server.URL, Model: "m"}
	if _, err := c.chat(t.Context(), "", "头疼"); err == nil || err.Error() != "status 400, invalid_parameter_error" {
		t.Errorf("without extra fields: %v", err)
	}
	c.Extra = `{"enable_thinking": false, "temperature": null}`
	if text, err := c.chat(t.Context(), "", "头疼"); text != "好" {
		t.Errorf("with them: %q, %v", text, err)
	}
	for _, c.Extra = range []string{`[1]`, `{"stream": true}`} {
		if c.Check() == nil {
			t.Errorf("%s is accepted", c.Extra)
		}
	}
}
