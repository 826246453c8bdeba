package delivery

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Names of the actions that connectors run and follow.
const (
	Record protocol.ActionName = "delivery.mark"
	Retry  protocol.ActionName = "delivery.retry"
)

// Overtaken is the state of a delivery that is not needed any more: what it
// was about has moved on before the far side heard of it.
const Overtaken care.DeliveryState = "overtaken"

// Accepted is the state of a message that an SMS provider took and has not yet reported as delivered.
const Accepted care.DeliveryState = "accepted"

// Withheld is the state of a delivery that waits for a resident's consent or a doctor's signature.
const Withheld care.DeliveryState = "withheld"

var states = []care.DeliveryState{care.DeliveryPending, care.DeliverySent, care.DeliveryAcknowledged,
	care.DeliveryInDoubt, care.DeliveryParked, Overtaken, Accepted, Withheld}

// Mark is what a connector knows of one revision.
type Mark struct {
	To      string             `json:"to"`
	Source  string             `json:"source"` // the revision, as text
	About   protocol.Ref       `json:"about"`
	Person  care.ID            `json:"person,omitempty"`
	State   care.DeliveryState `json:"state"`
	Foreign string             `json:"foreign,omitempty"`
	Reason  string             `json:"reason,omitempty"`
	Control string             `json:"control,omitempty"`
	Queried bool               `json:"queried,omitzero"`
	SentAs  care.SentIdentity  `json:"sentAs,omitzero"`  // with the state sent
	Digest  string             `json:"digest,omitempty"` // the same
	Unsent  bool               `json:"unsent,omitzero"`  // the try that was last marked as sent never left
}

// MaxMarks bounds the marks of one Change.
const MaxMarks = protocol.MaxWrites / 2

// Marks is the input of delivery.mark: one mark, or a batch for the same receiver.
type Marks struct {
	Mark
	More   []Mark          `json:"more,omitempty"`
	Cursor protocol.Cursor `json:"cursor,omitzero"` // the connector's, with More
}

// CursorID names the care.Progress of a receiver's connector.
func CursorID(to string) care.ID { return care.ID("connect." + to) }

// Check implements care.Checked.
func (in Marks) Check() error {
	for _, m := range in.More {
		if err := m.Check(); err != nil {
			return err
		}
	}
	return in.Mark.Check()
}

// Check implements care.Checked.
func (in Mark) Check() error {
	rev, err := protocol.ParseRev(in.Source)
	if err != nil || in.To == "" || !care.DeliveryRef(in.To, rev).ID.Valid() ||
		!in.About.Kind.Valid() || !in.About.ID.Valid() || !slices.Contains(states, in.State) {
		return incomplete()
	}
	return nil
}

// mark writes the states of deliveries.
func mark() care.Action {
	return care.Do(care.Action{
		Name: Record, Title: "记录对方的回执", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Marks) error {
		// A Change takes the subject of its first write, and every station that gets one write reads it. So a batch
		// about several people begins with the connector's cursor, which is nobody's.
		if slices.ContainsFunc(in.More, func(m Mark) bool { return m.Person != in.Person }) {
			id := CursorID(in.To)
			progress := care.Progress{Follower: string(id), Cursor: in.Cursor, At: d.Now()}
			if err := care.Put(d, care.CursorKind, id, &progress); err != nil {
				return err
			}
		}
		for _, m := range append([]Mark{in.Mark}, in.More...) {
			if err := writeMark(d, m); err != nil {
				return err
			}
		}
		return nil
	})
}

