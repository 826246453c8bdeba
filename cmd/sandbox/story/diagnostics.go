package story

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"xiangyi/cmd/sandbox/scripted"
)

// diagnostics looks in a station's bundle for the texts that nothingReadable looks for on the disks.
func (t *tale) diagnostics() string {
	page := "/stations/" + string(t.A.Site)
	operator := t.SignIn(t.node.Portal, "operator")
	operator.Do(page, "stations.ask-diagnostics", nil)
	link := operator.Sees(page, "可以下载").Link(page + "/diagnostics")
	var bundle []byte
	for _, n := range t.County.Plan.Nodes {
		there := t.SignIn(n.Portal, "operator")
		t.Eventually(func() {
			status, _, data, err := there.Browser.Bytes(t.Ctx, link)
			scripted.Check(err)
			scripted.Expect("the download from "+string(n.ID), status, http.StatusOK)
			bundle = data
		})
	}
	folder := filepath.Join(t.County.Dir, "diagnostics")
	scripted.Check(os.RemoveAll(folder))
	scripted.Check(os.CopyFS(folder, scripted.Must(zip.NewReader(bytes.NewReader(bundle), int64(len(bundle))))))
	seen := scripted.Must(readable(t.Ctx, folder, t.planted()))
	scripted.Expect("files in the bundle", seen.files, 5)
	scripted.Check(errors.Join(seen.found...))
	return fmt.Sprintf("%d KB, %d KB unpacked", len(bundle)>>10, seen.size>>10)
}
