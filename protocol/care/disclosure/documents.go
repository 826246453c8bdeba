package disclosure

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/codec/cda"
)

// Renderer turns a revision into documents. It gives none for a draft.
type Renderer func(r protocol.Reader, at *protocol.Head, hospital care.ID) ([]cda.Document, error)

// Class declares the documents that one revision of a record determines. The current one is that of the newest revision
// that has any, and has no Type if none has. It quotes records of the given kinds, unless they are protected.
func Class(name string, kind protocol.Kind, render Renderer, quotes ...protocol.Kind) parts.DocumentClass {
	return parts.DocumentClass{
		Name: name,
		Kind: kind,
		Current: func(r protocol.Reader, id, hospital care.ID) (parts.CurrentDocument, error) {
			return current(r, protocol.Ref{Kind: kind, ID: id}, render, hospital)
		},
		Affected: func(w *protocol.Write) (care.ID, bool) {
			protected, revised := w.Class == protocol.ClassSensitive, len(w.Parents) > 0
			if slices.Contains(partKinds[kind], w.Ref.Kind) && (protected || revised) {
				return w.Ref.ID, false
			}
			return "", slices.Contains(quotes, w.Ref.Kind) && protected && revised
		},
	}
}

func current(r protocol.Reader, ref protocol.Ref, render Renderer, hospital care.ID) (out parts.CurrentDocument, err error) {
	history, err := r.History(ref)
	if err != nil {
		return out, err
	}
	var docs []cda.Document
	for i := len(history) - 1; i >= 0 && len(docs) == 0; i-- {
		out.Head = &history[i]
		if docs, err = render(r, out.Head, hospital); err != nil {
			return out, err
		}
	}
	if len(docs) > 0 {
		out.Document = docs[0]
		for _, more := range docs[1:] { // so that the digest covers them
			out.Sections = slices.Concat(out.Sections, more.Sections)
		}
	}
	out.Set = string(ref.ID)
	if out.Withdrawn {
		out.Withheld = parts.WithheldCancelled
	}
	inError, err := care.Retracted(r, ref)
	if inError {
		out.Withhold(parts.WithheldCancelled, parts.NotShared)
	}
	return out, err
}

// ClassName is the name of a document in a platform's setting "send". A check-up is stored as a report.
func ClassName(class *parts.DocumentClass, of cda.Type) string {
	if of == cda.Checkup {
		return "checkup"
	}
	return class.Name
}
