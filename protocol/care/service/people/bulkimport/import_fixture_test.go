package bulkimport_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/summary"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/codec/pinyin"
	"xiangyi/protocol/codec/table"
)

type form = map[string]any

var (
	operator = caretest.Staff("o01", care.Operator)
	doctor   = caretest.Staff("vd01", care.Doctor)
	services = sync.OnceValue(serviceregistry.Services)
)

// county has the villages 青石村 and 竹溪村. The station of the first is at hand.
type county struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
}

func newCounty(t *testing.T) *county {
	w := caretest.New(t, services()...)
	c := &county{World: w, t: t, station: w.Station("v01")}
	w.County().Run(identity.Initial()...)
	for site, name := range map[protocol.Site]string{"v01": "青石村卫生站", "v02": "竹溪村卫生室"} {
		w.County().Seed(care.OrganisationKind.Ref(care.ID(site)), "", &care.Organisation{Name: name, Type: "village", Site: site})
	}
	w.County().Seed(care.StaffKind.Ref(doctor.ID), "", &care.StaffMember{Name: "石医生", Organisation: "v01", Roles: care.Roles(care.Doctor)})
	for id, name := range map[string]string{"amoxicillin": "阿莫西林胶囊", "ibuprofen": "布洛芬片", "amlodipine": "苯磺酸氨氯地平片"} {
		w.County().Seed(chart.MedicineKind.Ref(care.ID(id)), "", &chart.Medicine{
			Generic: name, Strength: "5mg", Form: "01", Unit: "mg", Piece: "片", Pack: 14, Fen: 520, Often: "qd",
			Each: "5", Usual: "5", Ingredients: []string{id}, Routes: []string{"1"}, Keys: pinyin.Index(name),
		})
	}
	w.Settle()
	return c
}

// number is the identity number of a man born on 1950-03-07, in a region that does not exist.
func number(n int) string {
	body, sum := fmt.Sprintf("99010119500307%03d", 2*n+1), 0
	for i, w := range []int{7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2} {
		sum += w * int(body[i]-'0')
	}
	return body + string("10X98765432"[sum%11])
}

func (c *county) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// rows reads lines whose cells are separated by |.
func (c *county) rows(name string, lines ...string) (out []bulkimport.ListedRow) {
	c.t.Helper()
	t, err := bulkimport.Named(name, care.Operator)
	c.must(err)
	var rows []table.Row
	for i, line := range lines {
		rows = append(rows, table.Row{Line: i + 1, Cells: strings.Split(line, "|")})
	}
	h, err := t.Find(rows)
	c.must(err)
	sheet, err := t.ResidentSheet(h, rows[0].Cells)
	c.must(err)
	for _, e := range t.Entries(h, rows) {
		c.must(e.Err)
		out = append(out, sheet.Row(&e))
		c.must(e.Err)
	}
	return out
}

// imported is an import with the plan of each row.
type imported struct {
	id    care.ID
	plans []bulkimport.Plan
}

func (i imported) results() string {
	var all []string
	for _, p := range i.plans {
		if p.Why != nil {
			p.Result = bulkimport.Result(p.Why.Code)
		}
		all = append(all, string(p.Result))
	}
	return strings.Join(all, " ")
}

// bringAt does what a host does with a file.
func (c *county) bringAt(site *caretest.Site, who care.Actor, name string, lines ...string) imported {
	c.t.Helper()
	c.Advance(time.Minute)
	rows := c.rows(name, lines...)
	start := bulkimport.StartInput{Table: name, Digest: "00", Content: strings.Join(lines, "\n"), Rows: len(rows)}
	out := imported{id: site.Do(who, bulkimport.ActStart, start).About.ID}
	out.plans = caretest.Show[[]bulkimport.Plan](site, who, bulkimport.ViewPlan, bulkimport.Batch{Import: out.id, Table: name, Village: "v01", Rows: rows})
	progress := bulkimport.ProgressInput{Import: out.id, Phase: bulkimport.Running, Last: true}
	for i, p := range out.plans {
		progress.Counts.Count(p.Result)
		if p.Result != bulkimport.Refused {
			site.Do(who, bulkimport.ActImportRow, bulkimport.RowInput{Import: out.id, Home: p.Home, Row: rows[i]})
		}
	}
	site.Do(who, bulkimport.ActProgress, progress)
	c.Settle()
	c.Advance(time.Minute)
	return out
}

func (c *county) bring(lines ...string) imported {
	c.t.Helper()
	return c.bringAt(c.County(), operator, "residents", lines...)
}

func (c *county) withdrawAt(site *caretest.Site, who care.Actor, i imported) bulkimport.Withdrawal {
	c.t.Helper()
	q := bulkimport.ImportQuery{Import: i.id}
	site.Do(who, bulkimport.ActWithdraw, q)
	page := caretest.Show[bulkimport.RowsPage](site, who, bulkimport.ViewImportRows, q)
	for _, person := range page.Residents {
		site.Do(who, bulkimport.ActWithdrawRow, form{"person": person, "import": i.id})
	}
	site.Do(who, bulkimport.ActProgress, bulkimport.ProgressInput{Import: i.id, Phase: bulkimport.Withdrawing, Withdrawal: page.Withdrawal, Last: true})
	c.Settle()
	return page.Withdrawal
}

func (c *county) withdraw(i imported) bulkimport.Withdrawal {
	return c.withdrawAt(c.County(), operator, i)
}

// person is the county's record of the holder of number(n).
func (c *county) person(n int) (id care.ID, p care.Person) {
	c.County().Look(func(r protocol.Reader) (err error) {
		if id, _, err = care.RecordOfDocument(r, care.Document{Number: number(n)}); err != nil {
			return err
		}
		p, err = care.ReadOrNone(r, care.ResidentKind, id)
		return err
	})
	return id, p
}

func (c *county) id(n int) care.ID {
	id, _ := c.person(n)
	return id
}

func (c *county) consent(person care.ID) {
	c.t.Helper()
	for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
		var version string
		c.station.Look(func(r protocol.Reader) error {
			text, err := care.ReadOrNone(r, care.As[identity.ConsentForm](care.KindConsentForm), care.ID(purpose))
			version = text.Version
			return err
		})
		c.station.Do(doctor, "identity.consent", identity.Agreement{Person: person, Purpose: purpose, Version: version})
	}
	c.Settle()
}

func (c *county) note(person care.ID) protocol.Ref {
	words := record.Words{Complaint: "咽痛", Illness: "两天", Allergies: "不详", Findings: "扁桃体红肿", Diagnosis: "急性扁桃体炎", Plan: "服药"}
	return c.station.Do(doctor, "record.write", record.Written{Person: person, Words: words}).About
}

func summaryAt(site *caretest.Site, person care.ID) (s summary.Summary) {
	site.Look(func(r protocol.Reader) (err error) {
		s, err = chart.SummaryOf(r, person)
		return err
	})
	return s
}

// history words what holds: A for allergies, C for conditions and M for medicines, with ? if unread and ! if severe.
func history(s summary.Summary) string {
	var all []string
	for _, e := range slices.Concat(s.Allergies, s.Conditions, s.Medicines) {
		text := strings.ToUpper(string(e.Fact[:1])) + ":" + cmp.Or(e.Name, e.Key)
		if e.Unread {
			text += "?"
		}
		if e.Severe {
			text += "!"
		}
		all = append(all, text)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

func (c *county) openTasks() (reasons []string) {
	c.County().Look(func(r protocol.Reader) error {
		found, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
		for _, f := range found {
			reasons = append(reasons, f.Value.Reason)
		}
		return err
	})
	return reasons
}

func equal[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}
