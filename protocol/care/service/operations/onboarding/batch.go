package onboarding

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Kinds of this service. Their records stay in the county.
const (
	KindBatch protocol.Kind = "onboarding-batch"
	KindPart  protocol.Kind = "onboarding-part"
)

const (
	// MaxRows bounds a workbook: each account costs a password hash, while somebody waits for the page.
	MaxRows = 500
	// PartRows is how many rows one record holds.
	PartRows = 20
	// maxRowBytes keeps a part within the size of a record.
	maxRowBytes = 2000
)

// Row is one line of a workbook.
type Row struct {
	Line  int               `json:"line"`
	More  bool              `json:"more,omitzero"` // an earlier row has the station, or the row is of a staff roster
	Cells map[string]string `json:"cells"`         // by Column.Field; lists are separated by spaces
}

// Part is some rows of a batch. It never changes, so what is approved is what was shown.
type Part struct {
	Rows []Row         `json:"rows"`
	Rest protocol.Rest `json:",unknown"`
}

var PartKind = care.Declare[Part](KindPart, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Operator})

// Batch is one workbook.
type Batch struct {
	Parts     int           `json:"parts"`
	Stations  int           `json:"stations"`
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	Decisions []Decision    `json:"decisions,omitempty"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	BatchKind = care.Declare[Batch](KindBatch, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Operator})
	AllBatches = BatchKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Decision is one role's answer to a batch.
type Decision struct {
	Step     Step      `json:"step"`
	Approved int       `json:"approved"` // rows
	Declined int       `json:"declined"`
	By       care.ID   `json:"by"`
	At       time.Time `json:"at"`
}

func batchRef(id string) protocol.Ref { return BatchKind.Ref(care.ID(id)) }

func partRef(id string, n int) protocol.Ref {
	return PartKind.Ref(care.ID(fmt.Sprintf("%s.%d", id, n)))
}

func taskID(id string, step Step) care.ID { return care.ID("onboarding-" + id + "-" + string(step)) }

func errNoBatch() error {
	return protocol.Refuse("no-batch", "没有这一批开站名册").Offer(Path)
}

func readBatch(r protocol.Reader, id string) (Batch, error) {
	if !care.ID(id).Valid() {
		return Batch{}, errNoBatch()
	}
	b, _, err := care.Read(r, BatchKind, care.ID(id))
	if errors.Is(err, protocol.ErrNotFound) {
		err = errNoBatch()
	}
	return b, err
}

func readRows(r protocol.Reader, id string, parts int) (rows []Row, err error) {
	for n := range parts {
		part, _, err := care.Read(r, PartKind, partRef(id, n).ID)
		if errors.Is(err, protocol.ErrNotFound) {
			return nil, errNoBatch()
		} else if err != nil {
			return nil, err
		}
		rows = append(rows, part.Rows...)
	}
	return rows, nil
}

func (b *Batch) decision(step Step) *Decision {
	if at := slices.IndexFunc(b.Decisions, func(d Decision) bool { return d.Step == step }); at >= 0 {
		return &b.Decisions[at]
	}
	return nil
}

// Staging is the input of onboarding.stage.
type Staging struct {
	Batch string `json:"batch"`
	Part  int    `json:"part"`
	Rows  []Row  `json:"rows"`
}

// Check implements care.Checked.
func (in Staging) Check() error {
	otherRole := func(r Row) bool {
		return r.Cells["role"] != "" && !slices.Contains(slices.Collect(maps.Values(staffRoles)), r.Cells["role"])
	}
	if !care.ID(in.Batch).Valid() || len(in.Batch) > 32 || in.Part < 0 || in.Part >= MaxRows/PartRows ||
		len(in.Rows) == 0 || len(in.Rows) > PartRows || slices.ContainsFunc(in.Rows, otherRole) {
		return errNoBatch()
	}
	return nil
}

func stage() care.Action {
	return care.Do(action(Stage, "保存开站名册", care.Operator), func(d *care.Deed, in Staging) error {
		ref := partRef(in.Batch, in.Part)
		if there, err := care.Exists(d, ref); there || err != nil {
			return err
		}
		return care.Put(d, PartKind, ref.ID, &Part{Rows: in.Rows})
	})
}

// Opening is the input of onboarding.open.
type Opening struct {
	Batch string `json:"batch"`
	Parts int    `json:"parts"`
}

// open asks each role that has something to approve.
func open() care.Action {
	return care.Do(action(Open, "提交开站名册", care.Operator), func(d *care.Deed, in Opening) error {
		if !care.ID(in.Batch).Valid() || in.Parts < 1 {
			return errNoBatch()
		}
		if there, err := care.Exists(d, batchRef(in.Batch)); there || err != nil {
			return err
		}
		rows, err := readRows(d, in.Batch, in.Parts)
		if err != nil {
			return err
		}
		b := Batch{Parts: in.Parts, Stations: CountStations(rows), By: d.Actor.ID, At: d.Now()}
		if err := care.Put(d, BatchKind, care.ID(in.Batch), &b); err != nil {
			return err
		}
		for _, s := range steps {
			if s.task == "" || !slices.ContainsFunc(rows, func(r Row) bool { return len(r.Calls(s.Step)) > 0 }) {
				continue
			}
			task := care.Task{Reason: "onboarding", For: s.Role, About: batchRef(in.Batch), Words: s.task, Path: Path + "/" + in.Batch}
			if err := task.Open(d, taskID(in.Batch, s.Step)); err != nil {
				return err
			}
		}
		return nil
	})
}

// CountStations counts the stations of some rows.
func CountStations(rows []Row) (n int) {
	for _, r := range rows {
		if !r.More {
			n++
		}
	}
	return n
}

// Deciding is the input of onboarding.decide.
type Deciding struct {
	Batch    string `json:"batch"`
	Step     Step   `json:"step"`
	Approved int    `json:"approved"`
	Declined int    `json:"declined"`
}

// decide ends a role's part, once the rows that it approved are in effect.
func decide() care.Action {
	a := action(Decide, "审批开站名册", care.Security, care.Supervisor, care.Scheduler)
	return care.Do(a, func(d *care.Deed, in Deciding) error {
		b, err := readBatch(d, in.Batch)
		if err != nil {
			return err
		}
		mine := func(s stepRule) bool { return s.Step == in.Step && s.task != "" && s.Role == d.Actor.Role }
		if !slices.ContainsFunc(steps, mine) || b.decision(in.Step) != nil {
			return ErrNotWaiting(in.Batch)
		}
		b.Decisions = append(b.Decisions, Decision{in.Step, in.Approved, in.Declined, d.Actor.ID, d.Now()})
		return care.Put(d, BatchKind, care.ID(in.Batch), &b)
	})
}

// ErrNotWaiting refuses a step that is done, or is another role's.
func ErrNotWaiting(batch string) error {
	return protocol.Refuse("not-waiting", "这一步已经办完，或者不归您办理").Offer(Path + "/" + batch)
}

// Interrupted is what the host says of the row at which a step failed.
func Interrupted() *protocol.Refusal {
	return protocol.Refuse("interrupted", "县中心暂时不能保存，从这一行起没有办完，请稍后继续")
}
