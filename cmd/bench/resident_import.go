package main

import (
	"bytes"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"time"

	"xiangyi/cmd/bench/workday"
	"xiangyi/cmd/internal/testcluster"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/identity"
)

// minImportRows leaves time to kill the node between half of the rows and the last.
const minImportRows = 2000

// residentImport uploads a county's residents and a tenth of them, each to a new node. The larger import is killed halfway.
func residentImport(r *run) error {
	rows, err := r.importRows(sized(r, minImportRows, 30_000, 300_000), minImportRows)
	if err != nil {
		return err
	}
	program, err := r.cloudProgram()
	if err != nil {
		return err
	}
	sites := testcluster.Sites(sized(r, 6, 200, 200))
	tenth, whole := &importRun{run: r, rows: rows / 10, sites: sites}, &importRun{run: r, rows: rows, sites: sites, killed: true}
	for _, i := range []*importRun{tenth, whole} {
		if err := r.withRegisteredSites(program, sites, i.measure); err != nil {
			return fmt.Errorf("import %d rows: %w", i.rows, err)
		}
	}
	emit := func(metric, unit string, value, ofTenth float64) {
		const bench = "import.residents"
		r.emit(Figure{Bench: bench, Metric: metric + "_tenth", Value: ofTenth, Unit: unit})
		r.emit(Figure{Bench: bench, Metric: metric, Value: value, Unit: unit, Ratio: value / ofTenth, RatioTo: "a tenth of the rows"})
	}
	emit("cpu_ms_per_row", "ms", whole.cpuMSPerRow(), tenth.cpuMSPerRow())
	emit("peak_mb", "MB", whole.peakMB, tenth.peakMB)
	return nil
}

// importRows is the usual number, unless ROWS names another.
func (r *run) importRows(rows, least int) (int, error) {
	if text := os.Getenv("ROWS"); text != "" {
		rows, _ = strconv.Atoi(text) // 0 unless it is a number
		r.resized = true
	}
	if rows < least {
		return 0, fmt.Errorf("ROWS is a number of at least %d", least)
	}
	return rows, nil
}

type importRun struct {
	*run
	rows   int
	sites  []protocol.Site
	killed bool

	node     *testcluster.Node
	operator *formclient.Browser
	ticks    int     // of the node's CPU, 10 ms each
	peakMB   float64 // resident and not mapped from files
}

func (i *importRun) cpuMSPerRow() float64 { return float64(i.ticks) * 10 / float64(i.rows) }

func (i *importRun) cpu() int { return cpuOf(i.node.PID()) }

func (i *importRun) resident(n int) identity.Registration {
	return workday.ListedResident(n, i.sites[n%len(i.sites)])
}

// sheet gives every third resident a history.
func (i *importRun) sheet() []byte {
	b := bytes.NewBufferString("姓名,身份证号,所属村站,联系电话,户号,健康档案编号,医保类型,是否签约,药物过敏史,慢性病,长期用药\n")
	for n := range i.rows {
		p, history := i.resident(n), "无,,"
		if n%3 == 0 {
			history = "青霉素,高血压、2型糖尿病,氨氯地平5mg qd；二甲双胍0.5g bid"
		}
		fmt.Fprintf(b, "%s,%s,%s,%s,%s,990102%011d,城乡居民医保,是,%s\n", p.Name, p.Number, p.Home, p.Phone, p.Household, n, history)
	}
	return b.Bytes()
}

func (i *importRun) measure(g *testcluster.Group, office *countyOffice) error {
	i.node, i.operator = g.Nodes[0], office.staff["operator"]
	if err := i.importAll(); err != nil {
		return err
	}
	i.node.Kill()
	return i.verify(g)
}

// importAll counts the check, the rows and the reactions to them. It leaves out the restart and the second check.
func (i *importRun) importAll() error {
	if err := awaitIdle(i.ctx, 2, i.cpu); err != nil {
		return err
	}
	i.ticks -= i.cpu()
	confirm, err := i.check()
	if err != nil {
		return err
	}
	if i.killed {
		if confirm, err = i.killHalfway(confirm); err != nil {
			return err
		}
	}
	finished := func(p *formclient.Page) bool { return p.Says("已完成") }
	if _, err := i.start(confirm, finished); err != nil {
		return err
	}
	if err := awaitIdle(i.ctx, 2, i.cpu); err != nil {
		return err
	}
	i.ticks += i.cpu()
	return nil
}

