package visit

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical/diagnosis"
	"xiangyi/protocol/seal"
)

// A county's list exceeds one Change. It is stored in parts that are named by its digest, and then published by one
// record, so an interrupted import leaves the previous list in use.
const (
	kindList protocol.Kind = "icd10-list"
	kindPart protocol.Kind = "icd10-part"

	actUpload  protocol.ActionName = "visit.upload-diagnoses"
	actPublish protocol.ActionName = "visit.publish-diagnoses"

	maxSuggestions = 20
)

// ListPath is the page of the county's list, and where its file is posted.
const ListPath = "/visit/icd10"

// Importers may replace the list.
var Importers = []care.Role{care.Supervisor, care.Operator}

var listRef = protocol.Ref{Kind: kindList, ID: "icd10"}

// List is the published list.
type List struct {
	Digest  string        `json:"digest"`
	Parts   int           `json:"parts"`
	Rows    int           `json:"rows"`
	Skipped int           `json:"skipped,omitzero"` // rows without a valid code and name
	Lines   string        `json:"lines,omitempty"`  // where the first of those stand
	At      time.Time     `json:"at,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

// A digest covers the list, so it does not merge by field.
var listKind = care.Declare[List](kindList, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor, Stands: true})

type part struct {
	Digest string        `json:"digest"`
	Number int           `json:"number"`
	Text   string        `json:"text"` // lines of a code, a space and a name
	Rest   protocol.Rest `json:",unknown"`
}

var partKind = care.Declare[part](kindPart, protocol.ClassPublic, protocol.RetainClinical,
	care.Kind{Edits: care.EditedWhole, Decider: care.Supervisor, Stands: true})

func partID(digest string, n int) care.ID {
	return care.ID(fmt.Sprintf("%s.%d", digest, n))
}

func digestOf(text string) string { return seal.Sum([]byte(text)).String()[:24] }

func importAction(name protocol.ActionName) care.Action {
	return care.Action{
		Name: name, Title: "导入诊断目录", Roles: Importers,
		Place: care.InCounty, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
}

func toStations[T any](d *care.Deed, c care.Collection[T], id care.ID, record *T) error {
	draft := protocol.Draft{Ref: c.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	_, err := care.Write(d, c, draft, record)
	return err
}

func incomplete() error {
	return protocol.Refuse("list-incomplete", "诊断目录没有传完整，请重新导入")
}

func uploadPart() care.Action {
	return care.Do(importAction(actUpload), func(d *care.Deed, in part) error {
		id := partID(in.Digest, in.Number)
		if in.Text == "" || len(in.Text) > partBytes || !id.Valid() {
			return incomplete()
		}
		if old, err := care.ReadOrNone(d, partKind, id); err != nil || old.Text == in.Text {
			return err
		}
		return toStations(d, partKind, id, &in)
	})
}

func publishList() care.Action {
	return care.Do(importAction(actPublish), func(d *care.Deed, in List) error {
		text, err := in.text(d)
		if errors.Is(err, protocol.ErrNotFound) || err == nil && (text == "" || digestOf(text) != in.Digest) {
			return incomplete()
		} else if err != nil {
			return err
		}
		in.At, in.Rows = d.Now(), strings.Count(text, "\n")
		return toStations(d, listKind, listRef.ID, &in)
	})
}

func (list *List) text(r protocol.Reader) (string, error) {
	var b strings.Builder
	for n := range list.Parts {
		p, _, err := care.Read(r, partKind, partID(list.Digest, n))
		if err != nil {
			return "", err
		}
		b.WriteString(p.Text)
	}
	return b.String(), nil
}

// indexCache holds the index of the published list, built at its first search.
type indexCache struct {
	mu     sync.Mutex
	digest string
	index  *diagnosis.Index
}

// current keeps to the previous index, or the starter list, until all parts have arrived.
func (c *indexCache) current(r protocol.Reader) (*diagnosis.Index, error) {
	list, err := care.ReadOrNone(r, listKind, listRef.ID)
	if err != nil || list.Digest == "" {
		return diagnosis.Starter(), err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.index == nil {
		c.index = diagnosis.Starter()
	}
	if c.digest == list.Digest {
		return c.index, nil
	}
	text, err := list.text(r)
	if errors.Is(err, protocol.ErrNotFound) {
		return c.index, nil
	} else if err != nil {
		return nil, err
	}
	entries := make([]diagnosis.Entry, 0, list.Rows)
	for line := range strings.Lines(text) {
		code, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		entries = append(entries, diagnosis.Entry{Code: code, Name: name})
	}
	c.digest, c.index = list.Digest, diagnosis.NewIndex(entries)
	return c.index, nil
}

func (c *indexCache) search() care.View {
	v := care.View{Name: "visit.diagnoses", Roles: care.Clinicians, Purpose: care.ForCare}
	return care.Show(v, func(l *care.Look, in care.SearchText) (care.File, error) {
		index, err := c.current(l)
		if err != nil {
			return care.File{}, err
		}
		found := index.Search(in.Q, maxSuggestions)
		if len(found) == 0 {
			found = diagnosis.Starter().Search(in.Q, maxSuggestions)
		}
		var out []care.Suggestion
		for _, e := range found {
			values := map[string]string{"diagnosis": e.Name, "code": e.Code}
			out = append(out, care.Suggestion{Label: e.Name + " " + e.Code, Values: values})
		}
		return care.Suggestions(out)
	})
}

func listView() care.View {
	v := care.View{Name: "visit.icd10", Roles: Importers, Place: care.InCounty, Purpose: care.ForOperations}
	return care.Show(v, func(l *care.Look, _ struct{}) (List, error) {
		list, err := care.ReadOrNone(l, listKind, listRef.ID)
		if list.Digest == "" {
			list.Rows = len(diagnosis.Starter().Entries)
		}
		return list, err
	})
}
