package layout

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

const module = "xiangyi/"

// buildOutput names the top-level directories that make writes.
var buildOutput = []string{"bin", "dist"}

// file is one Go file of the tree.
type file struct {
	path    string // from the root, with slashes
	pkg     string // folder
	test    bool
	imports []string
	syntax  *ast.File
	set     *token.FileSet
	lines   int
}

func root(t *testing.T) string {
	t.Helper()
	dir, err := top()
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// top finds go.mod above this folder.
func top() (string, error) {
	dir, err := os.Getwd()
	for err == nil {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
		if dir == filepath.Dir(dir) {
			return "", errors.New("no go.mod above the layout tests")
		}
		dir = filepath.Dir(dir)
	}
	return "", err
}

func tree(t *testing.T) []file {
	t.Helper()
	out, err := files()
	if err != nil {
		t.Fatal(err)
	}
	if len(out) < 100 {
		t.Fatalf("only %d Go files found: the walk is wrong", len(out))
	}
	return out
}

// files reads every Go file of the tree, once for all tests.
var files = sync.OnceValues(func() (out []file, err error) {
	root, err := top()
	if err != nil {
		return nil, err
	}
	err = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		rel = filepath.ToSlash(rel)
		if d.IsDir() {
			if strings.HasPrefix(d.Name(), ".") && rel != "." || d.Name() == "testdata" || d.Name() == "node_modules" ||
				slices.Contains(buildOutput, rel) {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(rel, ".go") {
			return nil
		}
		f, err := parse(path, rel)
		out = append(out, f)
		return err
	})
	return out, err
})

func parse(path, rel string) (file, error) {
	set := token.NewFileSet()
	syntax, err := parser.ParseFile(set, path, nil, parser.ParseComments)
	if err != nil {
		return file{}, err
	}
	f := file{path: rel, pkg: filepath.ToSlash(filepath.Dir(rel)), test: strings.HasSuffix(rel, "_test.go"), syntax: syntax, set: set,
		lines: set.File(syntax.Pos()).LineCount()}
	for _, i := range syntax.Imports {
		name, err := strconv.Unquote(i.Path.Value)
		if err != nil {
			return file{}, err
		}
		f.imports = append(f.imports, name)
	}
	return f, nil
}

// below reports whether a folder is one of the given ones or inside one.
func below(pkg string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return pkg == f || strings.HasPrefix(pkg, f+"/") })
}

// rule forbids an import.
type rule struct {
	in      func(pkg string) bool
	imports func(pkg string) bool
	reason  string
}

func rules() []rule {
	from := func(folders ...string) func(string) bool { return func(p string) bool { return below(p, folders...) } }
	ours := func(folders ...string) func(string) bool {
		return func(p string) bool {
			own, ok := strings.CutPrefix(p, module)
			return ok && below(own, folders...)
		}
	}
	names := func(list ...string) func(string) bool { return func(p string) bool { return slices.Contains(list, p) } }
	not := func(a, b func(string) bool) func(string) bool { return func(p string) bool { return a(p) && !b(p) } }
	pure := not(from("protocol"), from("protocol/host"))
	return []rule{
		{from("protocol"), func(p string) bool { return strings.HasPrefix(p, module) && !strings.HasPrefix(p, module+"protocol") },
			"protocol imports nothing of ours outside it: every site must be able to agree on it alone"},
		{not(pure, from("protocol/care/caretest")), names("os"),
			"protocol opens no files: only protocol/host may, and caretest, which checks a service's source files"},
		{pure, names("os/exec", "net", "net/http", "crypto/rand", "syscall", "io/ioutil"),
			"protocol does no I/O and draws no randomness: hosts hand in time, randomness and bytes (only protocol/host may)"},
		{from("protocol/care/records"), ours("protocol/care/service", "protocol/care/serviceregistry", "protocol/care/disclosure"),
			"a package of record types lies below everything that reads them"},
		{names("protocol/care", "protocol/care/chart", "protocol/care/screening", "protocol/care/billing", "protocol/care/parts"),
			ours("protocol/care/records"), "the packages of record types lie above the layers of protocol/care"},
		{from("replication"), ours("protocol/care", "edge", "cloud", "devices", "cmd"), "replication knows records, never what is in them"},
		{from("replication"), names("net/http"), "replication has no pages"},
		{from("devices"), func(p string) bool {
			own, ok := strings.CutPrefix(p, module)
			return ok && !below(own, "devices", "protocol/codec")
		}, "devices import nothing of ours but protocol/codec: a driver is useful without the rest"},
		{from("docs"), func(p string) bool { return p != "embed" }, "docs only embeds the manual"},
		{from("edge"), ours("cloud", "cmd"), "a station does not know how the county is built"},
		{from("edge"), func(p string) bool { return strings.HasPrefix(p, "github.com/hashicorp/raft") }, "a station is no member of the county's group"},
		{from("cloud"), ours("edge", "devices", "cmd"), "the county does not know how a station is built"},
	}
}

