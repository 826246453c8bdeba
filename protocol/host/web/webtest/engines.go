//go:build unix

package webtest

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// Engine is a window of any browser, with the little that a journey needs.
type Engine interface {
	Navigate(url string) error
	// Evaluate gives the value of an expression whose result is a string.
	Evaluate(expression string) (string, error)
}

// Chromium is a Tab as an Engine.
type Chromium struct{ Tab }

// Navigate implements Engine.
func (c Chromium) Navigate(url string) error { return chromedp.Do(c.Tab, chromedp.Navigate(url)) }

// Evaluate implements Engine.
func (c Chromium) Evaluate(expression string) (string, error) {
	return chromedp.Run(c.Tab, chromedp.Evaluate[string](expression))
}

// WeChatAgent is the user agent of WeChat's browser on Android.
const WeChatAgent = "Mozilla/5.0 (Linux; Android 13; wv) AppleWebKit/537.36 Chrome/116.0.0.0 Mobile Safari/537.36 MicroMessenger/8.0.47"

// AsWeChat gives a window WeChat's user agent, and runs a script before each page, such as a stand-in for the bridge.
func AsWeChat(t testing.TB, tab Tab, script string) {
	t.Helper()
	do(t, tab, func(ctx Tab, target *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, target, emulation.SetUserAgentOverride, emulation.SetUserAgentOverrideParams{UserAgent: WeChatAgent})
		return chromedp.Void{}, err
	})
	do(t, tab, beforeLoad(script))
}

// webDriver speaks WebDriver's commands over some transport.
type webDriver func(command string, params map[string]any) (json.RawMessage, error)

// Navigate implements Engine.
func (call webDriver) Navigate(url string) error {
	_, err := call("navigate", map[string]any{"url": url})
	return err
}

// Evaluate implements Engine.
func (call webDriver) Evaluate(expression string) (string, error) {
	raw, err := call("execute", map[string]any{"script": "return " + expression, "args": []any{}, "sandbox": nil})
	var out struct{ Value string }
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	return out.Value, err
}

// need finds a program, or skips the test. Where REQUIRE_PEERS is 1 it fails instead.
func need(t testing.TB, program, debian string) string {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a browser")
	}
	path, err := exec.LookPath(program)
	if err != nil && os.Getenv("REQUIRE_PEERS") == "1" {
		t.Fatalf("install %s: %v", debian, err)
	} else if err != nil {
		t.Skipf("install %s: %v", debian, err)
	}
	return path
}

func freePort(t testing.TB) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return strconv.Itoa(l.Addr().(*net.TCPAddr).Port)
}

// launch runs a program with its own home until the test ends, and connects to its port.
func launch(t testing.TB, port string, env []string, argv ...string) net.Conn {
	t.Helper()
	cmd := exec.Command(argv[0], argv[1:]...)
	cmd.Env = append(append(os.Environ(), "HOME="+t.TempDir()), env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // its group, with the processes that draw pages
		_ = cmd.Wait()
	})
	for deadline := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
		conn, err := net.Dial("tcp", "127.0.0.1:"+port)
		if err == nil {
			t.Cleanup(func() { _ = conn.Close() })
			return conn
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s does not listen: %v", argv[0], err)
		}
	}
}

// Firefox starts Firefox with a microphone that hears a tone. Debian has no geckodriver, so it speaks Marionette, the
// protocol that geckodriver translates to.
func Firefox(t testing.TB, width, height int) Engine { return FirefoxTrusting(t, width, height, "") }

