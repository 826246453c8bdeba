package bulkimport

import (
	"fmt"
	"net/http"
	"slices"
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
	matched  int                  // sheets that matchSheet has seen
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
	file.matching = m
	return sheets, u.keep(r, file)
}

// keep holds the file for its matching form.
func (u uploads) keep(r *http.Request, file *upload) (err error) {
	if file.token == "" {
		if file.token, err = u.files.put(file.user, file.raw); err != nil {
			return err
		}
	}
	file.matching.Action, file.matching.File = r.URL.Path, file.token
	return nil
}

// matchSheet renames the headings of one sheet, in a file whose sheets may differ, and returns the unknown ones.
// offerMatching must follow the last sheet.
func (file *upload) matchSheet(r *http.Request, t *bulkimport.Table, s table.Sheet) []bulkimport.UnknownHeading {
	suffix := fmt.Sprint("-", file.matched)
	file.matched++
	m := t.Match([]table.Sheet{s}, func(field string) string { return r.PostFormValue(field + suffix) })
	if m == nil {
		return nil
	}
	if file.matching == nil {
		file.matching = &bulkimport.Matching{}
	}
	for _, h := range m.Headings {
		h.Field, h.Sheet, h.Free = h.Field+suffix, s.Name, m.Free
		file.matching.Headings = append(file.matching.Headings, h)
	}
	return m.Headings
}

// offerMatching drops the form if there is no room for the file, since its import may not need one.
func (u uploads) offerMatching(r *http.Request, file *upload) {
	if file.matching != nil && u.keep(r, file) != nil {
		file.matching = nil
	}
}

// identity differs for each file, and for each choice of its columns.
func (file *upload) identity() []byte {
	if file.matching == nil || !file.matching.Chosen() {
		return file.raw
	}
	return append(fmt.Append(nil, file.matching.Headings), file.raw...)
}

// unmatchedCodes are the refusals that an unknown heading can cause.
var unmatchedCodes = []protocol.Code{"columns-missing", "columns-unread", bulkimport.ColumnsUndecided}

// refuse offers the matching form where another choice of columns could help. file may be nil.
func (u uploads) refuse(w http.ResponseWriter, r *http.Request, file *upload, err error) {
	why, refused := protocol.AsRefusal(err)
	unmatched := refused && slices.Contains(unmatchedCodes, why.Code)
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
