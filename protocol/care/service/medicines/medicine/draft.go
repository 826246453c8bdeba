package medicine

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/service/medicines/medicine/starter"
)

// KindDraft is the kind of entries and corrections that wait for a second pharmacist. ID: the medicine's. What is in use goes on unchanged meanwhile.
const KindDraft protocol.Kind = "medicine-draft"

// Draft is one of them.
type Draft struct {
	Medicine chart.Medicine `json:"medicine"` // its Version is the one that this corrects
	Edit     int            `json:"edit"`     // counts what its writer changed: who reviews says which one they read
	State    string         `json:"state"`
	Why      string         `json:"why,omitempty"` // of the return; of a waiting draft, what its import was unsure of
	By       care.ID        `json:"by"`            // who wrote it
	At       time.Time      `json:"at"`
	Rest     protocol.Rest  `json:",unknown"`
}

var (
	DraftKind = care.Declare[Draft](KindDraft, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Edits: chart.ProductEdits, Decider: care.Pharmacist})
	DraftsByState = DraftKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// What State says.
const (
	waiting  = "review"
	returned = "returned"
	accepted = "accepted"
)

var published = []protocol.Scope{protocol.CatalogueScope}

// step is an action of pharmacists in the county, whose papers hold.
func step[In any](name protocol.ActionName, title string, run func(d *care.Deed, in In) error) care.Action {
	return care.Do(care.Action{Name: name, Title: title, Roles: []care.Role{care.Pharmacist}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty},
		func(d *care.Deed, in In) error {
			if err := care.QualifiedPharmacist(d, d.Actor.ID, d.Now()); err != nil {
				return err
			}
			return run(d, in)
		})
}

// enter writes a medicine, or a correction of one, for somebody else to review.
func enter() care.Action {
	return step("medicine.enter", "登记或更正药品", func(d *care.Deed, in Entry) (err error) {
		if in.id() == "" {
			m := in.content(chart.Medicine{})
			if in.ID, err = freeID(d, &m); err != nil {
				return err
			}
		}
		if err := in.askAboutDose(d); err != nil {
			return err
		}
		return propose(d, &in, "")
	})
}

// askAboutDose notices a usual dose that the strength cannot give, as when one is in mg and the other in g. It does not
// ask again about the figures that the entry has already.
func (in *Entry) askAboutDose(r protocol.Reader) error {
	m := in.content(chart.Medicine{})
	if m.Usual == "" || starter.Measurable(&m, m.Usual) || in.UsualConfirmed == in.Usual {
		return nil
	}
	now, _, err := chart.FindMedicine(r, in.id())
	if err != nil {
		return err
	}
	if now.Usual == m.Usual && now.Each == m.Each {
		return nil
	}
	usual, _ := m.Usual.Float()
	each, _ := m.Each.Float()
	pieces := strconv.FormatFloat(math.Round(100*usual/each)/100, 'f', -1, 64)
	const words = "这个用量折合每次 %s %s，与规格不相称。请核对含量、用量和单位"
	return protocol.Refuse(care.NeedsConfirmation, words, pieces, m.Piece).OnField("usual")
}

// propose writes the draft of every entry, typed or imported. note is for the reviewer.
func propose(d *care.Deed, in *Entry, note string) error {
	now, _, err := chart.FindMedicine(d, in.id())
	if err != nil {
		return err
	}
	before, err := care.ReadOrNone(d, DraftKind, in.id())
	if err != nil {
		return err
	}
	if before.State == waiting {
		if before.By != d.Actor.ID {
			return protocol.Refuse("in-review", "这种药有一份别人写的更正在等审核，请先审核或退回").Offer(draftPath(in.id()))
		}
		if before.Why != keptStrictWords {
			note = cmp.Or(note, before.Why)
		}
	}
	if before.State != accepted {
		now.InsuranceCode = cmp.Or(before.Medicine.InsuranceCode, now.InsuranceCode)
	}
	now.Withdrawn = nil // who enters it again means it to be used again; the reviewer sees that it was not
	draft := Draft{Medicine: in.medicine(now), Edit: before.Edit + 1, State: waiting, Why: note, By: d.Actor.ID, At: d.Now()}
	if routes := draft.Medicine.Routes; !slices.Equal(routes, now.Routes) {
		draft.Medicine.Routes = starter.ExternalRoutes(draft.Medicine.Generic, routes)
	}
	if now.Version > 0 && looseWithoutReason(&draft.Medicine) {
		draft.Why = cmp.Or(note, keptStrictWords)
	}
	if err := applySubstance(&draft.Medicine); err != nil {
		return err
	}
	if err := sameProduct(&now, &draft.Medicine); err != nil {
		return err
	}
	if err := needNewReason(&now, &draft.Medicine); err != nil {
		return err
	}
	return care.Put(d, DraftKind, in.id(), &draft)
}

// Reviewed is the input of medicine.accept: which drafts, each as "id/edit" for the one that was read.
type Reviewed struct {
	Drafts []string `json:"drafts"`
}

// mostAtOnce is how many may be accepted together. Each takes two writes, of up to 5 KB, in one Change.
const mostAtOnce = 25

