package clinic

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"xiangyi/cloud/connect/fhir"
	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

const fhirClientID = "copy"

var fhirClientKey string // set by registerFHIRClient

func registerFHIRClient(w *world) error {
	private, public, err := fhirclient.NewKey()
	if err != nil {
		return err
	}
	fhirClientKey = private
	_, err = w.do(w.county(), securityOfficer, "subscribers.fhir-register", subscribers.Registration{
		Name:  fhirClientID,
		Title: fhirClientID,
		Why:   "oversight",
		Keys:  public,
		Reads: strings.Fields("patients records diseases prescriptions drugs medication"),
	})
	if err != nil {
		return err
	}
	return approve(w, subscribers.ClientPartner(fhirClientID))
}

// unsynced names the stations without an uplink.
func (w *world) unsynced(context.Context, subscribers.Wanted) (out []protocol.Site, _ error) {
	for _, s := range w.stations() {
		if s.cut {
			out = append(out, s.name)
		}
	}
	return out, nil
}

type fhirReference struct{ Reference string }

type fhirConcept struct{ Coding []struct{ Code string } }

func (c fhirConcept) code() string {
	if len(c.Coding) == 0 {
		return ""
	}
	return c.Coding[0].Code
}

type fhirQuantity struct {
	Value     int
	Unit      string
	Extension []struct{ ValueQuantity fhirQuantity } // the pack's size
}

func (q fhirQuantity) inPieces() (pieces int, piece string) {
	if q.Unit != "盒" && q.Unit != "瓶" {
		return q.Value, q.Unit
	}
	pack := q.Extension[0].ValueQuantity
	return q.Value * pack.Value, pack.Unit
}

// fhirResource has the elements of all the types that the client reads, and of a Bundle of deletions.
type fhirResource struct {
	ResourceType, ID, Status, WhenHandedOver string

	Subject, Encounter                     fhirReference
	Code, VerificationStatus, StatusReason fhirConcept
	MedicationCodeableConcept              fhirConcept

	Period          struct{ Start time.Time }
	Quantity        fhirQuantity
	DispenseRequest struct{ Quantity fhirQuantity }
	Link            []struct{ Other fhirReference }
	Entry           []struct{ Request struct{ URL string } }
}

// fhirReceiver keeps a copy by incremental Bulk Data exports.
type fhirReceiver struct {
	t        *testing.T
	now      func() time.Time
	client   fhirclient.Client
	since    string
	held     map[string]*fhirResource // by type and id
	happened map[string]int
}

func newFHIRReceiver(t *testing.T, w *world, happened map[string]int) *fhirReceiver {
	host := httptest.NewUnstartedServer(nil)
	origin := "http://" + host.Listener.Addr().String()
	server, err := fhir.Open(fhir.Config{
		Address:  origin,
		Rate:     1000, // the clock stands still between steps
		Dir:      t.TempDir(),
		Secret:   []byte("clinic"),
		Store:    w.county().store,
		Engine:   w.county().engine,
		Now:      w.clock,
		Rand:     rand.Reader,
		Log:      failingLog(t),
		Unsynced: w.unsynced,
	})
	must(t, err)
	host.Config.Handler = server
	host.Start()
	t.Cleanup(func() {
		host.Close()
		must(t, server.Close())
	})
	return &fhirReceiver{
		t:        t,
		now:      w.clock,
		client:   fhirclient.Client{Origin: origin, ID: fhirClientID, Key: fhirClientKey},
		held:     map[string]*fhirResource{},
		happened: happened,
	}
}

func (c *fhirReceiver) export() {
	must(c.t, c.client.Assert(c.t.Context(), c.client.Claims(c.now())))
	target := "$export?_type=Patient,Encounter,Condition,MedicationRequest,MedicationDispense"
	if c.since != "" {
		target += "&_since=" + c.since
	}
	var lines strings.Builder
	at, err := c.client.Export(c.t.Context(), target, &lines)
	must(c.t, err)
	c.since = at
	for line := range strings.Lines(lines.String()) {
		var r fhirResource
		must(c.t, json.Unmarshal([]byte(line), &r))
		if r.ResourceType != "Bundle" {
			c.held[r.ResourceType+"/"+r.ID] = &r
		}
		for _, e := range r.Entry {
			if c.held[e.Request.URL] != nil {
				c.happened["FHIR deletion"]++
			}
			delete(c.held, e.Request.URL)
		}
	}
}

func (c *fhirReceiver) visitOf(r *fhirResource) string {
	encounter := c.held[r.Encounter.Reference]
	if encounter == nil {
		return "an unknown visit's"
	}
	return visitName(encounter.Period.Start)
}

// patientOf follows a record that was replaced by another.
func (c *fhirReceiver) patientOf(r *fhirResource) string {
	patient := c.held[r.Subject.Reference]
	if patient == nil {
		c.t.Fatalf("the FHIR client has a visit of %s, and no such patient", r.Subject.Reference)
	}
	if len(patient.Link) > 0 {
		return patient.Link[0].Other.Reference
	}
	return r.Subject.Reference
}

func (r *fhirResource) lineState() string {
	switch r.Status {
	case "draft", "active", "on-hold":
		return ordered
	}
	return cmp.Or(r.StatusReason.code(), r.Status)
}

func (c *fhirReceiver) facts() facts {
	f, patients, dispensed := facts{}, map[string][]string{}, map[string]int{}
	for _, r := range c.held {
		if cmp.Or(r.Status, r.VerificationStatus.code()) == "entered-in-error" {
			continue
		}
		switch medicine := r.MedicationCodeableConcept.code(); r.ResourceType {
		case "Encounter":
			patients[c.patientOf(r)] = append(patients[c.patientOf(r)], visitName(r.Period.Start))
		case "Condition":
			if r.Code.code() != "" {
				f.add("%s diagnosis %s", c.visitOf(r), r.Code.code())
			}
		case "MedicationRequest":
			q := r.DispenseRequest.Quantity
			f.add("%s line %s %d %s %s", c.visitOf(r), medicine, q.Value, q.Unit, r.lineState())
		case "MedicationDispense":
			pieces, piece := r.Quantity.inPieces()
			dispensed[dispensedKey(r.WhenHandedOver, medicine, piece)] += pieces
		}
	}
	f.addPatients(patients)
	f.addTotals(dispensed)
	return f
}
