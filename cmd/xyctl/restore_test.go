package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/archive"
	"xiangyi/cloud/archive/copies"
	"xiangyi/cloud/cluster"
	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/sandbox/county/loopback"
	"xiangyi/cmd/sandbox/county/pki"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/edge/uplink"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/blobs"
	"xiangyi/replication/store"
)

// burning is a county of three nodes, with two stations and a hospital, whose nodes will all
// be lost.
type burning struct {
	*testing.T
	dir     string
	backups string
	secrets seal.Secrets
	trust   *pki.Authority
	addr    []string // five for each node
	sites   []protocol.Site
	seed    []care.Request
	clinic  *hospital.Hospital
	stop    func()
}

// begin is a county with one session of the hospital, in some days.
func (b *burning) begin() {
	doctor, login := care.ID(""), ""
	for _, p := range demo.People() {
		if p.Department == "c1-03.04" && doctor == "" {
			doctor, login = p.ID, p.Login
		}
	}
	for _, q := range demo.Requests(b.sites, map[string]string{login: "Demo-pass-1"}) {
		if q.Name != "appointment.set-pattern" && q.Name != "appointment.plan" {
			b.seed = append(b.seed, q)
		}
	}
	input, err := protocol.Encode(appointment.OpenInput{Doctor: doctor, Department: "c1-03.04", Date: time.Now().In(care.Zone).AddDate(0, 0, 4).Format(time.DateOnly),
		From: "08:30", To: "10:30", Minutes: 10, Places: 2, Fee: "20"})
	if err != nil {
		b.Fatal(err)
	}
	b.seed = append(b.seed, care.Request{Actor: care.Machine("setup"), Name: "appointment.open", Input: input, Key: "drill:open"})
}

func (b *burning) config(i int) cluster.Config {
	name := []string{"n1", "n2", "n3"}[i]
	own, err := b.trust.Issue(name, "node")
	if err != nil {
		b.Fatal(err)
	}
	at := b.addr[5*i:]
	c := cluster.Config{Node: name, Dir: filepath.Join(b.dir, name), Raft: at[0], Stations: at[1], Routes: at[2], Portal: at[3], Ops: at[4], TLS: own,
		Secrets: b.secrets, Sites: b.sites, Hospital: cluster.HospitalConfig{Addr: b.clinic.Addr(), Organisation: "c1"},
		Seed: b.seed, Theme: "xiangyi", Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	if i == 0 {
		c.Backups = cluster.Backups{To: archive.Config{Dir: b.backups}, Every: time.Hour, Since: time.Hour, Keep: 3}
	}
	for n, id := range []string{"n1", "n2", "n3"} {
		c.Peers = append(c.Peers, cluster.Peer{ID: id, Raft: b.addr[5*n], Routes: b.addr[5*n+2]})
	}
	return c
}

// start runs the three nodes in their present folder.
func (b *burning) start() {
	ctx, cancel := context.WithCancel(context.Background())
	var ends []func()
	for i := range 3 {
		n, err := cluster.Open(b.config(i))
		if err != nil {
			b.Fatal(err)
		}
		ended := make(chan error, 1)
		go func() { ended <- n.Run(ctx) }()
		ends = append(ends, func() {
			<-ended
			if err := n.Close(); err != nil {
				b.Error(err)
			}
		})
	}
	b.stop = func() {
		cancel()
		for _, end := range ends {
			end()
		}
		b.stop = func() {}
	}
}

// until waits for something that others bring about.
func (b *burning) until(what string, ok func() bool) {
	b.Helper()
	for end := time.Now().Add(4 * time.Minute); !ok(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			b.Fatalf("%s: not within four minutes", what)
		}
	}
}

// village is a station's records, rules and line, without its screens.
type village struct {
	*burning
	site   protocol.Site
	db     *store.DB
	engine *care.Engine
	photos *blobs.Store
	line   *uplink.Uplink
}

