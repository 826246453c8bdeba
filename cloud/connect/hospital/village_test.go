package hospital

import (
	"html"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"testing"

	"xiangyi/cloud/connect/internal/splittest"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/records/report"
)

// The fictional residents of the messages in testdata.
const (
	wang  = "990101195003071028"
	zhang = "990101198805161045"
)

var (
	residentNames = map[string]string{wang: "王样例", zhang: "张试用"}
	villageDoctor = care.Actor{ID: "d01", Role: care.Doctor}
	countyDoctor  = care.Actor{ID: "d02", Role: care.CountyDoctor}
)

// village follows messages from the inbox to the pages of the residents' station.
type village struct {
	*caretest.World
	t       *testing.T
	station *caretest.Site
	inbox   *Inbox
	pages   *caretest.Pages
	blobs   memoryBlobs
	ids     map[string]care.ID
}

func newVillage(t *testing.T) *village {
	v := &village{t: t, ids: map[string]care.ID{}, blobs: memoryBlobs{}}
	people := setup()
	people.Actions[0] = care.Do(care.Action{Name: "setup.all", Roles: []care.Role{care.System}, Purpose: care.ForOperations}, v.register)
	v.World = caretest.New(t, people, report.Service())
	v.station = v.Station("v01")
	v.station.Do(machine, "setup.all", nothing{})
	splittest.Split(t, v.station.Model, v.ids[wang])
	v.Settle()
	v.inbox = &Inbox{InboxConfig: InboxConfig{
		Organisation: "c1", Engine: v.County().Engine, Store: v.County().Model, Now: v.Now, Log: slog.New(slog.DiscardHandler),
	}}
	return v
}

func (v *village) register(d *care.Deed, _ nothing) error {
	for number, name := range residentNames {
		id := d.PersonID("01", number)
		v.ids[number] = id
		follow := protocol.Ref{Kind: protocol.KindFollow, ID: "v01." + id}
		person := care.Person{Name: name, Sex: "2", Birth: number[6:10] + "-03-07", Home: "v01"}
		person.Document = care.Document{Type: "01", Number: number}
		for ref, record := range map[protocol.Ref]any{
			care.ResidentKind.Ref(id):               &person,
			care.ConsentRef(id, care.ConsentHealth): &care.Consent{Person: id, Purpose: care.ConsentHealth, Given: true, At: d.Now()},
			follow:                                  &protocol.Follow{Site: "v01", Scope: protocol.PersonScope(id)},
		} {
			if _, err := care.Write(d, care.As[any](ref.Kind), protocol.Draft{Ref: ref, Subject: id}, &record); err != nil {
				return err
			}
		}
	}
	return nil
}

// sample reads the messages of a file, with pairs of texts replaced.
func sample(t *testing.T, name string, replace ...string) []string {
	raw, err := os.ReadFile("testdata/" + name + ".hl7")
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.NewReplacer(append(replace, "\n", "\r")...).Replace(string(raw)), "\r\r")
}

func (v *village) send(want string, messages ...string) {
	v.t.Helper()
	for _, m := range messages {
		answers := v.inbox.hear(v.t.Context(), []byte(m))
		if len(answers) != 1 {
			v.t.Fatalf("%d answers", len(answers))
		}
		if msa := answers[0].First("MSA"); msa.Text(1) != want {
			v.t.Fatalf("answered %s %s, want %s", said(answers[0]), msa.Text(3), want)
		}
	}
	v.Settle()
}

var tags = regexp.MustCompile(`(?s)^.*<main|<[^>]*>|</main>.*`)

func (v *village) render(template string, body any) string {
	if v.pages == nil {
		v.pages = caretest.PagesOf(v.t, report.Service())
	}
	page := v.pages.Show(template, body, screen.Chinese, screen.Mode{})
	return strings.Join(strings.Fields(html.UnescapeString(tags.ReplaceAllString(page, " "))), " ")
}

func (v *village) staffSheet(number string) report.StaffSheet {
	return caretest.Show[report.StaffSheet](v.station, villageDoctor, "report.staff", report.Opening{Report: report.ReportID("c1", number)})
}

func (v *village) desk(number string) string { return v.render("report/staff", v.staffSheet(number)) }

func (v *village) resident(number string) care.Actor {
	return care.Actor{ID: v.ids[number], Role: care.Resident, Method: care.ByCard}
}

func (v *village) kiosk(number string) string {
	in := report.Opening{Report: report.ReportID("c1", number)}
	return v.render("report/read", caretest.Show[report.Sheet](v.station, v.resident(wang), "report.read", in))
}

func (v *village) handle(number string) {
	s := v.staffSheet(number)
	v.station.Do(villageDoctor, "report.handle", report.Handle{Report: s.ID, Version: s.Version, Note: "已联系", Outcome: care.CallBackOutcomes[1]})
	v.Settle()
}

func (v *village) held() []report.HeldRow {
	return caretest.Show[report.HeldList](v.County(), countyDoctor, "report.held", nil).Rows
}

// tasks counts the open tasks of the village doctor at the station, or of county doctors in the county.
func (v *village) tasks(role care.Role) (urgent, other int) {
	site := map[care.Role]*caretest.Site{care.Doctor: v.station, care.CountyDoctor: v.County()}[role]
	site.Look(func(r protocol.Reader) error {
		all, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(role), "open"))
		for _, task := range all {
			if task.Value.Now && strings.Contains(task.Value.Words, "危急值") {
				urgent++
			} else {
				other++
			}
		}
		return err
	})
	return urgent, other
}

func (v *village) wantTasks(role care.Role, urgent, other int) {
	v.t.Helper()
	if u, o := v.tasks(role); u != urgent || o != other {
		v.t.Errorf("%s has %d urgent and %d other tasks, want %d and %d", role, u, o, urgent, other)
	}
}

// reads checks a page for phrases separated by |. One after ! must be absent.
func (v *village) reads(page, phrases string) {
	v.t.Helper()
	for phrase := range strings.SplitSeq(phrases, "|") {
		if text, absent := strings.CutPrefix(phrase, "!"); strings.Contains(page, text) == absent {
			v.t.Errorf("want %q in: %s", phrase, page)
		}
	}
}
