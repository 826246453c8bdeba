package sheet

import (
	"fmt"
	"net/http"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/report"
	"xiangyi/protocol/host/web"
)

// mountAttachments serves the hospital's own PDFs inline, so that staff read them within the report's page.
func mountAttachments(h *web.Host) {
	h.Handle("GET /report/original/{report}/{n}/file", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		file, err := attachment(h, r)
		if err != nil {
			h.Fail(w, r, err)
			return
		}
		h.ShowPDF(w, r, file)
	}))
}

func attachment(h *web.Host, r *http.Request) (care.File, error) {
	n, err := strconv.Atoi(r.PathValue("n"))
	if err != nil {
		n = -1 // the view refuses it like any other that does not exist
	}
	in, err := protocol.Encode(report.AttachmentInput{Report: care.ID(r.PathValue("report")), N: n})
	if err != nil {
		return care.File{}, err
	}
	shown, err := h.Engine.Show(r.Context(), care.Request{Actor: h.Actor(h.Sessions.Of(r)), Name: report.AttachmentView, Input: in})
	file, ok := shown.(care.File)
	if err == nil && !ok {
		err = fmt.Errorf("%s shows a %T", report.AttachmentView, shown)
	}
	return file, err
}
