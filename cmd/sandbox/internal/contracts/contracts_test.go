// Package contracts has independent validators check docs/contracts, and the traffic of a running demo against it.
// .ci/contracts installs them and runs these tests.
package contracts

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/county/countytest"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/cmd/sandbox/sample"
	"xiangyi/cmd/sandbox/scripted"
)

const (
	root            = "../../../../"
	dataContract    = root + "docs/contracts/data.openapi.yaml"
	bridgeContract  = root + "docs/contracts/payment-bridge.openapi.yaml"
	channelContract = root + "docs/contracts/channel.openapi.yaml"
	devicesContract = root + "docs/contracts/devices.asyncapi.yaml"
)

type (
	object = map[string]any
	fields = map[string]string
)

func TestMain(m *testing.M) { countytest.Main(m) }

func needValidators(t *testing.T) {
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs the validators: .ci/run contracts")
	}
}

func TestDemoFollowsContracts(t *testing.T) {
	needValidators(t)
	d := openDemo(t)
	pushes := &recording[exchange]{}
	origin, bridge, broker := d.openDataAPI(t, pushes), d.tapBridges(t), d.tapBroker(t)
	d.start(t)
	t.Run("bridge", func(t *testing.T) { testBridge(t, d, bridge) })
	t.Run("data", func(t *testing.T) { testDataAPI(t, d, origin, pushes) })
	t.Run("devices", func(t *testing.T) { testDevices(t, d, broker) })
	t.Run("channel", func(t *testing.T) { testChannel(t, d) })
}

func TestValidatorsRefuseInvalidContracts(t *testing.T) {
	needValidators(t)
	tree, err := filepath.Abs(root)
	check(t, err)
	spoil := strings.NewReplacer("\n  version:", "\n  edition:", "../../edge", tree+"/edge")
	for _, contract := range []string{dataContract, devicesContract} {
		text, err := os.ReadFile(contract)
		check(t, err)
		invalid := filepath.Join(t.TempDir(), filepath.Base(contract))
		check(t, os.WriteFile(invalid, []byte(spoil.Replace(string(text))), 0o600))
		_, err = validate(t, invalid, []exchange{})
		if !strings.Contains(fmt.Sprint(err), "required property") {
			t.Errorf("%s without a version: got %v, want a missing property", contract, err)
		}
	}
}

// demo is the county of "sandbox --sample-data --nodes 1".
type demo struct{ *county.County }

func openDemo(t *testing.T) *demo {
	bin, err := programs.Tested(t.Context())
	check(t, err)
	c, err := county.Open(county.Options{Dir: t.TempDir(), Bin: bin, Nodes: 1, Province: true})
	check(t, err)
	t.Cleanup(func() { check(t, c.Close()) })
	check(t, c.Populate(func() error {
		_, err := sample.Write(t.Context(), c, time.Now(), func(string) {})
		return err
	}))
	return &demo{County: c}
}

// configure edits the configuration of a process that has not started.
func (d *demo) configure(t *testing.T, process county.Name, edit func(object)) {
	file := filepath.Join(d.Dir, string(process)+".json")
	raw, err := os.ReadFile(file)
	check(t, err)
	var config object
	check(t, json.Unmarshal(raw, &config))
	edit(config)
	raw, err = json.Marshal(config)
	check(t, err)
	check(t, os.WriteFile(file, raw, 0o600))
}

func (d *demo) start(t *testing.T) {
	check(t, d.Launch(bounded(t)))
}

// kiosk has a resident sign in by card at the first station.
func (d *demo) kiosk(t *testing.T) (b *formclient.Browser) {
	s := scripted.New(bounded(t), d.County)
	t.Cleanup(s.Close)
	check(t, scripted.Try(func() { b = s.A.Resident(0, "").AtKiosk().Browser }))
	return b
}

func (d *demo) signIn(t *testing.T, at county.Address, login string) *formclient.Browser {
	b, err := formclient.NewBrowser(string(at))
	check(t, err)
	t.Cleanup(b.Close)
	check(t, d.SignIn(bounded(t), b, at, login))
	return b
}

// form waits until a page offers an action.
func form(t *testing.T, b *formclient.Browser, path, action string) *formclient.Form {
	t.Helper()
	f, err := b.AwaitForm(bounded(t), path, "/do/"+action)
	check(t, err)
	return f
}

func submit(t *testing.T, b *formclient.Browser, f *formclient.Form, values fields) *formclient.Page {
	t.Helper()
	p, err := b.Submit(t.Context(), f, values)
	check(t, err)
	check(t, p.OK())
	return p
}

func press(t *testing.T, b *formclient.Browser, path, action string, values fields) *formclient.Page {
	t.Helper()
	return submit(t, b, form(t, b, path, action), values)
}

func bounded(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

func eventually(t *testing.T, condition func() error) {
	t.Helper()
	check(t, formclient.Until(bounded(t), condition))
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// recording holds traffic in the order of its arrival.
type recording[T any] struct {
	mu   sync.Mutex
	seen []T
}

func (r *recording[T]) add(item T) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.seen = append(r.seen, item)
}

func (r *recording[T]) all() []T {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.seen)
}

// await returns the first item whose printed form has all these texts.
func (r *recording[T]) await(t *testing.T, texts ...string) (found T) {
	t.Helper()
	eventually(t, func() error {
		for _, found = range r.all() {
			printed := fmt.Sprint(found)
			if !slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(printed, text) }) {
				return nil
			}
		}
		return fmt.Errorf("no traffic has %q; the last is %v", texts, found)
	})
	return found
}

// command gives a program an environment without proxies.
func command(t *testing.T, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(bounded(t), program, args...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + t.TempDir()}
	return cmd
}

func output(cmd *exec.Cmd) ([]byte, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %s%s", cmd, err, out, &stderr)
	}
	return out, nil
}

// verdict is what a validator prints.
type verdict struct {
	Problems []string // one for each item of the traffic; empty if it is accepted
	Unused   []string // operations without traffic
}

// validate returns an error if the contract itself is invalid.
func validate(t *testing.T, contract string, traffic any) (v verdict, err error) {
	cmd := command(t, "python3", "testdata/validate.py", contract)
	if strings.HasSuffix(contract, ".asyncapi.yaml") {
		cmd = command(t, "node", "testdata/validate.cjs", contract)
	}
	input, err := json.Marshal(traffic)
	check(t, err)
	cmd.Stdin = bytes.NewReader(input)
	out, err := output(cmd)
	if err != nil {
		return v, err
	}
	check(t, json.Unmarshal(out, &v))
	return v, nil
}

// wantConforming checks that the traffic is accepted and covers the contract, and that each control is refused.
func wantConforming[T any](t *testing.T, contract string, traffic []T, controls ...T) {
	t.Helper()
	v, err := validate(t, contract, slices.Concat(traffic, controls))
	check(t, err)
	for i, item := range traffic {
		if v.Problems[i] != "" {
			t.Errorf("%.2000s\nis refused: %.2000s", fmt.Sprint(item), v.Problems[i])
		}
	}
	for i := range controls {
		if why := v.Problems[len(traffic)+i]; why == "" {
			t.Errorf("control %d is accepted", i+1)
		} else {
			t.Logf("control %d is refused: %.100s", i+1, why)
		}
	}
	if len(v.Unused) > 0 {
		t.Errorf("no traffic for %v", v.Unused)
	}
	t.Logf("checked %d items of traffic", len(traffic))
}
