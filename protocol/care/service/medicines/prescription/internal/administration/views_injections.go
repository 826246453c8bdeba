package administration

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/list"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// injectionList is the treatment room's work: orders to perform, skin tests to read and courses under way.
func injectionList() care.View {
	v := care.View{
		Name: "prescription.injections", Place: care.AtStation, Roles: performers, Purpose: care.ForCare, Personal: true,
		Shared: true,
	}
	return care.Show(v, func(l *care.Look, in struct{ list.Query }) (out forms.ListPage, _ error) {
		work, err := readWorklist(l)
		if err != nil {
			return out, err
		}
		out.Table, err = list.List[list.Values]{
			Title: "皮试和注射输液", Empty: "没有待做的皮试、注射输液、治疗或检查", Path: "/prescription/injections",
			Columns: list.Positional([]string{"居民", "药品或项目", "已记录次数", "上次执行", "状态"}),
			Rows:    list.Of(work.rows), Person: (*list.Values).Patient,
		}.Show(l, in.Query)
		return out, err
	})
}

// worklist is all that is under way in the treatment room, and the part of it that can be done now.
type worklist struct {
	rows []list.Values
	due  []care.Task
}

func readWorklist(l *care.Look) (out worklist, _ error) {
	if err := listOrders(l, &out); err != nil {
		return out, err
	}
	found, err := MayNeedTreatment(l)
	for i := 0; i < len(found) && err == nil; i++ {
		c := rx.Case{ID: found[i].Ref.ID, Prescription: found[i].Value, Rec: found[i].Record}
		if l.Now().Before(c.Until()) || mayBeListed(&c, l.Now()) { // an expired one awaits no test
			err = listRegimens(l, &c, &out)
		}
	}
	return out, err
}

func nurseRows(l *care.Look) ([]care.Task, error) {
	work, err := readWorklist(l)
	return work.due, err
}

// MayNeedTreatment lists, newest first, the prescriptions that can still be valid, and the older ones with an injection
// whose course can still be running.
func MayNeedTreatment(l *care.Look) ([]care.Found[chart.Prescription], error) {
	validSince := care.StartOfDay(l.Now()).AddDate(0, 0, 1-rx.MaxValidDays)
	valid, err := care.All(l, chart.PrescriptionKind, chart.AllPrescriptions.Since(validSince).NewestFirst())
	if err != nil {
		return nil, err
	}
	older := chart.AllPrescriptions.Since(l.Now().AddDate(0, 0, -rx.MaxDays-rx.MaxValidDays-1)).Before(validSince).NewestFirst()
	injections := chart.PrescriptionsByRoute.Where(rx.InjectionRoutes).Since(older.From).Before(older.To).NewestFirst()
	q, err := care.IndexedOr(l, injections, older)
	if err != nil {
		return nil, err
	}
	courses, err := care.All(l, chart.PrescriptionKind, q)
	return append(valid, courses...), err
}

func listRegimens(l *care.Look, c *rx.Case, to *worklist) error {
	if !care.Locked(&c.Rec) { // its lines are not masked, and most have no regimen
		holds, err := rx.ReadHolds(l, c)
		if err != nil {
			return err
		}
		if len(regimenGroups(c, holds)) == 0 {
			return nil
		}
	}
	locked, err := care.LockedRef(l, chart.PrescriptionKind.Ref(c.ID))
	if err != nil {
		return err
	}
	whole, err := rx.Read(care.Unmasked(l), c.ID)
	if err != nil {
		return err
	}
	consented, err := l.MayShow(whole.Person, care.ConsentHealth)
	if err != nil {
		return err
	}
	all, err := ReadRegimens(care.Unmasked(l), &whole)
	if err != nil {
		return err
	}
	for i := range all {
		g := &all[i]
		unfinished := g.Running(&whole, l.Now()) || g.toReturn != ""
		if due := g.awaitsTest(&whole) || consented && unfinished; !due {
			continue
		}
		name, err := forms.PatientName(l, whole.Person)
		if err != nil {
			return err
		}
		medicines, doses := namesOf(g.Lines), ""
		if locked || !consented {
			medicines = care.NotListed
		}
		if rx.GivenByStaff(&g.Lines[0]) {
			doses = strconv.Itoa(len(g.Doses)) + "/" + strconv.Itoa(chart.DoseCount(&g.Lines[0]))
		}
		who := screen.Cell{Text: name, Href: paths.Treatment(c.ID), Recorded: true}
		facts := g.facts(l, &whole)
		task := care.Task{About: chart.PrescriptionKind.Ref(c.ID), Person: whole.Person, Path: who.Href, Words: "待皮试", Opened: whole.At}
		if !facts.TestDue {
			task.Words, task.Opened = "待治疗", rx.LaterOf(g.Dispensed, g.last().Started)
		}
		inHand := facts.Due && !facts.Short && whole.Review.State != medicationrequest.Returned
		if consented && whole.Site == l.Site() && (facts.TestDue || inHand) {
			to.due = append(to.due, task)
		}
		if g.toReturn != "" && l.Actor.Role == care.Doctor { // a nurse takes no goods back
			who.Href = paths.Sale(g.toReturn)
		}
		cells := []any{who, medicines, doses, g.last().Started, facts.ListMark()}
		to.rows = append(to.rows, list.Values{Person: whole.Person, Cells: cells})
	}
	return nil
}

