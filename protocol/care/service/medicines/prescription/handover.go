package prescription

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/townshipnode"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
	"xiangyi/protocol/seal"
)

// A township's pharmacy passes from the portal to its node. No quantity changes, since a shelf is the sum of the
// county's book and the node's: the county only shares its own. Each right has one holder throughout.

const (
	actHandOver     protocol.ActionName = "prescription.hand-over"
	actHandOverPart protocol.ActionName = "prescription.hand-over-part"

	handoverPath  = "/prescription/handover/"
	handoverBatch = 16 // so many receipts of 200 codes fit into one Change
)

type handoverInput struct {
	Place care.ID `json:"place"`
}

// handoverPart is one Change of a hand-over. One with neither stock nor a prescription finishes it.
type handoverPart struct {
	Place        care.ID        `json:"place"`
	Stock        []protocol.Ref `json:"stock,omitempty"`
	Prescription care.ID        `json:"prescription,omitempty"`
}

func withHandover(s care.Service) care.Service {
	const title = "药房移交"
	view := care.View{Name: "prescription.handover", Place: care.InCounty, Roles: care.Roles(care.Operator), Purpose: care.ForOperations}
	view.Reads = 4 // the patients' choices of a place, which it only counts
	s.Views = append(s.Views, care.Show(view, previewHandover))
	s.Actions = append(s.Actions,
		care.Do(forms.AdminAction(actHandOver, title, care.InCounty, care.Operator), beginHandover),
		care.Do(forms.AdminAction(actHandOverPart, title, care.InCounty, care.System), handOverPart))
	s.Pages = append(s.Pages, care.Page{
		Path: handoverPath + "{place}", Channels: "portal", View: view.Name, Template: "prescription/handover", Title: title,
		Live: []protocol.Kind{care.KindOrganisation, townshipnode.KindLoad},
	})
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:  "prescription-handover",
		Place: care.InCounty,
		On:    []protocol.ActionName{actHandOver},
		Do:    handoverRequests,
	})
	return s
}

// readyTownship refuses a township whose node could not use what it is given.
func readyTownship(r protocol.Reader, place care.ID) (care.Organisation, error) {
	o, err := care.ReadOrNone(r, care.OrganisationKind, place)
	if err != nil {
		return o, err
	}
	ready, err := townshipnode.Ready(r, o.Site)
	if err != nil {
		return o, err
	}
	if !ready || !o.IsTownship() {
		return o, protocol.Refuse("node-not-ready", "卫生院主机接入并运行当前版本后才能移交药房").Offer("/stations")
	}
	if r.Clock().Frozen {
		return o, protocol.Refuse("custody-frozen", "县里刚从备份恢复，正在和各村站核对，请稍后再试")
	}
	return o, nil
}

// beginHandover may be repeated, for prescriptions that a station addressed to the portal while it was offline.
func beginHandover(d *care.Deed, in handoverInput) error {
	o, err := readyTownship(d, in.Place)
	if err != nil {
		return err
	}
	if o.Handover == care.HandoverDue {
		o.Handover = care.HandoverRunning
	}
	return care.Put(d, care.OrganisationKind, in.Place, &o)
}

// awaitedInPortal lists the prescriptions that patients chose to collect at a place and whose rights the county holds.
func awaitedInPortal(r protocol.Reader, place care.ID) (out []care.ID, _ error) {
	q := rx.RightsByHolder.Where(string(protocol.County), "no").Since(r.Now())
	rights, err := care.All(r, rx.RightKind, q)
	for _, right := range rights {
		choice, err := rx.ReadChoice(r, right.Value.Prescription)
		if err != nil {
			return nil, err
		}
		stopped, err := care.Exists(r, rx.StopKind.Ref(right.Value.Prescription))
		if err != nil {
			return nil, err
		}
		if !stopped && collectsInPortal(&choice, place) && choice.Code == string(right.Ref.ID) {
			out = append(out, right.Value.Prescription)
		}
	}
	return out, err
}

func collectsInPortal(c *medicationrequest.Choice, place care.ID) bool {
	return c.Place == place && c.Site == protocol.County && c.Shipment == ""
}

func handoverRequests(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
	p, err := stock.FindPharmacy(r, c.About().ID)
	if err != nil {
		return nil, err
	}
	records, err := stock.Unshared(r, p.ID, p.Site)
	if err != nil {
		return nil, err
	}
	awaited, err := awaitedInPortal(r, p.ID)
	if err != nil {
		return nil, err
	}
	var parts []handoverPart
	for batch := range slices.Chunk(records, handoverBatch) {
		parts = append(parts, handoverPart{Place: p.ID, Stock: batch})
	}
	for _, id := range awaited {
		parts = append(parts, handoverPart{Place: p.ID, Prescription: id})
	}
	for _, part := range append(parts, handoverPart{Place: p.ID}) {
		in, err := protocol.Encode(part)
		if err != nil {
			return nil, err
		}
		key := seal.Sum([]byte(c.Position.String()), in).String() // a retry finds fewer parts, so their number is no key
		out = append(out, care.Request{Actor: care.Machine("prescription"), Name: actHandOverPart, Input: in, Key: key[:32]})
	}
	return out, nil
}

func handOverPart(d *care.Deed, in handoverPart) error {
	o, _, err := care.Read(d, care.OrganisationKind, in.Place)
	if err != nil {
		return err
	}
	if in.Prescription != "" {
		return handOverRight(d, in, o.Site)
	}
	for _, ref := range in.Stock {
		rec, err := d.Get(ref)
		if err != nil {
			return err
		}
		scopes := append(slices.Clone(rec.Head().Scopes), protocol.SiteScope(o.Site))
		draft := protocol.Draft{Ref: ref, Value: rec.Head().Value, Scopes: scopes}
		if _, err := d.Put(draft); err != nil {
			return err
		}
	}
	if len(in.Stock) == 0 {
		o.Handover = ""
		err = care.Put(d, care.OrganisationKind, in.Place, &o)
	}
	return err
}

// handOverRight leaves in the portal what may not move, such as a prescription that waits for its skin test.
func handOverRight(d *care.Deed, in handoverPart, node protocol.Site) error {
	c, err := rx.Read(d, in.Prescription)
	if err != nil {
		return err
	}
	choice, err := rx.ReadChoice(d, c.ID)
	if c.State != medicationrequest.Good || !collectsInPortal(&choice, in.Place) {
		return err
	}
	right, rec, err := rx.RightOf(d, choice.Code)
	if err != nil {
		return err
	}
	choice.Site = node
	if err := rx.NeedMovable(d, &c, &choice, right.Holder); err != nil {
		return err
	}
	if err := rx.WriteChoice(d, &c, &choice); err != nil {
		return err
	}
	return rx.PassRight(d, &right, &rec, node)
}

type handoverPage struct {
	care.Organisation
	Place                       care.ID
	Medicines, Receipts, Rights int
}

func previewHandover(l *care.Look, in handoverInput) (page handoverPage, err error) {
	if page.Organisation, err = readyTownship(l, in.Place); err != nil {
		return page, err
	}
	records, err := stock.Unshared(l, in.Place, page.Site)
	if err != nil {
		return page, err
	}
	count := map[protocol.Kind]int{}
	for _, ref := range records {
		count[ref.Kind]++
	}
	awaited, err := awaitedInPortal(care.Unmasked(l), in.Place) // only their number is shown
	page.Place, page.Medicines, page.Receipts, page.Rights = in.Place, count[stock.KindStock], count[stock.KindReceipt], len(awaited)
	return page, err
}
