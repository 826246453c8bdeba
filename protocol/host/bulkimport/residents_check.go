package bulkimport

import (
	"context"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/codec/table"
	"xiangyi/protocol/seal"
)

const (
	countyUploading = 10 * time.Minute
	checkWait       = 15 * time.Second // after which a page shows the progress of a check
	maxListedFaults = 500
)

// countyLimits hold the residents of a large county in one sheet.
var countyLimits = table.Limits{Rows: bulkimport.MaxCountyRows, Columns: table.ReadLimits.Columns, Unpacked: 2 << 30}

// residentCheck compares a list of residents or histories with the records, a batch at a time, and keeps only its rows
// in packed form.
type residentCheck struct {
	desk  *desk
	table *bulkimport.Table
	who   protocol.Actor
	read  atomic.Int64
	ended chan struct{}
	file  *upload
	form  url.Values // with the user's choice of columns

	// The rest is for the checking goroutine until ended is closed.
	err      error
	noHeads  error // why the first sheet is not the list
	list     residentList
	out      bulkimport.Outcome
	counts   bulkimport.Counts
	villages map[string]int
	seen     map[rowKey]int32 // the line of each key
	shared   map[rowKey]bool  // the keys of several rows without a document; see run

	sheet table.Sheet // the rows down to the headings, then those that wait
	above int         // how many of the former

	columns *bulkimport.FileColumns // of that sheet, or else of the first
}

// rowKey is the digest of a ListedRow.Key.
type rowKey [12]byte

func (d *desk) checkResidents(w http.ResponseWriter, r *http.Request, t *bulkimport.Table, who protocol.Actor) {
	maxBytes, limits, turn := int64(mostFile), table.ReadLimits, &d.reading
	if t.TakesCounty(d.Channel == care.Portal) {
		maxBytes, limits, turn = bulkimport.MaxCountyBytes, countyLimits, &d.readingCounty
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(countyUploading)) // if unsupported, the server's stays
	}
	c := &residentCheck{desk: d, table: t, who: who, ended: make(chan struct{})}
	if _, running := d.checks.LoadOrStore(who.ID, c); running {
		d.Refuse(w, r, protocol.Refuse("uploads-busy", "您上传的上一个文件还在核对，请先看它的结果").Offer(checkPath))
		return
	}
	file, err := d.uploads.receiveUpTo(w, r, who.ID, "/roll/"+t.Name, maxBytes)
	if err != nil {
		d.checks.Delete(who.ID)
		d.Refuse(w, r, err)
		return
	}
	c.file, c.form = file, r.PostForm
	c.list.Batch = bulkimport.Batch{Table: t.Name, Village: r.FormValue("home")}
	ctx := context.WithoutCancel(r.Context())
	go func() {
		turn.Lock()
		defer turn.Unlock()
		defer close(c.ended)
		c.err = c.run(ctx, limits)
		c.offerMatching()
		time.AfterFunc(previewAge, func() { d.checks.CompareAndDelete(who.ID, c) })
	}()
	d.showCheck(w, r)
}

const checkPath = "/roll/imports/check"

// showCheck answers with the outcome of the user's check, or with its progress on a page that reloads itself.
func (d *desk) showCheck(w http.ResponseWriter, r *http.Request) {
	user := d.Actor(d.Sessions.Of(r)).ID
	held, there := d.checks.Load(user)
	if !there {
		d.Refuse(w, r, previewGone("/roll"))
		return
	}
	c, wait := held.(*residentCheck), checkWait
	if r.Method == http.MethodGet {
		wait = time.Second
	}
	select {
	case <-c.ended:
	case <-time.After(wait):
		w.Header().Set("Refresh", "3; url="+checkPath)
		d.Answer(w, r, http.StatusAccepted, "roll/checking", c.read.Load(), func(c *screen.Chrome) { c.Title = "批量导入" })
		return
	}
	if !d.checks.CompareAndDelete(user, c) { // another tab shows it
		d.Refuse(w, r, previewGone("/roll"))
		return
	}
	if c.err == nil && c.counts.Stored() > 0 {
		c.out.Token, c.err = d.previews.put(user, list{residents: &c.list, done: new(atomic.Int64)})
	}
	if c.err != nil {
		d.uploads.refuse(w, r, c.file, c.err)
		return
	}
	c.out.Matching = c.file.matching
	d.answer(w, r, c.out)
}

