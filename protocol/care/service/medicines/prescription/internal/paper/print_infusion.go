package paper

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/parts"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// The values of Paper.On for the treatment room, and the views from which hosts make those papers.
const (
	OnInfusionSheet = "infusion"
	OnLabels        = "labels"

	InfusionFile protocol.ActionName = "prescription.infusion-file" // a parts.Sheet
	LabelFile    protocol.ActionName = "prescription.label-file"    // a parts.Slip for each label
)

func isInfusionPaper(on string) bool { return on == OnInfusionSheet || on == OnLabels }

// infusionPrintRef counts copies by paper and day, since the next day's labels are no reprint.
func infusionPrintRef(r protocol.Reader, id care.ID, on string) protocol.Ref {
	return printRef(r, id+care.ID("."+on+r.Now().In(care.Zone).Format(".060102")))
}

// needInfusionPaper refuses a paper that would be empty, or that the actor may not print.
func needInfusionPaper(who care.Actor, groups []infusionGroup, on string) error {
	if who.Role == care.Resident {
		return protocol.Refuse("staff-only", "输液单和瓶签由医务人员打印")
	}
	if len(groups) == 0 {
		return protocol.Refuse("no-infusion", "这张处方没有静脉用药")
	}
	if on == OnLabels && !slices.ContainsFunc(groups, func(g infusionGroup) bool { return len(g.due) > 0 }) {
		return protocol.Refuse("no-label", "今天没有可配的药，不能打印瓶签。请核对发药、皮试和给药记录")
	}
	return nil
}

// PrintInput names the print job whose paper is made.
type PrintInput struct {
	Print care.ID `json:"print"`
}

// infusionFile checks again when the paper is made, since a job can wait for its printer while a group is stopped.
func infusionFile[T any](k *safety.Checker, name protocol.ActionName, on string,
	layOut func(*infusionPapers, int) T,
) care.View {
	v := care.View{Name: name, Roles: care.Roles(care.CareTeam, care.System), Purpose: care.ForPrint, Personal: true}
	return care.Show(v, func(l *care.Look, in PrintInput) (none T, _ error) {
		ref := PrintKind.Ref(in.Print)
		request, err := care.ReadOrNone(l, PrintKind, ref.ID)
		if err != nil {
			return none, err
		}
		requested := request.Browser || l.Actor.Role == care.System
		if !requested || ref != infusionPrintRef(l, request.Prescription, on) {
			return none, parts.BrowserPrint{}.NeedBrowser()
		}
		c, err := readForPrint(l, l.Actor, request.Prescription)
		if err != nil {
			return none, err
		}
		groups, err := readInfusionGroups(l, &c)
		if err != nil {
			return none, err
		}
		if err := needInfusionPaper(l.Actor, groups, on); err != nil {
			return none, err
		}
		l.Saw(c.Person, 1)
		papers, err := readInfusionPapers(l, k, &c, groups)
		if err != nil {
			return none, err
		}
		copyNumber, err := parts.CopyNumber(l, ref, on == OnLabels, request.Copy())
		if err != nil {
			return none, err
		}
		return layOut(&papers, copyNumber), nil
	})
}

// InfusionFiles gives the infusion sheet and the bags' labels.
func InfusionFiles(k *safety.Checker) []care.View {
	return []care.View{
		infusionFile(k, InfusionFile, OnInfusionSheet, (*infusionPapers).sheet),
		infusionFile(k, LabelFile, OnLabels, (*infusionPapers).labels),
	}
}

// OfferInfusionPapers adds the buttons that the print action would accept, and the state of the station's jobs.
func OfferInfusionPapers(l *care.Look, c *rx.Case, t *administration.Treatment) error {
	if printable(c) != nil {
		return nil
	}
	groups, err := readInfusionGroups(l, c)
	if err != nil {
		return forms.UnlessRefusal(err)
	}
	for _, paper := range []struct{ on, station, browser string }{
		{OnInfusionSheet, "打印输液单", "本机打印输液单"},
		{OnLabels, "打印瓶签", "本机打印瓶签"},
	} {
		if needInfusionPaper(l.Actor, groups, paper.on) != nil {
			continue
		}
		if l.Site() != protocol.County {
			t.Papers = append(t.Papers, Button(c.ID, paper.station, paper.on, paths.Treatment(c.ID)))
		}
		t.Papers = append(t.Papers, screen.BrowserPrintButton(paper.browser, string(Ask), "/prescription/pdf/{about}/"+paper.on,
			screen.Hidden{Name: "prescription", Value: string(c.ID)}, screen.Hidden{Name: "on", Value: paper.on}))
		status, err := parts.PrintStatusOf(l, infusionPrintRef(l, c.ID, paper.on))
		if err != nil {
			return err
		}
		if status != nil {
			t.Printed = append(t.Printed, *status)
		}
	}
	return nil
}