func TestImportsFollowTheArchitecture(t *testing.T) {
	for _, f := range tree(t) {
		for _, name := range f.imports {
			for _, r := range rules() {
				if r.in(f.pkg) && r.imports(name) && !f.test {
					t.Errorf("%s imports %s: %s", f.path, name, r.reason)
				}
			}
		}
	}
}

// careLayers are the packages of protocol/care below the services, lowest first. Each imports only earlier ones.
var careLayers = []string{"care", "care/chart", "care/screening", "care/billing", "care/parts"}

func TestCareLayersImportOneWay(t *testing.T) {
	for _, f := range tree(t) {
		own := slices.Index(careLayers, strings.TrimPrefix(f.pkg, "protocol/"))
		if own < 0 || f.test {
			continue
		}
		for _, name := range f.imports {
			if slices.Index(careLayers, strings.TrimPrefix(name, module+"protocol/")) > own {
				t.Errorf("%s imports %s, which is a higher layer", f.path, name)
			}
		}
	}
}

// serviceOf names the service to which a folder belongs, or is empty.
func serviceOf(pkg string) string {
	rest, ok := strings.CutPrefix(pkg, "protocol/care/service/")
	if !ok {
		return ""
	}
	area, rest, _ := strings.Cut(rest, "/")
	name, _, _ := strings.Cut(rest, "/")
	return area + "/" + name
}

func TestOnlyTheRosterKnowsTheServices(t *testing.T) {
	for _, f := range tree(t) {
		fixture := strings.HasSuffix(f.pkg, "test") || below(f.pkg, "protocol/care/caretest")
		if !below(f.pkg, "protocol/care") || f.pkg == "protocol/care/serviceregistry" || f.test || fixture {
			continue
		}
		for _, name := range f.imports {
			if other := serviceOf(strings.TrimPrefix(name, module)); other != "" && other != serviceOf(f.pkg) {
				t.Errorf("%s imports service %s: services meet in shared types and in reactions, never in a call", f.path, other)
			}
		}
	}
}

// homes says where each library may be imported. Tests may import any: as a
// second opinion, or as an outsider.
var homes = map[string][]string{
	"github.com/dgraph-io/badger":          {"replication/store", "cloud/ledger"},
	"github.com/hashicorp/raft":            {"cloud/ledger"},
	"github.com/nats-io/nats-server":       {"edge/broker", "cloud/gateway", "cmd/bench"},
	"github.com/nats-io/nats.go":           {"replication/link", "cloud/gateway", "edge/broker", "cmd/bench"},
	"github.com/eclipse/paho.mqtt.golang":  {"edge/intake", "cmd/bench"},
	"github.com/lib/pq":                    {"cmd/bench"},
	"go.bug.st/serial":                     {"devices/port"},
	"github.com/emmansun/gmsm":             {"protocol/seal"},
	"github.com/tjfoc/gmsm":                {"replication/gmline"},
	"github.com/tidwall/btree":             {"replication/store"},
	"github.com/klauspost/compress":        {"replication", "replication/frame", "protocol/seal", "cmd/internal/storeddata/freeze"},
	"github.com/mozillazg/go-pinyin":       {"protocol/codec/pinyin"},
	"github.com/signintech/gopdf":          {"protocol/host/pdf"},
	"github.com/skip2/go-qrcode":           {"protocol/codec/qr"},
	"github.com/OpenPrinting/goipp":        {"devices/printer/ipp", "cmd/sandbox/peer/paper"},
	"golang.org/x/image":                   {"protocol/codec/picture", "edge/printing"},
	"github.com/prometheus":                {"protocol/host/ops"},
	"github.com/spf13/cobra":               {"cmd/xyctl"},
	"golang.org/x/term":                    {"cmd/xyctl"},
	"golang.org/x/text":                    {"protocol/codec", "protocol/host/keystore", "devices/printer/escpos", "cmd/sandbox", "cmd/internal/boot"},
	"github.com/chromedp":                  {"protocol/host/web/webtest", "cmd/bench"},
	"github.com/minio/highwayhash":         {"edge/broker"},
	"golang.org/x/crypto/chacha20":         {"edge/broker"},
	"golang.org/x/crypto/chacha20poly1305": {"edge/broker"},
	"golang.org/x/crypto/argon2":           {"protocol/seal"},
	"github.com/go-json-experiment/json":   {"protocol", "edge", "cloud", "cmd/xyctl"},
	"github.com/dgraph-io/ristretto":       {"cloud/ledger", "replication/store/internal/lsm"},
	"github.com/minio/minio-go":            {"cloud/archive"},
	"github.com/maypok86/otter":            {"protocol/cache"},
	"github.com/coreos/go-oidc":            {"cloud/portal/openid"},
	"github.com/go-jose/go-jose":           {"cloud/mobile/hostapp", "cloud/connect/fhir", "protocol/codec/jwks", "cmd/internal/fhirclient"},
	"go.etcd.io/bbolt":                     {"cloud/connect/fhir/internal/index", "cmd/bench/workday"},
	"golang.org/x/oauth2":                  {"cloud/portal/openid"},
	"github.com/hashicorp/go-hclog":        {"cloud/ledger"},
	"golang.org/x/time":                    {"cloud/gateway", "cloud/relay", "protocol/host/ratelimit"},
	"github.com/cenkalti/backoff":          {"protocol/retry"},
	"github.com/google/renameio":           {"protocol/host/keystore", "devices/driver"},
	"golang.org/x/net/netutil":             {"cloud/relay"},
	"golang.org/x/sync":                    {"cloud/cluster", "cmd/bench", "protocol/host/web"},
	"github.com/pion":                      {"cloud/relay"},
	"golang.org/x/net/html":                {"cmd/sandbox", "protocol/codec/aloud"},
	"github.com/yuin/goldmark":             {"protocol/host/help"},
	"github.com/xuri/excelize":             {"protocol/codec/table"},
	"github.com/wechatpay-apiv3":           {"cloud/connect/payment"},
	"github.com/smartwalle":                {"cloud/connect/payment"},
	"github.com/tencentcloud":              {"cloud/connect/sms"},
	"pgregory.net/rapid":                   {},
	"github.com/anishathalye/porcupine":    {"cmd/sandbox/storm"},
	"golang.org/x/sys":                     {"replication/store", "replication/link", "devices/port", "cmd/sandbox", "cmd/bench", "cmd/internal/install"},
}