// Check implements care.Checked.
func (in Reviewed) Check() error {
	if len(in.Drafts) == 0 || len(in.Drafts) > mostAtOnce {
		return protocol.Refuse("drafts-missing", "请选择要启用的药品，一次最多 %d 种", mostAtOnce).OnField("drafts")
	}
	return nil
}

// accept puts entries and corrections in use. Nobody reviews what they wrote.
func accept() care.Action {
	return step("medicine.accept", "审核并启用药品", func(d *care.Deed, in Reviewed) error {
		sorting.Sort(in.Drafts)
		for _, name := range slices.Compact(in.Drafts) {
			id, edit, _ := strings.Cut(name, "/")
			draft, err := inReview(d, care.ID(id))
			if err != nil {
				return err
			}
			if strconv.Itoa(draft.Edit) != edit {
				return protocol.Refuse("edited", "这份更正刚刚又改过，请重新看一遍").Offer(draftPath(care.ID(id)))
			}
			now, _, err := chart.FindMedicine(d, care.ID(id))
			if err != nil {
				return err
			}
			m := draft.Medicine
			if m.Version != now.Version { // somebody withdrew it, say, while this waited
				return protocol.Refuse("changed", "这种药在等审核时又变了，请退回重写").Offer(draftPath(care.ID(id)))
			}
			if err := sameProduct(&now, &m); err != nil { // a stored draft may not have been checked
				return err
			}
			if err := applySubstance(&m); err != nil {
				return err
			}
			m.Version, m.By, m.At = now.Version+1, d.Actor.ID, d.Now()
			if _, err := care.Write(d, chart.MedicineKind, protocol.Draft{Ref: chart.MedicineKind.Ref(care.ID(id)), Scopes: published}, &m); err != nil {
				return err
			}
			draft.State = accepted
			if err := care.Put(d, DraftKind, care.ID(id), &draft); err != nil {
				return err
			}
		}
		return nil
	})
}

func inReview(d *care.Deed, id care.ID) (Draft, error) {
	draft, err := findDraft(d, id)
	switch {
	case err != nil:
		return draft, err
	case draft.State != waiting:
		return draft, protocol.Refuse("not-waiting", "这份更正已经有人处理了").Offer("/medicine/drafts")
	case draft.By == d.Actor.ID:
		return draft, protocol.Refuse("own-draft", "自己写的要由另一位药师审核")
	}
	return draft, nil
}

func findDraft(r protocol.Reader, id care.ID) (Draft, error) {
	missing := protocol.Refuse("no-draft", "没有这份更正").Offer("/medicine/drafts")
	if !id.Valid() {
		return Draft{}, missing
	}
	draft, _, err := care.Read(r, DraftKind, id)
	if errors.Is(err, protocol.ErrNotFound) {
		return draft, missing
	}
	return draft, err
}

// Return is the input of medicine.return.
type Return struct {
	Medicine care.ID `json:"medicine"`
	Why      string  `json:"why"`
}

// Check implements care.Checked.
func (in Return) Check() error { return reasoned(in.Why) }

func reasoned(why string) error {
	if len([]rune(strings.TrimSpace(why))) < 2 {
		return protocol.Refuse("reason-missing", "请写明理由").OnField("why")
	}
	return nil
}

func giveBack() care.Action {
	return step("medicine.return", "退回药品更正", func(d *care.Deed, in Return) error {
		draft, err := inReview(d, in.Medicine)
		if err != nil {
			return err
		}
		draft.State, draft.Why = returned, strings.TrimSpace(in.Why)
		return care.Put(d, DraftKind, in.Medicine, &draft)
	})
}

// Withdrawal is the input of medicine.withdraw.
type Withdrawal struct {
	Medicine care.ID `json:"medicine"`
	From     string  `json:"from,omitzero" form:"day"` // yyyy-mm-dd; empty: today
	Why      string  `json:"why"`
	Recall   bool    `json:"recall,omitzero"`
}

// Check implements care.Checked.
func (in Withdrawal) Check() error {
	if _, err := time.Parse(time.DateOnly, in.From); in.From != "" && err != nil {
		return protocol.Refuse("from-missing", "请填写从哪天起停用").OnField("from")
	}
	return reasoned(in.Why)
}

// withdraw ends the use of a medicine. One pharmacist is enough: what may harm people does not wait for a second.
func withdraw() care.Action {
	return step("medicine.withdraw", "停用或召回药品", func(d *care.Deed, in Withdrawal) error {
		m, found, err := chart.FindMedicine(d, in.Medicine)
		if err != nil {
			return err
		}
		if !found {
			return noMedicine()
		}
		today := d.Now().In(care.Zone).Format(time.DateOnly)
		if in.From == "" || in.Recall {
			in.From = today
		}
		m.Withdrawn = &chart.MedicineWithdrawn{From: in.From, Why: strings.TrimSpace(in.Why), Recall: in.Recall}
		m.Version, m.By, m.At = m.Version+1, d.Actor.ID, d.Now()
		_, err = care.Write(d, chart.MedicineKind, protocol.Draft{Ref: chart.MedicineKind.Ref(in.Medicine), Scopes: published}, &m)
		return err
	})
}

func noMedicine() *protocol.Refusal {
	return protocol.Refuse("no-such-medicine", "没有找到这种药").Offer("/medicine")
}
