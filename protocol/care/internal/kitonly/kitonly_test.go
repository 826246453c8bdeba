package kitonly

import (
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

const syphilis = `{"code":"A53.9","diagnosis":"梅毒","person":"p1"}`

func TestNoServiceIsImported(t *testing.T) {
	if n := len(care.FieldNameTables()); n > 0 {
		t.Fatalf("%d services are registered, so the other tests prove nothing", n)
	}
}

func TestSpecialNeedsNoService(t *testing.T) {
	for _, c := range []struct {
		kind  protocol.Kind
		value string
		want  bool
	}{
		{chart.KindVisitNote, syphilis, true},
		{chart.KindVisitNote, `{"code":"I10 B20"}`, true},
		{chart.KindVisitNote, `{"by":"b20","code":"J06.9","diagnosis":"感冒"}`, false},
		{chart.KindMedicationStatement, `{"name":"奥氮平片"}`, true},
		{"report", `{"items":[{"name":"梅毒螺旋体抗体"}]}`, true},
		{"report", `{"items":[{"name":"血红蛋白"}]}`, false},
		{"no-table", `{"text":"感冒"}`, true},
	} {
		if got := care.Special(c.kind, protocol.Value(c.value)); got != c.want {
			t.Errorf("Special(%s, %s) = %v", c.kind, c.value, got)
		}
	}
	if got := care.SpecialTerms(chart.KindVisitNote, protocol.Value(syphilis)); !slices.Equal(got, []string{"A53.9", "梅毒"}) {
		t.Errorf("the terms are %q", got)
	}
}

func TestFieldTablesNeedNoService(t *testing.T) {
	for level, want := range map[care.Level]string{4: syphilis, 3: `{"code":"***","diagnosis":"***","person":"p1"}`} {
		got, err := care.Masked(chart.KindVisitNote, protocol.Value(syphilis), level)
		if err != nil {
			t.Fatal(err)
		}
		if string(got) != want {
			t.Errorf("level %d sees %s", level, got)
		}
	}
	if got := care.PurposeOf(chart.KindVisitNote); got != care.ForCare {
		t.Errorf("a note is held for %q", got)
	}
	const releasedKinds = 263 // in 0.3
	if n := len(care.Holdings()); n < releasedKinds {
		t.Errorf("%d kinds have a table", n)
	}
}

func TestCardNumbersAreMaskedWithoutAService(t *testing.T) {
	const card = "4111111111111111"
	type note struct {
		Ref  protocol.Ref `json:"ref"`
		Plan string       `json:"plan"`
	}
	kinds := []protocol.Kind{chart.KindVisitNote, "no-table"}
	service := caretest.People(kinds...)
	write := care.Action{Name: "people.write", Roles: care.Roles(care.System), Purpose: care.ForCare, Lane: protocol.Clinical}
	service.Actions = []care.Action{care.Do(write, func(d *care.Deed, in note) error {
		_, err := care.Write(d, care.As[map[string]string](in.Ref.Kind), protocol.Draft{Ref: in.Ref, Subject: "p1"}, &map[string]string{"plan": in.Plan})
		return err
	})}
	station := caretest.New(t, service).Station("v01")
	station.Register("p1", care.Person{Name: "Anna"})
	for _, kind := range kinds {
		ref := protocol.Ref{Kind: kind, ID: "n1"}
		station.Do(care.Machine("test"), write.Name, note{Ref: ref, Plan: "退款到 " + card})
		station.Look(func(r protocol.Reader) error {
			stored, _, err := care.Read(r, care.As[note](ref.Kind), ref.ID)
			if strings.Contains(stored.Plan, card) || !strings.HasSuffix(stored.Plan, "1111") {
				t.Errorf("%s keeps %q", kind, stored.Plan)
			}
			return err
		})
	}
}
