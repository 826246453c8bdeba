// Package refills answers the form with which a pharmacist signs a list of unchanged refills. It runs signature.sign once
// for each row, so that every prescription has its own signature, checks and Change, and one refusal holds up no other.
package refills

import (
	"encoding/hex"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const maxForm = 16 << 10 // bytes

type host struct{ *web.Host }

// Mount serves the form on a desk or portal.
func Mount(h *web.Host) {
	h.Handle("POST "+prescription.RefillsPath, http.HandlerFunc(host{h}.signAll))
}

// signAll leads back to the list, which reads from the records what was signed and names the rest.
func (h host) signAll(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	rows, err := tickedRows(r)
	if err != nil {
		h.Refuse(w, r, err)
		return
	}
	sent := url.Values{}
	for _, row := range rows {
		sent.Add("sent", row.id)
	}
	for _, id := range r.PostForm["shown"] {
		if !slices.Contains(sent["sent"], id) {
			sent.Add("held", id)
		}
	}
	signed := 0
	for _, row := range rows {
		err := h.sign(r, row)
		if err == nil {
			signed++
			continue
		}
		if concernsOneRow(err) {
			continue
		}
		if signed == 0 {
			h.Refuse(w, r, err)
			return
		}
		h.Log.Error("a list of refills was signed only in part", "err", err)
		break
	}
	http.Redirect(w, r, prescription.RefillsPath+"?"+sent.Encode(), http.StatusSeeOther)
}

// concernsOneRow is false for a wrong password, which must count as one try and not as one for each row.
func concernsOneRow(err error) bool {
	no, refused := protocol.AsRefusal(err)
	return refused && !signature.IsKeyRefusal(no)
}

type row struct{ id, revision string }

func tickedRows(r *http.Request) (rows []row, _ error) {
	unreadable := protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	if err := r.ParseForm(); err != nil {
		return nil, unreadable
	}
	for _, value := range r.PostForm["refill"] {
		id, revision, _ := strings.Cut(value, " ")
		if !care.ID(id).Valid() || len(rows) == prescription.MaxRefills {
			return nil, unreadable
		}
		rows = append(rows, row{id, revision})
	}
	if len(rows) == 0 {
		return nil, protocol.Refuse("none-ticked", "请至少勾选一张处方")
	}
	return rows, nil
}

func (h host) sign(r *http.Request, row row) error {
	action, _ := h.Engine.Action(signature.Sign)
	input, err := action.FromForm(url.Values{
		"kind":          {string(chart.KindPrescription)},
		"id":            {row.id},
		"revision":      {row.revision},
		"as":            {prescription.AsReviewer},
		"list":          {prescription.RefillsPath},
		"password.text": {r.PostForm.Get("password.text")},
		"password.lock": {r.PostForm.Get("password.lock")},
	})
	if err != nil {
		return fmt.Errorf("prepare signature: %w", err)
	}
	request := care.Request{Actor: h.Actor(h.Sessions.Of(r)), Name: signature.Sign, Input: input}
	if nonce := r.PostForm.Get("key"); nonce != "" { // a double click signs once
		key := seal.Sum([]byte(nonce), []byte{0}, input)
		request.Key = hex.EncodeToString(key[:8])
	}
	_, err = h.Do(r.Context(), request)
	return err
}
