package visit_test

import (
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/records/record"
)

func TestEveryFormAsksAboutAWeightInJin(t *testing.T) {
	c := stockedClinic(t)
	child := "person=" + string(c.pupil())
	syrup := line(1, "布洛芬混悬液", 200, 3)
	note := c.saved(child + "&vitals.weight=40斤" + syrup)
	shows(t, c.get(care.Desk, doctor, "/record/note/"+string(note)), "体重 20 kg")
	draft := c.visitPage(note).Orders.Records()[0].ID

	const terms = "&rx.where=here&rx.asked=true&rx.valid=1"
	asks := func(field string, submit func(fields string) (care.ID, error)) {
		t.Helper()
		for _, typed := range []string{"=40", "=120", "=40&" + field + "Confirmed=41"} {
			_, err := submit("&" + field + typed)
			if no := care.Refusals(err); len(no) != 1 || no[0].Code != care.NeedsConfirmation || no[0].Field != field {
				t.Errorf("%s%s: %v", field, typed, err)
			}
		}
	}
	write := func(fields string) (care.ID, error) { return c.write(child + syrup + fields) }
	settle := func(fields string) (care.ID, error) {
		return c.submit("prescription.settle", "prescription="+string(draft)+"&where=here&asked=true&valid=1"+fields)
	}
	enter := func(fields string) (care.ID, error) {
		return c.submit("exam.enter", child+"&technique=own-device"+fields)
	}
	asks("vitals.weight", write)
	asks("rx.weight", write)
	asks("rx.weight", func(fields string) (care.ID, error) {
		return c.submit("prescription.compose", "note="+string(note)+terms+syrup+fields)
	})
	asks("weight", settle)
	asks("weight", enter)

	for _, fields := range []string{"&weight=40&weightConfirmed=40", "&weight=40&urgent=true"} { // asked only once
		_, err := settle(fields)
		c.must(err)
	}
	_, err := enter("&weight=21")
	c.must(err)
	_, err = write("&vitals.weight=40&vitals.weightConfirmed=40")
	c.must(err)
}

func TestANotesCorrectionAsksAboutAnUnlikelyWeight(t *testing.T) {
	c := stockedClinic(t)
	child := c.pupil()
	c.saved("person=" + string(child) + "&vitals.weight=20")
	c.Advance(day)
	note := c.saved("person=" + string(child) + "&vitals.pulse=80&vitals.weight=21")
	type answer struct {
		record.Correction
		Confirmed string `json:"findingsConfirmed"`
	}
	doubled := c.correctedFindings(note, "21 kg", "42 kg")
	c.station.Refused(care.NeedsConfirmation, doctor, "record.correct", doubled)
	c.station.Refused(care.NeedsConfirmation, doctor, "record.correct", answer{doubled, c.correctedFindings(note, "21 kg", "41 kg").Findings})
	c.station.Do(doctor, "record.correct", answer{doubled, doubled.Findings})
	c.station.Do(doctor, "record.correct", c.correctedFindings(note, "80", "88"))       // the weight is asked about once
	c.station.Do(doctor, "record.correct", c.correctedFindings(note, "42 kg", "21 kg")) // and is no yardstick for its own correction
	if got := c.facts(child).Weight.Value; got != 21 {
		t.Errorf("the weight is %v", got)
	}
}
