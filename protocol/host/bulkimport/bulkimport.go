// Package bulkimport brings the lists of protocol/care/service/people/bulkimport into the records: it reads the file,
// rehearses every row, says what is wrong with which, and does the others when somebody asks for it.
package bulkimport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/medicine"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/records/visit"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/host/web"
	"xiangyi/protocol/seal"
)

const (
	mostFile        = 4 << 20
	maxConfirmation = 512 << 10 // bytes of a form that ticks every row
	atOnce          = 8         // rows that are written beside each other
)

type desk struct {
	*web.Host
	previews *previews[list]
	uploads  uploads
	// codeLists are apart, since most have unknown headings and one can take the room of many other files.
	codeLists uploads

	reading sync.Mutex // a station has memory for one large workbook at a time

	readingCounty sync.Mutex // likewise for a whole county's residents, whose check takes minutes
	checks        sync.Map   // each user's *residentCheck, until they have seen its outcome
	jobs          *bulkimport.Jobs
}

// list is a file's rows as requests, and what is wrong with the others.
type list struct {
	table  *bulkimport.Table
	rows   []row
	faults []bulkimport.Fault
	head   bulkimport.Heading
	sheet  string
	left   []string // sheets with the same headings

	warnings []bulkimport.Fault // about the sheet as a whole

	done     *atomic.Int64      // rows that the running import has finished
	imported bulkimport.Outcome // of the rows that were imported and released, for a second press

	codes *payment.CodePreview // of an insurance code list, which has no table

	residents *residentList // if set, the list has nothing else but done
}

type row struct {
	table.Row
	chart.RowPreview
	warnings []*protocol.Refusal
	who      string
	request  care.Request
}

// Mount serves the lists on a host.
func Mount(h *web.Host) {
	d := &desk{
		Host:      h,
		previews:  newPreviews[list](h.Rand),
		uploads:   newUploads(h),
		codeLists: newUploads(h),
		jobs:      bulkimport.OpenJobs(h.Roster, h.Now()),
	}
	h.Handle("POST /roll/{table}", http.HandlerFunc(d.rehearse))
	h.Handle("POST /roll/{table}/run", http.HandlerFunc(d.run))
	h.Handle("POST "+bulkimport.FeesPath, http.HandlerFunc(d.priceFees))
	h.Handle("POST "+visit.ListPath, http.HandlerFunc(d.importDiagnoses))
	h.Handle("POST "+payment.CodesPath, http.HandlerFunc(d.importCodes))
	h.Handle("POST "+medicine.RulesUploadPath, http.HandlerFunc(d.importRules))
	h.Handle("POST /roll/{table}/progress", http.HandlerFunc(d.progress))
	h.Handle("GET "+checkPath, http.HandlerFunc(d.showCheck))
	h.Handle("POST "+bulkimport.ImportPath("{import}")+"/withdraw", http.HandlerFunc(d.withdrawImport))
}

// progress tells the page that started an import how far it is.
func (d *desk) progress(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxConfirmation)
	l, there := d.previews.get(d.Actor(d.Sessions.Of(r)).ID, r.PostFormValue("token"))
	if !there {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	if l.residents != nil {
		fmt.Fprintf(w, `{"done":%d,"total":%d}`, l.done.Load(), l.residents.total())
		return
	}
	done := min(int(l.done.Load()), len(l.rows))
	fmt.Fprintf(w, `{"done":%d,"total":%d}`, l.imported.Good+done, l.imported.Good+len(l.rows))
}

func (d *desk) rehearse(w http.ResponseWriter, r *http.Request) {
	who := d.Actor(d.Sessions.Of(r))
	t, err := bulkimport.Named(r.PathValue("table"), who.Role)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	if t.OfResidents() {
		d.checkResidents(w, r, t, who)
		return
	}
	file, err := d.uploads.receive(w, r, who.ID, "/roll/"+t.Name)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	l, err := d.read(r, t, who, file)
	if err != nil {
		d.uploads.refuse(w, r, file, err)
		return
	}
	d.preview(w, r, l, file.matching)
}