// offerMatching keeps the file if it has columns to decide. Without room for it, the refusal still names them.
func (c *residentCheck) offerMatching() {
	raw := c.file.raw
	if c.file.raw = nil; c.columns == nil {
		return
	}
	m := c.columns.Matching()
	if len(m.Headings) == 0 {
		return
	}
	if m.File = c.file.token; m.File == "" {
		var err error
		if m.File, err = c.desk.uploads.files.put(c.who.ID, raw); err != nil {
			return
		}
	}
	m.Action, c.file.matching = c.file.back, m
	if c.list.Village != "" {
		m.Action += "?home=" + url.QueryEscape(c.list.Village)
	}
}

// run checks the file again if rows without a document share name, birth date and village. They may be two people, and
// the first would get both histories. So all are refused, also one that the first pass has accepted.
func (c *residentCheck) run(ctx context.Context, limits table.Limits) error {
	c.shared = map[rowKey]bool{}
	chosen := c.list.Batch
	if err := c.pass(ctx, limits); err != nil {
		return err
	}
	if len(c.shared) == 0 {
		return nil
	}
	c.list, c.out, c.counts = residentList{Batch: chosen}, bulkimport.Outcome{}, bulkimport.Counts{}
	c.sheet, c.above = table.Sheet{}, 0
	c.read.Store(0)
	return c.pass(ctx, limits)
}

func (c *residentCheck) pass(ctx context.Context, limits table.Limits) error {
	raw := c.file.raw
	c.out.Table, c.list.digest = c.table.Name, seal.Sum(raw).String()
	c.villages, c.seen = map[string]int{}, map[rowKey]int32{}
	defer func() { c.seen = nil }()
	var failed error
	err := table.ScanSheets(raw, limits, func(top table.Sheet) func(table.Row) {
		var chosen bool
		if failed == nil {
			chosen, failed = c.choose(ctx, top)
		}
		return func(row table.Row) {
			if chosen && failed == nil {
				failed = c.add(ctx, row)
			}
		}
	})
	switch {
	case err != nil:
		return table.Explain(err, limits).OnField("list")
	case failed != nil:
		return failed
	case c.above == 0 && c.noHeads != nil:
		return c.noHeads
	case c.above == 0:
		return emptyFile()
	}
	if err := c.flush(ctx, len(c.sheet.Rows)); err != nil {
		return err
	}
	if err := c.columns.CheckDecided(); err != nil {
		return err
	}
	c.list.layout, c.list.choices = c.columns.Layout(), c.columns.Choices()
	c.summarise()
	return nil
}

// choose takes the first sheet with the list's headings, and notes which others have them too.
func (c *residentCheck) choose(ctx context.Context, top table.Sheet) (bool, error) {
	if len(top.Rows) < 2 {
		return false, nil
	}
	columns := c.table.FileColumns(top)
	earlier, err := show[[]bulkimport.Choice](ctx, c.desk, c.who, bulkimport.ViewChoices, bulkimport.LayoutQuery{Layout: columns.Layout()})
	if err != nil {
		return false, err
	}
	columns.Choose(c.form.Get, earlier)
	top.Rows = slices.Clone(top.Rows)
	for i := range top.Rows {
		top.Rows[i] = columns.Read(top.Rows[i])
	}
	h, err := c.table.FindIn(top)
	if why, refused := protocol.AsRefusal(err); refused && why.Code == "columns-missing" {
		if c.noHeads == nil && c.above == 0 {
			c.noHeads, c.columns = err, columns
		}
		return false, nil
	}
	if c.above > 0 {
		c.out.Left = append(c.out.Left, top.Name)
		return false, nil
	}
	c.sheet.Name, c.out.Sheet, c.above = top.Name, top.Name, h.Line+1 // flush reports any other error
	c.columns = columns
	if why := top.Warning(); why != nil {
		c.out.Warnings = []bulkimport.Fault{{Line: top.Rows[h.Line].Line, Who: top.Name, Why: why}}
	}
	return true, nil
}

// add keeps two rows back from a full batch, since a lone last row would not show how wide the file's rows are.
func (c *residentCheck) add(ctx context.Context, row table.Row) error {
	c.sheet.Rows = append(c.sheet.Rows, c.columns.Read(row))
	if len(c.sheet.Rows)-c.above < bulkimport.BatchRows {
		return nil
	}
	return c.flush(ctx, len(c.sheet.Rows)-2)
}

