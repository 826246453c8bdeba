package privacy

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// The register of new purposes and of partners (care.Use). An entry holds when somebody assessed what it
// can do to people, and somebody else said yes (PIPL 55). What a partner gets by itself stops when no
// term of its entry holds any more, and goes on with the next.

const (
	// longestTerm is for how many years a contract and an assessment hold at most.
	longestTerm = 5
	// keptTerms is how many terms stand in an entry, which is one value; those before are in its history, for ever.
	keptTerms = 8
	mostWords = 1000 // runes of a risk, and of what is done about it
	mostLine  = 300
)

// writeUse writes an entry, and takes back what somebody was reminded of: a chore looks at it anew.
func writeUse(d *care.Deed, id care.ID, u *care.Use) error {
	for len(u.Terms) > keptTerms {
		over := slices.IndexFunc(u.Terms, func(t care.Term) bool { return !t.Holds(d.Now()) })
		u.Terms = slices.Delete(u.Terms, max(over, 0), max(over, 0)+1)
	}
	draft := protocol.Draft{Ref: care.UseKind.Ref(id), Scopes: []protocol.Scope{protocol.CatalogueScope}}
	if _, err := care.Write(d, care.UseKind, draft, u); err != nil {
		return err
	}
	return forgetReminders(d, id)
}

// NewUse is the input of privacy.register.
type NewUse struct {
	To       care.ID `json:"to,omitempty"` // who gets data by themselves (care.Partner.Name); empty: nobody
	Partner  bool    `json:"partner"`
	Title    string  `json:"title"`
	Data     string  `json:"data"`
	Why      string  `json:"why"`
	Contract string  `json:"contract"`
	Until    string  `json:"until" form:"day"`

	Ground care.Ground `json:"ground"`
}

// Check implements care.Checked.
func (in NewUse) Check() error {
	for _, f := range []struct{ field, text string }{{"title", in.Title}, {"data", in.Data}, {"why", in.Why}} {
		if strings.TrimSpace(f.text) == "" {
			return protocol.Refuse("field-missing", "这一项要填写").OnField(f.field)
		}
		if err := short(f.field, f.text, mostLine); err != nil {
			return err
		}
	}
	if !in.Ground.Known() {
		return protocol.Refuse("ground-missing", "请选择凭什么可以用这些信息").OnField("ground")
	}
	if (in.Partner || in.To != "") && strings.TrimSpace(in.Contract) == "" {
		return protocol.Refuse("contract-missing", "委托别人处理要先签合同，请填写合同编号").OnField("contract")
	}
	if in.To != "" && !in.To.Valid() {
		return protocol.Refuse("partner-wrong", "请从列表里选择接口").OnField("to")
	}
	if _, err := time.Parse(time.DateOnly, in.Until); err != nil {
		return protocol.Refuse("until-missing", "请填写到哪一天为止").OnField("until")
	}
	return short("contract", in.Contract, mostLine)
}

func short(field, text string, most int) error {
	if len([]rune(text)) > most {
		return protocol.Refuse("too-long", "写得太长，请缩短").OnField(field)
	}
	return nil
}

// deed is one step of the register, in the county.
func deed(name protocol.ActionName, title string, assured uint8, roles ...care.Role) care.Action {
	return care.Action{Name: name, Title: title, Roles: roles, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.InCounty, Assured: assured}
}

func register() care.Action {
	return care.Do(deed("privacy.register", "登记新的用途或合作方", 0, care.Supervisor), func(d *care.Deed, in NewUse) error {
		id, u := in.To, care.Use{}
		if id == "" {
			id = d.NewID()
		} else {
			var err error
			if u, err = care.ReadOrNone(d, care.UseKind, id); err != nil {
				return err
			}
		}
		if len(u.Terms) > 0 && u.Newest().Ended.IsZero() {
			return protocol.Refuse("use-known", "已经登记过。续签合同请在“做影响评估”里填写新的合同和日期").OnField("to")
		}
		u.Partner, u.Title, u.Data, u.Why, u.Ground, u.Owner, u.At = in.Partner || in.To != "", in.Title, in.Data, in.Why, in.Ground, d.Actor.ID, d.Now()
		u.Terms = append(u.Terms, care.Term{Contract: in.Contract, Until: in.Until})
		return writeUse(d, id, &u)
	})
}

// Assessment is the input of privacy.assess. With another contract or day it renews the entry.
type Assessment struct {
	Use      care.ID `json:"use"`
	Risk     string  `json:"risk"`
	Measures string  `json:"measures"`
	Contract string  `json:"contract,omitempty"`         // empty: as it was
	Until    string  `json:"until,omitempty" form:"day"` // empty: as it was

	Ground care.Ground `json:"ground,omitempty"` // empty: as it was
}