// FirefoxTrusting is Firefox with a root certificate from a PEM file installed, and a user who allows persistent storage.
func FirefoxTrusting(t testing.TB, width, height int, root string) Engine {
	t.Helper()
	path, port, profile := need(t, "firefox-esr", "firefox-esr"), freePort(t), t.TempDir()
	prefs := `user_pref("marionette.port", ` + port + `);
user_pref("media.navigator.streams.fake", true);
user_pref("media.navigator.permission.disabled", true);
user_pref("dom.storageManager.prompt.testing", true);
user_pref("dom.storageManager.prompt.testing.allow", true);
user_pref("app.update.enabled", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("toolkit.telemetry.enabled", false);
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("network.proxy.type", 0);
user_pref("network.dns.disabled", true);` // so that it calls none of its maker's services
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(prefs), 0o600); err != nil {
		t.Fatal(err)
	}
	if root != "" {
		certutil := need(t, "certutil", "libnss3-tools")
		said, err := exec.Command(certutil, "-A", "-d", "sql:"+profile, "-n", "root", "-t", "C,,", "-i", root).CombinedOutput()
		if err != nil {
			t.Fatalf("install the root: %v: %s", err, said)
		}
	}
	conn := launch(t, port, nil, path, "--headless", "--marionette", "--no-remote", "--profile", profile)
	in := bufio.NewReader(conn)
	receive := func() ([]byte, error) {
		_ = conn.SetDeadline(time.Now().Add(patience)) // a closed connection fails the read
		prefix, err := in.ReadString(':')
		if err != nil {
			return nil, err
		}
		n, err := strconv.Atoi(strings.TrimSuffix(prefix, ":"))
		if err != nil {
			return nil, err
		}
		packet := make([]byte, n)
		_, err = io.ReadFull(in, packet)
		return packet, err
	}
	names := map[string]string{"session": "NewSession", "navigate": "Navigate", "execute": "ExecuteScript", "resize": "SetWindowRect"}
	call := func(command string, params map[string]any) (json.RawMessage, error) {
		packet, err := json.Marshal([]any{0, 1, "WebDriver:" + names[command], params})
		if err == nil {
			_, err = fmt.Fprintf(conn, "%d:%s", len(packet), packet)
		}
		if err == nil {
			packet, err = receive()
		}
		var reply [4]json.RawMessage // type, ID, error, result
		if err == nil {
			err = json.Unmarshal(packet, &reply)
		}
		if err == nil && string(reply[2]) != "null" {
			err = fmt.Errorf("%s: %s", command, reply[2])
		}
		return reply[3], err
	}
	if _, err := receive(); err != nil { // the greeting
		t.Fatal(err)
	}
	if _, err := call("session", map[string]any{}); err != nil {
		t.Fatal(err)
	}
	if _, err := call("resize", map[string]any{"width": width, "height": height}); err != nil {
		t.Fatal(err)
	}
	return webDriver(call)
}

// WebKit starts WebKitGTK, the engine of Safari and of every browser on an iPhone, on a virtual display.
func WebKit(t testing.TB, width, height int) Engine { return WebKitTrusting(t, width, height, "") }

// WebKitTrusting is WebKit that accepts one server certificate, from a PEM file, for 127.0.0.1. It takes roots only from
// the machine's own store, which a test must not change.
func WebKitTrusting(t testing.TB, width, height int, certificate string) Engine {
	t.Helper()
	driver, xvfb, port := need(t, "WebKitWebDriver", "webkit2gtk-driver"), need(t, "xvfb-run", "xvfb and xauth"), freePort(t)
	launch(t, port, []string{"WEBKIT_DISABLE_COMPOSITING_MODE=1", "NO_AT_BRIDGE=1", "no_proxy=127.0.0.1"},
		xvfb, "--auto-servernum", driver, "--host=127.0.0.1", "--port="+port)
	address, client := "http://127.0.0.1:"+port+"/session", http.Client{Timeout: patience}
	paths := map[string]string{"navigate": "/url", "execute": "/execute/sync", "resize": "/window/rect"}
	call := func(command string, params map[string]any) (json.RawMessage, error) {
		body, err := json.Marshal(params)
		if err != nil {
			return nil, err
		}
		resp, err := client.Post(address+paths[command], "application/json", bytes.NewReader(body))
		if err != nil {
			return nil, err
		}
		defer resp.Body.Close()
		if body, err = io.ReadAll(resp.Body); err == nil && resp.StatusCode != http.StatusOK {
			err = fmt.Errorf("%s: %s", command, body)
		}
		return body, err
	}
	wanted := map[string]any{}
	if certificate != "" {
		accepted := []any{map[string]any{"host": "127.0.0.1", "certificateFile": certificate}}
		wanted["webkitgtk:browserOptions"] = map[string]any{"certificates": accepted}
	}
	raw, err := call("session", map[string]any{"capabilities": map[string]any{"alwaysMatch": wanted}})
	var session struct{ Value struct{ SessionID string } }
	if err == nil {
		err = json.Unmarshal(raw, &session)
	}
	if err == nil {
		address += "/" + session.Value.SessionID
		_, err = call("resize", map[string]any{"width": width, "height": height})
	}
	if err != nil {
		t.Fatal(err)
	}
	return webDriver(call)
}
