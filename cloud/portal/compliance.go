package portal

import (
	"context"
	"fmt"
	"net/http"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/compliance"
	"xiangyi/protocol/host/web"
)

// compliance makes and signs the file for an auditor in somebody's name.
func (p *Portal) compliance(ctx context.Context, who protocol.Actor, from, to string) (care.File, error) {
	in, err := protocol.Encode(&compliance.Span{From: from, To: to})
	if err != nil {
		return care.File{}, err
	}
	shown, err := p.Engine.Show(ctx, care.Request{Actor: who, Name: compliance.ReportView, Input: in})
	if err != nil {
		return care.File{}, err
	}
	report, ok := shown.(compliance.Report)
	if !ok {
		return care.File{}, fmt.Errorf("%s shows a %T", compliance.ReportView, shown)
	}
	return p.config.Sign(ctx, &report)
}

func (p *Portal) saveCompliance(w http.ResponseWriter, r *http.Request) {
	f, err := p.compliance(r.Context(), p.Actor(p.Sessions.Of(r)), r.FormValue("from"), r.FormValue("to"))
	if err != nil {
		p.Fail(w, r, err)
		return
	}
	web.Save(w, f)
}

func (p *Portal) operateCompliance(r *http.Request, who protocol.Actor) (any, error) {
	f, err := p.compliance(r.Context(), who, r.PostFormValue("from"), r.PostFormValue("to"))
	return nodeapi.Audited{Name: f.Name, File: f.Data}, err
}