func (d *desk) answer(w http.ResponseWriter, r *http.Request, out bulkimport.Outcome) {
	slices.SortStableFunc(out.Faults, func(a, b bulkimport.Fault) int { return a.Line - b.Line })
	for _, faults := range [][]bulkimport.Fault{out.Faults, out.Warnings} {
		for i, f := range faults {
			faults[i].Text = d.Words.Text(d.Lang(r), f.Why.Words, f.Why.Args...)
		}
	}
	booked := func(f bulkimport.Fault) bool { return f.Why.Code == "batch-imported" && f.Why.Field == "" }
	out.Booked = slices.DeleteFunc(slices.Clone(out.Faults), func(f bulkimport.Fault) bool { return !booked(f) })
	out.Faults = slices.DeleteFunc(out.Faults, booked)
	out.Back = cmp.Or(out.Back, "/roll/"+out.Table)
	d.Answer(w, r, http.StatusOK, "roll/outcome", out, func(c *screen.Chrome) { c.Title, c.Back = "批量导入", out.Back })
}

func fileUpTo(w http.ResponseWriter, r *http.Request, maxBytes int64) ([]byte, error) {
	r.Body = http.MaxBytesReader(w, r.Body, maxBytes+64<<10)
	missing := protocol.Refuse("no-file", "请选择一个电子表格").OnField("list")
	if err := r.ParseMultipartForm(maxBytes + 64<<10); err != nil {
		if errors.As(err, new(*http.MaxBytesError)) {
			return nil, protocol.Refuse("file-too-large", "文件太大，请分成几个，每个 %d MB 以内", maxBytes>>20).OnField("list")
		}
		return nil, missing
	}
	f, head, err := r.FormFile("list")
	if err != nil || head.Size == 0 {
		return nil, missing
	}
	raw, err := io.ReadAll(f)
	return raw, errors.Join(err, f.Close())
}

// readSheets turns what is wrong with a file into advice.
func readSheets(raw []byte) ([]table.Sheet, error) {
	sheets, err := table.Read(raw)
	switch {
	case errors.Is(err, table.ErrEmpty):
		return nil, emptyFile()
	case err != nil:
		return nil, table.Explain(err, table.ReadLimits).OnField("list")
	}
	return sheets, nil
}

func emptyFile() error {
	return protocol.Refuse("file-empty", "表格里没有内容：第一行是列名，从第二行起一行一条").OnField("list")
}

func (d *desk) read(r *http.Request, t *bulkimport.Table, who protocol.Actor, file *upload) (list, error) {
	d.reading.Lock()
	defer d.reading.Unlock()
	sheets, err := d.uploads.sheets(r, file, t)
	if err != nil {
		return list{}, err
	}
	return d.requests(t, who, sheets, file.identity())
}

// requests makes a request of each row. Their idempotency keys derive from raw.
func (d *desk) requests(t *bulkimport.Table, who protocol.Actor, sheets []table.Sheet, raw []byte) (list, error) {
	l := list{table: t, done: new(atomic.Int64)}
	rows, head, err := l.choose(sheets)
	if err != nil {
		return l, err
	}
	action, ok := d.Engine.Action(t.Action)
	if !ok {
		return l, fmt.Errorf("list %s: there is no action %s", t.Name, t.Action)
	}
	file := seal.Sum(raw).String()
	// A table with a preview finds by itself what is unchanged, and the same file must bring a returned draft or an
	// earlier price again.
	if t.Preview != "" {
		file = seal.Sum(raw, []byte(d.Now().String())).String()
	}
	l.head = head
	for _, r := range t.Entries(head, rows) {
		one, values := row{Row: r.Row, who: r.Cell(head.Places[0]), warnings: r.Warnings}, r.Values
		if r.Err != nil {
			l.refuse(one, r.Err)
			continue
		}
		one.Reading = t.Reading(values)
		input, err := action.FromForm(values)
		if err != nil {
			l.refuse(one, err)
			continue
		}
		one.request = care.Request{Actor: who, Name: t.Action, Input: input, Key: fmt.Sprintf("roll:%s:%d", file[:24], r.Line)}
		l.rows = append(l.rows, one)
	}
	return l, nil
}

