package bulkimport

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/summary"
)

// ImportQuery names an import.
type ImportQuery struct {
	Import care.ID `json:"import"`
	After  string  `json:"after,omitempty"` // see RowsPage
}

// withdrawImport stops an import, after which the host withdraws its rows. Doing it again resumes that.
func withdrawImport(d *care.Deed, in ImportQuery) error {
	v, err := readImport(d, d.Actor, in.Import)
	if err != nil {
		return err
	}
	v.Phase, v.WithdrawnBy = Withdrawing, d.Actor.ID
	return v.save(d, in.Import)
}

// RowsPage is a part of an import's rows, for its withdrawal.
type RowsPage struct {
	Withdrawal           // as it is when those of Residents are withdrawn
	Residents  []care.ID // whose rows are still to be withdrawn
	Next       string    // ImportQuery.After of the next part; empty at the end
}

func importRows(l *care.Look, in ImportQuery) (RowsPage, error) {
	if _, err := readImport(l, l.Actor, in.Import); err != nil {
		return RowsPage{}, err
	}
	r, q := care.Unmasked(l), ImportedRowsByImport.For(in.Import)
	rows, next, err := care.List(r, ImportedRowKind, q, BatchRows, in.After)
	if err != nil {
		return RowsPage{}, fmt.Errorf("list the import's rows: %w", err)
	}
	page := RowsPage{Next: next}
	for i := range rows {
		row := &rows[i].Value
		all, err := readImportsOf(r, row.Person)
		if err != nil {
			return RowsPage{}, err
		}
		if slices.Contains(all.used, in.Import) {
			page.Kept++
			continue
		}
		page.Removed++
		if row.Withdrawn.IsZero() && !slices.Contains(page.Residents, row.Person) {
			page.Residents = append(page.Residents, row.Person)
		}
	}
	l.Saw("", len(rows))
	return page, nil
}

// ResidentRows names one resident's rows of an import.
type ResidentRows struct {
	care.AboutPerson
	Import care.ID `json:"import"`
}

// withdrawRows takes back what only this import gave. A resident who has been seen since keeps everything.
func (k registry) withdrawRows(d *care.Deed, in ResidentRows) error {
	if _, err := importIn(d, in.Import, Withdrawing); err != nil {
		return err
	}
	all, err := readImportsOf(d, in.Person)
	if err != nil {
		return err
	}
	gone := all.where(func(row *ImportedRow) bool { return row.Import == in.Import && row.Withdrawn.IsZero() })
	if len(gone) == 0 || slices.Contains(all.used, in.Import) {
		return nil
	}
	for i := range gone {
		gone[i].Value.Withdrawn = d.Now()
		if _, err := care.Write(d, ImportedRowKind, protocol.Draft{Ref: gone[i].Ref}, &gone[i].Value); err != nil {
			return fmt.Errorf("withdraw a row: %w", err)
		}
	}
	left := slices.DeleteFunc(all.counting(), func(f care.Found[ImportedRow]) bool { return f.Value.Import == in.Import })
	registered := importedHome(gone) != "" || slices.ContainsFunc(gone, func(f care.Found[ImportedRow]) bool {
		return f.Value.Result == Added
	})
	if registered && len(left)+len(all.used) == 0 {
		return k.Unlist(d, in.Person)
	}
	return k.revertDetails(d, in.Person, gone, left)
}

// revertDetails gives each detail that still is as some rows gave it the value of the imports that are left.
func (k registry) revertDetails(d *care.Deed, person care.ID, gone, left []care.Found[ImportedRow]) error {
	p, err := care.PersonOf(d, person)
	if err != nil {
		return err
	}
	var reverted []residentlist.Detail
	for _, f := range residentlist.Fields {
		current := residentlist.Detail{Field: f.Name, Value: *f.Of(&p)}
		if earlier := detail(left, f.Name); gives(gone, current) && earlier != current.Value {
			reverted = append(reverted, residentlist.Detail{Field: f.Name, Value: earlier})
		}
	}
	if len(reverted) == 0 {
		return nil
	}
	return k.Update(d, person, reverted)
}

