package round

import (
	"cmp"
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
	"xiangyi/protocol/care/service/records/homevisit"
	"xiangyi/protocol/host/ratelimit"
	"xiangyi/protocol/seal"
)

// maxEntry is in bytes of hexadecimal. A follow-up with every text at its longest needs about 56 KB.
const maxEntry = 96 << 10

// The receipts. A phone deletes an entry on each but unreadable.
const (
	filed      = "filed"
	held       = "held"
	withdrawn  = "withdrawn" // of a withdrawal: the entry is in no chart, and never will be
	toVoid     = "toVoid"    // of a withdrawal: the entry was filed, and a task asks to void its record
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

	Withdrawn bool `json:"withdrawn"` // it takes back the entry with the same ID
	Unsaved   bool `json:"unsaved"`   // it is what the form held when the round expired or was replaced
}

type receipt struct {
	ID      string `json:"id"`
	Receipt string `json:"receipt"`

	Held care.ID `json:"held,omitempty"` // of an entry that became a task; see decision
}

// opened is an entry whose token is authentic.
type opened struct {
	homevisit.Hold
	doctor protocol.Actor
}

var courier = care.Machine("round")

// receive needs no session. Its answer tells only whether the county has the entry.
func (h *host) receive(w http.ResponseWriter, r *http.Request) {
	if !h.admit(w, r) {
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
		answer(w, http.StatusUnprocessableEntity, receipt{ID: e.ID, Receipt: unreadable})
		return
	}
	handle := h.deliver
	if entry.Withdrawn {
		handle = h.withdraw
	}
	outcome, err := handle(r.Context(), entry)
	if err != nil {
		h.fail(w, r, err)
		return
	}
	out := receipt{ID: e.ID, Receipt: outcome}
	if outcome == held || outcome == toVoid {
		out.Held = entry.ID
	}
	answer(w, http.StatusOK, out)
}

// decision tells whether an entry's task is closed. It needs no session, since a held ID is a 128-bit digest of a random one.
func (h *host) decision(w http.ResponseWriter, r *http.Request) {
	if !h.admit(w, r) {
		return
	}
	in := map[string]string{"entry": r.PathValue("held")}
	if !care.ID(in["entry"]).Valid() {
		http.NotFound(w, r)
		return
	}
	out, err := show[homevisit.Decision](r.Context(), h.Engine, courier, homevisit.DecisionView, in)
	if err != nil {
		h.fail(w, r, err)
		return
	}
	answer(w, http.StatusOK, out)
}

func (h *host) admit(w http.ResponseWriter, r *http.Request) bool {
	if h.entries.Allow(ratelimit.Address(r), h.Now()) {
		return true
	}
	w.Header().Set("Retry-After", "15")
	http.Error(w, http.StatusText(http.StatusTooManyRequests), http.StatusTooManyRequests)
	return false
}

func answer(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // a phone that misses it sends the entry again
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
	o.Withdrawn = c.Withdrawn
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
	if c.Unsaved {
		o.Reason = "名单过期或重新下载时这张表尚未保存，请核对后入档"
	}
	if !current {
		o.Reason = "下载名单后县中心更换了密钥，请确认是本人录入"
	}
	return o, nil
}

// deliver files an entry or holds it. Both actions run under one idempotency key, so whichever a node tries first
// decides for good: a repeat gets the same answer, whatever has changed since.
func (h *host) deliver(ctx context.Context, o *opened) (string, error) {
	prepared, err := show[homevisit.Prepared](ctx, h.Engine, courier, homevisit.PrepareView, &o.Entry)
	if err != nil {
		return "", err
	}
	first, err := h.request(o, &prepared)
	if err != nil {
		return "", err
	}
	first.Key = o.key()
	done, err := h.Do(ctx, first)
	if refusal, refused := protocol.AsRefusal(err); refused {
		// The refusal has used the entry's key. The held record's ID makes a repeat harmless.
		o.Reason = h.reasonOf(refusal)
		_, err = h.hold(ctx, o, "")
		return held, err
	}
	if err != nil {
		return "", err
	}
	if done.About.Kind == homevisit.KindHeld {
		return held, nil
	}
	if prepared.NeedsAlarm {
		// If this fails there is no receipt, so the phone repeats the entry.
		o.Filed = true
		_, err = h.hold(ctx, o, "")
	}
	return filed, err
}

// withdraw claims the entry's idempotency key, which either shuts the entry out or tells what became of it. The second
// step deals with an entry that came first, and has a key of its own so that a repeat gets the same receipt.
func (h *host) withdraw(ctx context.Context, o *opened) (string, error) {
	first, err := h.hold(ctx, o, o.key())
	_, refused := protocol.AsRefusal(err)
	if refused {
		err = nil // the entry's own action was refused
	}
	if err != nil {
		return "", err
	}
	if !refused && first.About.Kind != homevisit.KindHeld {
		o.Change = first.Change.String()
	}
	second, err := h.hold(ctx, o, o.key()+":withdrawn")
	if second.About.Kind == care.KindTask {
		return toVoid, err
	}
	return withdrawn, err
}

func (o *opened) key() string { return "round:" + string(o.ID) }

// request is the form's ordinary action, or else the holding of a doubtful entry.
func (h *host) request(o *opened, prepared *homevisit.Prepared) (care.Request, error) {
	if o.Reason = cmp.Or(o.Reason, prepared.Doubt); o.Reason != "" {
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

func (h *host) hold(ctx context.Context, o *opened, key string) (care.Answer, error) {
	request, err := o.holding()
	if err != nil {
		return care.Answer{}, err
	}
	request.Key = key
	return h.Do(ctx, request)
}

func (h *host) reasonOf(refusal *protocol.Refusal) string {
	switch {
	case slices.Contains(care.SignedOut, refusal.Code):
		return homevisit.AccountChanged
	case refusal.Code == "no-consent":
		return "居民尚未同意使用健康信息，或同意已撤回、已失效"
	case refusal.Words == "": // a repeat has only the code
		return "入户记录未能入档，请核对后处理"
	}
	return h.Words.Text(screen.Chinese, refusal.Words, refusal.Args...)
}
