package correction_test

import (
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/order"
	"xiangyi/protocol/care/service/visits/referral"
)

// readers give what a page shows or a check concludes. Those that write come last.
var readers = []struct {
	name string
	read func(*story) string
}{
	{"banner", (*story).banner},
	{"chart", (*story).panels},
	{"summary", staffPage("record.summary", "Allergies", "Conditions", "Sections", "Prompts")},
	{"order form", staffPage("visit.new", "Orders")},
	{"medication list", staffPage("taking.person", "Now")},
	{"follow-up", staffPage("followup.form")},
	{"referral", (*story).referralForm},
	{"checks", (*story).preview},
	{"advice", residentPage("advice.profile", nil)},
	{"renewal", residentPage("consult.renew-form", form{"doctor": countyDoctor.ID})},
	{"own record", residentPage("record.mine", nil, "Facts")},
	{"reminders", residentPage("taking.mine", nil)},
	{"to-dos", residentPage("triage.todo", nil)},
	{"triage of a bruise", triageOf("腿上碰青了一块")},
	{"triage of a stomach ache", triageOf("肚子痛")},
	{"test order", (*story).orderXray},
	{"pharmacist", (*story).review},
	{"vital signs", (*story).measure},
	{"report grading", (*story).grade},
}

// body is some fields of a view, or all, without the banner.
func (s *story) body(at *caretest.Site, who care.Actor, view protocol.ActionName, in form, fields ...string) (text string) {
	s.t.Helper()
	page := reflect.Indirect(reflect.ValueOf(caretest.Show[any](at, who, view, in)))
	if len(fields) == 0 {
		return dump(page, nil, 0)
	}
	for _, name := range fields {
		if !page.FieldByName(name).IsValid() {
			s.t.Fatalf("%s has no field %s", page.Type(), name)
		}
		text += dump(page.FieldByName(name), nil, 0)
	}
	return text
}

func staffPage(view protocol.ActionName, fields ...string) func(*story) string {
	return func(s *story) string { return s.body(s.station, doctor, view, form{"person": "p1"}, fields...) }
}

func residentPage(view protocol.ActionName, in form, fields ...string) func(*story) string {
	return func(s *story) string { return s.body(s.station, resident, view, in, fields...) }
}

func (s *story) banner() (text string) {
	q := care.Request{Actor: doctor, Name: "record.person", Input: []byte(`{"person":"p1"}`)}
	s.must(chart.ShowWhile(s.t.Context(), s.county.Engine, q, func(_ any, head *chart.Banner) {
		text = dump(reflect.ValueOf(head), nil, 0)
	}))
	return text
}

// panels is the chart without its timeline, which keeps every note as it was signed.
func (s *story) panels() string {
	page := caretest.Show[identity.PersonPage](s.station, doctor, "identity.person", form{"person": "p1"})
	return dump(reflect.ValueOf(page.Chart.Panels), nil, 0)
}

// referralForm starts from no visit, since a visit's own diagnoses are no past history.
func (s *story) referralForm() (text string) {
	in := form{"person": "p1", "note": "none"}
	for _, f := range caretest.Show[referral.FormPage](s.station, doctor, "referral.form", in).Fields {
		if copiesTheNote := slices.Contains([]string{"diagnosis", "illness", "treatment"}, f.Name); !copiesTheNote {
			text += statedStop.ReplaceAllString(f.Value, "") + "\n"
		}
	}
	return text
}

// statedStop matches what a letter says of a medicine that is no longer in use.
var statedStop = regexp.MustCompile(`已停用[^；]*`)

func probeOrder() form {
	rx := form{"where": "here", "asked": true, "valid": 1, "why": "病情需要，已告知风险"}
	for i, name := range []string{"阿莫西林片", "布洛芬片", "醋酸泼尼松片"} {
		rx[strconv.Itoa(i+1)] = form{"medicine": name, "dose": 5, "route": "1", "often": "qd", "days": 3}
	}
	return rx
}

func (s *story) preview() string {
	return s.body(s.station, doctor, "prescription.preview", form{"person": "p1", "rx": probeOrder()}, "Alerts")
}

func (s *story) review() string {
	rx := s.station.Do(doctor, "prescription.compose", form{"note": s.visit(nil).ID, "rx": probeOrder()}).About
	err := s.station.ApplySignature(services(), doctor, rx)
	if no, _ := protocol.AsRefusal(err); no == nil || no.Code != "pregnancy-unanswered" { // an answer would change the fact
		s.must(err)
	}
	s.Settle()
	if err != nil { // an unsigned prescription gives the pharmacist no care relationship
		s.county.StateReason(pharmacist, "p1")
	}
	return s.body(s.county, pharmacist, "prescription.sheet", form{"prescription": rx.ID}, "Rows", "Said")
}

func triageOf(complaint string) func(*story) string {
	return func(s *story) string {
		s.station.Do(resident, "probe.assess", form{"text": complaint})
		return s.assessed
	}
}

// orderXray answers every question with no.
func (s *story) orderXray() string {
	for _, o := range order.SampleOfferings() {
		if o.Code == "36643-5" {
			o.Questions = append(o.Questions, "bleeding")
			s.county.Do(supervisor, "order.set-offering", o)
		}
	}
	for _, schedule := range order.SampleSchedules() {
		if schedule.Org == "c1" {
			s.county.Do(supervisor, "order.set-schedule", schedule)
		}
	}
	s.Settle()
	applied := s.station.Do(resident, "order.start", form{"person": "p1", "offering": "c1.36643-5"}).About
	for _, q := range read[order.Application](s.station, applied).Answers {
		s.station.Do(resident, "order.answer", form{"id": applied.ID, "question": q.Question, "reply": "no"})
	}
	year, month, day := s.Now().In(care.Zone).Date()
	s.station.Do(resident, "order.submit", form{"id": applied.ID, "start": time.Date(year, month, day+3, 9, 0, 0, 0, care.Zone)})
	s.Settle()
	return strings.Join(read[servicerequest.ServiceRequest](s.station, servicerequest.RequestKind.Ref(applied.ID)).Concerns, "\n")
}

func (s *story) urgentTasksAbout(ref protocol.Ref) (text string) {
	for _, t := range append(openTasks(s.county, care.Doctor), openTasks(s.county, care.CountyDoctor)...) {
		if t.Value.About == ref && t.Value.Now {
			text += "urgent\n"
		}
	}
	return text
}

func (s *story) measure() string {
	return s.urgentTasksAbout(s.do("exam.enter", form{"systolic": 150, "diastolic": 100, "technique": "counted"}))
}

// grade receives a haemoglobin that is critical only in pregnancy.
func (s *story) grade() string {
	in := s.glucose("p1", "graded", 1, "", "")
	in.Title, in.Items = "血常规", []diagnosticreport.Item{{Code: "718-7", Name: "血红蛋白", Value: "65", Unit: "g/L"}}
	return s.urgentTasksAbout(s.receive(in))
}
