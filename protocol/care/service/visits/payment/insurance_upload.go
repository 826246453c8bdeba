package payment

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
)

// Upload is the progress of reporting one sale or return to the insurance platform, in parts. ID: Number.
type Upload struct {
	Number  care.ID       `json:"number"`
	Sale    care.ID       `json:"sale"`
	At      time.Time     `json:"at"`
	Step    int           `json:"step"`              // counts its revisions
	Parts   []int         `json:"parts,omitempty"`   // that the platform has, by their index
	Part    int           `json:"part,omitzero"`     // that was sent last
	Message string        `json:"message,omitempty"` // its msgid, from before it is sent until the reply
	Payment care.ID       `json:"payment,omitempty"` // whose settlement the parts name; empty: self-paid
	Undated string        `json:"undated,omitempty"` // the LotKey for whose production date it waits
	Active  bool          `json:"active,omitzero"`   // neither done nor parked
	Done    bool          `json:"done,omitzero"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	UploadKind = care.Declare[Upload](KindUpload, protocol.ClassPersonal, protocol.RetainClinical,
		care.Kind{Decider: care.Finance})
	UploadsByActive     = UploadKind.Index(protocol.Index{Name: "active", Fields: []string{"active"}, Time: "at"})
	UploadsByUndatedLot = UploadKind.Index(protocol.Index{Name: "undated", Fields: []string{"active", "undated"}, Prefix: true})
)

// UploadRef names the upload of a sale or return.
func UploadRef(r protocol.Reader, sale care.ID) protocol.Ref {
	return UploadKind.Ref(billing.PaymentNumber(r, "U", sale))
}

// Uploaded reports whether the platform is told of a line. A place that keeps its stock elsewhere reports from there.
func Uploaded(l billing.BillLine) bool {
	return l.Type == billing.LineMedicine && len(l.Lots)+len(l.Codes) > 0
}

func queueUpload(d *care.Deed, in Numbered) error {
	s, err := care.ReadOrNone(d, billing.SaleKind, in.Number)
	if err != nil || !slices.ContainsFunc(s.Lines, Uploaded) {
		return err
	}
	at := UploadRef(d, in.Number)
	if queued, err := care.Exists(d, at); queued || err != nil {
		return err
	}
	return care.Put(d, UploadKind, at.ID, &Upload{Number: at.ID, Sale: in.Number, At: s.At, Step: 1, Active: true})
}

// UploadStep is the input of ActUpload: an upload's next revision.
type UploadStep struct {
	Upload  Upload  `json:"upload"`
	Order   care.ID `json:"order"`
	Problem string  `json:"problem,omitempty"` // parks it for finance staff

	More []UploadStep `json:"more,omitempty"` // steps of other uploads, which are about no person
}

func recordUploads(d *care.Deed, in UploadStep) error {
	for _, step := range append([]UploadStep{in}, in.More...) {
		if err := recordUpload(d, step); err != nil {
			return err
		}
	}
	return nil
}

func recordUpload(d *care.Deed, in UploadStep) error {
	u := &in.Upload
	old, err := find(d, UploadKind, u.Number)
	if err != nil {
		return err
	}
	if u.Step != old.Step+1 {
		return staleStep()
	}
	u.Active = !u.Done && in.Problem == ""
	if err := care.Put(d, UploadKind, u.Number, u); err != nil || in.Problem == "" {
		return err
	}
	return Difference{Type: UploadFailed, Method: NationalInsurance, Number: u.Number, Order: in.Order, Detail: in.Problem}.reopen(d)
}

// resumeUpload sends a parked part again, or goes on after it if the platform has it.
func resumeUpload(d *care.Deed, number care.ID, again bool) error {
	u, err := find(d, UploadKind, number)
	if err != nil {
		return err
	}
	if u.Step, u.Message, u.Active = u.Step+1, "", true; !again {
		u.Parts = append(u.Parts, u.Part)
	}
	return care.Put(d, UploadKind, number, &u)
}
