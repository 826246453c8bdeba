package identity

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func TestVisitConsentIgnoresAClockThatWasOnceAhead(t *testing.T) {
	const ahead = 30 * 24 * time.Hour
	w, v01, v02, id := atHome(t)
	v01.Do(doctor, "identity.withdraw", Withdrawal{id, care.ConsentHealth})
	w.Settle()
	w.Advance(ahead)
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.note", Lane: protocol.Clinical}
	if _, err := v02.Model.Note(t.Context(), order, protocol.Done, ""); err != nil {
		t.Fatal(err)
	}
	w.Advance(time.Hour - ahead)
	registered(v02, byNumber("", ""), purposes...)
	w.Chores()
	if !healthConsentAt(v02, id) {
		t.Error("the consent does not cover the visit")
	}
	w.Advance(ahead)
	if healthConsentAt(v02, id) {
		t.Error("it counts on the day that the wrong clock showed")
	}
}
