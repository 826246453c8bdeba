package report

import (
	"errors"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/helddoc"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/codec/mask"
)

// heldWithdrawn is why a report is held that a doctor took out of a patient's record.
const heldWithdrawn = "withdrawn"

// heldMoved is why a result that staff entered is held: its visit was moved or voided. No hospital knows of it. Its
// Wanted is the patient to whom the visit went, and only a doctor can say that the result is theirs too.
const heldMoved = "visit-moved"

// TaskMatch is the reason of the task that a held report opens.
const TaskMatch = "match"

func matchTask(held care.ID) care.ID { return "match-" + held }

// homeTask is the village doctor's copy of an urgent matching task.
func homeTask(held care.ID) care.ID { return "home-" + held }

// hold keeps a report for staff. Different content under one number and version gets an entry each.
func hold(d *care.Deed, in diagnosticreport.Incoming, why string) error {
	said := func(in *diagnosticreport.Incoming) string {
		return fingerprint(in.Name, in.Person, in.Document.Number, in.Title, in.Reviewer, in.Items,
			mask.Cards(in.Conclusion), mask.Cards(in.Comment), diagnosticreport.Attachments(in.Panels))
	}
	first := versioned(ReportID(in.Source, in.Number), in.Version)
	for id, n := first, int64(2); ; id, n = versioned(first, n), n+1 {
		other, _, err := care.Read(d, diagnosticreport.HeldKind, id)
		if isNotFound(err) {
			h := diagnosticreport.Held{Why: why, Paper: in}
			return openHeld(d, &h, id)
		}
		if err != nil || said(&other.Paper) == said(&in) {
			return err
		}
	}
}

// identifyHeld finds whom the paper names, and assesses it for them.
func identifyHeld(d *care.Deed, h *diagnosticreport.Held) error {
	in := &h.Paper
	if h.Why == heldMoved {
		h.Alerts = AlertsOf(in)
		return nil
	}
	if h.Wanted = in.Person; in.Document.Number != "" {
		var err error
		if h.Wanted, err = care.HolderOf(d, in.Document); err != nil {
			return err
		}
	}
	if h.Wanted != "" {
		person, why, err := whose(d, in)
		if err != nil {
			return err
		}
		if why == "" || why == heldName {
			h.Person = person
		}
		if why == "" && !in.OtherOrder { // otherwise the chart's age and sex may be somebody else's
			if in.Patient, err = patientOf(d, person, in.Patient); err != nil {
				return err
			}
		}
	}
	h.Alerts = tidyAlerts(append(h.Alerts, AlertsOf(in)...))
	return nil
}

// openHeld stores the entry and its task, unless it exists. A critical value makes the task urgent, and also reaches the
// village doctor where it names one resident. also names further stations that may match it.
func openHeld(d *care.Deed, h *diagnosticreport.Held, id care.ID, also ...protocol.Site) error {
	there, err := care.Exists(d, diagnosticreport.HeldKind.Ref(id))
	if there || err != nil {
		return err
	}
	if err := identifyHeld(d, h); err != nil {
		return err
	}
	return storeHeld(d, h, id, also...)
}

func storeHeld(d *care.Deed, h *diagnosticreport.Held, id care.ID, also ...protocol.Site) (err error) {
	if err := disputeFiled(d, h, id); err != nil {
		return err
	}
	h.State, h.Held = diagnosticreport.Waiting, d.Now()
	if _, err := protocol.Encode(h); err != nil {
		return tooLong()
	}
	t := care.Task{
		Reason: TaskMatch, For: care.CountyDoctor, Site: h.Paper.Station, About: diagnosticreport.HeldKind.Ref(id), Person: h.Person,
		Words: heldTaskWords(h), Path: helddoc.Path(id), Now: highest(h.Alerts) == diagnosticreport.AlertCritical,
	}
	var home protocol.Site
	if t.Site != "" {
		t.For = care.Doctor
	} else if t.Now && h.Person != "" {
		if home, err = homeOf(d, h.Person); err != nil {
			return err
		}
	}
	scopes := siteScopes(append(also, d.Site(), t.Site, home)...)
	draft := protocol.Draft{Ref: diagnosticreport.HeldKind.Ref(id), Subject: h.Person, Scopes: scopes}
	if _, err := care.Write(d, diagnosticreport.HeldKind, draft, h); err != nil {
		return err
	}
	if err := t.Open(d, matchTask(id), scopes...); err != nil || home == "" {
		return err
	}
	t.For, t.Site = care.Doctor, home
	return t.Open(d, homeTask(id), scopes...)
}