// writeMark leaves an acknowledged delivery as it is: a late message cannot take a receipt back.
func writeMark(d *care.Deed, in Mark) error {
	rev, err := protocol.ParseRev(in.Source)
	if err != nil {
		return err
	}
	ref := care.DeliveryRef(in.To, rev)
	there, err := care.Exists(d, ref)
	if err != nil {
		return err
	}
	rec := care.Delivery{To: in.To, Source: in.Source, About: in.About}
	if there {
		if rec, _, err = care.Read(d, care.DeliveryKind, ref.ID); err != nil || rec.State == care.DeliveryAcknowledged {
			return err
		}
	}
	if there && in.State == care.DeliveryPending && rec.State != Withheld { // it was released twice
		return nil
	}
	if in.State == care.DeliveryParked && in.Reason == ErrNoUnmerge.Words {
		if err := askForSeparation(d, in); err != nil {
			return err
		}
		in.State, in.Reason = Overtaken, ""
	}
	if in.Unsent && rec.State == care.DeliverySent {
		rec.Tries--
	}
	if in.State == care.DeliverySent {
		rec.Tries++
		rec.SentAs, rec.Digest = in.SentAs, in.Digest
	}
	rec.State, rec.Foreign, rec.Reason, rec.At = in.State, in.Foreign, in.Reason, d.Now()
	rec.Control = in.Control
	rec.Queried = rec.Queried || in.Queried
	if _, err := care.Write(d, care.DeliveryKind, protocol.Draft{Ref: ref, Subject: in.Person}, &rec); err != nil {
		return err
	}
	if in.State == care.DeliveryAcknowledged && slices.Contains(sentWhole, in.About.Kind) {
		return overtakeParked(d, in)
	}
	if in.State == care.DeliveryParked {
		return askForLicence(d, in.About, in.Reason)
	}
	return nil
}

// sentWhole are the kinds whose messages describe the record as it is when they are sent.
var sentWhole = []protocol.Kind{care.KindOrganisation, care.KindStaff, care.KindDossier}

// overtakeParked closes the parked deliveries of a record that the receiver has now accepted. A member of staff and their
// dossier are sent as one.
func overtakeParked(d *care.Deed, accepted Mark) error {
	refs := []protocol.Ref{accepted.About}
	if holder := holderOf(accepted.About); accepted.About == care.StaffDossier(holder) {
		refs = append(refs, care.StaffKind.Ref(holder))
	}
	var all []care.Found[care.Delivery]
	for _, ref := range refs {
		found, err := care.All(d, care.DeliveryKind, care.DeliveriesByAbout.For(ref.ID))
		if err != nil {
			return err
		}
		all = append(all, found...)
	}
	for _, f := range all {
		rec := f.Value
		if rec.To != accepted.To || !slices.Contains(refs, rec.About) || rec.State != care.DeliveryParked {
			continue
		}
		rec.State, rec.Reason, rec.At = Overtaken, "", d.Now()
		if err := care.Put(d, care.DeliveryKind, f.Ref.ID, &rec); err != nil {
			return err
		}
	}
	return nil
}

// Which is the input of delivery.retry.
type Which struct {
	ID care.ID `json:"id"`
}

// retriers may let a delivery be tried again.
var retriers = []care.Role{care.Operator, care.Scheduler, care.Supervisor}

func mayRetry(r care.Role) bool { return slices.Contains(retriers, r) }

// retry lets a parked delivery be tried again. The connector, which follows the
// feed, sees it.
func retry() care.Action {
	return care.Do(care.Action{
		Name: Retry, Title: "重新发送", Roles: retriers,
		Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty,
	}, func(d *care.Deed, in Which) error {
		ref := care.DeliveryKind.Ref(in.ID)
		there, err := care.Exists(d, ref)
		if err != nil {
			return err
		}
		if !there {
			return protocol.Refuse("no-delivery", "没有找到这一条，请刷新后再看").Offer("/delivery")
		}
		rec, _, err := care.Read(d, care.DeliveryKind, ref.ID)
		if err != nil {
			return err
		}
		if rec.State != care.DeliveryParked && rec.State != care.DeliveryInDoubt {
			return protocol.Refuse("not-parked", "这一条已经在办理，不用再送").Offer("/delivery")
		}
		return requeue(d, ref, rec)
	})
}

func requeue(d *care.Deed, ref protocol.Ref, rec care.Delivery) error {
	rec.State, rec.Reason, rec.Control, rec.At = care.DeliveryPending, "", "", d.Now()
	return care.Put(d, care.DeliveryKind, ref.ID, &rec)
}
