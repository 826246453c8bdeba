package platform_test

import (
	"context"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/platform"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/records/record"
	"xiangyi/protocol/care/serviceregistry"
)

// province is a stand-in platform. It reads messages by itself, and knows a request by its number.
type province struct {
	mu      sync.Mutex
	lose    bool              // the next document is filed, and nobody is told
	no      map[string]string // refusals by what a message speaks of
	filed   map[string]string // by number: what it said
	heard   []string          // services, in order
	numbers []string
}

type call struct {
	Action  string `xml:"Body>HIPMessageServer>action"`
	Message string `xml:"Body>HIPMessageServer>message"`
}

type said struct {
	ID struct {
		Extension string `xml:"extension,attr"`
	} `xml:"id"`
	Interaction struct {
		Extension string `xml:"extension,attr"`
	} `xml:"interactionId"`
	Sender struct {
		Item struct {
			Extension string `xml:"extension,attr"`
		} `xml:"device>id>item"`
	} `xml:"sender"`
	XMLName xml.Name
}

func (p *province) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	body, _ := io.ReadAll(r.Body)
	var c call
	var m said
	if xml.Unmarshal(body, &c) != nil || xml.Unmarshal([]byte(c.Message), &m) != nil || m.XMLName.Local != m.Interaction.Extension || m.Sender.Item.Extension != "XY-01" || len(m.ID.Extension) != 32 {
		http.Error(w, "not a request", http.StatusBadRequest)
		return
	}
	p.heard, p.numbers = append(p.heard, c.Action), append(p.numbers, m.ID.Extension)
	code, why := "AA", "成功"
	for about, refusal := range p.no {
		if strings.Contains(c.Message, about) {
			code, why = "AE", refusal
		}
	}
	if code == "AA" {
		p.filed[m.ID.Extension] = c.Message
	}
	if p.lose && c.Action == "DocumentRegister" {
		p.lose = false
		panic(http.ErrAbortHandler)
	}
	answer := fmt.Sprintf(`<MCCI_IN000002UV01 xmlns="urn:hl7-org:v3"><id extension="P1"/><acknowledgement typeCode="%s"><targetMessage><id extension="%s"/></targetMessage><acknowledgementDetail><text value="%s"/></acknowledgementDetail></acknowledgement></MCCI_IN000002UV01>`, code, m.ID.Extension, why)
	_, _ = fmt.Fprintf(w, `<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope"><s:Body><r><payload>%s</payload></r></s:Body></s:Envelope>`, html.EscapeString(answer))
}

