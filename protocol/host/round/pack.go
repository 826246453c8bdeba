package round

import (
	"context"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/homevisit"
)

const maxPackForm = 16 << 10 // bytes

func (h *host) trial(w http.ResponseWriter, _ *http.Request) {
	answer(w, http.StatusOK, h.config.Trial)
}

// pack answers with the round's markup, or with the words of a refusal. It ends the session, which would open every
// chart on a phone whose round is locked.
func (h *host) pack(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxPackForm)
	page, err := h.packedPage(r)
	if refusal, refused := protocol.AsRefusal(err); refused {
		h.Tire(r)
		http.Error(w, h.Words.Text(h.Lang(r), refusal.Words, refusal.Args...), http.StatusUnprocessableEntity)
		return
	}
	if err != nil {
		h.fail(w, r, err)
		return
	}
	h.Sessions.End(w, r)
	sendCompressed(w, r, "text/html; charset=utf-8", page)
}

func (h *host) packedPage(r *http.Request) ([]byte, error) {
	session := h.Sessions.Of(r)
	if session.IsVisitor() {
		return nil, protocol.Refuse("signed-out", "登录已过期，请刷新页面后重新登录")
	}
	password := r.PostFormValue("password")
	chosen := slices.Compact(slices.Sorted(slices.Values(r.PostForm["chosen"])))
	if len(chosen) == 0 || len(chosen) > homevisit.MaxResidents {
		return nil, protocol.Refuse("bad-input", "请勾选 1 至 %d 人", homevisit.MaxResidents)
	}
	ctx, doctor := r.Context(), h.Actor(session)
	round, err := show[homevisit.Round](ctx, h.Engine, doctor, homevisit.RoundView, struct{}{})
	if err != nil {
		return nil, err
	}
	signedIn, err := identity.ByBoth(ctx, h.Engine, h.Terminal, identity.Claim{Name: round.Login, Text: password}, doctor.Role)
	if err != nil {
		return nil, err
	}
	pack := homevisit.Pack{Round: round, Key: hex.EncodeToString(h.opener.Public().Marshal())}
	for _, id := range chosen {
		in := care.AboutPerson{Person: care.ID(id)}
		resident, err := show[homevisit.Resident](ctx, h.Engine, doctor, homevisit.ResidentView, in)
		if err != nil {
			return nil, err
		}
		pack.Residents = append(pack.Residents, resident)
	}
	t := token{
		Doctor:    doctor.ID,
		Method:    doctor.Method,
		Assurance: doctor.Assurance,
		Under:     signedIn.Actor.Under,
		Station:   round.Station,
		Packed:    h.Now().UTC(), // last, since the phone reads its own clock when the answer begins
	}
	for i := range pack.Residents {
		resident := &pack.Residents[i]
		t.Person, t.Home = resident.ID, resident.Home
		if resident.Token, err = h.config.sign(&t); err != nil {
			return nil, err
		}
	}
	return h.render("homevisit/pack", h.Lang(r), pack)
}

func show[T any](ctx context.Context, e *care.Engine, who protocol.Actor, view protocol.ActionName, in any) (out T, _ error) {
	input, err := protocol.Encode(in)
	if err != nil {
		return out, fmt.Errorf("encode the input of %s: %w", view, err)
	}
	shown, err := e.Show(ctx, care.Request{Actor: who, Name: view, Input: input})
	if err != nil {
		return out, err
	}
	out, ok := shown.(T)
	if !ok {
		return out, fmt.Errorf("%s shows a %T", view, shown)
	}
	return out, nil
}