func (b *burning) village(i int) *village {
	v := &village{burning: b, site: b.sites[i]}
	secrets := seal.Secrets{County: b.secrets.County, Site: [32]byte{byte(10 + i)}}
	services, log := serviceregistry.Services(), slog.New(slog.DiscardHandler)
	var err error
	if v.db, err = store.Open(store.Options{CoreOptions: store.CoreOptions{Site: v.site, Keys: seal.Derived(secrets), Rand: rand.Reader, Kinds: care.Kinds(services), Small: true},
		Now: time.Now, Clock: func() protocol.ClockState { return protocol.ClockState{} }}); err != nil {
		b.Fatal(err)
	}
	if v.engine, err = care.NewEngine(v.db, care.AtStation, nil, services); err != nil {
		b.Fatal(err)
	}
	own, err := b.trust.Issue(string(v.site), "station")
	if err != nil {
		b.Fatal(err)
	}
	if v.photos, err = blobs.Open(blobs.Options{Disk: blobs.NewDisk(), Keys: seal.Derived(secrets), Rand: rand.Reader, Now: time.Now, Budget: 100 << 10, Log: log}); err != nil {
		b.Fatal(err)
	}
	if v.line, err = uplink.Open(uplink.Config{Blobs: v.photos, Errands: v.errands, NextErrands: func(ctx context.Context, _ int) error { return protocol.Pause(ctx, 100*time.Millisecond) }, Site: v.site, Store: v.db, Servers: []string{b.addr[1], b.addr[6], b.addr[11]}, TLS: own, Keys: seal.Derived(secrets),
		County: b.secrets.Key.Public(), Rand: rand.Reader, Log: log}); err != nil {
		b.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- v.line.Run(ctx) }()
	b.Cleanup(func() { cancel(); <-ended; v.line.Close(); _ = v.db.Close() })
	return v
}

// book sells a slot of the hospital that this station holds to a new villager.
func (v *village) book(n int) care.ID {
	v.Helper()
	who, err := demo.Villager(v.Context(), v.engine, n)
	if err != nil {
		v.Fatal(err)
	}
	var made care.ID
	v.until(string(v.site)+" sells a slot", func() bool {
		var free []care.ID
		err := v.db.View(v.Context(), func(r protocol.Reader) error {
			all, err := caretest.Collect[appointment.Slot](r, appointment.SlotsByHolder.Where(string(v.site), "free").Since(time.Now()))
			for _, s := range all {
				if strings.HasPrefix(string(s.Value.Department), "c1-") {
					free = append(free, s.Ref.ID)
				}
			}
			return err
		})
		for _, slot := range free {
			input, _ := protocol.Encode(appointment.Booking{Person: who.ID, Slot: slot})
			if a, err := v.engine.Do(v.Context(), care.Request{Actor: who, Name: "appointment.book", Input: input}); err == nil {
				made = a.About.ID
				return true
			}
		}
		return err != nil // not declared yet
	})
	return made
}

// errands are the photos that the county does not hold.
func (v *village) errands(ctx context.Context) (out []blobs.Errand, err error) {
	err = v.db.View(ctx, func(r protocol.Reader) error {
		all, err := media.Errands(r, v.site)
		for _, e := range all {
			if e.Up {
				out = append(out, blobs.Errand(e))
			}
		}
		if err == nil {
			_, err = media.Again(r, v.site)
		}
		return err
	})
	return out, err
}

// photograph takes a photo of a new villager, and lets it go when the county holds it.
func (v *village) photograph(n int) blobs.Ref {
	v.Helper()
	who, err := demo.Villager(v.Context(), v.engine, n)
	if err != nil {
		v.Fatal(err)
	}
	ref, err := v.photos.Put("image/jpeg", bytes.Repeat([]byte("a wound"), 9<<10))
	if err != nil {
		v.Fatal(err)
	}
	input, _ := protocol.Encode(media.Taken{Person: who.ID, Sort: "wound", Photo: care.Blob{Ref: ref.String(), Type: "image/jpeg", Size: 63 << 10}})
	if _, err := v.engine.Do(v.Context(), care.Request{Actor: care.Actor{ID: "st-1", Role: care.Doctor, Method: care.ByPassword, Assurance: 2}, Name: media.Add, Input: input}); err != nil {
		v.Fatal(err)
	}
	v.until("the county holds the photo", func() bool { return v.photos.Held(ref) })
	if _, err := v.photos.Put("image/jpeg", bytes.Repeat([]byte("another"), 9<<10)); err != nil || v.photos.Whole(ref) {
		v.Fatalf("the station did not make room: %v", err)
	}
	return ref
}

