package care

import (
	"encoding/hex"

	"xiangyi/protocol"
)

// Blob names large bytes that stand beside a record: a photo, a page from
// elsewhere. The host keeps them by their ref; a record holds no more of them
// than this. A form's file becomes one: the host fills in a Blob field of the
// action's input, whatever the browser sent.
type Blob struct {
	Ref  string `json:"ref"`  // 64 hexadecimal digits
	Type string `json:"type"` // media type, such as image/jpeg
	Size int64  `json:"size"` // bytes
}

var blobExtensions = map[string]string{
	"image/jpeg": ".jpg", "image/png": ".png", "audio/webm": ".webm", "audio/ogg": ".ogg", "audio/mp4": ".m4a",
	"audio/wav": ".wav", "audio/mpeg": ".mp3", "video/webm": ".webm", "application/pdf": ".pdf",
}

// Extension ends the name of a file of the blob's type. It is empty for an unknown type.
func (b *Blob) Extension() string { return blobExtensions[b.Type] }

// Check refuses a form without its file.
func (b *Blob) Check(field string) error {
	raw, err := hex.DecodeString(b.Ref)
	if err != nil || len(raw) != 32 || b.Size <= 0 || b.Type == "" {
		return protocol.Refuse("no-file", "请先拍照或选择照片").OnField(field)
	}
	return nil
}

// File is what a view gives that is to be saved, not looked at: a copy of somebody's
// records, a signed document. A page without a template serves it.
type File struct {
	Name string // as it is saved; may be Chinese, names nobody
	Type string // media type
	Data []byte
}
