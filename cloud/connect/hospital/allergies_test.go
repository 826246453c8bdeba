package hospital

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/seal"
)

func adtAt(event, stamp, segments string) string {
	return msh("ADT^"+event, "M1", "UNICODE UTF-8") + "EVN||" + stamp + "\rPID|1||" + wang + "^^^MPS^NI||王样例\r" +
		"PV1|1|I" + at(2, 19, "V1") + "\r" + segments
}

// allergies marks a severe one with "!".
func (v *village) allergies() string {
	var out []string
	v.station.Look(func(r protocol.Reader) error {
		s, err := chart.ShownSummary(r, r.PersonID("01", wang))
		for _, e := range s.Allergies {
			out = append(out, e.Name+map[bool]string{true: "!"}[e.Severe])
		}
		return err
	})
	slices.Sort(out)
	return strings.Join(out, " ")
}

func TestAllergyRecordsGoByTheirIdentifiers(t *testing.T) {
	const (
		add1, add2       = "IAM|1||^青霉素||皮疹|A|1\r", "IAM|1||^青霉素|SV|休克|A|2\r"
		delete1, delete2 = "IAM|1||^青霉素||皮疹|D|1\r", "IAM|1|||||D|2\r"
		shock, rash      = "AL1|1||^青霉素|SV|休克\r", "AL1|2||^青霉素|MI|皮疹\r"
		change1          = "IAM|1||^磺胺|||U|1\r"
	)
	erroneous := "IAM|1||^青霉素|||A|3" + at(7, 17, "E")
	for name, tc := range map[string]struct {
		messages []string
		want     string
	}{
		"one added, one deleted":           {[]string{add1, add2 + delete1}, "青霉素!"},
		"duplicate deleted":                {[]string{add2, add1, delete1}, "青霉素!"},
		"severe record deleted":            {[]string{add2, add1, delete2}, "青霉素"},
		"a milder record follows":          {[]string{add2, add1}, "青霉素!"},
		"last record deleted":              {[]string{add1 + add2, delete1, delete2}, ""},
		"erroneous duplicate":              {[]string{add2, erroneous}, "青霉素!"},
		"erroneous duplicate of an AL1":    {[]string{shock, erroneous}, "青霉素!"},
		"duplicate of an AL1 deleted":      {[]string{shock, add1, delete1}, "青霉素!"},
		"rows merge to the worst":          {[]string{shock + rash}, "青霉素!"},
		"deletion beside a row":            {[]string{shock + delete1}, "青霉素!"},
		"deletion without an identifier":   {[]string{shock + "IAM|1||^青霉素|||D"}, "青霉素!"},
		"allergen changed":                 {[]string{add1, change1}, "磺胺"},
		"AL1 repeats a changed record":     {[]string{add1, rash, change1}, "磺胺"},
		"AL1 repeats a deleted record":     {[]string{add1, rash, delete1}, ""},
		"AL1 repeats the remaining record": {[]string{add1, add2, shock, delete1}, "青霉素!"},
		"reported again after a deletion":  {[]string{add1, delete1, shock, delete1}, "青霉素!"},
		"another authority's record":       {[]string{add1, "IAM|1||^磺胺|||A|1^LIS"}, "磺胺 青霉素"},
	} {
		v, _ := factVillage(t)
		for hour, segments := range tc.messages {
			v.send("AA", adtAt("A60", fmt.Sprintf("20291102%02d", hour), segments))
		}
		if got := v.allergies(); got != tc.want {
			t.Errorf("%s: %q, want %q", name, got, tc.want)
		}
	}
}

func TestFutureTimeDoesNotSilenceLaterMessages(t *testing.T) {
	const future = "20320801120000"
	v, reported := factVillage(t)
	v.send("AA", adtAt("A03", future, "DG1|1||I10^高血压^I10|||F\rIAM|1||^青霉素|||D|1"),
		mdm("20291101", future, "20291102090000", future, "I10^高血压", "^胃炎"))
	v.station.Look(func(r protocol.Reader) error {
		s, err := chart.ShownSummary(r, r.PersonID("01", wang))
		for _, e := range s.Entries() {
			if e.At.After(v.Now()) {
				t.Errorf("%s is dated %s", e.Name, e.At)
			}
		}
		return err
	})
	v.Advance(time.Minute)
	now := localTime(v.Now())
	v.send("AA", adtAt("A08", now, "DG1|1||I10^高血压^I10|||F\rDG1|2||K25.9^胃溃疡^I10|||F\rIAM|1||^青霉素|||A|1"),
		mdm("T02", "T08", "20291102090000", now, "I10^高血压", "^贫血"))
	reported("胃溃疡; 贫血; 青霉素; 高血压")
}

// Release 0.6 filed every allergy under its text, with the hospital's time.
func TestStoredAllergyNoticeIsFoundByALaterMessage(t *testing.T) {
	for _, segment := range []string{"IAM|1||^青霉素|||D|1", "IAM|1||^青霉素|||D"} {
		v, _ := factVillage(t)
		var person, id care.ID
		v.County().Look(func(r protocol.Reader) error {
			person = r.PersonID("01", wang)
			number := r.PersonID("notice", seal.Sum([]byte(string(person)+" allergy 青霉素")).String())
			id = care.ID(seal.Sum([]byte("\x00" + number)).String()[:24])
			return nil
		})
		var stored documentreference.HospitalDocument
		err := protocol.Decode([]byte(`{"person":"`+person+`","type":"notice","issuer":"","at":"2032-08-01T12:00:00+08:00",
			"changed":"2032-08-01T12:00:00+08:00","withdrawn":true,"facts":[{"fact":"allergy","name":"青霉素"}]}`), &stored)
		if err != nil {
			t.Fatal(err)
		}
		v.County().Seed(protocol.Ref{Kind: documentreference.KindHospitalDocument, ID: id}, person, &stored)
		v.Settle()
		if got := v.allergies(); got != "青霉素" {
			t.Fatalf("stored: %q", got)
		}
		v.Advance(time.Minute)
		v.send("AA", adtAt("A60", localTime(v.Now()), segment))
		if got := v.allergies(); got != "" {
			t.Errorf("after %s: %q", segment, got)
		}
	}
}
