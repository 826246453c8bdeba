package referral

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
)

// KindPrint is the kind of Print.
const KindPrint protocol.Kind = "transfer-print"

// The action that asks for a letter on paper, and the views from which hosts make it.
const (
	ActPrint    protocol.ActionName = "referral.print"
	File        protocol.ActionName = "referral.file"         // for the station's printer
	BrowserFile protocol.ActionName = "referral.browser-file" // for the doctor's browser
)

// Print is the latest copy of a letter that a site printed. ID: the letter's, and the site.
type Print struct {
	parts.BrowserPrint
	Referral care.ID       `json:"referral"`
	Copy     int           `json:"copy"` // 0 for the first
	Rest     protocol.Rest `json:",unknown"`
}

var PrintKind = care.Declare[Print](KindPrint, protocol.ClassHealth, protocol.RetainOperational,
	care.Kind{Decider: care.Supervisor})

type printInput struct {
	ByReferral
	parts.BrowserPrint
}

func printID(r protocol.Reader, id care.ID) care.ID {
	return id + "." + care.ID(r.Site())
}

// loadForPrint loads an open referral for its author's side. An action's reader masks nothing, so the opening is checked here.
func loadForPrint(r protocol.Reader, who care.Actor, id care.ID) (*Progress, error) {
	p, err := loadFor(r, who, id, party.refers, Sent, Accepted)
	if err != nil {
		return nil, err
	}
	if err := needConsent(r, who, p.Person, p.Urgent); err != nil {
		return nil, err
	}
	_, letter, err := care.Read(r, LetterKind, p.ID)
	if err != nil {
		return nil, err
	}
	return p, care.NeedOpening(r, who, letter.Head())
}

func printLetter() care.Action {
	a := action(ActPrint, "打印转诊单", care.Everywhere, care.Clinicians...)
	a.Purpose, a.Lane = care.ForPrint, protocol.Administrative
	return care.Do(a, func(d *care.Deed, in printInput) error {
		p, err := loadForPrint(d, d.Actor, in.Referral)
		if err != nil {
			return err
		}
		if d.Site() == protocol.County { // it has no printer
			if err := in.NeedBrowser(); err != nil {
				return err
			}
		}
		id := printID(d, p.ID)
		last, err := care.ReadOrNone(d, PrintKind, id)
		if err != nil {
			return err
		}
		if last.Referral != "" {
			last.Copy++
		}
		last.Referral, last.BrowserPrint = p.ID, in.BrowserPrint
		_, err = care.Write(d, PrintKind, protocol.Draft{Ref: PrintKind.Ref(id), Subject: p.Person}, &last)
		return err
	})
}

func printView(name protocol.ActionName, roles ...care.Role) care.View {
	return care.View{Name: name, Roles: roles, Purpose: care.ForPrint, Personal: true}
}

func (ports Ports) fileView() care.View {
	return care.Show(printView(File, care.System), func(l *care.Look, in ByReferral) (parts.Sheet, error) {
		p, err := load(l, in.Referral)
		if err != nil {
			return parts.Sheet{}, err
		}
		if err := p.needState(Sent, Accepted); err != nil {
			return parts.Sheet{}, err
		}
		return ports.paper(l, p)
	})
}

func (ports Ports) browserFileView() care.View {
	return care.Show(printView(BrowserFile, care.Clinicians...), func(l *care.Look, in ByReferral) (parts.Sheet, error) {
		p, err := loadForPrint(l, l.Actor, in.Referral)
		if err != nil {
			return parts.Sheet{}, err
		}
		last, err := care.ReadOrNone(l, PrintKind, printID(l, p.ID))
		if err != nil {
			return parts.Sheet{}, err
		}
		if err := last.NeedBrowser(); err != nil {
			return parts.Sheet{}, err
		}
		copyNumber, err := parts.CopyNumber(l, LetterKind.Ref(p.ID), false, last.Copy)
		if err != nil {
			return parts.Sheet{}, err
		}
		out, err := ports.paper(l, p)
		out.MarkCopy(copyNumber)
		return out, err
	})
}

// paper is the signed letter, with the patient's identity and the hospital's answer so far.
func (ports Ports) paper(l *care.Look, p *Progress) (parts.Sheet, error) {
	l.Saw(p.Person, 1)
	letter, _, err := care.Read(l, LetterKind, p.ID)
	if err != nil {
		return parts.Sheet{}, fmt.Errorf("read the letter: %w", err)
	}
	header, err := parts.ReadPaperHeader(l, p.Person, "", letter.At)
	if err != nil {
		return parts.Sheet{}, err
	}
	header.Urgent = letter.Urgent
	booking, err := ports.booking(l, p)
	if err != nil {
		return parts.Sheet{}, fmt.Errorf("read the appointment: %w", err)
	}
	out := parts.Sheet{
		Title:    header.Title("转诊单"),
		Number:   numberLabel + " " + p.Number(),
		Footer:   "请带上本单、身份证、医保卡和正在吃的药",
		FileName: "referral.pdf",
		Created:  letter.At,
		Facts:    header.Facts([2]string{"证件号", header.Patient.Document.Masked()}),
	}
	for _, line := range letter.header() {
		out.Facts = append(out.Facts, [2]string{line.Label, line.Value})
	}
	out.Facts = append(out.Facts, [2]string{"状态", p.Status().Text})
	if booking.Stands {
		out.Facts = append(out.Facts, [2]string{"就诊时间", screen.Stamp(booking.Start)})
	}
	lines, err := letter.currentLines(l, letter.body())
	if err != nil {
		return parts.Sheet{}, fmt.Errorf("read the allergies: %w", err)
	}
	for _, line := range lines {
		out.Sections = append(out.Sections, [2]string{line.Label, line.Value})
	}
	out.Sections = append(out.Sections, [2]string{"电子签名", letter.Sender})
	return out, nil
}

// addPrinting offers the letter on paper to those whom the action would let through.
func (s *Sheet) addPrinting(l *care.Look, who party) (err error) {
	withheld := func(d Document) bool { return d.Withheld != nil }
	if !who.refers(s.Progress) || !s.open() || slices.ContainsFunc(s.Documents, withheld) {
		return nil
	}
	id := screen.Hidden{Name: "referral", Value: string(s.ID)}
	if l.Site() != protocol.County {
		s.Papers = append(s.Papers, screen.Button{
			Label:  "打印转诊单",
			Icon:   "printer",
			Action: "/do/" + string(ActPrint),
			Fields: []screen.Hidden{id, {Name: "next", Value: s.Path()}},
		})
	}
	s.Papers = append(s.Papers, screen.BrowserPrintButton("本机打印", string(ActPrint), "/referral/pdf/"+string(s.ID), id))
	s.Printed, err = parts.PrintStatusOf(l, LetterKind.Ref(s.ID))
	return err
}