// flush checks the waiting rows before an index.
func (c *residentCheck) flush(ctx context.Context, end int) error {
	part := table.Sheet{Name: c.sheet.Name, Rows: c.sheet.Rows[:end]}
	c.sheet.Rows = slices.Concat(c.sheet.Rows[:c.above], c.sheet.Rows[end:])
	h, err := c.table.FindIn(part)
	if err != nil {
		return err
	}
	if c.columns.CheckDecided() != nil { // the rest of the file is only read for its values, so that one page asks about all
		c.read.Add(int64(end - c.above))
		return nil
	}
	sheet, err := c.columns.Sheet(h)
	if err != nil {
		return err
	}
	if !sheet.NamesVillage() && h.Line > 0 {
		c.list.Title = strings.Join(part.Rows[0].Cells, " ")
	}
	for _, head := range sheet.Unread {
		if !slices.Contains(c.out.Unread, head) {
			c.out.Unread = append(c.out.Unread, head)
		}
	}
	c.out.Skipped = append(c.out.Skipped, h.Skipped...)
	c.out.Skipped = c.out.Skipped[:min(len(c.out.Skipped), maxListedFaults)]
	return c.compare(ctx, sheet, c.table.Entries(h, part.Rows))
}

func (c *residentCheck) compare(ctx context.Context, sheet *bulkimport.ResidentSheet, entries []bulkimport.Entry) error {
	batch := c.list.Batch
	var sent []*bulkimport.Entry
	for i := range entries {
		e := &entries[i]
		if e.Err == nil || isTwice(e.Err) {
			row := sheet.Row(e)
			if err := c.once(&row, e.Err == nil); err != nil {
				e.Err = err
			}
			if e.Err == nil {
				batch.Rows, sent = append(batch.Rows, row), append(sent, e)
				continue
			}
		}
		c.list.unreadable++
		why, _ := protocol.AsRefusal(e.Err)
		c.refuse(sheet, e, why)
	}
	plans, err := c.desk.plan(ctx, c.who, batch)
	if err != nil {
		return err
	}
	for i, e := range sent {
		c.report(sheet, e, &plans[i])
	}
	c.read.Add(int64(len(entries)))
	return c.list.add(batch.Rows)
}

func isTwice(err error) bool {
	why, refused := protocol.AsRefusal(err)
	return refused && why.Code == "row-twice"
}

// once refuses a resident whom an earlier batch, or another village, has too. A row with a document counts only if it is
// accepted so far.
func (c *residentCheck) once(row *bulkimport.ListedRow, accepted bool) error {
	if row.Key() == "" || len(c.table.Once) == 0 || row.Number != "" && !accepted {
		return nil
	}
	sum := seal.Sum([]byte(row.Key()))
	key := rowKey(sum[:])
	line, twice := c.seen[key]
	if row.Number == "" && (twice || c.shared[key]) {
		c.shared[key] = true
		const words = "有几行的姓名、出生日期和村都相同，又没有证件号。是两个人的，请在名册和病史表里都填上证件号；是同一人的，请只留一行"
		return protocol.Refuse("identity-unclear", words)
	}
	if twice {
		return protocol.Refuse("row-twice", "和第 %d 行重复，请只留一行", int(line))
	}
	c.seen[key] = int32(row.Line)
	return nil
}

func (c *residentCheck) refuse(sheet *bulkimport.ResidentSheet, e *bulkimport.Entry, why *protocol.Refusal) {
	c.counts.Count(bulkimport.Refused)
	if len(c.out.Faults) >= maxListedFaults {
		c.out.FaultsOmitted++
		return
	}
	cell := c.table.Quote(sheet.Heading, e.Row, why.Field)
	c.out.Faults = append(c.out.Faults, bulkimport.Fault{Line: e.Line, Who: e.Cell(sheet.Places[0]), Why: why, Cell: cell})
}

func (c *residentCheck) report(sheet *bulkimport.ResidentSheet, e *bulkimport.Entry, p *bulkimport.Plan) {
	if p.Result == bulkimport.Refused {
		c.refuse(sheet, e, p.Why)
		return
	}
	c.counts.Count(p.Result)
	c.villages[p.Village]++
	who := e.Cell(sheet.Places[0])
	for _, why := range append(e.Warnings, p.Warnings()...) {
		if len(c.out.Warnings) < maxListedFaults {
			c.out.Warnings = append(c.out.Warnings, bulkimport.Fault{Line: e.Line, Who: who, Why: why})
		} else {
			c.out.WarningsOmitted++
		}
	}
	if p.Result == bulkimport.Unchanged {
		c.out.Unchanged++
		return
	}
	c.out.Good++
	if len(c.out.Read) < maxPreviewed {
		c.out.Read = append(c.out.Read, bulkimport.ReadRow{Fault: bulkimport.Fault{Line: e.Line, Who: who}, Reading: sheet.Reading(e, p)})
	}
}

func (c *residentCheck) summarise() {
	c.out.Differences.Rows = c.counts.Summary()
	delete(c.villages, "")
	for _, name := range slices.Sorted(maps.Keys(c.villages)) {
		c.out.Villages = append(c.out.Villages, name+" "+strconv.Itoa(c.villages[name]))
	}
}
