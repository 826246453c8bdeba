package prescription

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/reception"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/care/service/medicines/prescription/internal/status"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// MinePage is a resident's list of prescriptions.
type MinePage struct {
	Rows  []MineRow
	Pager screen.Pager
	page  int
}

// MineRow is one of them.
type MineRow struct {
	Name  string // of the first medicine; empty if it is protected
	Count int    // of the medicines, if there are several
	At    time.Time
	Mark  screen.Mark
	Href  string
}

// Shown cuts the list to one page.
func (p MinePage) Shown(size int) MinePage {
	p.Rows, p.Pager = screen.WindowOfTiles(p.Rows, size, p.page, func(n int) string { return "/prescription?page=" + strconv.Itoa(n) })
	return p
}

// mine is a resident's prescriptions. The list names no diagnosis and no protected medicine: others see the screen too.
func mine() care.View {
	return care.Show(care.View{Name: "prescription.mine", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in pageInput) (MinePage, error) {
			me := care.Self(l.Actor)
			out := MinePage{page: in.Page}
			q := chart.PrescriptionsByPerson.For(me).NewestFirst()
			for f, err := range care.Each(l, chart.PrescriptionKind, q) {
				if err != nil {
					return out, err
				}
				if err := out.addRow(l, &rx.Case{ID: f.Ref.ID, Prescription: f.Value, Rec: f.Record}); err != nil {
					return out, err
				}
				if len(out.Rows) == screen.TilesThrough(in.Page) {
					break
				}
			}
			l.Saw(me, len(out.Rows))
			return out, nil
		})
}

func (p *MinePage) addRow(l *care.Look, c *rx.Case) (err error) {
	if err := rx.LoadState(l, c); err != nil {
		return err
	}
	if c.State == medicationrequest.Draft || c.State == medicationrequest.Returned || c.State == medicationrequest.Second {
		return nil // the doctor is still at it
	}
	row := MineRow{At: c.At, Href: paths.Resident(c.ID)}
	if row.Mark, err = listedState(l, c); err != nil {
		return err
	}
	row.Name, row.Count, err = rx.Headline(l, c)
	p.Rows = append(p.Rows, row)
	return err
}

// listedState is the prescription's state, or what else is open on a recent visit.
func listedState(l *care.Look, c *rx.Case) (screen.Mark, error) {
	step, err := readResidentStep(l, c)
	if err != nil {
		return screen.Mark{}, err
	}
	mark := screen.Mark{Kind: step.Kind, Text: step.Title}
	recent := l.Now().Before(c.At.AddDate(0, 0, rx.RemainderDays+rx.MaxValidDays)) // older ones say it on their own page
	if c.State == medicationrequest.Good || mark.Kind == screen.Bad || !recent {
		return mark, nil
	}
	visit, err := residentState(l, c)
	if visit != nil && (c.State == medicationrequest.Handed || visit.Plain == status.SkinTestDue.ToDo()) {
		mark = screen.Mark{Kind: visit.Mark.Kind, Text: visit.Plain}
	}
	return mark, err
}

// ReadPage is a prescription as its person reads it.
type ReadPage struct {
	ID     care.ID
	State  screen.Notice
	Place  string // where they said; empty: nowhere yet
	Moving bool   // the place cannot hand it out yet
	Code   string
	Number string    // see rx.PickupNumber
	Last   time.Time // its last day
	Rows   []rx.Row
	Fee    string
	Pay    *billing.PayPrompt
	Choose bool
	Paper  *screen.Button // prints the prescription
	Slip   *screen.Button // prints the pick-up slip

	Next *screen.Button // of the next step
	Due  care.Fen       // payable before the medicine is collected

	VisitFee care.Fen // payable at the desk, beside Due
	Cashier  bool     // the visit's station has one, who takes VisitFee
	WithFee  bool     // Due is the visit's bill
	Joint    *jointOffer

	HandedFee string // of Rows[i].Handed

	Visit    *VisitState // nil: nothing else is open
	Formula  *chart.HerbalFormula
	Shipment care.ID
	Address  string         // of Place, or of the delivery
	Reminder *screen.Notice // it was added, and nothing keeps it from arriving
	Remind   *screen.Button // once it is paid, until the hand-out
	Short    bool           // the chosen place lacks some of it

	SMS   *care.SMSOffer
	Doses *screen.Button

	NextDose time.Time // of the injections; zero: none is left, or none was given yet

	Instruction string // see rx.Instruction
}

