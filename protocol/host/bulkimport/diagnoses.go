package bulkimport

import (
	"errors"
	"io"
	"net/http"
	"slices"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/visit"
)

// diagnosisTable marks a list whose requests replace the county's ICD-10 list, which takes many Changes.
var diagnosisTable = &bulkimport.Table{Name: "diagnoses"}

// importDiagnoses previews a file of diagnoses.
func (d *desk) importDiagnoses(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, visit.MaxListBytes)
	who := d.Actor(d.Sessions.Of(r))
	file, err := d.readDiagnoses(r, who)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	l := list{table: diagnosisTable, done: new(atomic.Int64)}
	for _, q := range file.Requests {
		l.rows = append(l.rows, row{request: q})
	}
	token, err := d.previews.put(who.ID, l)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	out := bulkimport.Outcome{Table: l.table.Name, Token: token, Good: file.Rows, Back: visit.ListPath}
	for _, row := range file.First {
		out.Read = append(out.Read, bulkimport.ReadRow{Fault: bulkimport.Fault{Line: row.Line, Who: row.Name}, Reading: []string{row.Code}})
	}
	for _, row := range file.Faults {
		out.Faults = append(out.Faults, bulkimport.Fault{Line: row.Line, Who: row.Name, Cell: row.Cell, Why: row.Why})
	}
	for _, row := range file.Warnings {
		out.Warnings = append(out.Warnings, bulkimport.Fault{Line: row.Line, Who: row.Name, Cell: row.Cell, Why: row.Why})
	}
	d.answer(w, r, out)
}

func (d *desk) publishDiagnoses(w http.ResponseWriter, r *http.Request, who protocol.Actor, l list) {
	d.reading.Lock() // the parts of two lists must not interleave
	defer d.reading.Unlock()
	for i := range l.rows {
		if _, err := d.Do(r.Context(), l.rows[i].request); err != nil {
			d.Refuse(w, r, err)
			return
		}
		l.done.Add(1)
	}
	released := list{table: l.table, done: new(atomic.Int64), imported: bulkimport.Outcome{Good: l.imported.Good + len(l.rows)}}
	d.previews.shrink(who.ID, r.PostFormValue("token"), released)
	http.Redirect(w, r, visit.ListPath, http.StatusSeeOther)
}

func (d *desk) readDiagnoses(r *http.Request, who protocol.Actor) (*visit.ListFile, error) {
	if !slices.Contains(visit.Importers, who.Role) {
		return nil, protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	f, _, err := r.FormFile("list")
	if errors.As(err, new(*http.MaxBytesError)) {
		return nil, visit.ListTooLarge()
	} else if err != nil {
		return nil, protocol.Refuse("no-file", "请选择一个电子表格").OnField("list")
	}
	raw, err := io.ReadAll(f)
	if err := errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	if !d.reading.TryLock() {
		return nil, protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	defer d.reading.Unlock()
	return visit.ReadListFile(who, raw)
}
