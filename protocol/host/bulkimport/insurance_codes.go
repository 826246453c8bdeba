package bulkimport

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/codec/table"
)

var codeColumns = bulkimport.TableOf(payment.CodeListFields, payment.CodeListHeads)

// importCodes previews what a list of the insurance bureau would do to the county's codes.
func (d *desk) importCodes(w http.ResponseWriter, r *http.Request) {
	who := d.Actor(d.Sessions.Of(r))
	if !slices.Contains(payment.CodeKeepers, who.Role) {
		d.Refuse(w, r, protocol.Refuse("role", "您没有办理这项业务的权限"))
		return
	}
	file, err := d.codeLists.receiveUpTo(w, r, who.ID, payment.CodesPath, payment.MaxCodeListBytes)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	page, err := d.previewCodes(r, who, file)
	if err != nil {
		d.codeLists.refuse(w, r, file, err)
		return
	}
	if file.matching != nil {
		page.Matching = file.matching
	}
	d.Answer(w, r, http.StatusOK, "payment/code-preview", page, func(c *screen.Chrome) {
		c.Title, c.Back = "核对医保目录", payment.CodesPath
	})
}

func (d *desk) previewCodes(r *http.Request, who protocol.Actor, file *upload) (page payment.CodePreviewPage, err error) {
	if !d.reading.TryLock() {
		return page, protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	defer d.reading.Unlock()
	county, err := d.countyCodes(r.Context(), who)
	if err != nil {
		return page, err
	}
	defer d.codeLists.offerMatching(r, file)
	match := func(top table.Sheet) { file.matchSheet(r, codeColumns, top) }
	if page.CodePreview, err = payment.PreviewCodes(county, file.raw, match); err != nil {
		return page, err
	}
	if page.HasWork() {
		page.Token, err = d.previews.put(who.ID, list{codes: page.CodePreview, done: new(atomic.Int64)})
	}
	return page, err
}

func (d *desk) countyCodes(ctx context.Context, who protocol.Actor) (payment.CodesPage, error) {
	body, err := d.Engine.Show(ctx, care.Request{Actor: who, Name: payment.ViewCodes, Input: []byte("{}")})
	if err != nil {
		return payment.CodesPage{}, err
	}
	page, ok := body.(payment.CodesPage)
	if !ok {
		return page, fmt.Errorf("read insurance codes: got %T", body)
	}
	return page, nil
}

// saveCodes writes what a preview showed. After a break, the same file previews what is left.
// The preview stays until it expires: it holds no row of the file, and the user may tick more and press again.
func (d *desk) saveCodes(w http.ResponseWriter, r *http.Request, who protocol.Actor, p *payment.CodePreview) {
	accepted := p.Accepted(r.PostForm["confirm"])
	if err := d.writeCodes(r.Context(), who, p, accepted); err != nil {
		d.Refuse(w, r, err)
		return
	}
	next := fmt.Sprintf("%s?rows=%d&matched=%d&ambiguous=%d", payment.CodesPath, p.Rows, len(accepted), len(p.Ambiguous))
	http.Redirect(w, r, next, http.StatusSeeOther)
}

func (d *desk) writeCodes(ctx context.Context, who protocol.Actor, p *payment.CodePreview, accepted []payment.CodeChange) error {
	county, err := d.countyCodes(ctx, who)
	if err != nil {
		return err
	}
	inputs, err := p.Inputs(county, accepted)
	if err != nil {
		return err
	}
	for _, in := range inputs {
		input, err := protocol.Encode(in)
		if err != nil {
			return err
		}
		if _, err := d.Do(ctx, care.Request{Actor: who, Name: payment.ActMapCodes, Input: input}); err != nil {
			return err
		}
	}
	return nil
}