func readMine() care.View {
	return care.Show(care.View{Name: "prescription.read", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in forms.PrescriptionInput) (out ReadPage, err error) {
			c, err := rx.Read(l, in.Prescription)
			if err != nil {
				return out, err
			}
			if err := l.Own(c.Person); err != nil {
				return out, err
			}
			l.Saw(c.Person, 1)
			if c.State == medicationrequest.Draft || c.State == medicationrequest.Returned || c.State == medicationrequest.Second {
				return out, protocol.Refuse("not-ready", "医生还没有写好这张处方，请稍后再看").Offer("/prescription")
			}
			step, err := readResidentStep(l, &c)
			if err != nil {
				return out, err
			}
			if step.code.InUse() && listButton(l) == nil { // its reminders are on the medication list
				step.Action = nil
			}
			out = ReadPage{ID: c.ID, State: step.Notice, Fee: rx.FeeOf(&c.Prescription).Yuan(), Last: c.Until().AddDate(0, 0, -1), Choose: c.State == medicationrequest.Good}
			out.Formula, out.Doses = c.Formula, dosesButton(l, &c)
			if out.NextDose, err = administration.NextDose(care.Unmasked(l), &c); err != nil {
				return out, err
			}
			if c.State == medicationrequest.Sent || c.State == medicationrequest.Good || c.State == medicationrequest.Handed {
				if out.Instruction, err = rx.Instruction(l, &c); err != nil {
					return out, err
				}
			}
			if err := out.addRows(l, &c, step.code); err != nil {
				return out, err
			}
			if out.Pay, err = counter.PayPrompt(l, c.ID); err != nil {
				return out, err
			}
			if out.Visit, err = residentState(l, &c); err != nil {
				return out, err
			}
			if out.Visit != nil && out.Visit.Order != "" && c.State == medicationrequest.Handed {
				out.Pay = nil
			}
			switch c.State {
			case medicationrequest.Good:
				err = out.collect(l, &c, &step)
			case medicationrequest.Sent:
				out.SMS, err = l.PromiseSMS(paths.Resident(c.ID))
			}
			if s := step.shipment; s != nil {
				out.Place, out.Paper, out.Slip, out.Shipment = "", nil, nil, s.Ref.ID
				if c.State != medicationrequest.Good || rx.ParcelOpen(&s.Value) {
					out.Address = s.Value.Address
				}
			}
			return out, err
		})
}

// addRows lists the lines, each with what has stopped or changed it since.
func (p *ReadPage) addRows(l *care.Look, c *rx.Case, state status.Code) error {
	f, err := rx.ReadSupply(l, c)
	if err != nil {
		return err
	}
	list, err := rx.ReadReconciliation(l, c)
	if err != nil {
		return err
	}
	for i, changed := range list.Changed(l.Now()) {
		row := rx.RowOf(&c.Lines[i])
		if m := &f.Balance.Lines[i].Entry; m.Generic != "" {
			row.Amount = row.FormatDose(m.Amount)
		}
		row.Said = forResident(f.Holds[i], c.State)
		if changed && f.Holds[i] == rx.NoHold {
			row.Said = append(row.Said, rx.Said{Kind: screen.Warn, Words: "医生已经停了这种药或改了用法，请看用药清单"})
			p.pointToList(l, state, "医生后来改了用药，请看下面标出的药。")
		}
		doubt := list.HospitalDoubt(i)
		if row.InDoubt = doubt != ""; row.InDoubt {
			row.Said = append(row.Said, rx.Said{Kind: screen.Warn, Words: doubt})
			p.pointToList(l, state, "医院可能改了用药，请看下面标出的药。")
		}
		p.Rows = append(p.Rows, row)
	}
	p.HandedFee = f.ShowHanded(p.Rows)
	return nil
}

// pointToList keeps a dispensed prescription from telling the resident to follow what no longer holds.
func (p *ReadPage) pointToList(l *care.Look, state status.Code, text string) {
	if !state.InUse() && state != status.DispensedUnreviewed && state != status.DispensedUnsigned {
		return
	}
	p.State.Kind, p.State.Text, p.State.Action = screen.Warn, text, listButton(l)
}

// listButton is nil for a relative who may not open the medication list.
func listButton(l *care.Look) *screen.Button {
	const path = "/taking/list"
	if !l.MayOpen(path) {
		return nil
	}
	return &screen.Button{Label: "用药清单", Icon: "pill", Href: path}
}

