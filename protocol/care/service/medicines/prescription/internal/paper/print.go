package paper

import (
	"bytes"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// KindPrint is the kind of how often a prescription was printed. ID: the prescription's, and the site.
const KindPrint protocol.Kind = "drug-print"

// Print counts them.
type Print struct {
	parts.BrowserPrint // of the last

	Prescription care.ID       `json:"prescription"`
	On           string        `json:"on"` // of the last: Page, OnSlip, OnInfusionSheet or OnLabels
	Pages        int           `json:"pages,omitzero"`
	Slips        int           `json:"slips,omitzero"`
	Rest         protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[Print](KindPrint, protocol.ClassPersonal, protocol.RetainOperational,
	care.Kind{Merge: MorePrints, Decider: care.Doctor})

// What it is printed on.
const (
	Page   = "page" // A4, or A5 from a browser
	OnSlip = "slip"
)

// Copy is how many there were before, of what was printed last.
func (p *Print) Copy() int {
	if p.On != OnSlip {
		return p.Pages - 1
	}
	return p.Slips
}

// Paper is the input of prescription.print.
type Paper struct {
	parts.BrowserPrint
	Prescription care.ID `json:"prescription"`
	On           string  `json:"on"`
}

// Check implements care.Checked.
func (in Paper) Check() error {
	known := in.On == Page || isInfusionPaper(in.On) || in.On == OnSlip && !in.Browser
	if !known {
		return protocol.Refuse("bad-input", "填写的内容看不懂，请检查后重试")
	}
	return nil
}

// Ask is the action that the station's printing follows.
const Ask protocol.ActionName = "prescription.print"

// PrintAction is the action that requests a paper at the station's printer.
func PrintAction() care.Action {
	a := care.Action{
		Name: Ask, Title: "打印处方", Roles: care.Roles(care.Resident, care.CareTeam), Purpose: care.ForPrint,
		Errand: care.ErrandResults, Lane: protocol.Administrative,
	}
	return care.Do(a, func(d *care.Deed, in Paper) error {
		staffBrowser := in.Browser && d.Actor.Role != care.Resident
		if d.Site() == protocol.County && !staffBrowser {
			return protocol.Refuse("no-printer", "请到村卫生站打印")
		}
		c, err := readForPrint(d, d.Actor, in.Prescription)
		if err != nil {
			return err
		}
		ref := printRef(d, in.Prescription)
		if isInfusionPaper(in.On) {
			groups, err := readInfusionGroups(d, &c)
			if err != nil {
				return err
			}
			if err := needInfusionPaper(d.Actor, groups, in.On); err != nil {
				return err
			}
			ref = infusionPrintRef(d, c.ID, in.On)
		}
		p, err := care.ReadOrNone(d, PrintKind, ref.ID)
		if err != nil {
			return err
		}
		p.Prescription, p.On, p.BrowserPrint = in.Prescription, in.On, in.BrowserPrint
		if in.On != OnSlip {
			p.Pages++
		} else {
			p.Slips++
		}
		_, err = care.Write(d, PrintKind, protocol.Draft{Ref: ref, Subject: c.Person}, &p)
		return err
	})
}

func printRef(r protocol.Reader, id care.ID) protocol.Ref {
	return PrintKind.Ref(id + "." + care.ID(r.Site()))
}

// readForPrint reads a prescription that the actor may have on paper.
func readForPrint(r protocol.Reader, who care.Actor, id care.ID) (rx.Case, error) {
	c, err := rx.Read(r, id)
	if err != nil {
		return c, err
	}
	if who.Role == care.System { // whoever asked for the paper was checked
		return c, printable(&c)
	}
	if err := care.NeedConsent(r, who, c.Person, care.ConsentHealth); err != nil {
		return c, err
	}
	// The station's printer is fed by the system's own view, which masks nothing.
	if err := care.NeedOpening(r, who, c.Rec.Head()); err != nil {
		return c, err
	}
	return c, printable(&c)
}

// printable refuses paper of what does not count, or not yet.
func printable(c *rx.Case) error {
	if c.State == medicationrequest.Handed {
		return nil
	}
	return rx.NeedCollectable(c)
}

// File is the view from which hosts make paper.
const File protocol.ActionName = "prescription.file"

// FileView gives the printer a prescription's paper.
func FileView(k *safety.Checker) care.View {
	return care.Show(care.View{Name: File, Roles: care.Roles(care.System), Purpose: care.ForPrint, Personal: true}, func(l *care.Look, in forms.PrescriptionInput) (parts.Sheet, error) {
		c, err := readForPrint(l, l.Actor, in.Prescription)
		if err != nil {
			return parts.Sheet{}, err
		}
		l.Saw(c.Person, 1)
		return readSheet(l, k, &c)
	})
}

// BrowserFile is the view from which a host makes the PDF of a copy that a doctor's or pharmacist's browser prints.
const BrowserFile protocol.ActionName = "prescription.browser-file"

// BrowserFileView gives a browser the same paper.
func BrowserFileView(k *safety.Checker) care.View {
	v := care.View{Name: BrowserFile, Roles: care.CareTeam, Purpose: care.ForPrint, Personal: true}
	return care.Show(v, func(l *care.Look, in forms.PrescriptionInput) (parts.Sheet, error) {
		c, err := readForPrint(l, l.Actor, in.Prescription)
		if err != nil {
			return parts.Sheet{}, err
		}
		p, err := care.ReadOrNone(l, PrintKind, printRef(l, c.ID).ID)
		if err != nil {
			return parts.Sheet{}, err
		}
		if err := p.NeedBrowser(); err != nil {
			return parts.Sheet{}, err
		}
		l.Saw(c.Person, 1)
		copyNumber, err := parts.CopyNumber(l, chart.PrescriptionKind.Ref(c.ID), false, p.Copy())
		if err != nil {
			return parts.Sheet{}, err
		}
		out, err := readSheet(l, k, &c)
		out.MarkCopy(copyNumber)
		return out, err
	})
}

// PrintButton sends a prescription to the station's printer, and stays on its page.
func PrintButton(id care.ID) screen.Button {
	return Button(id, "打印处方", Page, "/prescription/sheet/"+string(id))
}

// MorePrints is for a station that was restored: nobody else counts its prints.
func MorePrints(a, b protocol.Value) (protocol.Value, bool) {
	var x, y Print
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	if n, m := x.Pages+x.Slips, y.Pages+y.Slips; m > n || m == n && bytes.Compare(a, b) > 0 {
		return b, true
	}
	return a, true
}

// Button is a button that prints it.
func Button(id care.ID, label, on, next string) screen.Button {
	return screen.Button{Label: label, Icon: "printer", Action: "/do/" + string(Ask), Fields: []screen.Hidden{{Name: "prescription", Value: string(id)}, {Name: "on", Value: on}, {Name: "next", Value: next}}}
}
