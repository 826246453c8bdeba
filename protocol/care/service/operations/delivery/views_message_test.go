package delivery

import (
	"encoding/base64"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
)

func TestContentFollowsThePatientsRecords(t *testing.T) {
	c := caretest.New(t, Service(), caretest.People(chart.KindVisitNote, "drug-review")).County()
	supervisor := caretest.Staff("q01", care.Supervisor)
	logged := func(id care.ID, about protocol.Ref) MessageInput {
		c.Do(connector, LogMessage, LogInput{
			ID:      id,
			Message: Message{System: care.Hospital, Direction: Outbound, Outcome: Succeeded, Size: 3, Kept: 3},
			First:   Content{Data: []byte("RXE"), Person: "p1", About: about},
		})
		return MessageInput{id}
	}
	review := protocol.Ref{Kind: "drug-review", ID: "r1"}
	c.Seed(review, "p1", struct{}{})
	prescription := logged("m1", review)
	if got := caretest.Show[ContentPage](c, supervisor, "delivery.content", prescription).Text; got != "RXE" {
		t.Errorf("shown: %q", got)
	}
	c.ShowRefused("source-destroyed", supervisor, "delivery.content", logged("m2", chart.VisitNoteKind.Ref("destroyed")))

	order := protocol.Order{Actor: physician, Action: "record.protect", Purpose: care.ForCare, Lane: protocol.Clinical}
	if _, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.As[struct{}](chart.KindVisitNote), protocol.Draft{Ref: chart.VisitNoteKind.Ref("n1"), Subject: "p1", Class: protocol.ClassSensitive}, &struct{}{})
		return err
	}); err != nil {
		t.Fatal(err)
	}
	c.ShowRefused("special", supervisor, "delivery.content", prescription)
}

func TestARejectedUploadNamesItsSiteAndAuthor(t *testing.T) {
	c := caretest.New(t, Service(), caretest.People(chart.KindVisitNote)).County()
	order := protocol.Order{Actor: physician, Action: "record.write", Purpose: care.ForCare, Lane: protocol.Clinical}
	if _, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		_, err := care.Write(tx, care.As[struct{}](chart.KindVisitNote), protocol.Draft{Ref: chart.VisitNoteKind.Ref("n1"), Subject: "p1"}, &struct{}{})
		return err
	}); err != nil {
		t.Fatal(err)
	}
	parked := about(care.DeliveryParked)
	parked.About = chart.VisitNoteKind.Ref("n1")
	c.Do(connector, Record, parked)
	got := caretest.Show[OpenPage](c, operator, "delivery.open", nil).Table.Rows[0].Cells[2].More
	if len(got) != 2 || got[0].Text != "县中心" || got[1].Text != string(physician.ID) {
		t.Errorf("the row says %+v", got)
	}
}

func TestEmbeddedDocumentIsShownUnlessItIsProtected(t *testing.T) {
	message := func(document string) string {
		document += strings.Repeat(" ", 60)
		return readable([]byte("OBX|1|ED|||^text^xml^Base64^" + base64.StdEncoding.EncodeToString([]byte(document)) + "||F"))
	}
	got := message(`<ClinicalDocument><id extension="990101195003071028"/><value code="I10" displayName="高血压"/>`)
	if !strings.Contains(got, `"**************1028"/><value code="I10" displayName="高血压"`) || namesProtectedDisease(got) {
		t.Errorf("shown: %s", got)
	}
	for _, protected := range []string{`<value code="B20"/>`, `<text>艾滋病</text>`, `<text>&#x827E;&#x6ECB;&#x75C5;</text>`} {
		if !namesProtectedDisease(message(protected)) {
			t.Errorf("%s would be shown", protected)
		}
	}
	if got := message("%PDF-1.7"); !strings.HasSuffix(got, "^[base64]||F") {
		t.Errorf("a PDF is shown as %s", got)
	}
}