// Check implements care.Checked.
func (in Assessment) Check() error {
	if strings.TrimSpace(in.Risk) == "" {
		return protocol.Refuse("risk-missing", "请写明对居民可能有什么影响").OnField("risk")
	}
	if strings.TrimSpace(in.Measures) == "" {
		return protocol.Refuse("measures-missing", "请写明用什么办法防止").OnField("measures")
	}
	if _, err := time.Parse(time.DateOnly, in.Until); in.Until != "" && err != nil {
		return protocol.Refuse("until-missing", "请填写到哪一天为止").OnField("until")
	}
	return errors.Join(short("risk", in.Risk, mostWords), short("measures", in.Measures, mostWords), short("contract", in.Contract, mostLine))
}

// assess writes a new term beside the one that holds: that goes on until the new one is approved, and
// ends on its own day.
func assess() care.Action {
	return care.Do(deed("privacy.assess", "个人信息保护影响评估", 0, care.Supervisor), func(d *care.Deed, in Assessment) error {
		u, err := openUse(d, in.Use)
		if err != nil {
			return err
		}
		if u.Ground = cmp.Or(in.Ground, u.Ground); !u.Ground.Known() {
			return protocol.Refuse("ground-missing", "请选择凭什么可以用这些信息").OnField("ground")
		}
		t := *u.Newest()
		if cmp.Or(in.Until, t.Until) == "" {
			return protocol.Refuse("until-missing", "请填写到哪一天为止").OnField("until")
		}
		if t.Assessed.IsZero() { // it was only registered: this is its assessment
			u.Terms = u.Terms[:max(len(u.Terms)-1, 0)]
		}
		u.Terms = append(u.Terms, care.Term{Contract: cmp.Or(in.Contract, t.Contract), Until: cmp.Or(in.Until, t.Until),
			Risk: in.Risk, Measures: in.Measures, Assessor: d.Actor.ID, Assessed: d.Now()})
		return writeUse(d, in.Use, &u)
	})
}

func openUse(d *care.Deed, id care.ID) (care.Use, error) {
	u, _, err := care.Read(d, care.UseKind, id)
	if err != nil {
		return u, notHere(err)
	}
	if !u.Newest().Ended.IsZero() {
		err = protocol.Refuse("use-ended", "这一项已经停止，请重新登记")
	}
	return u, err
}

// Named names an entry.
type Named struct {
	Use care.ID `json:"use"`
}

// admit is the gate: nothing goes live without an assessment, or on one person's word.
func admit() care.Action {
	return care.Do(deed("privacy.admit", "批准新的用途或合作方", 2, care.Security), func(d *care.Deed, in Named) error {
		u, err := openUse(d, in.Use)
		if err != nil {
			return err
		}
		t := u.Newest()
		switch {
		case t.Assessed.IsZero() || !t.Withdrawn.IsZero():
			return protocol.Refuse("not-assessed", "尚未做影响评估，不能开始").Offer("/privacy/register")
		case t.Assessor == d.Actor.ID || u.Owner == d.Actor.ID:
			return protocol.Refuse("two-people", "登记、评估和批准不能是同一个人")
		case t.Until > d.Now().In(care.Zone).AddDate(longestTerm, 0, 0).Format(time.DateOnly):
			return protocol.Refuse("too-far", "合同和影响评估最长 5 年，请重新评估并填写近一些的日期")
		}
		t.Approver, t.Since = d.Actor.ID, d.Now()
		if !t.Holds(d.Now()) {
			return protocol.Refuse("use-over", "登记的期限已经过了，请重新登记")
		}
		return writeUse(d, in.Use, &u)
	})
}

// Ending is the input of privacy.end and privacy.withdraw.
type Ending struct {
	Use   care.ID `json:"use"`
	Words string  `json:"words"`
}

// Check implements care.Checked.
func (in Ending) Check() error { return short("words", in.Words, mostLine) }

func endUse() care.Action {
	return care.Do(deed("privacy.end", "停止一项用途或合作", 0, care.Supervisor), func(d *care.Deed, in Ending) error {
		if strings.TrimSpace(in.Words) == "" {
			return protocol.Refuse("words-missing", "请写明对方手里的信息怎么处理了，例如已经删除").OnField("words")
		}
		u, err := openUse(d, in.Use)
		if err != nil {
			return err
		}
		for i := range u.Terms {
			if t := &u.Terms[i]; t.Ended.IsZero() {
				t.Ended, t.Words = d.Now(), in.Words
			}
		}
		return writeUse(d, in.Use, &u)
	})
}

// withdraw stops at once what turned out to harm people. The work together goes on with the next
// assessment that is approved.
func withdraw() care.Action {
	return care.Do(deed("privacy.withdraw", "撤回影响评估", 0, care.Supervisor, care.Security), func(d *care.Deed, in Ending) error {
		if strings.TrimSpace(in.Words) == "" {
			return protocol.Refuse("reason-missing", "请写明原因").OnField("words")
		}
		u, err := openUse(d, in.Use)
		if err != nil {
			return err
		}
		if u.InForce(d.Now()) == nil {
			return protocol.Refuse("not-in-force", "这一项现在没有在用").Offer("/privacy/register")
		}
		for i := range u.Terms {
			if t := &u.Terms[i]; t.Holds(d.Now()) {
				t.Withdrawn, t.Words = d.Now(), in.Words
			}
		}
		return writeUse(d, in.Use, &u)
	})
}
