package bulkimport

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/seal"
)

// maxAwaitedRows is the largest import whose request waits for its end. A larger one goes on behind its page.
const maxAwaitedRows = 500

// residentsAtOnce rows share a commit, which costs several times as much as one of them.
const residentsAtOnce = 50

// residentList is a checked list. Its batches are compressed, so that a county's takes about 15 MB.
type residentList struct {
	bulkimport.Batch // without rows
	packed           [][]byte
	digest           string      // of the file
	content          seal.Digest // of the batches
	rows             int
	unreadable       int // rows that are in no batch

	layout  string
	choices []bulkimport.Choice
}

func (l *residentList) add(rows []bulkimport.ListedRow) error {
	raw, err := json.Marshal(rows)
	if err != nil {
		return fmt.Errorf("encode a batch: %w", err)
	}
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestSpeed)
	if err != nil {
		return fmt.Errorf("pack a batch: %w", err)
	}
	if _, err := w.Write(raw); err != nil {
		return fmt.Errorf("pack a batch: %w", err)
	}
	if err := w.Close(); err != nil {
		return fmt.Errorf("pack a batch: %w", err)
	}
	l.packed = append(l.packed, bytes.Clone(packed.Bytes()))
	l.content, l.rows = seal.Sum(l.content[:], raw, []byte(l.Village+l.Title)), l.rows+len(rows)
	return nil
}

func (l *residentList) total() int { return l.rows + l.unreadable }

func (l *residentList) batch(n int, of care.ID) (bulkimport.Batch, error) {
	b := l.Batch
	b.Import = of
	if err := json.NewDecoder(flate.NewReader(bytes.NewReader(l.packed[n]))).Decode(&b.Rows); err != nil {
		return b, fmt.Errorf("unpack a batch: %w", err)
	}
	return b, nil
}

func show[Out any](ctx context.Context, d *desk, who protocol.Actor, name protocol.ActionName, in any) (out Out, _ error) {
	input, err := json.Marshal(in) // not protocol.Encode, which limits the size to that of a record
	if err != nil {
		return out, fmt.Errorf("encode the input of %s: %w", name, err)
	}
	body, err := d.Engine.Show(ctx, care.Request{Actor: who, Name: name, Input: input})
	if err != nil {
		return out, err
	}
	out, ok := body.(Out)
	if !ok {
		return out, fmt.Errorf("%s: got %T", name, body)
	}
	return out, nil
}

func (d *desk) plan(ctx context.Context, who protocol.Actor, b bulkimport.Batch) ([]bulkimport.Plan, error) {
	return show[[]bulkimport.Plan](ctx, d, who, bulkimport.ViewPlan, b)
}

// importJob is one run or withdrawal of an import. All that it has done is in the records, so after a crash a new job
// finds what is left.
type importJob struct {
	*desk
	who    protocol.Actor
	id     care.ID
	nonce  string
	serial atomic.Int64
}

func (d *desk) newJob(r *http.Request) (*importJob, error) {
	var nonce [8]byte
	if _, err := d.Rand.Read(nonce[:]); err != nil {
		return nil, fmt.Errorf("name an import's job: %w", err)
	}
	return &importJob{desk: d, who: d.Actor(d.Sessions.Of(r)), nonce: fmt.Sprintf("%x", nonce)}, nil
}

// do gives each action a key, with which the host repeats it across a change of leader.
func (j *importJob) do(ctx context.Context, name protocol.ActionName, in any) (care.Answer, error) {
	input, err := json.Marshal(in)
	if err != nil {
		return care.Answer{}, fmt.Errorf("encode the input of %s: %w", name, err)
	}
	key := j.nonce + strconv.FormatInt(j.serial.Add(1), 36)
	return j.Do(ctx, care.Request{Actor: j.who, Name: name, Input: input, Key: key})
}

// doAll runs one action for several inputs at once. A nil input is skipped.
func (j *importJob) doAll(ctx context.Context, name protocol.ActionName, inputs []any) []error {
	results := make([]error, len(inputs))
	var work sync.WaitGroup
	turns := make(chan struct{}, residentsAtOnce)
	for i, in := range inputs {
		if in == nil {
			continue
		}
		turns <- struct{}{}
		work.Go(func() {
			defer func() { <-turns }()
			_, results[i] = j.do(ctx, name, in)
		})
	}
	work.Wait()
	return results
}

