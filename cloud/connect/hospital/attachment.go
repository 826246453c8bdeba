package hospital

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"strings"

	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/codec/hl7"
)

// maxAttachments bounds the PDFs of one report in one message.
const maxAttachments = 8

// noAttachment stands for data that is not kept: a link, another format, or a damaged PDF.
const noAttachment = "附件无法在这里显示，请向医院索取"

// encapsulated decodes an ED value. Senders disagree on the leading components, so the data is taken from the last one.
func encapsulated(r hl7.Repeat) (data []byte) {
	last := len(r)
	for last > 0 && r.Text(last) == "" {
		last--
	}
	encoded := strings.Join(strings.Fields(r.Text(last)), "")
	decode := base64.RawStdEncoding.DecodeString
	if strings.EqualFold(r.Text(last-1), "hex") {
		decode = hex.DecodeString
	}
	data, err := decode(strings.TrimRight(encoded, "="))
	if err != nil {
		return nil
	}
	return data
}

// isPDF checks both ends, so that a file which was cut off is not shown as if it were whole.
func isPDF(data []byte) bool {
	const margin = 1024
	return bytes.Contains(data[:min(len(data), margin)], []byte("%PDF-")) &&
		bytes.Contains(data[max(0, len(data)-margin):], []byte("%%EOF"))
}

// attach keeps the PDFs of an ED item, and writes into its value what became of them.
func (o *order) attach(item *diagnosticreport.Item, value hl7.Field) (out []diagnosticreport.Attachment) {
	var said []string
	for _, r := range value {
		switch data := encapsulated(r); {
		case !isPDF(data):
			said = append(said, noAttachment)
		case o.fileBytes+len(data) > report.MaxAttachmentBytes || len(o.files) == maxAttachments:
			said = append(said, fmt.Sprintf("超过 %d MB 或 %d 个，%s", report.MaxAttachmentBytes>>20, maxAttachments, noAttachment))
		default:
			o.files, o.fileBytes = append(o.files, data), o.fileBytes+len(data)
			said, out = append(said, report.AttachedPDF), append(out, report.NewAttachment(*item, data))
		}
	}
	item.Value, item.Range = lines(said...), ""
	return out
}
