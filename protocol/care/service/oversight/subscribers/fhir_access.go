package subscribers

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// What the FHIR server keeps in the ledger, so that every node knows it.
const (
	KindDisclosure   protocol.Kind = "fhir-disclosure"
	KindExport       protocol.Kind = "fhir-export"
	KindSubscription protocol.Kind = "fhir-subscription"
)

// The actions of the FHIR server.
const (
	Stamp            protocol.ActionName = "subscribers.fhir-stamp" // writes nothing: its time dates the Changes before it
	IssueToken       protocol.ActionName = "subscribers.fhir-token"
	Disclose         protocol.ActionName = "subscribers.fhir-disclose"
	SaveExport       protocol.ActionName = "subscribers.fhir-export"
	SaveSubscription protocol.ActionName = "subscribers.fhir-subscription"
)

// MaxSubscriptions is the limit for one client.
const MaxSubscriptions = 20

// Access is the input of Disclose: a response that is about to leave, or a request that was denied.
type Access struct {
	Client string        `json:"client"`
	What   string        `json:"what"` // interaction and resource type
	Count  int           `json:"count"`
	People int           `json:"people"`
	Person care.ID       `json:"person,omitempty"` // if there is exactly one
	Denied protocol.Code `json:"denied,omitempty"`
}

// Subject implements care.Subjected.
func (in Access) Subject() protocol.ID { return in.Person }