func heldTaskWords(h *diagnosticreport.Held) string {
	switch critical := highest(h.Alerts) == diagnosticreport.AlertCritical; {
	case critical && h.Document != nil:
		return "医院发来的资料姓名不符，内有严重过敏、危急值或高警示药品，请马上核对"
	case h.Document != nil:
		return "医院发来的资料姓名和登记的不一样，请核对是谁的"
	case critical && h.Why == heldMoved:
		return "有一项带危急值的结果，所属就诊已转走或作废，请马上核对是谁的"
	case h.Why == heldMoved:
		return "有一项结果所属的就诊已转走或作废，请核对是谁的"
	case critical && h.Why == heldRefused:
		return "有一份被拒收的医院报告带危急值，请马上联系医院和病人"
	case h.Why == heldRefused:
		return "有一份医院报告或消息被拒收，请联系医院重发"
	case critical && h.Why == heldDiffers:
		return "医院重发的报告内容不同且带危急值，请马上核实"
	case h.Why == heldDiffers:
		return "医院重发的报告内容不同，请核实以哪份为准"
	case h.Why == heldWithdrawn && !critical:
		return "有一份报告已从居民档案里作废，请核对是谁的，或通知医院后退回"
	case critical:
		return "有一份带危急值的医院报告没有对上人，请马上核对是谁的"
	}
	return "有一份医院报告没有对上人，请核对是谁的"
}

// Attach is the input of report.attach.
type Attach struct {
	Held   care.ID `json:"held"`
	Person care.ID `json:"person"`
}

// Subject is whose report it is said to be.
func (a Attach) Subject() care.ID { return a.Person }

// Check asks for a person.
func (a Attach) Check() error {
	if !a.Person.Valid() {
		return protocol.Refuse("no-person", "请先选择这是谁的报告").OnField("person")
	}
	return nil
}

type attachInput struct {
	Attach
	Checked bool `json:"checked,omitzero"` // with the hospital, so it may be taken from the patient who has it
}

// attach files a held report. Staff decide by what they know; the system only
// where the document and the name are the ones that the hospital wrote.
func attach() care.Action {
	return care.Do(care.Action{
		Name: "report.attach", Title: "报告对上人", Roles: care.Roles(care.Clinicians, care.System),
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in attachInput) error {
		h, err := waiting(d, in.Held)
		if err != nil {
			return err
		}
		p, _, err := care.Read(d, care.ResidentKind, in.Person)
		if isNotFound(err) {
			return protocol.Refuse("no-such-person", "没有找到这位居民，请先登记").OnField("person").Offer("/identity/register")
		}
		if err != nil {
			return err
		}
		by := d.Actor.ID
		if d.Actor.Role == care.System {
			by = ""
			same, err := care.SamePerson(d, h.Wanted, in.Person)
			if err != nil {
				return err
			}
			if same && namesNobodyYet(&h) && !sameName(p.Name, h.Paper.Name) { // from now on it counts in their checks
				h.Why, h.Person = heldName, in.Person
				return care.Put(d, diagnosticreport.HeldKind, in.Held, &h)
			}
			if h.Why == heldOrder || !same || !sameName(p.Name, h.Paper.Name) {
				return protocol.Refuse("not-sure", "姓名或证件对不上，需要人工核对")
			}
		}
		return settle(d, in, &h, by)
	})
}

// namesNobodyYet reports whether a report is held for its identity, and is about no resident so far.
func namesNobodyYet(h *diagnosticreport.Held) bool {
	return h.Person == "" && (h.Why == heldUnknown || h.Why == heldName)
}

