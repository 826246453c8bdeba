package record

import (
	"strings"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/prose"
	"xiangyi/protocol/clinical"
)

// withProtection adds the review of specially protected notes to the service.
func withProtection(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, chart.NoteProtectionKind.Kind()) // only an announcement is written twice
	s.Actions = append(s.Actions,
		decideProtection("record.protect", "设为特别保护", true), decideProtection("record.release", "解除特别保护", false))
	s.Views = append(s.Views, protectionView(), withheldView())
	s.Pages = append(s.Pages, care.Page{
		Path: protectionPath + "{note}", Channels: "desk,portal", Title: "特别保护复核",
		View: "record.protection", Template: "record/protection",
	}, care.Page{
		Path: withheldPath, Channels: "desk,portal", Title: "暂不上传的病历",
		View: "record.withheld", Template: "record/withheld",
		Entry: &care.Entry{Icon: "shield-check", Label: "暂不上传的病历", Order: 72},
	})
	return withAnnouncement(s)
}

const protectionPath = "/record/protection/"

func protectionTask(note care.ID) care.ID { return "protection-" + note }

// ProtectionInput is the input of record.protect and record.release.
type ProtectionInput struct {
	Note     care.ID `json:"note"`
	Revision string  `json:"revision"`     // that the clinician read
	Why      string  `json:"why,omitzero"` // of a release
}

// decideProtection relabels a note by writing the same content again. The connectors deliver a released revision like
// any other.
func decideProtection(name protocol.ActionName, title string, protect bool) care.Action {
	return care.Do(care.Action{
		Name: name, Title: title, Roles: care.Clinicians, Purpose: care.ForCare, Lane: protocol.Clinical, Assured: 2,
	}, func(d *care.Deed, in ProtectionInput) error {
		n, rec, err := find(d, in.Note)
		if err == nil && n.By != d.Actor.ID {
			err = care.NeedConsent(d, d.Actor, n.Person, care.ConsentHealth)
		}
		if err == nil {
			err = care.NeedOpening(d, d.Actor, rec.Head())
		}
		if err != nil {
			return err
		}
		head := rec.Head()
		if rec.Conflicted() || head.Rev.String() != in.Revision {
			return protocol.Refuse("note-changed", "这份病历有新的修改，请重新查看后再决定").Offer(protectionPath + string(in.Note))
		}
		decision := chart.NoteProtection{Note: in.Note, Protected: protect, By: d.Actor.ID, At: d.Now()}
		draft := protocol.Draft{Ref: rec.Ref, Value: head.Value, Class: protocol.ClassSensitive}
		if !protect {
			draft.Class, decision.Why = protocol.ClassHealth, strings.TrimSpace(in.Why)
			err = mayRelease(head, &n, decision.Why)
		}
		if err == nil && draft.Class != head.Class {
			_, err = d.Put(draft)
		}
		if err != nil {
			return err
		}
		return saveProtection(d, decision, n.Person)
	})
}

func mayRelease(head *protocol.Head, n *chart.Note, why string) error {
	switch length := utf8.RuneCountInString(why); {
	case !care.Protected(head):
		return protocol.Refuse("not-protected", "这份病历未设特别保护")
	case wordsOf(n).protectedByCode():
		return protocol.Refuse("protected-code", "诊断代码属于特别保护的疾病，不能解除。代码有误请先更正病历")
	case length < 2 || length > 200:
		return protocol.Refuse("why-missing", "请用 2 到 200 个字写明解除原因").OnField("why")
	}
	return nil
}

func (w *Words) protectedByCode() bool { return len(clinical.ProtectedTerms(w.Code, true)) > 0 }

func saveProtection(d *care.Deed, p chart.NoteProtection, person care.ID) error {
	ref := chart.NoteProtectionKind.Ref(d.NewID())
	_, err := care.Write(d, chart.NoteProtectionKind, protocol.Draft{Ref: ref, Subject: person}, &p)
	return err
}

// saveNote writes a note, protected if the doctor marked it. If only its wording locks it, the station's doctor is
// asked to confirm that. The county opens no such task, because it would show the patient to every county doctor.
func saveNote(d *care.Deed, id care.ID, n *chart.Note, marked bool) error {
	if err := checkOnset(n); err != nil {
		return err
	}
	n.Ticked = prose.StandingTicks(n.Allergies, n.Ticked)
	draft := protocol.Draft{Ref: chart.VisitNoteKind.Ref(id), Subject: n.Person}
	if marked {
		draft.Class = protocol.ClassSensitive
	}
	if _, err := care.Write(d, chart.VisitNoteKind, draft, n); err != nil {
		return err
	}
	if err := chart.RecordRecheck(d, n.Person, draft.Ref, n.Plan); err != nil {
		return err
	}
	if marked {
		return saveProtection(d, chart.NoteProtection{Note: id, Protected: true, By: d.Actor.ID, At: d.Now()}, n.Person)
	}
	rec, err := d.Get(draft.Ref)
	if err != nil || !care.Protected(rec.Head()) || wordsOf(n).protectedByCode() || d.Site() == protocol.County {
		return err
	}
	return care.Task{
		Reason: "note-protection", For: care.Doctor, Site: d.Site(), About: draft.Ref, Person: n.Person,
		Words: "一份病历因文字内容被列为特别保护，暂不上传。请确认或解除", Path: protectionPath + string(id),
	}.Open(d, protectionTask(id))
}
