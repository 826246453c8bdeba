package medicine

import (
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// RuleKeepers may change and approve the county's rules.
var RuleKeepers = []care.Role{care.Pharmacist, care.CountyDoctor}

// Names by which a host brings a workbook in: ViewWorkbook reads it, and its result is the input of ActProposeRules.
const (
	ViewWorkbook    protocol.ActionName = "medicine.rules-workbook"
	ActProposeRules protocol.ActionName = "medicine.propose-rules"
)

// Paths of the rules' pages. A workbook is posted to RulesUploadPath.
const (
	RulesUploadPath = "/medicine/rules/upload"
	RulesDraftPath  = "/medicine/rules/draft"
	rulesPath       = "/medicine/rules"
)

const actApproveRules protocol.ActionName = "medicine.approve-rules"

// maxAmendmentBytes leaves room in one record for the approval.
const maxAmendmentBytes = protocol.MaxValueBytes - 4<<10

func ruleAction(name protocol.ActionName, title string) care.Action {
	return care.Action{
		Name: name, Title: title, Roles: RuleKeepers,
		Place: care.InCounty, Purpose: care.ForOperations, Lane: protocol.Administrative,
	}
}

// Proposal is the input of medicine.propose-rules. It has either Amendments or Restore.
type Proposal struct {
	Edition    string     `json:"edition,omitempty"` // of the rules in force that it starts from, if known
	Amendments Amendments `json:"amendments,omitzero"`
	Restore    int        `json:"restore,omitzero"` // a version whose amendments are proposed again
}

func outdated() *protocol.Refusal {
	return protocol.Refuse("rules-outdated", "现行规则已经变了，请重新导出，在新表上修改").Offer(rulesPath)
}

func proposeRules() care.Action {
	return care.Do(ruleAction(ActProposeRules, "提交用药规则"), func(d *care.Deed, in Proposal) error {
		now, err := ruleSetInForce(d)
		if err != nil {
			return err
		}
		if in.Edition != "" && in.Edition != now.edition() {
			return outdated()
		}
		draft, err := care.ReadOrNone(d, ruleSetDraftKind, ruleSetDraftRef.ID)
		if err != nil {
			return err
		}
		if draft.Waiting && draft.By != d.Actor.ID {
			return protocol.Refuse("in-review", "有一份别人提交的规则在等批准，请先批准或放弃").Offer(RulesDraftPath)
		}
		if draft.Waiting { // a proposal starts from the rules in force, so it would drop what the draft holds
			return protocol.Refuse("own-draft-waiting", "您先前提交的规则还在等批准，这次没有提交。请先批准那一份，再重新导出、修改和导入；不要那一份了，就先放弃它").
				Offer(RulesDraftPath)
		}
		if in.Restore != 0 {
			if in.Amendments, err = earlierAmendments(d, in.Restore); err != nil {
				return err
			}
		}
		if err := in.Amendments.sound(); err != nil {
			return err
		}
		draft.Amendments, draft.Waiting, draft.Edit, draft.By, draft.At = in.Amendments, true, draft.Edit+1, d.Actor.ID, d.Now()
		return care.Put(d, ruleSetDraftKind, ruleSetDraftRef.ID, &draft)
	})
}

// fits refuses amendments that one record cannot hold.
func (a *Amendments) fits() error {
	encoded, err := protocol.Encode(a)
	if err != nil || len(encoded) > maxAmendmentBytes {
		return protocol.Refuse("rules-too-many", "本县修改的规则和说明书禁忌合计超过 60 KB，请精简提醒，或把同类药合成一条规则")
	}
	return nil
}

func (a *Amendments) sound() error {
	if err := a.fits(); err != nil {
		return err
	}
	if _, unusable := a.compile(); unusable > 0 {
		return protocol.Refuse("rules-unusable", "有 %d 条规则不能识别，请导出规则表，改正后导入", unusable).Offer(rulesPath)
	}
	return nil
}

// versions lists the approved rule sets, the newest first.
func versions(r protocol.Reader) ([]RuleSet, error) {
	if there, err := care.Exists(r, ruleSetRef); err != nil || !there {
		return nil, err
	}
	heads, err := r.History(ruleSetRef)
	out := make([]RuleSet, len(heads))
	for i := 0; i < len(heads) && err == nil; i++ {
		err = heads[i].Decode(&out[i])
	}
	sorting.SortFunc(out, func(a, b RuleSet) int { return b.Version - a.Version })
	return out, err
}

func earlierAmendments(r protocol.Reader, version int) (Amendments, error) {
	all, err := versions(r)
	if err != nil {
		return Amendments{}, err
	}
	at := slices.IndexFunc(all, func(s RuleSet) bool { return s.Version == version })
	if at < 0 {
		return Amendments{}, protocol.Refuse("no-version", "没有这一版规则").Offer(rulesPath)
	}
	return all[at].Amendments, nil
}

// Decision is the input of medicine.approve-rules and medicine.discard-rules.
type Decision struct {
	Edit int    `json:"edit"`           // the draft that was read
	Note string `json:"note,omitempty"` // of an approval
}

const maxNote = 200 // characters

func waitingDraft(r protocol.Reader, edit int) (RuleSetDraft, error) {
	draft, err := care.ReadOrNone(r, ruleSetDraftKind, ruleSetDraftRef.ID)
	switch {
	case err != nil:
	case !draft.Waiting:
		err = protocol.Refuse("not-waiting", "没有等待批准的规则").Offer(rulesPath)
	case draft.Edit != edit:
		err = protocol.Refuse("edited", "待批准的规则刚刚换过，请重新看一遍").Offer(RulesDraftPath)
	}
	return draft, err
}

func closeDraft(d *care.Deed, draft *RuleSetDraft) error {
	draft.Amendments, draft.Waiting = Amendments{}, false
	return care.Put(d, ruleSetDraftKind, ruleSetDraftRef.ID, draft)
}

// approveRules puts the draft in force in the county and, as they receive it, at the stations.
func approveRules() care.Action {
	return care.Do(ruleAction(actApproveRules, "批准用药规则"), func(d *care.Deed, in Decision) error {
		draft, err := waitingDraft(d, in.Edit)
		if err != nil {
			return err
		}
		if err := qualifiedToApprove(d); err != nil {
			return err
		}
		note := strings.TrimSpace(in.Note)
		if n := len([]rune(note)); n < 2 || n > maxNote {
			return protocol.Refuse("reason-missing", "请用 2 到 200 个字写明审定意见").OnField("note")
		}
		if err := draft.sound(); err != nil { // the program may have been upgraded meanwhile
			return err
		}
		s, err := ruleSetInForce(d)
		if err != nil {
			return err
		}
		s.Amendments, s.Version, s.Builtin, s.Note = draft.Amendments, s.Version+1, builtinDigest(), note
		s.By, s.Approver, s.Role, s.At = d.Actor.ID, care.StaffLabel(d, d.Actor.ID), d.Actor.Role, d.Now()
		if _, err := care.Write(d, ruleSetKind, protocol.Draft{Ref: ruleSetRef, Scopes: published}, &s); err != nil {
			return err
		}
		return closeDraft(d, &draft)
	})
}

func qualifiedToApprove(d *care.Deed) error {
	if d.Actor.Role == care.Pharmacist {
		return care.QualifiedPharmacist(d, d.Actor.ID, d.Now())
	}
	s, err := care.ReadOrNone(d, care.StaffKind, d.Actor.ID)
	if err != nil {
		return err
	}
	return care.Qualified(d, d.Actor.ID, s.Organisation, d.Now())
}

func discardRules() care.Action {
	return care.Do(ruleAction("medicine.discard-rules", "放弃待批准的用药规则"), func(d *care.Deed, in Decision) error {
		draft, err := waitingDraft(d, in.Edit)
		if err != nil {
			return err
		}
		return closeDraft(d, &draft)
	})
}