func settle(d *care.Deed, in attachInput, h *diagnosticreport.Held, by care.ID) error {
	if h.Why == heldRefused {
		return protocol.Refuse("refused-message", "被拒收的消息不能归档，请医院改正后重发")
	}
	if h.Document != nil {
		return fileHeldDocument(d, h, in)
	}
	if h.Disputed != "" && d.Site() != protocol.County {
		if _, err := d.History(diagnosticreport.ReportKind.Ref(h.Disputed)); isNotFound(err) {
			return protocol.Refuse("other-station", "这份报告现在在别的卫生站的居民名下，请在县里的工作台办理")
		}
	}
	paper := h.Paper
	why, err := file(d, &paper, in.Person, by, by != "" && h.Why == heldDiffers)
	if why == heldOther && in.Checked && by != "" && err == nil {
		if err = move(d, &paper); err == nil {
			why, err = file(d, &paper, in.Person, by, false)
		}
	}
	if err != nil {
		return err
	}
	switch why {
	case heldWithdrawn:
		return protocol.Refuse("not-sure", "姓名或证件对不上，需要人工核对")
	case heldOther:
		return protocol.Refuse("other-person", "这份报告以前的版本是另一位居民的，请先向医院核实").OnField("checked")
	case heldDiffers:
		if h.Why != heldDiffers && len(paper.Panels) > 0 { // whose it is is settled; which version holds is asked next
			h.Why, h.Person = heldDiffers, in.Person
			return care.Put(d, diagnosticreport.HeldKind, in.Held, h)
		}
		return protocol.Refuse("version-differs", "同一版本的报告内容不同，请先向医院核实")
	}
	return endHeld(d, h, in.Held, diagnosticreport.Attached)
}

func endHeld(d *care.Deed, h *diagnosticreport.Held, id care.ID, state diagnosticreport.HeldState) error {
	h.State, h.Done, h.By = state, d.Now(), d.Actor.ID
	if _, err := care.Write(d, diagnosticreport.HeldKind, protocol.Draft{Ref: diagnosticreport.HeldKind.Ref(id)}, h); err != nil {
		return err
	}
	return endDispute(d, h, id)
}

// Return is the input of report.return.
type Return struct {
	Held   care.ID `json:"held"`
	Reason string  `json:"reason"`
}

// Check asks for a reason.
func (in Return) Check() error { return needWords("reason", in.Reason) }

func giveBack() care.Action {
	return care.Do(care.Action{
		Name: "report.return", Title: "报告退回医院", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Return) error {
		h, err := waiting(d, in.Held)
		if err != nil {
			return err
		}
		h.Reason = strings.TrimSpace(in.Reason)
		return endHeld(d, &h, in.Held, diagnosticreport.Returned)
	})
}

func waiting(d *care.Deed, id care.ID) (diagnosticreport.Held, error) {
	h, _, err := care.Read(d, diagnosticreport.HeldKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return h, protocol.Refuse("no-report", "没有找到这份报告").Offer("/report/held")
	}
	if err == nil && h.State != diagnosticreport.Waiting {
		err = protocol.Refuse("already-matched", "这份报告已经处理过了").Offer("/report/held")
	}
	return h, err
}

// arrivals attaches held reports when their person is registered. Whoever
// writes a resident leads here, by whatever action.
func arrivals() care.Reaction {
	return care.Reaction{Name: "report-attach", Place: care.InCounty, Unread: true, Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var out []care.Request
		for _, w := range c.Writes {
			if w.Ref.Kind != care.KindResident {
				continue
			}
			found, err := care.All(r, diagnosticreport.HeldKind, diagnosticreport.HeldRecordsByWanted.Where(string(w.Ref.ID), string(diagnosticreport.Waiting)))
			if err != nil {
				return nil, err
			}
			sorting.SortStableFunc(found, func(a, b care.Found[diagnosticreport.Held]) int {
				return int(min(max(a.Value.Paper.Version-b.Value.Paper.Version, -1), 1))
			})
			for _, f := range found {
				if f.Value.Why == heldRefused || f.Value.Why == heldMoved {
					continue
				}
				in, err := protocol.Encode(Attach{f.Ref.ID, w.Ref.ID})
				if err != nil {
					return nil, err
				}
				out = append(out, care.Request{Actor: care.Machine("reports"), Name: "report.attach", Input: in})
			}
		}
		return out, nil
	}}
}
