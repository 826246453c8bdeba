package portal

import (
	"encoding/base64"
	"html/template"
	"net/http"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/codec/qr"
	"xiangyi/protocol/enrol"
	"xiangyi/protocol/seal"
)

// codePath makes a one-time code for a station's machine and shows it, once. No record, log
// or address ever holds it.
const codePath = "/stations/code"

// code makes the code of a form. It comes from the form's own key, so that pressing twice
// makes one code, which is shown twice; what was filled in counts, so that another wish is
// another code.
func (p *Portal) code(r *http.Request) (enrol.Code, error) {
	nonce := r.PostFormValue("key")
	if nonce == "" {
		return enrol.NewCode(p.Rand)
	}
	secret := seal.DeriveSecret(p.config.Secret[:], "code", []byte(nonce), []byte(r.PostFormValue("site")), []byte(r.PostFormValue("replace")), []byte(r.PostFormValue("hours")))
	return enrol.Code(secret[:10]), nil
}

// invited is a code that was made.
type invited struct {
	Site  string `json:"site"`
	Code  string `json:"code"`
	Text  string `json:"text"`  // what the QR code says
	Until string `json:"until"` // clock of the county
}

// invite lets a first machine in, or another one, in somebody's name.
func (p *Portal) invite(r *http.Request, who protocol.Actor, name protocol.ActionName) (invited, error) {
	code, err := p.code(r)
	if err != nil {
		return invited{}, err
	}
	in := stations.Invitation{Site: protocol.Site(r.PostFormValue("site")), Code: code.Kept()}
	if hours := r.PostFormValue("hours"); hours != "" {
		n, err := normal.Int(hours)
		if in.Hours = int(n); err != nil {
			in.Hours = -1 // the action says what is right
		}
	}
	raw, err := protocol.Encode(&in)
	if err != nil {
		return invited{}, err
	}
	if _, err := p.Do(r.Context(), care.Request{Actor: who, Name: name, Input: raw, Key: "code:" + in.Code.Name}); err != nil {
		return invited{}, err
	}
	text := enrol.Invitation{Code: code, Nodes: p.config.Reach(r.Context())}.String()
	return invited{string(in.Site), code.String(), text, in.Ends(p.Now()).In(care.Zone).Format("2006-01-02 15:04")}, nil
}

func (p *Portal) showCode(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	name := stations.Invite
	if r.PostFormValue("replace") != "" {
		name = stations.Replace
	}
	made, err := p.invite(r, p.Actor(p.Sessions.Of(r)), name)
	if err != nil {
		p.Refuse(w, r, err)
		return
	}
	picture, err := qr.PNG(made.Text, 7)
	if err != nil {
		p.Refuse(w, r, err)
		return
	}
	page := stations.CodePage{Site: protocol.Site(made.Site), Code: made.Code, Until: made.Until, Text: made.Text,
		Picture: template.URL("data:image/png;base64," + base64.StdEncoding.EncodeToString(picture))}
	p.Answer(w, r, http.StatusOK, "stations/code", page, func(c *screen.Chrome) { c.Title, c.Back = "登记码", "/stations" })
}
