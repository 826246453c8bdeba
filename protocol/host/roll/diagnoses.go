package roll

import (
	"errors"
	"io"
	"net/http"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/visit"
)

// importDiagnoses replaces the county's ICD-10 list, which takes many Changes.
func (d *desk) importDiagnoses(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, visit.MaxListBytes)
	if err := d.publishDiagnoses(r); err != nil {
		d.Refuse(w, r, err)
		return
	}
	http.Redirect(w, r, visit.ListPath, http.StatusSeeOther)
}

func (d *desk) publishDiagnoses(r *http.Request) error {
	who := d.Actor(d.Sessions.Of(r))
	if !slices.Contains(visit.Importers, who.Role) {
		return protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	f, _, err := r.FormFile("list")
	if errors.As(err, new(*http.MaxBytesError)) {
		return visit.ListTooLarge()
	} else if err != nil {
		return protocol.Refuse("no-file", "请选择一个电子表格").OnField("list")
	}
	raw, err := io.ReadAll(f)
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	if !d.reading.TryLock() {
		return protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	defer d.reading.Unlock()
	requests, err := visit.ImportRequests(who, raw)
	for i := 0; i < len(requests) && err == nil; i++ {
		_, err = d.Do(r.Context(), requests[i])
	}
	return err
}
