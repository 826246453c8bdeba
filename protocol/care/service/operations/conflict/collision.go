package conflict

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/seal"
)

// Collision says that a restored or cloned station gave two records the same ID.
type Collision struct {
	Site          protocol.Site
	Incarnation   protocol.Incarnation // under which the second was journaled again
	About         protocol.Ref
	First, Second care.ID // their patients; empty for a record about nobody
	Separated     bool
}

// Report opens one task for a fork and a pair of patients, and closes the tasks that offered a choice between the two
// records. It writes nothing when both are done.
func (c Collision) Report(ctx context.Context, s protocol.Store, actor protocol.Actor) error {
	var told bool
	var choices []care.ID
	err := s.View(ctx, func(r protocol.Reader) (err error) {
		if told, err = care.Exists(r, care.TaskKind.Ref(c.taskID())); err != nil {
			return err
		}
		choices, err = c.obsoleteChoices(r)
		return err
	})
	if err != nil || told && len(choices) == 0 {
		return err
	}
	order := protocol.Order{Actor: actor, Action: "collision.report", Purpose: care.ForOperations, Lane: protocol.Clinical}
	_, err = s.Do(ctx, order, func(tx protocol.Tx) error {
		d := care.NewDeed(tx, actor)
		for _, id := range choices {
			if err := care.DecideTask(d, id, "separated"); err != nil {
				return err
			}
		}
		return c.openTask(d)
	})
	return err
}

func (c Collision) taskID() care.ID {
	sum := seal.Sum(fmt.Append(nil, c.Site, " ", uint64(c.Incarnation), " ", c.First, " ", c.Second, " ", c.Separated))
	return care.ID("collision-" + sum.String()[:24])
}

func (c Collision) obsoleteChoices(r protocol.Reader) (out []care.ID, err error) {
	heads, err := r.Heads(c.About)
	if err != nil || len(heads) > 1 {
		return nil, err
	}
	return openChoices(r, c.About)
}

const (
	separatedWords = "%s的机器曾被还原或复制，%s和%s的记录用了同一个编号。系统已把两份记录分开。请与村医一起核对两人的档案、过敏史、处方、预约和缴费；移走的记录需要重新签名，已发给医院的要通知更正。"
	mixedWords     = "%s的机器曾被还原或复制，%s和%s的记录用了同一个编号，系统未能全部分开。核对之前不要依据这两人的档案用药，并请联系运维人员。"

	// For records about no patient, such as stock movements.
	separatedSiteWords = "%s的机器曾被还原或复制，有不属于任何居民的记录用了同一个编号。系统已把它们分开。请与村医一起核对本站的药品库存和现金日结。"
	mixedSiteWords     = "%s的机器曾被还原或复制，有不属于任何居民的记录用了同一个编号，系统未能全部分开。请联系运维人员。"
)

// openTask leaves the task without a Person: it names two, and must not appear in the copy of either's data.
func (c Collision) openTask(d *care.Deed) error {
	words, err := c.words(d)
	if err != nil {
		return err
	}
	return care.Task{
		Reason: reasonCollision,
		For:    care.Supervisor,
		Site:   c.Site,
		Words:  words,
		Path:   "/conflict/" + string(c.taskID()),
		Now:    !c.Separated,
	}.Open(d, c.taskID())
}

func (c Collision) words(r protocol.Reader) (string, error) {
	site := care.SiteLabel(r, c.Site)
	forPatients, forSite := mixedWords, mixedSiteWords
	if c.Separated {
		forPatients, forSite = separatedWords, separatedSiteWords
	}
	if c.First == "" && c.Second == "" {
		return fmt.Sprintf(forSite, site), nil
	}
	first, err := patientName(r, c.First)
	if err != nil {
		return "", err
	}
	second, err := patientName(r, c.Second)
	return fmt.Sprintf(forPatients, site, first, second), err
}

// patientName adds the date of birth, since villagers share names.
func patientName(r protocol.Reader, id care.ID) (string, error) {
	if id == "" {
		return "站点事务", nil
	}
	p, err := care.ReadOrNone(r, care.ResidentKind, id)
	return fmt.Sprintf("%s（%s）", cmp.Or(p.Name, string(id)), cmp.Or(p.BirthText(), "出生日期不详")), err
}

// createdTwice reports whether a head is another record to which a station gave the same ID. Merging would mix two
// patients; the county separates them instead.
func createdTwice(r protocol.Reader, rec *protocol.Record) (bool, error) {
	history, err := r.History(rec.Ref)
	at := slices.IndexFunc(history, func(h protocol.Head) bool { return h.Rev.ID() == rec.Ref.ID })
	if err != nil || at < 0 {
		return false, err
	}
	minted := &history[at]
	return slices.ContainsFunc(history, func(h protocol.Head) bool {
		return len(h.Parents) == 0 && h.Site == minted.Site && h.N == minted.N && h.HLC != minted.HLC
	}), nil
}
