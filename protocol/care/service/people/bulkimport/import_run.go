package bulkimport

import (
	"fmt"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// StartInput describes a list that was checked.
type StartInput struct {
	Table   string `json:"table"`
	Digest  string `json:"digest"`  // of the file
	Content string `json:"content"` // digest of the rows as they were read, which saving the file again does not change
	Rows    int    `json:"rows"`

	Layout  string   `json:"layout,omitempty"`
	Choices []Choice `json:"choices,omitempty"`
}

// Check implements care.Checked.
func (in StartInput) Check() error {
	if in.Table != residentsTable && in.Table != historiesTable {
		return protocol.Refuse("no-such-table", "没有这种名册，或您不能导入")
	}
	return nil
}

// startImport begins an import or resumes it. A list that was withdrawn gets a new one.
func startImport(d *care.Deed, in StartInput) error {
	for attempt := 0; ; attempt++ {
		parts := fmt.Sprint(d.Site(), " ", d.Actor.ID, " ", in.Table, " ", in.Content, " ", attempt)
		id := care.ID(seal.Sum([]byte(parts)).String()[:24])
		v, err := care.ReadOrNone(d, ImportKind, id)
		if err != nil {
			return err
		}
		switch v.Phase {
		case Withdrawing, Withdrawn:
			continue
		case "":
			v = Import{Table: in.Table, Digest: in.Digest, By: d.Actor.ID, Site: d.Site(), At: d.Now()}
		}
		v.Phase, v.Rows, v.Layout, v.Choices = Running, in.Rows, in.Layout, in.Choices
		return v.save(d, id)
	}
}

// LayoutQuery names a FileColumns.Layout.
type LayoutQuery struct {
	Layout string `json:"layout"`
}

// earlierChoices are those of the viewer's latest import with the same headings. A wrong choice may be why an import
// was withdrawn, so such a one does not count.
func earlierChoices(l *care.Look, in LayoutQuery) ([]Choice, error) {
	var latest Import
	for f, err := range care.Each(l, ImportKind, ImportsByAuthor.For(l.Actor.ID)) {
		if err != nil {
			return nil, err
		}
		stands := f.Value.Phase == Running || f.Value.Phase == Finished
		if stands && f.Value.Layout == in.Layout && !f.Value.Changed.Before(latest.Changed) {
			latest = f.Value
		}
	}
	return latest.Choices, nil
}

func (v *Import) save(d *care.Deed, id care.ID) error {
	v.Changed = d.Now()
	draft := protocol.Draft{Ref: ImportKind.Ref(id)}
	if v.Site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(v.Site)}
	}
	if _, err := care.Write(d, ImportKind, draft, v); err != nil {
		return fmt.Errorf("save the import: %w", err)
	}
	return nil
}

// readImport gives a doctor only their own imports.
func readImport(r protocol.Reader, who care.Actor, id care.ID) (Import, error) {
	missing := protocol.Refuse("no-such-import", "没有这次导入").Offer(importsPath)
	if !id.Valid() {
		return Import{}, missing
	}
	v, err := care.ReadOrNone(r, ImportKind, id)
	if err != nil {
		return Import{}, err
	}
	if v.Phase == "" || who.Role == care.Doctor && v.By != who.ID {
		return Import{}, missing
	}
	return v, nil
}

// importIn is readImport that refuses another phase.
func importIn(d *care.Deed, id care.ID, phase Phase) (Import, error) {
	v, err := readImport(d, d.Actor, id)
	if err != nil {
		return Import{}, err
	}
	if v.Phase != phase {
		return Import{}, protocol.Refuse("import-changed", "这次导入的状态已经变了，请重新打开").Offer(ImportPath(id))
	}
	return v, nil
}

// RowInput is a row with the village that its Plan found.
type RowInput struct {
	Import care.ID       `json:"import"`
	Home   protocol.Site `json:"home,omitempty"`
	Row    ListedRow     `json:"row"`
}

func (k registry) importRow(d *care.Deed, in RowInput) error {
	v, err := importIn(d, in.Import, Running)
	if err != nil {
		return err
	}
	c, err := k.plan(d, d.Actor, v.Table, in)
	if err != nil {
		return err
	}
	switch {
	case c.Stored:
		return nil
	case c.Result == Added:
		c.row.Person, err = k.Register(d, c.listed)
	case len(c.updates) > 0:
		err = k.Update(d, c.row.Person, c.updates)
	}
	if err != nil {
		return err
	}
	c.row.Result = c.Result
	if err := care.Put(d, ImportedRowKind, rowID(in.Import, in.Row.Line), &c.row); err != nil {
		return fmt.Errorf("store line %d: %w", in.Row.Line, err)
	}
	if c.Result != Disputed {
		return nil
	}
	return askVillageDoctor(d, &c.row)
}

// ProgressInput is how far a run or a withdrawal has come.
type ProgressInput struct {
	Import     care.ID    `json:"import"`
	Phase      Phase      `json:"phase"` // Running or Withdrawing
	Counts     Counts     `json:"counts,omitzero"`
	Withdrawal Withdrawal `json:"withdrawal,omitzero"`
	Last       bool       `json:"last,omitzero"`
}

func reportProgress(d *care.Deed, in ProgressInput) error {
	v, err := importIn(d, in.Import, in.Phase)
	if err != nil {
		return err
	}
	end := v.Phase
	switch v.Phase {
	case Running:
		v.Counts, end = in.Counts, Finished
	case Withdrawing:
		v.Withdrawal, end = in.Withdrawal, Withdrawn
	}
	if in.Last {
		v.Phase = end
	}
	return v.save(d, in.Import)
}
