package bulkimport

import (
	"fmt"
	"net/http"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
)

// priceFees previews the starter fee items as an import of prices, since all stations' prices exceed one Change.
func (d *desk) priceFees(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 8<<10)
	l, err := d.feeList(r)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	d.preview(w, r, l, nil)
}

func (d *desk) feeList(r *http.Request) (list, error) {
	who := d.Actor(d.Sessions.Of(r))
	body, err := d.Engine.Show(r.Context(), care.Request{Actor: who, Name: bulkimport.ViewFees, Input: []byte("{}")})
	if err != nil {
		return list{}, err
	}
	page, ok := body.(bulkimport.FeesPage)
	if !ok {
		return list{}, fmt.Errorf("price the fee items: got %T", body)
	}
	sheet, err := page.Sheet(r.PostFormValue)
	if err != nil {
		return list{}, err
	}
	prices, err := bulkimport.Named("prices", who.Role)
	if err != nil {
		return list{}, err
	}
	return d.requests(prices, who, []table.Sheet{sheet}, fmt.Append(nil, sheet, d.Now()))
}
