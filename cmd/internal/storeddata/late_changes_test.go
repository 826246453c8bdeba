package storeddata

import (
	"errors"
	"fmt"
	"testing"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A station of 0.2 registered 邝示例, wrote her note and sent both. It was then restored from an older disk image and,
// offline, gave the same IDs to 岑示例 and her note.
func TestIDsThatARestoredStationMintedAgainAreSeparated(t *testing.T) {
	const sharedID = "v01.1a7jwfopnepsj.0.1-0"
	f := openFixture(t, "0.2-restored")
	f.start(Node)
	f.finishUpgrade()
	f.connectStation()

	var movedID care.ID
	f.await(func() error {
		if movedID = f.residentNamed("岑示例"); movedID == sharedID {
			return errors.New("both residents have the same ID")
		}
		return nil
	})
	for _, p := range []Program{Node, Station} {
		doctor := f.signIn(p, "doctor1")
		f.await(func() error {
			return f.checkOnlyNote(doctor, sharedID, "邝示例", "咽痛两天", "过敏：青霉素", "!岑示例", "!咳嗽五天", "!；磺胺")
		})
		f.await(func() error {
			return f.checkOnlyNote(doctor, movedID, "岑示例", "咳嗽五天", "过敏：磺胺", "!邝示例", "!咽痛两天", "!；青霉素")
		})
	}
	supervisor := f.signIn(Node, "supervisor")
	f.await(func() error { return f.checkText(supervisor, "/", "同一个编号") })
}

// residentNamed is the ID under which the county last stored a resident of that name.
func (f *fixture) residentNamed(name string) (id care.ID) {
	for _, c := range f.changes() {
		for _, w := range c.Writes {
			if w.Ref.Kind != care.KindResident || len(w.Value) == 0 {
				continue
			}
			var person care.Person
			noError(f.t, protocol.Decode(w.Value, &person))
			if person.Name == name {
				id = w.Ref.ID
			}
		}
	}
	if id == "" {
		f.t.Fatalf("the county has no resident %s", name)
	}
	return id
}

// checkOnlyNote wants one note in a patient's chart. Its page also has the patient's name and allergies.
func (f *fixture) checkOnlyNote(b *formclient.Browser, person care.ID, phrases ...string) error {
	chart, err := f.page(b, "/record/person/"+string(person))
	if err != nil {
		return err
	}
	notes := chart.LinksTo("/record/note/")
	if len(notes) != 1 {
		return fmt.Errorf("%s has %d notes: %s", person, len(notes), chart.Text)
	}
	return f.checkText(b, notes[0].Href, phrases...)
}

// The findings of a note were corrected in the portal, and its plan at a station of 0.4. The station received both
// heads and showed only its own. Offline, it then corrected the history of illness, and named both heads as parents.
func TestAnEditOverAHeadThatItsStationDidNotShowLosesNothing(t *testing.T) {
	const findings, plan, illness = "扁桃体二度肿大", "淡盐水漱口，三天后复诊", "淋雨后咽痛，夜间加重"
	f := openFixture(t, "0.4-unseen")
	f.start(Node)
	f.finishUpgrade()
	f.connectStation()

	for _, p := range []Program{Node, Station} {
		doctor := f.signIn(p, "doctor1")
		f.await(func() error { // notes are not merged, so the doctor is asked to choose
			home, err := f.page(doctor, "/")
			if err != nil {
				return err
			}
			task, err := home.Link("/conflict/")
			if err != nil {
				return err
			}
			return f.checkText(doctor, task.Href, findings, plan, illness)
		})
	}
}
