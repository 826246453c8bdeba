package rx

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/clinical"
)

// Hold says why a line may not be dispensed or given. Lines of one infusion group share the gravest.
type Hold uint8

// The holds, the gravest last.
const (
	NoHold       Hold = iota
	HoldUntested      // until a skin test is read as negative
	HoldPositive      // for good
)

// Words say the hold to staff, in Chinese; empty for NoHold.
func (h Hold) Words() string {
	return [...]string{"", status.TestPending.Mark().Text, status.TestPositive.Mark().Text}[h]
}

// The values of Line.Test that are written today. An older "negative" has neither time nor reader, and clears nothing.
const (
	TestBefore = "before"
	TestSpared = "spared"
)

// Injected reports whether the route is an injection or infusion (CV06.00.102).
func Injected(route string) bool { return strings.HasPrefix(route, InjectionRoutes) }

// InjectionRoutes begins the code of every route by injection.
const InjectionRoutes = "4"

// OrdersSkinTest reports whether an injection's instructions ask for a test, which its medicine need not require.
func OrdersSkinTest(route, instructions string) bool {
	return Injected(route) && clinical.AsksForSkinTest(instructions)
}

// NeedsSkinTest also asks the catalogue's entry, which may have been corrected since the line was written.
func (b *LineBalance) NeedsSkinTest() bool {
	if b.Test != "" {
		return b.Test != TestSpared || Injected(b.Route)
	}
	return b.Entry.Controlled().SkinTest
}

// ReadHolds gives each line's hold.
func ReadHolds(r protocol.Reader, c *Case) ([]Hold, error) {
	b, err := ReadBalance(r, c.Lines, "")
	if err != nil {
		return nil, err
	}
	return b.readHolds(r, c)
}

// readHolds reads the patient's skin tests only if a line has to do with one.
func (b *Balance) readHolds(r protocol.Reader, c *Case) ([]Hold, error) {
	out := b.untested()
	if !slices.ContainsFunc(b.Lines, func(l LineBalance) bool { return l.Test != "" || l.NeedsSkinTest() }) {
		return out, nil
	}
	all, err := chart.SkinTestsOf(care.Unmasked(r), c.Person)
	for i := range c.Lines {
		switch t := DecisiveTest(c, all, c.Lines[i].Medicine); t.Result {
		case chart.SkinPositive:
			out[i] = HoldPositive
		case chart.SkinNegative:
			out[i] = NoHold
		}
	}
	return ShareInGroups(c.Lines, out), err
}

// DecisiveTest is the result that counts for a medicine: a positive one of this prescription or since it was written,
// else the latest reading for this prescription.
func DecisiveTest(c *Case, all []care.Found[chart.SkinTest], medicine care.ID) (out chart.SkinTest) {
	for i := range all {
		switch t := all[i].Value; {
		case t.Medicine != medicine:
		case StoppedBy(c, &t):
			return t
		case t.Prescription == c.ID && !t.Read.Before(out.Read):
			out = t
		}
	}
	return out
}

// StoppedBy reports whether a skin test is positive, and of this prescription or later.
func StoppedBy(c *Case, t *chart.SkinTest) bool {
	return t.Result == chart.SkinPositive && (t.Prescription == c.ID || !t.At.Before(c.At))
}

func (b *Balance) untested() []Hold {
	out := make([]Hold, len(b.Lines))
	for i := range b.Lines {
		if b.Lines[i].NeedsSkinTest() {
			out[i] = HoldUntested
		}
	}
	return out
}

// ShareInGroups gives each line of an infusion group the group's gravest hold.
func ShareInGroups(lines []chart.PrescriptionLine, holds []Hold) []Hold {
	for i := range lines {
		for j := range lines {
			if lines[i].Group != 0 && lines[i].Group == lines[j].Group {
				holds[i] = max(holds[i], holds[j])
			}
		}
	}
	return holds
}

// SheetHolds gives the holds at another village's station, which has only the dispensing sheet. b is of its lines.
func SheetHolds(sheet *medicationrequest.Sheet, b *Balance) []Hold {
	if sheet.Cleared {
		return make([]Hold, len(b.Lines))
	}
	return ShareInGroups(sheet.Lines, b.untested())
}

// HoldRefusal refuses to hand out or give a held medicine.
func HoldRefusal(h Hold, prescription care.ID, name string) *protocol.Refusal {
	if h == HoldPositive {
		return protocol.Refuse("skin-test-positive", "皮试阳性，%s已停用，不能发药或给药", name)
	}
	return protocol.Refuse("skin-test-pending", "%s要等皮试阴性后才能发药，请先录皮试结果", name).Offer(paths.Treatment(prescription))
}

// NeedMovable refuses a place that could not enforce a hold: a courier, or a station without the patient's records.
// After a positive test the right stays where it is.
func NeedMovable(r protocol.Reader, c *Case, want *medicationrequest.Choice, holder protocol.Site) error {
	holds, err := ReadHolds(r, c)
	if err != nil {
		return err
	}
	who, err := care.ReadOrNone(r, care.ResidentKind, c.Person)
	if err != nil {
		return err
	}
	knows := slices.Contains([]protocol.Site{protocol.County, c.Site, who.Home, r.Site()}, want.Site)
	switch {
	case slices.Contains(holds, HoldPositive) && (want.Site != holder || want.Shipment != ""):
		return protocol.Refuse("skin-test-positive", "有一种药皮试阳性，已经停用。其余的药请在做皮试的地方取，或请医生另开")
	case slices.Contains(holds, HoldUntested) && (!knows || want.Shipment != ""):
		return protocol.Refuse("skin-test-pending", "有一种药要先做皮试。做完才能到别的村取药或送药上门，请先找村医")
	}
	return nil
}

// hasStoppedLine is false where the prescription itself is not on this site.
func hasStoppedLine(r protocol.Reader, id care.ID) (bool, error) {
	c, err := Read(r, id)
	if _, elsewhere := protocol.AsRefusal(err); elsewhere {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	holds, err := ReadHolds(r, &c)
	return slices.Contains(holds, HoldPositive), err
}

// CloseIfHeld closes the tile of a place that a skin test rules out.
func CloseIfHeld(l *care.Look, c *Case, want *medicationrequest.Choice, tile *screen.Tile) error {
	right, err := KnownRight(l, c)
	if err != nil {
		return err
	}
	err = NeedMovable(care.Unmasked(l), c, want, right.Holder)
	refusal, refused := protocol.AsRefusal(err)
	if !refused {
		return err
	}
	if tile.Note, tile.Closed = "", "要先做皮试"; refusal.Code == "skin-test-positive" {
		tile.Closed = "皮试阳性，不能在这里取"
	}
	return nil
}
