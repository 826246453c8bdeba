package bulkimport

import (
	"net/http"
	"slices"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/codec/table"
)

// diagnosisTable marks a list whose requests replace the county's ICD-10 list, which takes many Changes.
var diagnosisTable = &bulkimport.Table{Name: "diagnoses"}

var diagnosisColumns = bulkimport.TableOf(visit.ListFields, visit.ListHeads)

// importDiagnoses previews a file of diagnoses.
func (d *desk) importDiagnoses(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, visit.MaxListBytes)
	who := d.Actor(d.Sessions.Of(r))
	sent, err := d.receiveDiagnoses(w, r, who)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	file, err := d.readDiagnoses(r, who, sent)
	if err != nil {
		d.codeLists.refuse(w, r, sent, err)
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
	out := bulkimport.Outcome{Table: l.table.Name, Token: token, Good: file.Rows, Back: visit.ListPath, Matching: sent.matching}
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

func (d *desk) receiveDiagnoses(w http.ResponseWriter, r *http.Request, who protocol.Actor) (*upload, error) {
	if !slices.Contains(visit.Importers, who.Role) {
		return nil, protocol.Refuse("role", "您没有办理这项业务的权限")
	}
	file, err := d.codeLists.receiveUpTo(w, r, who.ID, visit.ListPath, visit.MaxListBytes)
	if why, refused := protocol.AsRefusal(err); refused && why.Code == "file-too-large" {
		return nil, visit.ListTooLarge() // it cannot be divided, since each file replaces the list
	}
	return file, err
}

func (d *desk) readDiagnoses(r *http.Request, who protocol.Actor, file *upload) (*visit.ListFile, error) {
	if !d.reading.TryLock() {
		return nil, protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	defer d.reading.Unlock()
	defer d.codeLists.offerMatching(r, file)
	return visit.ReadListFile(who, file.raw, func(s table.Sheet) { file.matchSheet(r, diagnosisColumns, s) })
}