// orderListDays is how long an order without a result stays on the list. Its visit takes the result later too.
const orderListDays = 30

// listOrders adds the waiting treatments and bedside tests, newest first.
func listOrders(l *care.Look, to *worklist) error {
	plans := AllTreatmentPlans.Since(l.Now().AddDate(0, 0, -orderListDays)).NewestFirst()
	notes := chart.AllVisitNotes.Since(plans.From).NewestFirst() // a plan has its note's ID
	q, err := care.IndexedOr(l, plans, notes)
	if err != nil {
		return err
	}
	found, err := care.All(care.Unmasked(l), care.As[chart.Note](q.Kind), q) // both have a person, site and time
	for i := 0; i < len(found) && err == nil; i++ {
		if found[i].Value.Site == l.Site() {
			err = listOrdersOf(l, &found[i].Value, found[i].Ref.ID, to)
		}
	}
	return err
}

func listOrdersOf(l *care.Look, visit *chart.Note, note care.ID, to *worklist) error {
	outcomes, err := recordableOutcomes(l, note)
	if !slices.Contains(outcomes, outcomeDone) {
		return err
	}
	sales, err := billing.SalesOf(care.Unmasked(l), note) // for counts only
	if err != nil {
		return err
	}
	orders, err := visitOrders(l, note, &billing.VisitAccount{Sales: sales})
	if err != nil {
		return err
	}
	if orders = slices.DeleteFunc(orders, func(o orderProgress) bool { return o.wanted() == 0 }); len(orders) == 0 {
		return nil
	}
	locked, err := care.LockedRef(l, chart.VisitNoteKind.Ref(note))
	if err != nil {
		return err
	}
	name, err := forms.PatientName(l, visit.Person)
	for _, o := range orders {
		if locked {
			o.Name = care.NotListed
		}
		var last time.Time
		for _, f := range o.records {
			if f.Value.Outcome == outcomeDone {
				last = f.Value.At
			}
		}
		who := screen.Cell{Text: name, Href: paths.Orders(note), Recorded: true}
		task := care.Task{About: chart.VisitNoteKind.Ref(note), Person: visit.Person, Path: who.Href, Words: "待治疗", Opened: visit.At}
		if len(orders) == 1 && o.TakesReport() {
			task.Path = orderCard{orderProgress: o, Note: note, Number: o.Done + o.Declined + 1}.EntryPath()
		}
		switch {
		case len(sales) == 0:
			task.Words, task.Reason = "待治疗（未缴费）", care.AwaitsPatient
		case !last.IsZero() || rx.DayOf(visit.At) != rx.DayOf(l.Now()):
			task.Words, task.Reason = "待治疗（后续）", care.AwaitsPatient
		}
		to.due = append(to.due, task)
		done := strconv.Itoa(o.Done+o.Declined) + "/" + strconv.Itoa(o.Count)
		to.rows = append(to.rows, list.Values{Person: visit.Person, Cells: []any{who, list.Word(o.Name), done, last, markOrderWaiting}})
	}
	return err
}
