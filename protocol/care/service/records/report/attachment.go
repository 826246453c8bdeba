package report

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/seal"
)

const (
	// MaxAttachmentBytes bounds the PDFs of one report in one message. They share the station's line with its other
	// records: 2 MiB take about five minutes at 64 kbit/s.
	MaxAttachmentBytes = 2 << 20
	chunkBytes         = 45 << 10 // fits a record in base64
)

// NewAttachment describes the PDF of an item.
func NewAttachment(item diagnosticreport.Item, pdf []byte) diagnosticreport.Attachment {
	return diagnosticreport.Attachment{Code: item.Code, Name: item.Name, Size: len(pdf), Digest: seal.Sum(pdf).String()}
}

func chunkCount(a diagnosticreport.Attachment) int { return (a.Size + chunkBytes - 1) / chunkBytes }

// ReadAttachment joins the PDF of a person's report. It gives nil until all of it has arrived.
func ReadAttachment(r protocol.Reader, a diagnosticreport.Attachment, report, person care.ID) (pdf []byte, _ error) {
	for n := range chunkCount(a) {
		c, err := care.ReadOrNone(r, ChunkKind, chunkRef(report, person, a.Digest, n).ID)
		if err != nil {
			return nil, err
		}
		pdf = append(pdf, c.Data...)
	}
	if seal.Sum(pdf).String() != a.Digest {
		return nil, nil
	}
	return pdf, nil
}

// Chunk is a piece of an attachment.
type Chunk struct {
	Data []byte        `json:"data"`
	Rest protocol.Rest `json:",unknown"`
}

var ChunkKind = care.Declare[Chunk](KindChunk, protocol.ClassHealth, protocol.RetainClinical,
	care.Kind{Merge: mergeFirst, Decider: care.CountyDoctor})

// chunkRef names a chunk in a person's record or, without a person, one of a held report.
func chunkRef(report, person care.ID, digest string, n int) protocol.Ref {
	name := seal.Sum([]byte(report), []byte{0}, []byte(person), []byte{0}, []byte(digest)).String()[:32]
	return ChunkKind.Ref(care.ID(name + "." + itoa(n)))
}

// StoreChunk is the action that connectors run after Receive, so that no alert waits for a file.
const StoreChunk protocol.ActionName = "report.store-chunk"

// ChunkInput is the input of StoreChunk.
type ChunkInput struct {
	Report care.ID `json:"report"`
	Digest string  `json:"digest"`
	N      int     `json:"n"`
	Data   []byte  `json:"data"`
}

// Check refuses a chunk outside the limits.
func (in ChunkInput) Check() error {
	if !in.Report.Valid() || len(in.Data) == 0 || len(in.Data) > chunkBytes || in.N < 0 || in.N > MaxAttachmentBytes/chunkBytes {
		return protocol.Refuse("bad-report", "报告内容不完整：%s", "篇幅")
	}
	return nil
}

// Chunks cuts a report's PDF into inputs of StoreChunk.
func Chunks(report care.ID, pdf []byte) (out []ChunkInput) {
	digest := seal.Sum(pdf).String()
	for data := range slices.Chunk(pdf, chunkBytes) {
		out = append(out, ChunkInput{Report: report, Digest: digest, N: len(out), Data: data})
	}
	return out
}

func storeChunk() care.Action {
	return care.Do(care.Action{
		Name: StoreChunk, Title: "保存报告附件", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in ChunkInput) error {
		filing, err := filingOf(d, in.Report)
		if err != nil {
			return err
		}
		all, err := versions(d, diagnosticreport.ReportKind.Ref(filing.Report))
		if err != nil && !isNotFound(err) {
			return err
		}
		var person care.ID
		for i := range all {
			if slices.ContainsFunc(diagnosticreport.Attachments(all[i].Panels), func(a diagnosticreport.Attachment) bool { return a.Digest == in.Digest }) {
				person, in.Report = all[i].Person, filing.Report
			}
		}
		ref := chunkRef(in.Report, person, in.Digest, in.N)
		if there, err := care.Exists(d, ref); there || err != nil {
			return err
		}
		draft := protocol.Draft{Ref: ref, Subject: person, Scopes: siteScopes(d.Site())}
		_, err = care.Write(d, ChunkKind, draft, &Chunk{Data: in.Data})
		return err
	})
}

