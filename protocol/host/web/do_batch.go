package web

import (
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// maxBatchRows is every form of a full round of home visits.
const maxBatchRows = 360

// doBatch runs a care.Action that is Batched once for each chosen row. A refusal stops only its row: the page comes back
// with what is left, and names each row that was refused.
func (h *Host) doBatch(w http.ResponseWriter, r *http.Request, who Session, action *care.Action) {
	rows, err := takeBatchRows(r.PostForm)
	if err != nil {
		h.formFailed(w, r, who, action, err)
		return
	}
	var refusals []*protocol.Refusal
	for _, row := range rows {
		label, one := row.Get(care.BatchLabel), r.WithContext(r.Context())
		row.Del(care.BatchLabel)
		row.Set("key", r.PostForm.Get("key"))
		one.PostForm = row
		_, err := h.act(r.Context(), one, who, action.Name, nil)
		why, refused := protocol.AsRefusal(err)
		switch {
		case err == nil && h.Done != nil:
			h.Done(r.Context(), who.Actor, action.Name, row)
		case err == nil:
		case !refused || who.IsVisitor() || endsSession(why):
			h.formFailed(w, r, who, action, err)
			return
		default:
			refusals = append(refusals, protocol.Refuse("row-refused", "%s：未办理。%s", label, h.say(r, why)))
		}
	}
	if len(refusals) > 0 {
		h.again(w, r, who, refusals[0], refusals[1:]...)
		return
	}
	http.Redirect(w, r, h.next(r, care.Answer{}), http.StatusSeeOther)
}

// takeBatchRows removes the rows from the form, so that a redisplayed page does not choose a refused one again. It keeps
// the order of the controls that share a name.
func takeBatchRows(form url.Values) (rows []url.Values, _ error) {
	for _, name := range slices.Sorted(maps.Keys(form)) {
		for _, value := range form[name] {
			if value == "" || !strings.HasPrefix(name, care.BatchField) {
				continue
			}
			form.Del(name)
			row, err := url.ParseQuery(value)
			if err != nil {
				return nil, protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
			}
			rows = append(rows, row)
		}
	}
	if len(rows) == 0 || len(rows) > maxBatchRows {
		return nil, protocol.Refuse("bad-input", "请选择 1 至 %d 项", maxBatchRows)
	}
	return rows, nil
}
