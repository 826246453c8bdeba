// Package helddoc puts a hospital's document among the held reports if its identity number is a resident's and its
// name is not. The service that reads documents and the one that holds reports meet here.
package helddoc

import (
	"time"

	"xiangyi/protocol/care"
)

// Document is the part of a held report that stands for a document.
type Document struct {
	Content   string `json:"content"`            // only the Filer can read it
	Digest    string `json:"digest"`             // keyed; equal for messages that say the same
	Protected bool   `json:"protected,omitzero"` // it names a specially protected condition
}

// Path is the page on which a held report is filed or returned.
func Path(id care.ID) string { return "/report/held/" + string(id) }

// Request describes a document for the list of held reports.
type Request struct {
	Document      Document
	Person        care.ID // whose number it bears
	Name          string  // as the hospital wrote it
	IDNumber      string
	Title, Issuer string
	At            time.Time
	Dangers       []string // what makes its task urgent
}

// Holder stores a document, and opens its task.
type Holder func(*care.Deed, Request) error

func (Holder) IsContribution() {}

// Line is a part of a document, for the page.
type Line struct {
	Label string // zh-CN; may be empty
	Words string // the hospital's
}

// Filer reads the Content of a Document.
type Filer struct {
	Lines func(content string) ([]Line, error) // its facts, and then its text
	File  func(d *care.Deed, content string, person care.ID) error
}

func (Filer) IsContribution() {}
