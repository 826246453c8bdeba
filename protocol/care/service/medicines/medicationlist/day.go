package medicationlist

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/internal/merge"
)

// KindDay is the kind of what people say that they took on one day. ID: person.yyyy-mm-dd.
const KindDay protocol.Kind = "taken"

// Day is one of them.
type Day struct {
	Person care.ID       `json:"person"`
	Day    string        `json:"day"` // yyyy-mm-dd
	Doses  []Dose        `json:"doses"`
	Missed bool          `json:"missed,omitzero"` // at least one of them
	Rest   protocol.Rest `json:",unknown"`
}

var (
	DayKind = care.Declare[Day](KindDay, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Subject: "person", Edits: dayEdits, Merge: mergeDays, Decider: care.Doctor})
	DaysByPerson = DayKind.Index(protocol.Index{Name: "person", Fields: []string{"person"}, Time: "day"})
	DaysByMissed = DayKind.Index(protocol.Index{Name: "missed", Fields: []string{"missed"}, Time: "day"})
)

// Dose is one time at which something was to be taken.
type Dose struct {
	Taking care.ID `json:"taking"`
	Time   string  `json:"time"` // 08:00
	Taken  bool    `json:"taken,omitzero"`
}

func dayRef(person care.ID, day string) protocol.Ref {
	return DayKind.Ref(person + "." + care.ID(day))
}

// set says of a dose whether it was taken; the last word counts.
func (d *Day) set(dose Dose) {
	if i := slices.IndexFunc(d.Doses, dose.same); i >= 0 {
		d.Doses[i] = dose
	} else {
		d.Doses = append(d.Doses, dose)
	}
	d.settle()
}

func (d *Day) settle() {
	sorting.SortFunc(d.Doses, func(a, b Dose) int { return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Taking, b.Taking)) })
	d.Missed = slices.ContainsFunc(d.Doses, func(x Dose) bool { return !x.Taken })
}

func (d Dose) same(other Dose) bool { return d.Taking == other.Taking && d.Time == other.Time }

var dayEdits = care.MergeRules{
	Keys: map[string][]string{"doses": {"time", "taking"}},
	Finish: merge.Finishing(func(d *Day) error {
		d.settle()
		return nil
	}),
}

// mergeDays keeps what both places heard. A contested dose counts as taken: nobody is led to take it again.
var mergeDays = merge.Decoded(func(x, y *Day) (*Day, bool) {
	for _, dose := range y.Doses {
		if i := slices.IndexFunc(x.Doses, dose.same); i >= 0 {
			x.Doses[i].Taken = x.Doses[i].Taken || dose.Taken
		} else {
			x.Doses = append(x.Doses, dose)
		}
	}
	x.settle()
	return x, true
})

// due is a dose of a day, with what it is of.
type due struct {
	Dose
	day string
	of  *chart.MedicationStatement
}

// name is how a form says which: taking/day/time.
func (d *due) name() string { return string(d.Taking) + "/" + d.day + "/" + d.Time }

// asksBack is for how many days somebody is asked whether they took what was due; nobody remembers longer.
const asksBack = 3

// open lists what was due until now, and of which the person has not said whether they took it: the oldest first.
func open(r protocol.Reader, person care.ID, takes []care.Found[chart.MedicationStatement]) (out []due, err error) {
	now := r.Now().In(care.Zone)
	for back := asksBack - 1; back >= 0; back-- {
		at := now.AddDate(0, 0, -back)
		day := at.Format(time.DateOnly)
		days, err := care.ReadLinkedBy(r, DayKind, person, func(id care.ID) care.ID { return dayRef(id, day).ID })
		if err != nil {
			return nil, err
		}
		var said Day
		for _, f := range days {
			said.Doses = append(said.Doses, f.Value.Doses...)
		}
		for i := range takes {
			t := &takes[i].Value
			for _, clock := range t.Reminders() {
				d := due{Dose{Taking: takes[i].Ref.ID, Time: clock}, day, t}
				if onDay(t, day) && (back > 0 || clock <= now.Format(clockForm)) && !slices.ContainsFunc(said.Doses, d.same) && !before(t, day, clock) {
					out = append(out, d)
				}
			}
		}
	}
	return out, nil
}

// before reports whether a time had passed when somebody began to be reminded.
func before(t *chart.MedicationStatement, day, clock string) bool {
	return day+" "+clock <= t.Since.In(care.Zone).Format(time.DateOnly+" "+clockForm)
}

// Said is the input of taking.say: of which doses, each as taking/day/time, and whether they were taken.
type Said struct {
	Doses []string `json:"doses"`
	Taken bool     `json:"taken,omitzero"`
}

const mostSaid = 60

// Check implements care.Checked.
func (in Said) Check() error {
	if len(in.Doses) == 0 || len(in.Doses) > mostSaid {
		return protocol.Refuse("doses-missing", "没有要记的药").Offer("/taking")
	}
	return nil
}

func say() care.Action {
	return care.Do(care.Action{Name: "taking.say", Title: "记下吃没吃药", Roles: []care.Role{care.Resident}, Purpose: care.ForCare, Lane: protocol.Administrative, Asks: care.AsksHealth}, func(d *care.Deed, in Said) error {
		days := map[protocol.Ref]*Day{}
		var order []protocol.Ref
		for _, name := range in.Doses {
			f := strings.Split(name, "/")
			if len(f) != 3 {
				return noTaking()
			}
			t, err := find(d, care.ID(f[0]))
			if err != nil {
				return err
			}
			if err := d.Own(t.Person); err != nil {
				return err
			}
			if !slices.Contains(t.Reminders(), f[2]) || !onDay(&t, f[1]) {
				return noTaking()
			}
			ref := dayRef(t.Person, f[1])
			if days[ref] == nil {
				day, err := care.ReadOrNone(d, DayKind, ref.ID)
				if err != nil {
					return err
				}
				day.Person, day.Day = t.Person, f[1]
				days[ref], order = &day, append(order, ref)
			}
			days[ref].set(Dose{care.ID(f[0]), f[2], in.Taken})
		}
		for _, ref := range order {
			if err := care.Put(d, DayKind, ref.ID, days[ref]); err != nil {
				return err
			}
		}
		return nil
	})
}

func find(r protocol.Reader, id care.ID) (chart.MedicationStatement, error) {
	if !id.Valid() {
		return chart.MedicationStatement{}, noTaking()
	}
	t, _, err := care.Read(r, chart.MedicationStatementKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return t, noTaking()
	}
	return t, err
}

func noTaking() *protocol.Refusal {
	return protocol.Refuse("not-found", "没有找到这种药的记录").Offer("/taking")
}