func TestEachLibraryHasItsHome(t *testing.T) {
	for _, f := range tree(t) {
		if f.test {
			continue
		}
		for _, name := range f.imports {
			if !strings.Contains(strings.SplitN(name, "/", 2)[0], ".") {
				continue // the standard library's and ours
			}
			home, known := homeOf(name)
			if !known {
				t.Errorf("%s imports %s, which has no home yet: name one in this test", f.path, name)
			} else if !below(f.pkg, home...) {
				t.Errorf("%s imports %s, whose home is %v: one place knows a library's traps", f.path, name, home)
			}
		}
	}
}

func homeOf(name string) ([]string, bool) {
	for library, home := range homes {
		if name == library || strings.HasPrefix(name, library+"/") || strings.HasPrefix(name, library+"-") {
			return home, true
		}
	}
	return nil, false
}

func TestEveryPackageSaysWhatItIs(t *testing.T) {
	documented := map[string]bool{}
	for _, f := range tree(t) {
		if f.test {
			continue
		}
		documented[f.pkg] = documented[f.pkg] || f.syntax.Doc != nil && len(f.syntax.Doc.Text()) > 40
	}
	for pkg, ok := range documented {
		if !ok {
			t.Errorf("package %s has no comment that says what it is and what it does not know", pkg)
		}
	}
}

// Exceptions of size, each with its reason.
var longFiles = map[string]string{}

var longFunctions = map[string]string{}

const (
	mostLines     = 400
	mostTestLines = 900
	mostBody      = 70
)

func TestFilesAndFunctionsStayShort(t *testing.T) {
	for _, f := range tree(t) {
		most := mostLines
		if f.test {
			most = mostTestLines
		}
		if f.lines > most && longFiles[f.path] == "" {
			t.Errorf("%s has %d lines, more than %d: it is two files", f.path, f.lines, most)
		}
		if f.test {
			continue
		}
		for _, d := range f.syntax.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok || fn.Body == nil {
				continue
			}
			n := f.set.Position(fn.Body.End()).Line - f.set.Position(fn.Body.Pos()).Line
			if n > mostBody && longFunctions[f.path+":"+fn.Name.Name] == "" {
				t.Errorf("%s: %s has %d lines, more than %d: name its steps", f.path, fn.Name.Name, n, mostBody)
			}
		}
	}
}

var topLevel = []string{".ci", ".github", ".gitignore", "CHANGELOG.md", "CONTRIBUTING.md", "LICENSE", "Makefile", "README.md",
	"README.zh-CN.md", "SECURITY.md", "cloud", "cmd", "deploy", "devices", "docs", "edge", "go.mod", "go.sum", "protocol",
	"replication"}

// Only tracked files count, so that build output and a contributor's own files fail nothing.
func TestTheTopLevelIsTheAgreedOne(t *testing.T) {
	if _, err := os.Stat(filepath.Join(root(t), ".git")); err != nil {
		t.Skip("not a git checkout")
	}
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("git is not installed")
	}
	out, err := exec.CommandContext(t.Context(), "git", "-C", root(t), "ls-files", "-z").Output()
	if err != nil {
		t.Fatalf("git ls-files: %v", err)
	}
	for path := range strings.SplitSeq(strings.TrimSuffix(string(out), "\x00"), "\x00") {
		if name, _, _ := strings.Cut(path, "/"); !slices.Contains(topLevel, name) {
			t.Errorf("%s is tracked, but the top level holds only %v", path, topLevel)
		}
	}
}
