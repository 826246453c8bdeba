package export

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/care/service/visits/consult"
	"xiangyi/protocol/host/recording"
	"xiangyi/replication/blobs"
)

const mediaIndex = "media/index.jsonl"

// mediaLine ties a file to its record. Several records may name one file.
type mediaLine struct {
	File     string  `json:"file"`
	Type     string  `json:"type"`
	Record   string  `json:"record"`
	Revision string  `json:"revision"`
	Subject  care.ID `json:"subject,omitempty"`
	marks
	Incomplete bool `json:"incomplete,omitzero"` // of a recording
}

// mediaFile names a file by what identifies its content. 4,096 folders hold 40 million files at 10,000 each.
func mediaFile(key, mediaType string) string {
	sum := sha256.Sum256([]byte(key))
	name := fmt.Sprintf("%x", sum[:16])
	return "media/" + name[:3] + "/" + name + (&care.Blob{Type: mediaType}).Extension()
}

func blobFile(b care.Blob) string { return mediaFile(b.Ref, b.Type) }

func recordingFile(call care.ID, stream int) string {
	return mediaFile(string(call)+"/"+strconv.Itoa(stream), "video/webm")
}

func newMediaLine(h *protocol.Head, m marks, file, mediaType string) *mediaLine {
	return &mediaLine{File: file, Type: mediaType, Record: h.Ref.String(), Revision: h.Rev.String(), Subject: h.Subject, marks: m}
}

func (e *exporter) writeMedia(h *protocol.Head, m marks) error {
	switch h.Ref.Kind {
	case attachment.KindMedia:
		var photo attachment.Media
		if err := h.Decode(&photo); err != nil {
			return err
		}
		absent := notCopied
		if photo.State != attachment.Held {
			absent = notUploaded
		}
		return e.writeBlob(newMediaLine(h, m, blobFile(photo.Blob), photo.Blob.Type), photo.Blob.Ref, absent)
	case report.KindImages:
		var set report.ImageSet
		if err := h.Decode(&set); err != nil {
			return err
		}
		for _, ref := range set.Images {
			if err := e.writeBlob(newMediaLine(h, m, mediaFile(ref, "image/jpeg"), "image/jpeg"), ref, notCopied); err != nil {
				return err
			}
		}
	case consult.KindCall:
		return e.writeRecordings(h, m)
	}
	return nil
}

// readBlob gives a reason instead of the bytes if the backup lacks them.
func (e *exporter) readBlob(ref, absent string) (data []byte, reason string, err error) {
	_, data, err = e.Blobs.Read(ref)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, absent, nil
	case errors.Is(err, blobs.ErrDamaged), errors.Is(err, blobs.ErrWrong):
		return nil, damaged, nil
	}
	return data, "", err
}

func (e *exporter) writeBlob(line *mediaLine, ref, absent string) error {
	data, reason, err := e.readBlob(ref, absent)
	if err != nil {
		return err
	}
	if reason != "" {
		return e.writeMissing(Missing{Record: line.Record, File: line.File, Reason: reason})
	}
	return e.writeMediaFile(line, bytes.NewReader(data))
}

func (e *exporter) writeMediaFile(line *mediaLine, content io.Reader) error {
	switch err := e.writeFile(line.File, content); {
	case err == nil:
		e.manifest.Counts.Media++
	case !errors.Is(err, fs.ErrExist):
		return err
	}
	return e.appendJSON(mediaIndex, line)
}

// writeAttachments runs for every revision of a report, since a corrected version has its own PDF.
func (e *exporter) writeAttachments(h *protocol.Head, m marks) error {
	if h.Ref.Kind != diagnosticreport.KindReport {
		return nil
	}
	var r diagnosticreport.Report
	if err := h.Decode(&r); err != nil {
		return err
	}
	for _, a := range r.Attachments() {
		line := newMediaLine(h, m, mediaFile(a.Digest, "application/pdf"), "application/pdf")
		pdf, err := report.ReadAttachment(e.Snapshot, a, h.Ref.ID, r.Person)
		if err != nil {
			return err
		}
		if pdf == nil {
			err = e.writeMissing(Missing{Record: line.Record, File: line.File, Reason: notUploaded})
		} else {
			err = e.writeMediaFile(line, bytes.NewReader(pdf))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// writeRecordings makes one WebM file and one Media resource of each participant's stream.
func (e *exporter) writeRecordings(h *protocol.Head, m marks) error {
	streams, err := consult.CallStreams(e.Snapshot, h.Ref.ID)
	if errors.Is(err, protocol.ErrNotFound) { // the consent to record has reached the end of its retention first
		return e.writeMissing(Missing{Record: h.Ref.String(), Reason: destroyed})
	}
	if err != nil {
		return err
	}
	for i := range streams {
		stream := &streams[i]
		if err := e.writeRecording(newMediaLine(h, m, recordingFile(h.Ref.ID, stream.Number), "video/webm"), stream); err != nil {
			return err
		}
		first, err := e.Snapshot.Get(segmentRef(&stream.Segments[0]))
		if err != nil {
			return err
		}
		if err := e.reader.render(first.Head(), e.writeResource); err != nil {
			return err
		}
	}
	return nil
}

func segmentRef(s *consult.CallSegment) protocol.Ref {
	return consult.CallSegmentKind.Ref(s.ID())
}

// writeRecording joins the segments that the backup has. It reads them twice, since the file's header lists them.
func (e *exporter) writeRecording(line *mediaLine, stream *consult.CallStream) error {
	var present []consult.CallSegment
	for _, segment := range stream.Segments {
		_, reason, err := e.readBlob(segment.Blob.Ref, notCopied)
		if err != nil {
			return err
		}
		if reason == "" {
			present = append(present, segment)
			continue
		}
		if err := e.writeMissing(Missing{Record: segmentRef(&segment).String(), File: line.File, Reason: reason}); err != nil {
			return err
		}
	}
	if len(present) == 0 {
		return nil
	}
	line.Incomplete = !stream.Complete || len(present) < len(stream.Segments)
	content, err := recording.File(e.Blobs, present)
	if err != nil {
		return err
	}
	return e.writeMediaFile(line, content)
}