// shows reports whether a node has a photo on its disk, as a copy of that is.
func (b *burning) shows(i int, ref blobs.Ref) bool {
	b.Helper()
	dir := filepath.Join(b.TempDir(), "blobs")
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(b.config(i).Dir, "blobs"))); err != nil {
		return false // files come and go
	}
	s, err := blobs.Open(blobs.Options{Dir: dir, Keys: seal.Derived(b.secrets), Rand: rand.Reader, Now: time.Now, Log: slog.New(slog.DiscardHandler)})
	return err == nil && s.Whole(ref)
}

// level reports whether the county holds all of the station, and the same.
func (v *village) level() bool {
	w, err := v.db.Waiting()
	f := v.line.State().Fresh
	return err == nil && w.Count == [protocol.Lanes]uint64{} && f.Level && f.Compared && f.Equal
}

// heard counts messages of a kind about a visit at the hospital.
func (b *burning) heard(kind string, id care.ID) (n int) {
	for _, m := range b.clinic.Messages() {
		if m.Type == kind && care.ID(m.Placer) == id {
			n++
		}
	}
	return n
}

// file is the configuration that a node's restoration reads.
func (b *burning) file(i int, secrets string) string {
	b.Helper()
	c := b.config(i)
	var peers []map[string]string
	for _, p := range c.Peers {
		peers = append(peers, map[string]string{"id": p.ID, "raft": p.Raft})
	}
	raw, err := json.Marshal(map[string]any{"node": c.Node, "dir": c.Dir, "raft": c.Raft, "peers": peers, "secrets": secrets, "sites": c.Sites,
		"backups": map[string]any{"dir": b.backups}})
	if err != nil {
		b.Fatal(err)
	}
	name := filepath.Join(b.TempDir(), "cloud.json")
	if err := os.WriteFile(name, raw, 0o600); err != nil {
		b.Fatal(err)
	}
	return name
}

// must runs xyctl and gives what it prints.
func (b *burning) must(args ...string) map[string]any {
	b.Helper()
	code, said, text := ctl(args...)
	if code != 0 {
		b.Fatalf("xyctl %s: %d %s", strings.Join(args, " "), code, text)
	}
	return said
}