// launch starts work unless this host is doing it already, and leads to the import's page.
func (j *importJob) launch(w http.ResponseWriter, r *http.Request, phase bulkimport.Phase, rows int, work func(context.Context) error) {
	ended, isNew := j.jobs.Begin(j.id, phase)
	if isNew {
		ctx := context.WithoutCancel(r.Context())
		go func() {
			finished := false
			defer func() { j.jobs.End(j.id, phase, finished, j.Now()) }()
			if err := work(ctx); err != nil {
				j.Log.Warn("an import stopped", "import", string(j.id), "phase", string(phase), "err", err)
				return
			}
			finished = true
		}()
	}
	if rows <= maxAwaitedRows {
		<-ended
	}
	http.Redirect(w, r, bulkimport.ImportPath(j.id), http.StatusSeeOther)
}

func (d *desk) runResidents(w http.ResponseWriter, r *http.Request, l list) {
	j, err := d.newJob(r)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	list := l.residents
	start := bulkimport.StartInput{Table: list.Table, Digest: list.digest, Content: list.content.String(), Rows: list.total()}
	start.Layout, start.Choices = list.layout, list.choices
	answer, err := j.do(r.Context(), bulkimport.ActStart, start)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	j.id = answer.About.ID
	if list.total() > maxAwaitedRows {
		d.previews.release(j.who.ID, r.PostFormValue("token"))
	}
	j.launch(w, r, bulkimport.Running, list.total(), func(ctx context.Context) error { return j.importAll(ctx, list, l.done) })
}

func (j *importJob) importAll(ctx context.Context, list *residentList, done *atomic.Int64) error {
	progress := bulkimport.ProgressInput{Import: j.id, Phase: bulkimport.Running, Counts: bulkimport.Counts{Refused: list.unreadable}}
	for n := range list.packed {
		batch, err := list.batch(n, j.id)
		if err != nil {
			return err
		}
		if err := j.importBatch(ctx, batch, &progress.Counts); err != nil {
			return err
		}
		done.Store(int64(progress.Counts.Stored() + progress.Counts.Refused))
		progress.Last = n == len(list.packed)-1
		if _, err := j.do(ctx, bulkimport.ActProgress, progress); err != nil {
			return err
		}
	}
	return nil
}

func (j *importJob) importBatch(ctx context.Context, batch bulkimport.Batch, counts *bulkimport.Counts) error {
	plans, err := j.plan(ctx, j.who, batch)
	if err != nil {
		return err
	}
	inputs := make([]any, len(plans))
	for i := range plans {
		if p := &plans[i]; !p.Stored && p.Result != bulkimport.Refused {
			inputs[i] = bulkimport.RowInput{Import: j.id, Home: p.Home, Row: batch.Rows[i]}
		}
	}
	for i, err := range j.doAll(ctx, bulkimport.ActImportRow, inputs) {
		switch {
		case err == nil:
			counts.Count(plans[i].Result)
		case care.IsRefusal(err):
			counts.Count(bulkimport.Refused)
		default:
			return err
		}
	}
	return nil
}

func (d *desk) withdrawImport(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxConfirmation)
	j, err := d.newJob(r)
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	j.id = care.ID(r.PathValue("import"))
	if r.PostFormValue("sure") != "true" {
		d.Refuse(w, r, protocol.Refuse("unconfirmed", "没有勾选确认"))
		return
	}
	if _, err := j.do(r.Context(), bulkimport.ActWithdraw, bulkimport.ImportQuery{Import: j.id}); err != nil {
		d.Refuse(w, r, err)
		return
	}
	page, err := show[bulkimport.ImportPage](r.Context(), d, j.who, bulkimport.ViewImport, bulkimport.ImportQuery{Import: j.id})
	if err != nil {
		d.Refuse(w, r, err)
		return
	}
	j.launch(w, r, bulkimport.Withdrawing, page.Rows, j.withdrawAll)
}

func (j *importJob) withdrawAll(ctx context.Context) error {
	progress := bulkimport.ProgressInput{Import: j.id, Phase: bulkimport.Withdrawing}
	for q := (bulkimport.ImportQuery{Import: j.id}); !progress.Last; {
		page, err := show[bulkimport.RowsPage](ctx, j.desk, j.who, bulkimport.ViewImportRows, q)
		if err != nil {
			return err
		}
		var inputs []any
		for _, person := range page.Residents {
			inputs = append(inputs, bulkimport.ResidentRows{AboutPerson: care.AboutPerson{Person: person}, Import: j.id})
		}
		for _, err := range j.doAll(ctx, bulkimport.ActWithdrawRow, inputs) {
			if err != nil {
				return err
			}
		}
		progress.Withdrawal.Removed += page.Removed
		progress.Withdrawal.Kept += page.Kept
		q.After, progress.Last = page.Next, page.Next == ""
		if _, err := j.do(ctx, bulkimport.ActProgress, progress); err != nil {
			return err
		}
	}
	return nil
}
