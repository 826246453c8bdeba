package sheet

import (
	"archive/zip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/privacy"
	"xiangyi/protocol/host/drafts"
	"xiangyi/protocol/host/web"
)

// serveArchive answers with a resident's copy, its photos and voice messages, and staff's drafts about them, as a ZIP file.
func serveArchive(h *web.Host) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		file, files, err := readCopy(h, r)
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		texts, err := withDrafts(file, h.DraftsAbout(r, care.ID(r.PathValue("person"))))
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		w.Header().Set("Content-Type", "application/zip")
		name := strings.TrimSuffix(file.Name, ".json") + ".zip"
		w.Header().Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(name))
		if h.Channel == care.Kiosk {
			w.WriteHeader(http.StatusOK) // a kiosk discards downloads, and hands the address to the phone
			return
		}
		if err := writeArchive(w, texts, files, h.Blobs); err != nil {
			h.Log.Warn("a copy was cut off", "err", err)
			panic(http.ErrAbortHandler) // so that the browser does not keep half a file as a whole one
		}
	}
}

func readCopy(h *web.Host, r *http.Request) (care.File, []privacy.Attachment, error) {
	in, err := protocol.Encode(care.AboutPerson{Person: care.ID(r.PathValue("person"))})
	if err != nil {
		return care.File{}, nil, err
	}
	shown, err := h.Engine.Show(r.Context(), care.Request{Actor: h.Actor(h.Sessions.Of(r)), Name: privacy.FileView, Input: in})
	if err != nil {
		return care.File{}, nil, err
	}
	file, ok := shown.(care.File)
	if !ok {
		return file, nil, fmt.Errorf("%s shows a %T", privacy.FileView, shown)
	}
	var listed struct {
		Files []privacy.Attachment `json:"files"`
	}
	err = protocol.Decode(file.Data, &listed)
	return file, listed.Files, err
}

// withDrafts gives the copy, and a second file if there are drafts.
func withDrafts(copied care.File, unfinished []drafts.Draft) ([]care.File, error) {
	if len(unfinished) == 0 {
		return []care.File{copied}, nil
	}
	type entry struct {
		Title  string     `json:"title"`
		Saved  time.Time  `json:"saved"`
		Values url.Values `json:"values"`
	}
	var entries []entry
	for _, d := range unfinished {
		entries = append(entries, entry{d.Title, d.Saved, d.Values})
	}
	data, err := json.MarshalIndent(entries, "", " ")
	return []care.File{copied, {Name: "未提交的草稿 drafts.json", Data: data}}, err
}

// writeArchive holds one file in memory at a time. Those that this host does not have yet are listed, not fetched.
func writeArchive(w io.Writer, texts []care.File, files []privacy.Attachment, blobs web.Blobs) error {
	archive := zip.NewWriter(w)
	add := func(name string, method uint16, data []byte) error {
		entry, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: method, Modified: time.Now()})
		if err != nil {
			return err
		}
		_, err = entry.Write(data)
		return err
	}
	for _, text := range texts {
		if err := add(text.Name, zip.Deflate, text.Data); err != nil {
			return err
		}
	}
	var missing []string
	for _, f := range files {
		data, err := []byte(nil), protocol.ErrNotFound
		if blobs != nil {
			_, data, err = blobs.Read(f.Blob.Ref)
		}
		if errors.Is(err, protocol.ErrNotFound) {
			missing = append(missing, f.Name)
			continue
		}
		if err != nil {
			return fmt.Errorf("read an attachment: %w", err)
		}
		if err := add(f.Name, zip.Store, data); err != nil {
			return err
		}
	}
	if len(missing) > 0 {
		note := "下面的文件还没有传到这里，请过些时候重新保存。\r\nThese files have not arrived here yet. Save the copy again later.\r\n\r\n"
		if err := add("缺少的文件 missing.txt", zip.Deflate, []byte(note+strings.Join(missing, "\r\n"))); err != nil {
			return err
		}
	}
	return archive.Close()
}
