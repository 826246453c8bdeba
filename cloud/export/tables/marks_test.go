package tables_test

import (
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/export/tables"
	"xiangyi/cloud/export/tables/tablestest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attestation"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/observation"
	"xiangyi/protocol/care/service/records/followup"
)

func TestSQLiteViewsGiveWhatCounts(t *testing.T) { viewsGiveWhatCounts(t, tablestest.SQLite) }

func TestInteropPostgreSQLViewsGiveWhatCounts(t *testing.T) {
	viewsGiveWhatCounts(t, tablestest.PostgreSQL)
}

func viewsGiveWhatCounts(t *testing.T, load tablestest.Database) {
	c := newCounty(t, "v01")
	c.At(time.Date(2027, 1, 10, 9, 0, 0, 0, care.Zone))
	person, second := c.register(c.man("何示福")), c.register(care.Person{Name: "何阿福", Sex: "1", Birth: "1950-03-07"})
	c.sign(person, c.do("record.write", visit(person, "高血压", "I10", "青霉素（休克）")))
	c.do("record.write", visit(person, "高血压", "I10", "青霉素（休克）")) // unsigned
	c.sign(second, c.do("record.write", visit(second, "精神分裂症", "F20.9", "不详")))
	c.do("record.state-allergy", form{"person": second, "allergen": "磺胺"})
	c.decide(second, "磺胺", "refuted")
	wrong := c.do("record.write", visit(person, "支气管哮喘", "J45.9", "青霉素（休克）"))
	c.do("correction.withdraw", form{"kind": wrong.Kind, "id": wrong.ID, "reason": "duplicate"})
	c.takes(person, "华法林钠片")
	c.do("taking.stop", form{"taking": c.takes(person, "辛伐他汀片").ID, "why": "肌肉痛"})
	c.seedMeasurements(person)
	c.County().Seed(care.SameKind.Ref(second), person, &care.Same{Person: person, Other: second, On: true, At: c.Now()})

	query := load(t, c.export())
	const protected = "CASE WHEN protected THEN 'protected' ELSE 'open' END"
	wantRows(t, query, map[string]string{
		"SELECT resident_id, name FROM residents":                                 string(person) + "|何示福",
		"SELECT count(*), count(DISTINCT resident_id) FROM resident_records":      "2|1",
		"SELECT count(*), count(DISTINCT resident_record_id) FROM visits":         "2|2",
		"SELECT note_id FROM visits_all WHERE entered_in_error":                   string(wrong.ID),
		"SELECT icd10, " + protected + " FROM diagnoses GROUP BY 1, 2 ORDER BY 1": "F20.9|protected\nI10|open",
		"SELECT icd10, " + protected + " FROM conditions ORDER BY 1":              "F20.9|protected\nI10|open",
		"SELECT name, reactions FROM allergies WHERE severe":                      "青霉素|休克",
		"SELECT name, status FROM allergies_all WHERE name = '磺胺'":                "磺胺|refuted",
		"SELECT name, dose, frequency FROM long_term_medicines":                   "华法林钠片|5|qd",
		"SELECT name, status FROM long_term_medicines_all WHERE NOT holds":        "辛伐他汀片|stopped",
		"SELECT value_text, value_number FROM results ORDER BY position":          "10.5|10.5\n<0.01|NULL",
		"SELECT count(*) FROM results WHERE value_number > 9":                     "1",
		"SELECT loinc, value_number FROM vital_signs":                             "8480-6|150",
		"SELECT systolic, weight, cigarettes FROM follow_ups":                     "150|NULL|0",
		"SELECT disease, control FROM follow_up_outcomes":                         "hypertension|uncontrolled",
	})

	page, err := os.ReadFile("../../../docs/reference/export.md")
	check(t, err)
	var answers []string
	for _, block := range strings.Split(string(page), "```sql\n")[1:] {
		example, _, _ := strings.Cut(block, "```")
		answers = append(answers, query(example))
	}
	if got, want := strings.Join(answers, " "), "青石村卫生站|2|1 青石村卫生站|NULL|NULL 何示福|NULL"; got != want {
		t.Errorf("the reference's examples give %q, want %q", got, want)
	}
}

func (c *county) sign(person care.ID, note protocol.Ref) {
	c.County().Seed(protocol.Ref{Kind: attestation.KindSignature, ID: note.ID}, person, form{"record": note.String(), "at": c.Now()})
}

// seedMeasurements stores a report, a vital sign and a follow-up, each beside one that does not count.
func (c *county) seedMeasurements(person care.ID) {
	for id, status := range map[care.ID]diagnosticreport.Status{"r1": diagnosticreport.Final, "r2": diagnosticreport.Cancelled} {
		items := []diagnosticreport.Item{{Code: "GLU", Name: "血糖", Value: "10.5"}, {Code: "TNI", Name: "肌钙蛋白", Value: "<0.01"}}
		c.County().Seed(diagnosticreport.ReportKind.Ref(id), person, &diagnosticreport.Report{
			Person: person, Content: diagnosticreport.Content{Issued: c.Now(), Status: status, Items: items},
		})
	}
	for id, status := range map[care.ID]observation.Status{"o1": observation.Final, "o2": observation.EnteredInError} {
		values := []observation.Value{{Code: "8480-6", Value: "150", Quality: observation.OK}, {Code: "8462-4", Value: "9", Quality: observation.Invalid}}
		c.County().Seed(observation.ObservationKind.Ref(id), person, &observation.Observation{Person: person, ObservedAt: c.Now(), Status: status, Values: values})
	}
	for id, voided := range map[care.ID]string{"f1": "", "f2": "录错了人"} {
		v := followup.Visit{Voided: voided, At: c.Now()}
		v.Person, v.Date, v.Systolic, v.Habits.Cigarettes = person, "2027-01-10", "150", "0"
		v.Outcomes = []followup.Outcome{{Condition: followup.Hypertension, Control: followup.Uncontrolled}}
		c.County().Seed(protocol.Ref{Kind: followup.KindVisit, ID: id}, person, &v)
	}
}

var errDiskFull = errors.New("disk full")

type fileOnDisk struct {
	full bool
	open *int
}

func (f fileOnDisk) Write(p []byte) (int, error) {
	if f.full {
		return 0, errDiskFull
	}
	return len(p), nil
}

func (f fileOnDisk) Close() error {
	*f.open--
	return nil
}

func TestAFailedWriteFailsTheExport(t *testing.T) {
	c := newCounty(t, "v01")
	c.register(c.man("何示福"))
	for _, failing := range []string{"tables/residents.txt", "tables/load-sqlite.sql", "import/residents-1.xlsx"} {
		open := 0
		c.County().Look(func(r protocol.Reader) error {
			shared := tablestest.Share(r)
			_, err := tables.Write(t.Context(), shared, shared.View, services(), func(name string) (io.WriteCloser, error) {
				open++
				return fileOnDisk{full: name == failing, open: &open}, nil
			}, tablestest.SkipNothing)
			if !errors.Is(err, errDiskFull) {
				t.Errorf("%s: got %v", failing, err)
			}
			return nil
		})
		if open != 0 {
			t.Errorf("%s: %d files stay open", failing, open)
		}
	}
}
