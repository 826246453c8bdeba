package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httputil"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
)

// phonePages measures the phone channel of a three-node county. The resident uses a follower, so each page with
// personal data waits for its audit entry to pass through the leader.
func phonePages(r *run) error {
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	addresses, err := loopback.Free(3)
	if err != nil {
		return err
	}
	logins := map[string]string{}
	for _, p := range demo.People() {
		logins[p.Login] = pass
	}
	g, err := r.openCellWith(program, testcluster.Options{Sites: testcluster.Sites(1), Demo: logins, More: func(node int) map[string]any {
		return map[string]any{"smsDir": r.dir,
			"phone": map[string]any{"listen": addresses[node], "address": "http://" + addresses[0], "rate": 10_000}}
	}})
	if err != nil {
		return err
	}
	defer g.Close()
	leader, err := g.Leader(r.ctx)
	if err != nil {
		return err
	}
	follower := addresses[(slices.Index(g.Nodes, leader)+1)%len(addresses)]
	b, err := formclient.NewBrowser(follower)
	if err != nil {
		return err
	}
	defer b.Close()
	// The sample records are being written. Raft's heartbeats keep a node of three from ever resting as a lone one does.
	if err := awaitIdle(r.ctx, 8, func() int { return nodesCPU(g) / len(g.Nodes) }); err != nil {
		return err
	}
	if err := r.phoneSignIn(b); err != nil {
		return fmt.Errorf("sign in: %w", err)
	}
	paths, err := r.phoneBook(b)
	if err != nil {
		return fmt.Errorf("book: %w", err)
	}
	return r.timePhone(b, follower, append(paths, "/", "/appointment/mine", "/appointment/notices", "/report",
		"/exam/mine", "/prescription", "/taking", "/identity/me", "/identity/consent/basic"))
}

func (r *run) phoneSignIn(b *formclient.Browser) error {
	ctx, cancel := context.WithTimeout(r.ctx, time.Minute)
	defer cancel()
	user := demo.PhoneUser()
	_, err := b.Press(ctx, "/identity/signin", "/identity/code", map[string]string{"phone": user.Phone})
	var code [][]byte
	for pattern := regexp.MustCompile(`验证码 (\d{6})`); code == nil && err == nil; {
		sent, _ := os.ReadFile(filepath.Join(r.dir, "messages.jsonl")) // absent before the first message
		code, err = pattern.FindSubmatch(sent), protocol.Pause(ctx, 100*time.Millisecond)
	}
	if err != nil {
		return err
	}
	_, err = b.Press(ctx, "/identity/signin/code", "/identity/enter",
		map[string]string{"secret": string(code[1]), "proof": user.Number[len(user.Number)-4:]})
	for _, purpose := range []string{"basic", "health"} {
		if err == nil {
			_, err = b.Press(ctx, "/identity/consent/"+purpose, "/do/identity.consent", nil)
		}
	}
	return err
}

// phoneBook books a visit, and returns the pages on the way.
func (r *run) phoneBook(b *formclient.Browser) ([]string, error) {
	paths := []string{"/appointment/departments", "/appointment/departments/c2-02"}
	for _, prefix := range []string{"/appointment/session/", "/appointment/slot/"} {
		links, err := b.All(r.ctx, paths[len(paths)-1], prefix)
		// A slot that a station holds can only be requested.
		links = slices.DeleteFunc(links, func(l formclient.Link) bool { return strings.Contains(l.Text, "申请") })
		if err != nil || len(links) == 0 {
			return nil, errors.Join(err, fmt.Errorf("no link to %s", prefix))
		}
		paths = append(paths, links[len(links)-1].Href)
	}
	done, err := b.Press(r.ctx, paths[len(paths)-1], "/do/appointment.book", nil)
	if err != nil {
		return nil, err
	}
	paths[len(paths)-1] = done.URL.Path
	return paths, nil
}

func (r *run) timePhone(b *formclient.Browser, address string, paths []string) error {
	var times []time.Duration
	heaviest := 0
	for round := range pageOpenings + 1 {
		for _, path := range paths {
			began := time.Now()
			status, _, html, err := b.Bytes(r.ctx, path)
			if err != nil || status != http.StatusOK {
				return errors.Join(err, fmt.Errorf("%s: status %d", path, status))
			}
			if round > 0 {
				times = append(times, time.Since(began))
				continue
			}
			assets, err := r.assetBytes(address, html)
			if err != nil {
				return err
			}
			heaviest = max(heaviest, len(html)+assets)
		}
	}
	r.emit(Figure{Bench: "phone.page", Metric: "first_load_kb", Value: float64(heaviest) / 1000, Unit: "kB"})
	r.emit(Figure{Bench: "phone.page", Metric: "p50_ms", Value: percentile(times, 0.5), Unit: "ms"})
	r.emit(Figure{Bench: "phone.page", Metric: "p95_ms", Value: percentile(times, 0.95), Unit: "ms"})
	return nil
}

// assetBytes is what a browser with an empty cache receives for all that a page names, headers included.
func (r *run) assetBytes(address string, html []byte) (total int, err error) {
	names := regexp.MustCompile(`/static/[\w.-]+`).FindAllString(string(html), -1)
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		req, err := http.NewRequestWithContext(r.ctx, http.MethodGet, "http://"+address+name, nil)
		if err != nil {
			return 0, err
		}
		req.Header.Set("Accept-Encoding", "gzip") // set by hand, so that the body stays compressed
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			return 0, err
		}
		wire, err := httputil.DumpResponse(resp, true)
		if err = errors.Join(err, resp.Body.Close()); err != nil || resp.StatusCode != http.StatusOK {
			return 0, errors.Join(err, fmt.Errorf("%s: status %d", name, resp.StatusCode))
		}
		total += len(wire)
	}
	return total, nil
}
