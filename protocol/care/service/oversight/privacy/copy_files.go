package privacy

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
)

// FileView is the view of the copy as JSON. Hosts also make the archive from it, with the files that it lists.
const FileView protocol.ActionName = "privacy.file"

// Attachment is a photo or voice message that belongs to a copy.
type Attachment struct {
	Name   string    `json:"name"`   // in the archive
	Record care.ID   `json:"record"` // of kind media
	Blob   care.Blob `json:"blob"`
}

// sortMedia lists the files of a copy's media records, and gives the records that stay in it. Staff get no attachment,
// since the record does not say whether it came with a complaint.
func sortMedia(records []protocol.Record, staff bool) (keep []protocol.Record, files []Attachment, err error) {
	for _, rec := range records {
		var m attachment.Media
		if err := rec.Head().Decode(&m); err != nil {
			return nil, nil, err
		}
		if staff && m.Sort == attachment.Attached {
			continue
		}
		keep = append(keep, rec)
		if m.Fault == nil && !slices.ContainsFunc(files, func(a Attachment) bool { return a.Blob.Ref == m.Blob.Ref }) {
			name := fmt.Sprintf("files/%s-%d%s", day(care.DateOf(rec.Head())), len(files)+1, m.Blob.Extension())
			files = append(files, Attachment{name, rec.Ref.ID, m.Blob})
		}
	}
	return keep, files, nil
}