// choose takes the first sheet with the headings of the list, and notes which others have them too. Without one it says what the
// first lacks.
func (l *list) choose(sheets []table.Sheet) (rows []table.Row, head bulkimport.Heading, err error) {
	for _, s := range sheets {
		h, problem := l.table.FindIn(s)
		switch refusal, refused := protocol.AsRefusal(problem); {
		case refused && refusal.Code == "columns-missing":
			if err == nil && rows == nil {
				err = problem
			}
		case rows == nil:
			rows, head, err, l.sheet = s.Rows, h, problem, s.Name
			if why := s.Warning(); why != nil {
				l.warnings = []bulkimport.Fault{{Line: rows[h.Line].Line, Who: s.Name, Why: why}}
			}
		default:
			l.left = append(l.left, s.Name)
		}
	}
	return rows, head, err
}

func (l *list) refuse(r row, err error) {
	refusal, _ := protocol.AsRefusal(err)
	cell := l.table.Quote(l.head, r.Row, refusal.Field)
	l.faults = append(l.faults, bulkimport.Fault{Line: r.Line, Who: r.who, Why: refusal, Cell: cell})
}

func (r *row) warn(out *bulkimport.Outcome) {
	for _, why := range r.warnings {
		out.Warnings = append(out.Warnings, bulkimport.Fault{Line: r.Line, Who: r.who, Why: why})
	}
}

// try leaves the rows that would be done.
func (d *desk) try(ctx context.Context, l *list) error {
	requests := make([]care.Request, len(l.rows))
	for i := range l.rows {
		requests[i] = l.rows[i].request
	}
	verdicts, err := d.Engine.Rehearse(ctx, requests)
	if err != nil {
		return err
	}
	good := l.rows[:0]
	for i, r := range l.rows {
		if verdicts[i] == nil {
			good = append(good, r)
			continue
		}
		l.refuse(r, verdicts[i])
	}
	l.rows = good
	return nil
}

// run does what was rehearsed. Rows have keys that come of the file, so that pressing twice, or
// after a break, does each once.
func (d *desk) run(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxConfirmation)
	who := d.Actor(d.Sessions.Of(r))
	l, there := d.previews.get(who.ID, r.PostFormValue("token"))
	if !there {
		d.Refuse(w, r, previewGone("/roll/"+r.PathValue("table")))
		return
	}
	if l.residents != nil {
		d.runResidents(w, r, l)
		return
	}
	if l.codes != nil {
		d.saveCodes(w, r, who, l.codes)
		return
	}
	l.done.Store(0)
	if l.table == diagnosisTable {
		d.publishDiagnoses(w, r, who, l)
		return
	}
	rest := l
	l.confirm(r.PostForm["confirm"])
	results := make([]error, len(l.rows))
	var work sync.WaitGroup
	turns := make(chan struct{}, atOnce)
	if l.table.InOrder {
		turns = make(chan struct{}, 1)
	}
	for i := range l.rows {
		turns <- struct{}{}
		work.Go(func() {
			defer func() { <-turns }()
			_, results[i] = d.Do(r.Context(), l.rows[i].request)
			l.done.Add(1)
		})
	}
	work.Wait()
	out, importedLines := l.outcomeSoFar(), map[int]bool{}
	for i, err := range results {
		if _, refused := protocol.AsRefusal(err); refused {
			l.refuse(l.rows[i], err)
			continue
		}
		if err != nil {
			d.Refuse(w, r, err)
			return
		}
		out.Good++
		importedLines[l.rows[i].Line] = true
		l.rows[i].warn(&out)
	}
	rest.release(importedLines, out)
	d.previews.shrink(who.ID, r.PostFormValue("token"), rest)
	out.Faults = l.faults
	d.answer(w, r, out)
}

// outcomeSoFar is what earlier presses imported. It shares nothing with the kept list.
func (l *list) outcomeSoFar() bulkimport.Outcome {
	return bulkimport.Outcome{
		Table:    l.table.Name,
		Ran:      true,
		Next:     l.table.Next,
		Good:     l.imported.Good,
		Warnings: slices.Clone(l.imported.Warnings),
	}
}

// release drops the rows that were imported. The others stay, since the user may tick them and press again.
func (l *list) release(lines map[int]bool, out bulkimport.Outcome) {
	var left []row
	for _, r := range l.rows {
		if !lines[r.Line] {
			left = append(left, r)
		}
	}
	out.Warnings = slices.Clone(out.Warnings)
	l.rows, l.imported, l.done = left, out, new(atomic.Int64)
}