func TestAllNodesBurnAndTheCountyComesBack(t *testing.T) {
	key, err := seal.NewPrivateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	secrets, public := papersOf(t, key)
	b := &burning{T: t, dir: t.TempDir(), backups: t.TempDir(), secrets: seal.Secrets{County: [32]byte{1}, Site: [32]byte{2}, Key: key}, sites: []protocol.Site{"v01", "v02"}}
	if b.trust, err = pki.New(); err != nil {
		t.Fatal(err)
	}
	if b.addr, err = loopback.Free(15); err != nil {
		t.Fatal(err)
	}
	if b.clinic, err = hospital.Open(hospital.Options{Addr: "127.0.0.1:0", Adopt: true, Quiet: true}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.clinic.Close() })
	b.begin()
	b.start()
	t.Cleanup(func() { b.stop() })
	v, w := b.village(0), b.village(1)
	visits, photo := []care.ID{v.book(1)}, w.photograph(7)
	b.until("all is level", func() bool { return v.level() && w.level() })
	b.until("the photo is in the backup", func() bool {
		b.must("backup", "now", "--node", b.addr[4], "--whole")
		return b.must("backup", "prove", "--in", b.backups, "--secrets", secrets, "--key", public)["photos"] == 1.0
	})
	b.damagedCopyIsRewritten(photo)

	visits = append(visits, v.book(2), w.book(3)) // the backup has none of it; hospital and stations know
	b.until("the hospital has them", func() bool {
		return !slices.ContainsFunc(visits, func(id care.ID) bool { return b.heard("SRM^S01", id) == 0 })
	})
	b.until("all is level", func() bool { return v.level() && w.level() })
	head := filepath.Join(t.TempDir(), "head.json")
	b.must("audit", "head", "--node", b.addr[4], "--out", head)
	paper := filepath.Join(t.TempDir(), "restore.json")
	if code, _, text := ctl("restore", "--config", b.file(0, secrets), "--paper", paper); code == 0 || !strings.Contains(text, "stop every node first") {
		t.Errorf("beside the living county: %d %s", code, text)
	}
	b.stop()
	b.dir = t.TempDir()
	for i := range 3 {
		b.must("restore", "--config", b.file(i, secrets), "--paper", paper, "--head", head)
	}
	if code, _, text := ctl("restore", "--config", b.file(0, secrets), "--paper", paper); code == 0 || !strings.Contains(text, "move "+b.dir) {
		t.Errorf("a second time: %d %s", code, text)
	}
	visits = append(visits, v.book(4)) // there is no county
	b.start()
	b.until("every node has the photo again, which no station has", func() bool { return b.shows(0, photo) && b.shows(1, photo) && b.shows(2, photo) })
	b.until("nobody is awaited", func() bool {
		_, said, _ := ctl("restore", "report", "--node", b.addr[4])
		back, _ := said["back"].([]any)
		return len(back) == 2
	})
	if b.heard("SRM^S01", visits[3]) > 0 {
		t.Error("the hospital is told before connectors are resumed")
	}
	b.resume()
	visits = append(visits, v.book(5), w.book(6)) // life goes on
	b.until("the hospital has them", func() bool {
		return !slices.ContainsFunc(visits, func(id care.ID) bool { return b.heard("SRM^S01", id) == 0 })
	})
	b.until("all is level", func() bool { return v.level() && w.level() })
	for n, id := range visits {
		if times := b.heard("SRM^S01", id); times != 1 {
			t.Errorf("the hospital heard of visit %d %d times", n, times)
		}
	}
	proof := filepath.Join(t.TempDir(), "proof.json")
	b.must("audit", "prove", "--node", b.addr[9], "--change", "restored", "--since", head, "--out", proof)
	b.must("audit", "verify", "--key", public, "--proof", proof, "--head", head)
	b.until("the hospital is asked to reconcile its test orders", func() bool { return b.hasTask("order-reconcile-c1-") })
}

// damagedCopyIsRewritten flips a byte of a photo's copy, which the restore later needs.
func (b *burning) damagedCopyIsRewritten(photo blobs.Ref) {
	path := filepath.Join(b.backups, copies.Path(seal.Derived(b.secrets), photo))
	raw, err := os.ReadFile(path)
	if err != nil {
		b.Fatal(err)
	}
	raw[len(raw)/2] ^= 1
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		b.Fatal(err)
	}
	if said := b.must("backup", "now", "--node", b.addr[4], "--whole"); said["photosRewritten"] != 1.0 {
		b.Errorf("backup now says %v", said)
	}
	if _, _, text := ctl("doctor", b.addr[4]); !strings.Contains(text, "1 damaged copies of photos in its backup were rewritten") {
		b.Errorf("doctor says %s", text)
	}
}

// resume asks a follower if there is one among the first two nodes, which passes the request on.
func (b *burning) resume() {
	ops := b.addr[4]
	if s := look(b.Context(), ops).node; s != nil && s.Leader {
		ops = b.addr[9]
	}
	if code, _, text := ctl("restore", "resume", "--node", ops); code != 0 || !strings.Contains(text, "are resumed") {
		b.Fatalf("xyctl restore resume: %d %s", code, text)
	}
}

// hasTask looks for a supervisor's open task in a new backup.
func (b *burning) hasTask(prefix string) (found bool) {
	b.must("backup", "now", "--node", b.addr[4])
	from, chain, err := findChain(b.Context(), b.backups, "", b.secrets.Key.Public())
	if err != nil {
		b.Fatal(err)
	}
	trust := ledger.Trust{Keys: seal.Derived(b.secrets), County: b.secrets.Key.Public(), Rand: rand.Reader}
	if _, _, err := ledger.ProveChain(b.Context(), from, chain, b.TempDir(), trust, func(r protocol.Reader) error {
		q := care.TasksByFor.Where(string(care.Supervisor), "open")
		all, err := caretest.Collect[care.Task](r, q)
		for _, t := range all {
			found = found || strings.HasPrefix(string(t.Ref.ID), prefix)
		}
		return err
	}); err != nil {
		b.Fatal(err)
	}
	return found
}