// county has a hospital, a station without a code, a doctor with papers, and a note.
func county(t *testing.T) *caretest.Site {
	t.Helper()
	c := caretest.New(t, serviceregistry.Services()...).County()
	order := protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations, Lane: protocol.Clinical}
	if _, err := c.Model.Do(t.Context(), order, func(tx protocol.Tx) error {
		for _, p := range []struct {
			ref protocol.Ref
			v   any
		}{
			{care.ResidentKind.Ref("p1"), &care.Person{Name: "石大妹", Sex: "2", Birth: "1958-03-02"}},
			{care.OrganisationKind.Ref("c1"), &care.Organisation{Name: "示范县人民医院", Type: "county-hospital", Code: "12990101000000019T"}},
			{care.OrganisationKind.Ref("v01"), &care.Organisation{Name: "青石村卫生站", Type: "village", Site: "v01"}},
			{care.StaffKind.Ref("d01"), &care.StaffMember{Name: "曾内科", Title: "231", Roles: []care.Role{care.CountyDoctor}, Organisation: "c1"}},
			{care.StaffKind.Ref("s01"), &care.StaffMember{Name: "单排班", Roles: []care.Role{care.Scheduler}, Organisation: "c1"}},
		} {
			draft := protocol.Draft{Ref: p.ref}
			if p.ref.Kind == care.KindResident {
				draft.Subject = p.ref.ID
			}
			if _, err := care.Write(tx, care.As[any](draft.Ref.Kind), draft, &p.v); err != nil {
				return err
			}
		}
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	return c
}

// until waits for something to become true of the records, looking again after each Change.
func until(t *testing.T, c *caretest.Site, what string, ok func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	for {
		at := c.Last()
		if ok() {
			return
		}
		if _, err := c.Next(ctx, at, 1, protocol.AllValues); err != nil {
			t.Fatalf("%s: did not happen", what)
		}
	}
}

var basicMapping = platform.Mapping{Standard: platform.WST846, Send: []string{"organisation", "staff", "note"}}

func TestThePlatformHasLicencesDoctorsAndNotesWithReceipts(t *testing.T) {
	c := county(t)
	p := &province{no: map[string]string{}, filed: map[string]string{}, lose: true}
	far := httptest.NewServer(p)
	defer far.Close()
	supervisor := care.Actor{ID: "q01", Role: care.Supervisor}
	c.Do(supervisor, "dossier.add", licensing.Entry{Holder: licensing.Holder{Of: "organisation", ID: "c1"}, Sort: care.Licence, Number: "L-1", Subjects: "03", From: "2025-01-01", Until: "2031-12-31"})
	author := care.Actor{ID: "d01", Role: care.CountyDoctor, Assurance: 2}
	c.StateReason(author, "p1")
	note := c.Do(author, "record.write",
		record.Written{Person: "p1", Words: record.Words{Complaint: "咳嗽", Illness: "三天", Allergies: "无", Findings: "咽红", Diagnosis: "感冒", Code: "J06.9", Plan: "多喝水"}}).About
	c.SignNote(note.ID)

	quiet := slog.New(slog.DiscardHandler)
	l := &connect.Loop{Engine: c.Engine, Store: c.Model, Now: time.Now, Log: quiet,
		Connector: platform.New(platform.Config{URL: far.URL, Sender: "XY-01", Receiver: "GD", Now: time.Now, Organisation: "c1",
			Mapping: &basicMapping})}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- connect.Run(ctx, quiet, l) }()
	defer func() { stop(); <-ended }()

	of := func(ref protocol.Ref) (out care.Delivery) {
		c.Look(func(r protocol.Reader) error {
			all, err := care.Deliveries(r, ref)
			if len(all) > 0 {
				out = all[len(all)-1]
			}
			return err
		})
		return out
	}
	is := func(ref protocol.Ref, s care.DeliveryState) func() bool {
		return func() bool { return of(ref).State == s }
	}
	until(t, c, "the note is registered", is(note, care.DeliveryAcknowledged))
	until(t, c, "a doctor without a licence is parked", is(care.StaffKind.Ref("d01"), care.DeliveryParked))
	until(t, c, "the licence is registered", is(care.OrganisationDossier("c1"), care.DeliveryAcknowledged))
	until(t, c, "a station without a code is parked", is(care.OrganisationKind.Ref("v01"), care.DeliveryParked))
	if why := of(care.OrganisationKind.Ref("v01")).Reason; !strings.Contains(why, "统一社会信用代码") {
		t.Errorf("staff read %q", why)
	}

	p.mu.Lock()
	all := strings.Join(p.heard, " ")
	var documents, licences int
	for _, m := range p.filed {
		if strings.Contains(m, `<high value="20311231235959"/>`) && strings.Contains(m, `extension="12990101000000019T"`) {
			licences++
		}
		if _, rest, found := strings.Cut(m, `originalText value="`); found {
			raw, _, _ := strings.Cut(rest, `"`)
			whole, err := base64.StdEncoding.DecodeString(raw)
			if err != nil || !strings.Contains(string(whole), "感冒") {
				t.Errorf("the document is %s, %v", whole, err)
			}
			documents++
		}
		if strings.Contains(m, "单排班") {
			t.Error("it hears of somebody who treats nobody")
		}
	}
	p.mu.Unlock()
	if strings.Count(all, "DocumentRegister") != 2 || documents != 1 || licences == 0 {
		t.Errorf("it heard %s, and has %d documents and %d licences", all, documents, licences)
	}

	p.mu.Lock()
	p.no["曾内科"] = "该医师注册信息不一致"
	p.mu.Unlock()
	c.Do(supervisor, "dossier.add", licensing.Entry{Holder: licensing.Holder{Of: "staff", ID: "d01"}, Sort: care.Registration, Number: "R-1", Organisation: "c1", From: "2012-01-01"})
	until(t, c, "what the platform refuses is parked", is(care.StaffDossier("d01"), care.DeliveryParked))
	if why := of(care.StaffDossier("d01")).Reason; why != "该医师注册信息不一致" {
		t.Errorf("staff read %q", why)
	}
}
