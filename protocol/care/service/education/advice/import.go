package advice

import (
	"context"

	"github.com/go-json-experiment/json"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/education/advice/knowledge"
)

// ImportAction turns a spreadsheet into drafts for review. The host passes its file through ReadUpload.
const ImportAction protocol.ActionName = "advice.import"

// MaxImportBytes bounds a file, and its articles as JSON, which a follower forwards to the leader in one message.
const MaxImportBytes = 512 << 10

// One import is one Change.
const (
	importBatch      = 60
	importBatchBytes = protocol.MaxChangeBytes * 5 / 8
)

// ImportTooLarge refuses a file beyond MaxImportBytes.
func ImportTooLarge() *protocol.Refusal {
	return protocol.Refuse("file-too-large", "内容超过 512 KB（约 250 篇），请分成几个文件").OnField("file")
}

// ReadUpload converts a spreadsheet to the form values of ImportAction.
func ReadUpload(_ context.Context, field string, raw []byte) (map[string]string, error) {
	articles, err := knowledge.ReadSheet(raw)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(articles)
	if len(text) > MaxImportBytes {
		return nil, ImportTooLarge()
	}
	return map[string]string{field: string(text)}, err
}

// Import is the input of ImportAction.
type Import struct {
	File string `json:"file"` // a JSON array of articles
}

// ImportResult accounts for every article of a file.
type ImportResult struct {
	Drafted   int           `json:"drafted"`
	Unchanged int           `json:"unchanged"`
	Remaining int           `json:"remaining"`         // taken when the file is imported again
	Blocked   []string      `json:"blocked,omitempty"` // somebody else has a draft of these
	Rest      protocol.Rest `json:",unknown"`
}

var ImportKind = care.Declare[ImportResult](KindImport, protocol.ClassInternal, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor})

func importArticles(d *care.Deed, in Import) error {
	var articles []knowledge.Article
	if len(in.File) > MaxImportBytes {
		return ImportTooLarge()
	}
	if json.Unmarshal([]byte(in.File), &articles) != nil || len(articles) == 0 {
		return protocol.Refuse("bad-file", "读不出文章，请用导出的表格填写，存为 .xlsx 或 CSV").OnField("file")
	}
	var result ImportResult
	var batch []workspace
	size := 0
	for _, a := range articles {
		if r := a.Normalize(); r != nil {
			return r.OnField("file")
		}
		w, err := readWorkspace(d, a.ID)
		switch {
		case err != nil:
			return err
		case sameArticle(w.Current.Article, a) || w.Draft.Open() && w.Draft.Article == a:
			result.Unchanged++
		case w.Draft.Open() && w.Draft.Author != d.Actor.ID:
			result.Blocked = append(result.Blocked, a.ID)
		case len(batch) == importBatch || size > importBatchBytes:
			result.Remaining++
		default:
			for _, c := range a.Columns() {
				size += len(c.Name) + len(*c.Value)
			}
			w.Draft.Article, w.Draft.Author, w.Draft.Reason = a, d.Actor.ID, ""
			batch = append(batch, w)
		}
	}
	result.Drafted = len(batch)
	err := care.Put(d, ImportKind, d.NewID(), &result)
	for i := 0; i < len(batch) && err == nil; i++ {
		err = batch[i].writeDraft(d, draftReview)
	}
	return err
}

// sameArticle takes a workbook without the column 写给谁 as unchanged, if the groups come to the same.
func sameArticle(a, b knowledge.Article) bool {
	sameGroups := slices.Equal(a.WrittenFor(), b.WrittenFor())
	a.Groups = b.Groups
	return sameGroups && a == b
}