// collect shows the next step with a reviewed prescription, and the place if one is chosen.
func (p *ReadPage) collect(l *care.Look, c *rx.Case, step *residentStep) error {
	want := &step.choice
	p.Next, p.Due, p.VisitFee = step.Action, step.pickup.Medicines, step.pickup.Fees
	p.State.Action = nil // it stands below the amount
	if p.VisitFee > 0 {
		var err error
		if p.Cashier, err = reception.HasCashier(care.Unmasked(l), c.Site); err != nil {
			return err
		}
	}
	if step.code == status.Changed {
		p.Pay, p.Visit, p.Choose, p.State.Action = nil, nil, false, listButton(l)
		return nil
	}
	if step.code == status.AwaitPlace && p.Pay != nil && p.Pay.Paid == 0 {
		p.Pay = nil
	}
	if step.code == status.ApprovedUntested {
		p.Visit = nil // it says the same
	}
	if err := p.offerJointPayment(l, c, step); err != nil {
		return err
	}
	if err := p.offerReminder(l, c); err != nil {
		return err
	}
	if step.pickup.Shipped {
		onShelf, err := counter.AvailabilityAt(l, c, stock.Pharmacy{ID: want.Place, Site: want.Site})
		p.Short = onShelf == stock.OutOfStock || onShelf == stock.WasShort
		return err
	}
	here := "/printing/prescription/" + string(c.ID)
	p.Paper = new(paper.Button(c.ID, "打印处方", Page, here))
	if want.Place == "" {
		return nil
	}
	place, err := care.ReadOrNone(l, care.OrganisationKind, want.Place)
	if err != nil {
		return err
	}
	p.Place, p.Code, p.Number, p.Moving = place.Name, care.ShowPaperCode(want.Code), step.number(), step.pickup.Moving
	p.Slip = new(paper.Button(c.ID, "打印凭条", paper.OnSlip, here))
	onShelf, err := counter.AvailabilityAt(l, c, stock.Pharmacy{ID: want.Place, Site: want.Site})
	p.Address, p.Short = place.Address, onShelf == stock.OutOfStock || onShelf == stock.WasShort
	return err
}

type placesInput struct {
	Prescription care.ID `json:"prescription"`
	Villages     bool    `json:"villages,omitzero"`
	Page         int     `json:"page,omitzero"`
}

// placesView are all where it can be collected. The station where the viewer stands is first, the others are in the order
// of their names, and none is chosen beforehand.
func placesView(k *safety.Checker) care.View {
	return care.Show(care.View{Name: "prescription.places", Roles: []care.Role{care.Resident, care.Doctor}, Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true},
		func(l *care.Look, in placesInput) (screen.Pick, error) {
			path := "/prescription/places/" + string(in.Prescription)
			out := screen.Pick{Label: "到哪里取药", Path: path, Page: in.Page, None: screen.Empty{General: true, Icon: "hospital", Title: "还没有登记取药的地方", Text: "请问村医"}}
			c, err := rx.Read(l, in.Prescription)
			if err != nil {
				return out, err
			}
			if err := l.NeedConsent(c.Person, care.ConsentHealth); err != nil {
				return out, err
			}
			l.Saw(c.Person, 1)
			if err := rx.NeedCollectable(&c); err != nil {
				return out, err
			}
			if err := care.NeedLiving(l, c.Person); err != nil {
				return out, err
			}
			near := l.Site()
			if near == protocol.County { // on a phone
				p, err := care.ReadOrNone(l, care.ResidentKind, c.Person)
				if err != nil {
					return out, err
				}
				near = p.Home
			}
			all, err := care.All(l, care.OrganisationKind, care.AllOrganisations)
			sorting.SortFunc(all, func(a, b care.Found[care.Organisation]) int {
				return cmp.Or(strings.Compare(a.Value.Name, b.Value.Name), cmp.Compare(a.Ref.ID, b.Ref.ID))
			})
			if i := slices.IndexFunc(all, func(o care.Found[care.Organisation]) bool { return o.Value.Site == near }); i > 0 {
				all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
			}
			for i := range all {
				o := &all[i].Value
				if away := !o.IsCampus() && o.Site != near; away != in.Villages {
					continue
				}
				out.All = append(out.All, screen.Tile{Label: o.Name, Icon: "map-pin", Action: "/do/" + string(Choose),
					Fields: []screen.Hidden{{Name: "prescription", Value: string(c.ID)}, {Name: "place", Value: string(all[i].Ref.ID)}, {Name: "next", Value: paths.ForViewer(l.Actor, c.ID)}}})
				if err := counter.ShowAvailability(l, &c, stock.Pharmacy{ID: all[i].Ref.ID, Site: rx.SiteOf(o)}, &out.All[len(out.All)-1]); err != nil {
					return out, err
				}
				if err := rx.CloseIfHeld(l, &c, &medicationrequest.Choice{Site: rx.SiteOf(o)}, &out.All[len(out.All)-1]); err != nil {
					return out, err
				}
			}
			if in.Villages {
				out.Path += "/true"
				return out, err
			}
			deliveries, deliveryErr := shipping.DeliveryTiles(l, k, &c)
			out.All, err = append(out.All, deliveries...), cmp.Or(err, deliveryErr)
			out.All = append(out.All, screen.Tile{Label: "别的村卫生站", Icon: "map-pin", Href: path + "/true"})
			return out, err
		})
}
