package bulkimport

import (
	"fmt"
	"net/http"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/host/web"
)

const maxMatchingForm = 16 << 10 // bytes

// uploads keeps a file with unknown headings, so that its user can match them without sending it again.
type uploads struct {
	host  *web.Host
	files *previews[[]byte]
}

func newUploads(h *web.Host) uploads { return uploads{h, newPreviews[[]byte](h.Rand)} }

// upload is a file, new or kept, with its user's choice of columns.
type upload struct {
	user     care.ID
	raw      []byte
	token    string               // empty: it is not kept yet
	back     string               // the page that takes a new file
	matching *bulkimport.Matching // nil: there is nothing to choose
}

// receive takes the file of an upload form, or the one that a matching form names.
func (u uploads) receive(w http.ResponseWriter, r *http.Request, user care.ID, back string) (*upload, error) {
	return u.receiveUpTo(w, r, user, back, mostFile)
}

func (u uploads) receiveUpTo(w http.ResponseWriter, r *http.Request, user care.ID, back string, maxBytes int64) (file *upload, err error) {
	file = &upload{user: user, back: back}
	if strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/") {
		file.raw, err = fileUpTo(w, r, maxBytes)
		return file, err
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxMatchingForm)
	file.token = r.PostFormValue("file")
	raw, kept := u.files.get(user, file.token)
	if !kept {
		return nil, previewGone(back)
	}
	file.raw = raw
	return file, nil
}

// sheets reads the file, with the headings that the request matches to columns of t.
func (u uploads) sheets(r *http.Request, file *upload, t *bulkimport.Table) ([]table.Sheet, error) {
	sheets, err := readSheets(file.raw)
	if err != nil {
		return nil, err
	}
	m := t.Match(sheets, r.PostFormValue)
	if m == nil {
		return sheets, nil
	}
	if file.token == "" {
		if file.token, err = u.files.put(file.user, file.raw); err != nil {
			return nil, err
		}
	}
	m.Action, m.File, file.matching = r.URL.Path, file.token, m
	return sheets, nil
}

// identity differs for each file, and for each choice of its columns.
func (file *upload) identity() []byte {
	if file.matching == nil || !file.matching.Chosen() {
		return file.raw
	}
	return append(fmt.Append(nil, file.matching.Headings), file.raw...)
}

// refuse offers the matching form where another choice of columns could help. file may be nil.
func (u uploads) refuse(w http.ResponseWriter, r *http.Request, file *upload, err error) {
	why, refused := protocol.AsRefusal(err)
	unmatched := refused && (why.Code == "columns-missing" || why.Code == bulkimport.ColumnsUndecided)
	matchable := refused && file != nil && file.matching != nil && (unmatched || file.matching.Chosen())
	if !matchable {
		u.host.Refuse(w, r, err)
		return
	}
	file.matching.Problem = u.host.Words.Text(u.host.Lang(r), why.Words, why.Args...)
	u.host.Answer(w, r, http.StatusUnprocessableEntity, "roll/columns", file.matching, func(c *screen.Chrome) {
		c.Title, c.Back = "批量导入", file.back
	})
}
