package wst846

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

// One rule holds for every way in: a clinical item is filed, held or refused with its cause. It is tested here because
// this package can send both HL7 and CDA.

type item string

const (
	allergy  item = "allergy"  // to penicillin, with anaphylaxis
	critical item = "critical" // potassium 6.9, or a vital sign in its critical range
	stop     item = "stop"     // of the warfarin that the resident takes
)

// identity is whom an item names. Where the resident is chosen and not named, the nearly right one is a doubtful choice.
type identity struct{ label, name, number string }

var identities = []identity{
	{"right", "石大妹", identityNumber},
	{"nearly right", "石大姝", identityNumber},
	{"unknown", "张试用", "990101198805161045"},
}

// The outcomes.
const (
	filed   = "filed"   // it is in the chart
	held    = "held"    // a task asks for it, and it counts in the checks but not in the chart
	waiting = "waiting" // a task asks for it, and it counts for nobody
	refused = "refused" // the sender was told why
	dropped = "dropped"
)

// way is a way in. want has, for each item, the outcomes for the identities, or "no:" and why it cannot carry the item.
type way struct {
	name   string
	covers []string // the HL7 message types, WS/T 846 interactions and kinds of record that it stands for
	send   func(c *clinic, what item, who identity) (cause string)
	want   map[item]string
}

// notWays are the sources that bring in no item from outside, each with the reason.
var notWays = map[string]string{
	"SIU": "bookings; its clinical segments are treated as those of an order's status",
	"PRPA_IN201311UV PRPA_IN201314UV PRPA_IN201304UV":                                 "a patient's details",
	"PRSC_IN030101UV PRSC_IN030102UV PRPA_IN410001UV PRPA_IN410002UV POLB_IN224000UV": "bookings and the status of orders",
	"visit-note allergy-review problem-status allergies skin-test taking pregnancy resident chronic-enrolment": "staff " +
		"write it in the chart that they have open",
	"consult-entry consult-case screening": "the resident who is signed in says it, and it is filed as a report",
	"referral referral-summary transfer":   "doctors write it in a referral, which has its patient",
}

// declaredSources lists what the inbox and this connector accept, and each kind that the patient summary reads.
func declaredSources(c *clinic) (out []string) {
	answer := c.inbox.Hear(c.t.Context(), []byte(header("ZZZ^Z01")))[0]
	accepted := regexp.MustCompile(`\b[A-Z]{3}\b`).FindAllString(answer.First("ERR").Text(8), -1)
	if !slices.Contains(accepted, "ADT") {
		c.t.Fatalf("the inbox's refusal lists %v", accepted)
	}
	for _, s := range services {
		out = append(out, s.interaction)
	}
	for _, kind := range chart.SummaryKinds("allergy", "condition", "medicine", "pregnancy", "result")[1:] {
		out = append(out, string(kind))
	}
	return append(out, accepted...)
}

func TestEveryWayInHasACase(t *testing.T) {
	var known []string
	for _, w := range ways {
		known = append(known, w.covers...)
	}
	for sources := range notWays {
		known = append(known, strings.Fields(sources)...)
	}
	for _, source := range declaredSources(newClinic(t)) {
		if !slices.Contains(known, source) {
			t.Errorf("add a way for %s, or say in notWays why it is none", source)
		}
	}
}

func TestEveryItemIsFiledHeldOrRefused(t *testing.T) {
	for _, w := range ways {
		for _, what := range []item{allergy, critical, stop} {
			if reason, cannot := strings.CutPrefix(w.want[what], "no:"); cannot && reason != "" {
				continue
			}
			want := strings.Fields(w.want[what])
			if len(want) != len(identities) || slices.Contains(want, dropped) {
				t.Errorf("%s needs an outcome of the %s for each identity, or a reason", w.name, what)
				continue
			}
			for i, who := range identities {
				t.Run(fmt.Sprintf("%s/%s/%s", w.name, what, who.label), func(t *testing.T) {
					c := newClinic(t)
					cause := w.send(c, what, who)
					c.world.Settle()
					if got := c.outcome(what, who, cause); got != want[i] {
						t.Errorf("it is %s (%q), want %s", got, cause, want[i])
					}
				})
			}
		}
	}
}

// has reports whether the summary of that name has an item at the resident's station.
func (c *clinic) has(summary string, person care.ID, what item) (found bool) {
	read := chart.SummaryOf
	switch summary {
	case "checked":
		read = chart.CheckedSummary
	case "shown":
		read = chart.ShownSummary
	}
	c.station.Look(func(r protocol.Reader) error {
		s, err := read(r, person)
		found = slices.ContainsFunc(s.Entries(), func(e chart.SummaryEntry) bool {
			switch what {
			case allergy:
				return e.Fact == "allergy" && e.Code == "penicillins"
			case critical:
				return e.Key == "potassium" && e.Sample.Value == 6.9
			}
			return e.Fact == "medicine" && e.ReportedStop != nil
		})
		return err
	})
	return found
}

// hasVitalSign looks for a measurement, which is no part of the summary.
func (c *clinic) hasVitalSign(person care.ID) (found bool) {
	c.station.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[struct{}](r, protocol.Query{Kind: "observation", Index: "person", Match: []string{string(person)}})
		found = len(all) > 0
		return err
	})
	return found
}

func (c *clinic) openTasks() (n int) {
	c.Look(func(r protocol.Reader) error {
		for _, role := range care.Clinicians {
			all, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(role), "open"))
			if err != nil {
				return err
			}
			n += len(all)
		}
		return nil
	})
	return n
}

func (c *clinic) outcome(what item, who identity, cause string) string {
	person := c.idOf(who)
	checked, asked := c.has("checked", person, what), c.openTasks() > 0
	switch {
	case person != c.person && c.has("checked", c.person, what):
		return "somebody else's"
	case checked && c.has("filed", person, what), what == critical && c.hasVitalSign(person):
		return filed
	case checked && asked && !c.has("shown", person, what):
		return held
	case checked:
		return "counted without a task, or shown"
	case cause != "":
		return refused
	case asked:
		return waiting
	}
	return dropped
}