// Disclosure is the record of an Access. Its Change names the patient.
type Disclosure struct {
	Client string        `json:"client"`
	What   string        `json:"what"`
	Count  int           `json:"count"`
	People int           `json:"people"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	DisclosureKind = care.Declare[Disclosure](KindDisclosure, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	AllDisclosures = DisclosureKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// Export is a Bulk Data job: a range of the ledger. Its files are rendered on download.
type Export struct {
	ID        care.ID         `json:"id,omitempty"`
	Client    string          `json:"client"`
	Request   string          `json:"request"`
	Types     []string        `json:"types"`
	Since     time.Time       `json:"since,omitzero"`
	At        time.Time       `json:"at"` // transactionTime
	Cancelled bool            `json:"cancelled,omitzero"`
	Unsynced  []protocol.Site `json:"unsynced,omitempty"` // at the kick-off
	Rest      protocol.Rest   `json:",unknown"`
}

var ExportKind = care.Declare[Export](KindExport, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Security})

// Subscription is a rest-hook subscription and how far it has been delivered.
type Subscription struct {
	ID       care.ID       `json:"id,omitempty"`
	Client   string        `json:"client"`
	Reason   string        `json:"reason"`
	Criteria string        `json:"criteria"`
	Endpoint string        `json:"endpoint"`
	Payload  string        `json:"payload,omitempty"`
	Headers  string        `json:"headers,omitempty"` // encrypted: they usually hold a credential
	End      time.Time     `json:"end,omitzero"`
	Off      bool          `json:"off,omitzero"`
	Deleted  bool          `json:"deleted"`
	Position string        `json:"position"`
	Error    string        `json:"error,omitempty"`
	Serial   int           `json:"serial"` // of the version that a save replaces
	Rest     protocol.Rest `json:",unknown"`
}

var (
	SubscriptionKind = care.Declare[Subscription](KindSubscription, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	SubscriptionsByDeleted = SubscriptionKind.Index(protocol.Index{Name: "deleted", Fields: []string{"deleted"}})
)

// Status is the FHIR status.
func (s *Subscription) Status(now time.Time) string {
	switch {
	case s.Off || s.Deleted || !s.End.IsZero() && now.After(s.End):
		return "off"
	case s.Error != "":
		return "error"
	}
	return "active"
}

// Subscriptions lists those of a client, or of all if client is empty.
func Subscriptions(r protocol.Reader, client string) (out []Subscription, err error) {
	found, err := collect(r, SubscriptionKind, SubscriptionsByDeleted.Where("false"))
	for _, f := range found {
		if client == "" || f.Value.Client == client {
			out = append(out, f.Value)
		}
	}
	return out, err
}

// withFHIR adds FHIR clients to the service.
func withFHIR(s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		ClientKind.Kind(),
		DisclosureKind.Kind(),
		ExportKind.Kind(),
		SubscriptionKind.Kind(),
	)
	s.Actions = append(s.Actions, registerClient(), revokeClient(),
		care.Do(serverAction(Stamp, "记录 FHIR 提交时间"), func(*care.Deed, struct{}) error { return nil }),
		care.Do(serverAction(IssueToken, "签发 FHIR 访问令牌"), issueToken),
		care.Do(serverAction(Disclose, "通过 FHIR 提供数据"), disclose),
		care.Do(serverAction(SaveExport, "FHIR 批量导出"), saveExport),
		care.Do(serverAction(SaveSubscription, "更新 FHIR 订阅"), saveSubscription),
	)
	s.Views = append(s.Views, clientsView())
	s.Pages = append(s.Pages, care.Page{
		Path: clientsPath, Channels: "portal", View: "subscribers.fhir", Template: "subscribers/fhir",
		Title: "FHIR 客户端", Entry: &care.Entry{Icon: "send", Label: "FHIR 客户端", Order: 93},
	})
	s.Contributes = append(s.Contributes, care.Recipients(clientPartners), care.Disclosures(disclosures))
	return s
}

func serverAction(name protocol.ActionName, title string) care.Action {
	a := step(name, title)
	a.Roles, a.Assured = []care.Role{care.System}, 0
	return a
}

func issueToken(d *care.Deed, in Which) error {
	_, err := ActiveClient(d, in.Name)
	return err
}

// disclose checks the client on the leader, so a revocation holds even on a node that has not heard of it.
func disclose(d *care.Deed, in Access) error {
	if _, err := ActiveClient(d, in.Client); err != nil {
		return err
	}
	if in.Denied != "" {
		return protocol.Refuse(in.Denied, "这一类没有允许您取")
	}
	if in.Count == 0 {
		return nil // audited, but empty polls must not crowd the register
	}
	record := Disclosure{Client: in.Client, What: in.What, Count: in.Count, People: in.People, At: d.Now()}
	return care.Put(d, DisclosureKind, d.NewID(), &record)
}

func disclosures(r protocol.Reader, from, to time.Time) (out []care.Share, err error) {
	q := AllDisclosures.Since(from).Before(to).NewestFirst()
	found, err := collect(r, DisclosureKind, q)
	for _, f := range found {
		if v := f.Value; v.People > 0 {
			c, err := care.ReadOrNone(r, ClientKind, ClientRef(v.Client).ID)
			if err != nil {
				return nil, err
			}
			out = append(out, care.Share{At: v.At, To: c.Title, What: "FHIR " + v.What, People: v.People, Why: c.Why})
		}
	}
	return out, err
}

func saveExport(d *care.Deed, in Export) error {
	if _, err := ActiveClient(d, in.Client); err != nil {
		return err
	}
	if in.ID == "" {
		in.ID = d.NewID()
	}
	return care.Put(d, ExportKind, in.ID, &in)
}

func saveSubscription(d *care.Deed, in Subscription) error {
	if in.ID == "" {
		if _, err := ActiveClient(d, in.Client); err != nil {
			return err
		}
		if all, err := Subscriptions(d, in.Client); err != nil || len(all) >= MaxSubscriptions {
			return orRefuse(err, protocol.Refuse("too-many-subscriptions", "订阅数量已达上限"))
		}
		in.ID = d.NewID()
	}
	if old, err := care.ReadOrNone(d, SubscriptionKind, in.ID); err != nil || old.Serial != in.Serial {
		return orRefuse(err, protocol.Refuse("subscription-changed", "订阅已被修改，请重试"))
	}
	in.Serial++
	return care.Put(d, SubscriptionKind, in.ID, &in)
}