var importProgress = regexp.MustCompile(`已处理 (\d+) /`)

// killHalfway returns the form that resumes the import.
func (i *importRun) killHalfway(confirm *formclient.Form) (*formclient.Form, error) {
	p, err := i.start(confirm, func(p *formclient.Page) bool {
		m := importProgress.FindStringSubmatch(p.Text)
		if m == nil {
			return true
		}
		done, _ := strconv.Atoi(m[1]) // digits
		return done >= i.rows/2
	})
	if err != nil {
		return nil, err
	}
	if !importProgress.MatchString(p.Text) {
		return nil, fmt.Errorf("no progress is shown before the kill: %s", p.Short())
	}
	i.ticks += i.cpu()
	i.node.Kill()
	if err := i.node.Start(); err != nil {
		return nil, err
	}
	if err := i.node.Ready(i.ctx); err != nil {
		return nil, err
	}
	if confirm, err = i.check(); err != nil {
		return nil, fmt.Errorf("check again after the kill: %w", err)
	}
	i.ticks -= i.cpu()
	return confirm, nil
}

// check uploads the sheet, and returns the preview's form.
func (i *importRun) check() (*formclient.Form, error) {
	const path = "/roll/residents"
	f, err := i.operator.AwaitForm(i.ctx, path, path)
	if err != nil {
		return nil, err
	}
	p, err := i.operator.SubmitFile(i.ctx, f, nil, "list", i.sheet())
	if err != nil {
		return nil, err
	}
	p, err = i.watch(p, "/roll/imports/check", func(p *formclient.Page) bool { return !p.Says("正在核对") })
	if err != nil {
		return nil, err
	}
	return p.Form(path + "/run")
}

func (i *importRun) start(confirm *formclient.Form, until func(*formclient.Page) bool) (*formclient.Page, error) {
	p, err := i.operator.Submit(i.ctx, confirm, nil)
	if err != nil {
		return nil, err
	}
	return i.watch(p, p.URL.Path, until)
}

// watch reloads a page, and samples the node's memory each time.
func (i *importRun) watch(p *formclient.Page, path string, until func(*formclient.Page) bool) (*formclient.Page, error) {
	for {
		_, private, err := residentMB(i.node.PID())
		if err != nil {
			return nil, err
		}
		i.peakMB = max(i.peakMB, private)
		if until(p) {
			return p, nil
		}
		if p.Status >= 400 || p.Says("已中断") {
			return nil, fmt.Errorf("the import has stopped: %s", p.Short())
		}
		if err := protocol.Pause(i.ctx, 250*time.Millisecond); err != nil {
			return nil, err
		}
		if p, err = i.operator.Open(i.ctx, path); err != nil {
			return nil, err
		}
	}
}

// verify finds in the stopped node's feed each resident of the file once, with their histories, and no other.
func (i *importRun) verify(g *testcluster.Group) error {
	type identified struct {
		name, number string
		home         protocol.Site
	}
	registered, histories := map[identified]int{}, 0
	err := g.Feed(i.node, func(_ protocol.Cursor, c *protocol.Change) error {
		if c.Action != bulkimport.ActImportRow {
			return nil
		}
		for _, w := range c.Writes {
			switch w.Ref.Kind {
			case care.KindResident:
				p := care.DecodeOrZero[care.Person](w.Value)
				registered[identified{p.Name, p.Document.Number, p.Home}]++
			case bulkimport.KindImportedRow:
				histories += len(care.DecodeOrZero[bulkimport.ImportedRow](w.Value).Items)
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	for n := range i.rows {
		p := i.resident(n)
		if times := registered[identified{p.Name, p.Number, p.Home}]; times != 1 {
			return fmt.Errorf("line %d was registered %d times", n+2, times)
		}
	}
	wantHistories := i.rows + 4*((i.rows+2)/3) // 无, or five items
	if len(registered) != i.rows || histories != wantHistories {
		return fmt.Errorf("stored %d residents and %d history items, want %d and %d", len(registered), histories, i.rows, wantHistories)
	}
	return nil
}
