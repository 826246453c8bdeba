package portal

import (
	"encoding/json"
	"errors"
	"net/http"

	"xiangyi/cloud/nodeapi"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
)

// operated is the answer to a tool.
type operated struct {
	Change string   `json:"change,omitempty"`
	Code   *invited `json:"code,omitempty"`
	// Refused and Words say why not, and what to do.
	Refused string `json:"refused,omitempty"`
	Words   string `json:"words,omitempty"`
}

// Operate serves an operator's tool.
func (p *Portal) Operate(do func(*http.Request, protocol.Actor) (any, error)) http.HandlerFunc {
	return p.As(care.Operator, do)
}

// As signs a tool's user in like anybody else, in one of their roles, and has them do something:
// wrong passwords are counted, and what is done is on record under their name. Refusals are in
// English, unless the tool asks for Chinese.
func (p *Portal) As(role care.Role, do func(*http.Request, protocol.Actor) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
		out, err := p.enter(r, role, do)
		refusal, refused := protocol.AsRefusal(err)
		switch {
		case refused:
			p.Tire(r)
			lang := screen.English
			if r.Header.Get("Accept-Language") == string(screen.Chinese) {
				lang = screen.Chinese
			}
			out = operated{Refused: string(refusal.Code), Words: p.Words.Text(lang, refusal.Words, refusal.Args...)}
		case errors.Is(err, protocol.ErrNotLeader):
			http.Error(w, "no node leads now: try again in a moment", http.StatusServiceUnavailable)
			return
		case err != nil:
			p.Log.Error("an operator's tool cannot be served", "path", r.URL.Path, "err", err)
			http.Error(w, "it may or may not be done: look before you try again; the log says why", http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		if refused {
			w.WriteHeader(http.StatusConflict)
		}
		_ = json.NewEncoder(w).Encode(out) // the reader may have gone
	}
}

func (p *Portal) enter(r *http.Request, role care.Role, do func(*http.Request, protocol.Actor) (any, error)) (any, error) {
	if err := mayCome(r, role); err != nil {
		return nil, err
	}
	login, password, _ := r.BasicAuth()
	claim := identity.Claim{Name: login, Text: password, Code: r.Header.Get(nodeapi.CodeHeader)}
	s, err := identity.ByBoth(r.Context(), p.Engine, p.Terminal, claim, role)
	if err != nil {
		return nil, err
	}
	if s.First || !s.Enrolled {
		return nil, protocol.Refuse("first-password", "请先登录县平台，修改初始密码，并设好第二重验证")
	}
	if care.LacksFactor(s.Actor) {
		return nil, identity.CodeMissing()
	}
	return do(r, s.Actor)
}

// Operation does the action that the path names.
func (p *Portal) Operation(r *http.Request, who protocol.Actor) (any, error) {
	name := protocol.ActionName(r.PathValue("action"))
	if name == stations.Invite || name == stations.Replace {
		made, err := p.invite(r, who, name)
		return operated{Code: &made}, err
	}
	action, ok := p.Engine.Action(name)
	if err := r.ParseForm(); err != nil || !ok {
		return nil, protocol.Refuse("no-such-action", "这里不能办理这项业务")
	}
	input, err := action.FromForm(r.PostForm)
	if err != nil {
		return nil, err
	}
	answer, err := p.Do(r.Context(), care.Request{Actor: who, Name: name, Input: input})
	return operated{Change: answer.Change.String()}, err
}