type useInput struct {
	care.AboutPerson
	Imports []care.ID     `json:"imports,omitempty"`
	Site    protocol.Site `json:"site"` // that saw the resident
}

// usesIn answers a Change that shows a resident to be in care. A station answers its own at once, also offline, since
// only it knows that it had not heard of a withdrawal.
func usesIn(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	foreign := r.Site() != protocol.County && c.Site != r.Site()
	if foreign || c.Action == ActImportRow || c.Action == ActWithdrawRow {
		return nil, nil
	}
	var seen []care.ID
	for i := range c.Writes {
		w := &c.Writes[i]
		if !showsUse(&c, w) || slices.Contains(seen, w.Subject) {
			continue
		}
		seen = append(seen, w.Subject)
		in, due, err := useOf(r, &c, w.Subject)
		if err != nil {
			return nil, err
		}
		if !due {
			continue
		}
		input, err := protocol.Encode(&in)
		if err != nil {
			return nil, err
		}
		key := summary.DerivedID(care.ID(actUse), c.Position.String(), string(w.Subject), string(r.Site()))
		out = append(out, care.Request{Actor: care.Machine("roll"), Name: actUse, Input: input, Key: string(key)})
	}
	return out, nil
}

// showsUse leaves out the system's own bookkeeping, which every imported resident gets.
func showsUse(c *protocol.Change, w *protocol.Write) bool {
	clinical := care.HealthRecord(protocol.KindSpec{Kind: w.Ref.Kind, Class: w.Class})
	return w.Subject != "" && (c.Actor.Role != care.System || clinical || w.Ref.Kind == care.KindSignIn)
}

func useOf(r protocol.Reader, c *protocol.Change, person care.ID) (in useInput, due bool, _ error) {
	all, err := readImportsOf(r, person)
	if err != nil {
		return in, false, err
	}
	in.Person, in.Site = person, c.Site
	withdrawn := false
	for _, f := range all.rows {
		withdrawn = withdrawn || !f.Value.Withdrawn.IsZero()
		later := c.Site == r.Site() && f.Head().HLC > c.HLC
		known := slices.Contains(all.used, f.Value.Import) || slices.Contains(in.Imports, f.Value.Import)
		if f.Value.Withdrawn.IsZero() && !later && !known {
			in.Imports = append(in.Imports, f.Value.Import)
		}
	}
	if len(in.Imports) > 0 || !withdrawn || r.Site() != protocol.County {
		return in, len(in.Imports) > 0, nil
	}
	registers := func(w protocol.Write) bool { return w.Ref == care.ResidentKind.Ref(person) }
	if slices.ContainsFunc(c.Writes, registers) { // it gives them a home itself
		return in, false, nil
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, person)
	return in, p.Imported && p.Home == "", err
}

// use keeps a resident's rows. In the county it also registers again somebody whom a withdrawal had unlisted: in the
// village of the rows that count, else at the station that saw them.
func (k registry) use(d *care.Deed, in useInput) error {
	for _, id := range in.Imports {
		useID := summary.DerivedID(in.Person, string(id), string(d.Site()))
		use := ImportUse{Person: in.Person, Import: id, At: d.Now()}
		if err := care.Put(d, ImportUseKind, useID, &use); err != nil {
			return fmt.Errorf("record an import's use: %w", err)
		}
	}
	if d.Site() != protocol.County {
		return nil
	}
	all, err := readImportsOf(d, in.Person)
	if err != nil {
		return err
	}
	home := importedHome(all.counting())
	if home == "" && in.Site != protocol.County {
		home = in.Site
	}
	if home = cmp.Or(home, importedHome(all.rows)); home == "" {
		return nil
	}
	var details []residentlist.Detail
	for _, f := range residentlist.Fields {
		details = append(details, residentlist.Detail{Field: f.Name, Value: detail(all.counting(), f.Name)})
	}
	return k.Relist(d, in.Person, home, details)
}
