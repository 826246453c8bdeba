package round

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/homevisit"
	"xiangyi/protocol/host/ratelimit"
	"xiangyi/protocol/seal"
)

// maxEntry is in bytes of hexadecimal. A follow-up with every text at its longest needs about 56 KB.
const maxEntry = 96 << 10

// The receipts. A phone deletes an entry on filed and held only.
const (
	filed      = "filed"
	held       = "held"
	unreadable = "unreadable"
)

// envelope is an entry as it travels. It and contents are stored formats: phones keep entries across upgrades.
type envelope struct {
	ID     string `json:"id"`     // random
	Key    string `json:"key"`    // an SM4 key under SM2, C1 ‖ C3 ‖ C2, in hexadecimal
	Sealed string `json:"sealed"` // contents as seal.Seal writes them, bound to ID, in hexadecimal
	Sent   int64  `json:"sent"`   // see phoneClock
}

type contents struct {
	Token   string              `json:"token"`
	Form    string              `json:"form"`
	Version string              `json:"version"`
	Values  map[string][]string `json:"values"`
	Urgent  bool                `json:"urgent"`
	Packed  int64               `json:"packed"`
	Visited int64               `json:"visited"`
}

type receipt struct {
	ID      string `json:"id"`
	Receipt string `json:"receipt"`
}

// opened is an entry whose token is authentic.
type opened struct {
	homevisit.Hold
	doctor protocol.Actor
}

var courier = care.Machine("round")

// receive needs no session. Its answer tells only whether the county has the entry.
func (h *host) receive(w http.ResponseWriter, r *http.Request) {
	if !h.entries.Allow(ratelimit.Address(r), h.Now()) {
		w.Header().Set("Retry-After", "15")
		http.Error(w, http.StatusText(http.StatusTooManyRequests), http.StatusTooManyRequests)
		return
	}
	var e envelope
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxEntry)).Decode(&e); err != nil {
		http.Error(w, http.StatusText(http.StatusBadRequest), http.StatusBadRequest)
		return
	}
	entry, err := h.open(&e, h.Now())
	if err != nil {
		h.Tire(r)
		answer(w, http.StatusUnprocessableEntity, receipt{e.ID, unreadable})
		return
	}
	outcome, err := h.deliver(r.Context(), entry)
	if err != nil {
		h.fail(w, r, err)
		return
	}
	answer(w, http.StatusOK, receipt{e.ID, outcome})
}

func answer(w http.ResponseWriter, status int, r receipt) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(r) // a phone that misses it sends the entry again
}

func (h *host) unseal(e *envelope) (c contents, _ error) {
	wrapped, err := hex.DecodeString(e.Key)
	if err != nil {
		return c, err
	}
	sealed, err := hex.DecodeString(e.Sealed)
	if err != nil {
		return c, err
	}
	key, err := h.opener.Unwrap(wrapped)
	if err != nil {
		return c, err
	}
	plain, err := seal.Open(key, sealed, []byte(e.ID))
	if err != nil {
		return c, err
	}
	err = json.Unmarshal(plain, &c)
	return c, err
}

func (h *host) open(e *envelope, arrived time.Time) (*opened, error) {
	c, err := h.unseal(e)
	if err != nil {
		return nil, err
	}
	t, current, err := h.config.verify(c.Token)
	if err != nil {
		return nil, err
	}
	o := &opened{doctor: t.actor(h.Terminal)}
	o.ID = care.ID(seal.Sum(fmt.Appendf(nil, "%s %s %s", t.Doctor, t.Person, e.ID)).String()[:32])
	o.Entry = homevisit.Entry{
		Person:  t.Person,
		Doctor:  t.Doctor,
		Station: t.Station,
		Home:    t.Home,
		Form:    c.Form,
		Version: c.Version,
		Urgent:  c.Urgent,
		Packed:  t.Packed,
		Visited: phoneClock{c.Packed, c.Visited, e.Sent}.visitTime(t.Packed, arrived).UTC().Truncate(time.Millisecond),
	}
	for _, name := range slices.Sorted(maps.Keys(c.Values)) {
		o.Entry.Values = append(o.Entry.Values, homevisit.Value{Name: name, Texts: c.Values[name]})
	}
	if !current {
		o.Reason = "下载名单后县中心更换了密钥，请确认是本人录入"
	}
	return o, nil
}

// deliver files an entry or holds it. Both actions run under one idempotency key, so whichever a node tries first
// decides for good: a repeat gets the same answer, whatever has changed since.
func (h *host) deliver(ctx context.Context, o *opened) (string, error) {
	first, err := h.request(ctx, o)
	if err != nil {
		return "", err
	}
	first.Key = "round:" + string(o.ID)
	done, err := h.Do(ctx, first)
	if refusal, refused := protocol.AsRefusal(err); refused {
		return held, h.holdRefused(ctx, o, refusal)
	}
	if done.About.Kind == homevisit.KindHeld {
		return held, err
	}
	return filed, err
}

// request is the form's ordinary action, or else the holding of a doubtful entry.
func (h *host) request(ctx context.Context, o *opened) (care.Request, error) {
	if o.Reason != "" {
		return o.holding()
	}
	prepared, err := show[homevisit.Prepared](ctx, h.Engine, courier, homevisit.PrepareView, &o.Entry)
	if err != nil {
		return care.Request{}, err
	}
	if o.Reason = prepared.Doubt; o.Reason != "" {
		return o.holding()
	}
	action, _ := h.Engine.Action(prepared.Action)
	input, err := action.FromForm(prepared.Input)
	if refusal, refused := protocol.AsRefusal(err); refused {
		o.Reason = h.reasonOf(refusal)
		return o.holding()
	}
	return care.Request{Actor: o.doctor, Name: action.Name, Input: input, At: o.Entry.Visited}, err
}

func (o *opened) holding() (care.Request, error) {
	input, err := protocol.Encode(&o.Hold)
	return care.Request{Actor: courier, Name: homevisit.HoldAction, Input: input}, err
}

// holdRefused takes no key, since the refusal has used the entry's. The held record's ID makes a repeat harmless.
func (h *host) holdRefused(ctx context.Context, o *opened, refusal *protocol.Refusal) error {
	o.Reason = h.reasonOf(refusal)
	hold, err := o.holding()
	if err != nil {
		return err
	}
	_, err = h.Do(ctx, hold)
	return err
}

func (h *host) reasonOf(refusal *protocol.Refusal) string {
	switch {
	case slices.Contains(care.SignedOut, refusal.Code):
		return "下载名单后，医生的账号已停用，或密码、身份有变动"
	case refusal.Words == "": // a repeat has only the code
		return "入户记录未能入档，请核对后处理"
	}
	return h.Words.Text(screen.Chinese, refusal.Words, refusal.Args...)
}
