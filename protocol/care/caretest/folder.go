package caretest

import (
	"cmp"
	"io/fs"
	"path"
	"strings"
	"testing"
)

// folders has the services whose folder is not their name, which routes and stored Changes keep.
var folders = map[string]string{
	"away":    "othercounty",
	"dossier": "licensing",
	"exam":    "vitalsigns",
	"roll":    "bulkimport",
	"taking":  "medicationlist",
	"today":   "staffhome",
}

// ServiceFolder finds a service's folder, or one below it such as "prescription/internal/rx". It is relative to
// protocol/care.
func ServiceFolder(t testing.TB, name string) string {
	t.Helper()
	root, _ := Repository(t)
	service, below, _ := strings.Cut(name, "/")
	found, err := fs.Glob(root, path.Join("protocol/care/service/*", cmp.Or(folders[service], service), below))
	if err != nil {
		t.Fatal(err)
	}
	if len(found) != 1 {
		t.Fatalf("the service %s has the folders %q", name, found)
	}
	return strings.TrimPrefix(found[0], "protocol/care/")
}
