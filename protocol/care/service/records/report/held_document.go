package report

import (
	"errors"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/records/diagnosticreport"
)

// holdDocument is the helddoc.Holder. The task is the village doctor's, who knows the resident. A hospital repeats a
// patient's allergies in each message of a stay, so a repeat of the last entry adds nothing while that waits.
func holdDocument(d *care.Deed, in helddoc.Request) error {
	earlier, err := care.RecordsOf(d, diagnosticreport.HeldKind, in.Person)
	if err != nil {
		return err
	}
	if n := len(earlier); n > 0 {
		last := &earlier[n-1].Value
		if last.State == diagnosticreport.Waiting && last.Document != nil && last.Document.Digest == in.Document.Digest {
			return nil
		}
	}
	h := diagnosticreport.Held{Why: heldName, Wanted: in.Person, Person: in.Person, Document: &in.Document}
	h.Paper.Name, h.Paper.Document = clip(in.Name, diagnosticreport.MaxLine), care.Document{Number: in.IDNumber}
	h.Paper.Title, h.Paper.Issuer, h.Paper.Issued = in.Title, in.Issuer, in.At
	if h.Paper.Station, err = homeOf(d, in.Person); err != nil {
		return err
	}
	for _, words := range in.Dangers {
		h.Alerts = append(h.Alerts, diagnosticreport.Alert{Level: diagnosticreport.AlertCritical, Text: words})
	}
	h.Alerts = tidyAlerts(h.Alerts)
	return storeHeld(d, &h, care.ID("document-"+in.Document.Digest+"."+strconv.Itoa(len(earlier))))
}

func documentFiler(roster []care.Service) (helddoc.Filer, error) {
	filers := care.Contributions[helddoc.Filer](roster)
	if len(filers) == 0 {
		return helddoc.Filer{}, errors.New("no service files hospital documents")
	}
	return filers[0], nil
}

func fileHeldDocument(d *care.Deed, h *diagnosticreport.Held, in attachInput) error {
	filer, err := documentFiler(d.Roster())
	if err != nil {
		return err
	}
	if err := filer.File(d, h.Document.Content, in.Person); err != nil {
		return err
	}
	return endHeld(d, h, in.Held, diagnosticreport.Attached)
}

// discloseDocument follows the rule of disclose.
func (p *MatchPage) discloseDocument(l *care.Look, h *diagnosticreport.Held) error {
	if h.Document.Protected {
		return nil
	}
	p.Alerts = alertTexts(h.Alerts)
	err := l.NeedConsent(h.Person, care.ConsentHealth)
	if _, refused := protocol.AsRefusal(err); refused {
		return nil
	}
	if err != nil {
		return err
	}
	filer, err := documentFiler(l.Roster())
	if err != nil {
		return err
	}
	p.Facts, err = filer.Lines(h.Document.Content)
	return err
}