// attachedFiles copies a held or refiled report's attachments into the record of the person to whom it was matched.
func attachedFiles() care.Reaction {
	do := func(rd protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var copies []ChunkInput
		for _, w := range c.Writes {
			var r diagnosticreport.Report
			if w.Ref.Kind != diagnosticreport.KindReport || w.Decode(&r) != nil {
				continue
			}
			for _, a := range diagnosticreport.Attachments(r.Panels) {
				for n := range chunkCount(a) {
					first := ReportID(r.Source, r.Number)
					held, err := earlierChunk(rd, first, a.Digest, n)
					if err != nil {
						return nil, err
					}
					if len(held.Data) > 0 { // one still on its way will find the person itself
						copies = append(copies, ChunkInput{Report: first, Digest: a.Digest, N: n, Data: held.Data})
					}
				}
			}
		}
		return requests(StoreChunk, copies...)
	}
	on := []protocol.ActionName{"report.attach", "correction.withdraw"}
	return care.Reaction{Name: "report-files", Place: care.InCounty, On: on, Do: do}
}

// earlierChunk finds a chunk with the held report, or with a patient who had the report before.
func earlierChunk(rd protocol.Reader, first care.ID, digest string, n int) (Chunk, error) {
	c, err := care.ReadOrNone(rd, ChunkKind, chunkRef(first, "", digest, n).ID)
	if err != nil {
		return c, err
	}
	filing, err := filingOf(rd, first)
	for i := 0; i < len(filing.Earlier) && len(c.Data) == 0 && err == nil; i++ {
		var was diagnosticreport.Report
		if was, err = care.ReadOrNone(rd, diagnosticreport.ReportKind, filing.Earlier[i]); err == nil {
			c, err = care.ReadOrNone(rd, ChunkKind, chunkRef(filing.Earlier[i], was.Person, digest, n).ID)
		}
	}
	return c, err
}

// AttachmentRow is an attachment on a report's page.
type AttachmentRow struct {
	Name string
	Href string // empty until all of it has arrived here
}

func attachmentRows(rd protocol.Reader, id care.ID, r *diagnosticreport.Report) (out []AttachmentRow, err error) {
	for i, a := range diagnosticreport.Attachments(r.Panels) {
		whole := true
		for n := 0; n < chunkCount(a) && whole; n++ {
			_, err := rd.Heads(chunkRef(id, r.Person, a.Digest, n))
			if whole = err == nil; !whole && !isNotFound(err) {
				return nil, err
			}
		}
		row := AttachmentRow{Name: a.Name}
		if whole {
			row.Href = fmt.Sprintf("/report/original/%s/%d/file", id, i)
		}
		out = append(out, row)
	}
	return out, nil
}

// AttachmentView gives an attachment as a care.File, to whoever may read the report's page.
const AttachmentView protocol.ActionName = "report.attachment"

// AttachmentInput names an attachment by its place, from 0, in the version that the viewer sees.
type AttachmentInput struct {
	Report care.ID `json:"report"`
	N      int     `json:"n,omitzero"`
}

// forViewer reads the version that the viewer sees on the report's page.
func forViewer(l *care.Look, id care.ID) (r diagnosticreport.Report, err error) {
	if l.Actor.Role == care.Resident {
		r, _, _, err = visible(l, l.Actor, id)
	} else {
		r, _, err = forStaff(l, id)
	}
	return r, err
}

func attachmentFile() care.View {
	return care.Show(care.View{
		Name: AttachmentView, Roles: care.Roles(care.Resident, care.Clinicians),
		Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true,
	}, func(l *care.Look, in AttachmentInput) (file care.File, err error) {
		r, err := forViewer(l, in.Report)
		if err != nil {
			return file, err
		}
		all := diagnosticreport.Attachments(r.Panels)
		if in.N < 0 || in.N >= len(all) {
			return file, noReport()
		}
		file = care.File{Name: fmt.Sprintf("report-%s-%d.pdf", r.Code, in.N+1), Type: "application/pdf"}
		if file.Data, err = ReadAttachment(l, all[in.N], in.Report, r.Person); err != nil {
			return care.File{}, err
		}
		if file.Data == nil {
			return care.File{}, protocol.Refuse("not-arrived", "报告原件还没有传到这里，请稍后再看。").Offer(pathOf(l.Actor, in.Report))
		}
		l.Saw(r.Person, 1)
		return file, nil
	})
}
