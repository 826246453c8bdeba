package notifiable

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
)

const actFollow protocol.ActionName = "notifiable.follow"

const (
	taskReason = "notifiable"

	// lookBack keeps the old notes of an upgraded county from opening tasks. It exceeds a week's outage.
	lookBack = 30 * 24 * time.Hour
)

type noteInput struct {
	Note care.ID `json:"note"`
}

// wantedTask is the task that this site should have open; nil for none. The station of the visit keeps the doctor's
// and the county the township's, so the two never write the same record.
// The township's names no person, because that would open the whole chart to every county doctor.
func (p *report) wantedTask(r protocol.Reader) *care.Task {
	t := &care.Task{
		Reason: taskReason, For: care.CountyDoctor, Site: p.site, Path: cardPath + string(p.id),
		About: CardKind.Ref(p.id), Now: p.urgent(), Staff: cmp.Or(p.filers...),
	}
	county := r.Site() == protocol.County
	switch {
	case county && p.amends():
		t.Words = "已报出的传染病报告卡有变动，请在直报系统订正或删除"
	case county && p.awaitsTownship() && t.Now:
		t.Words = "有传染病须在诊断后 2 小时内网络直报"
	case county && p.awaitsTownship():
		t.Words = "有传染病须在诊断后 24 小时内网络直报"
	case r.Site() != p.site || county || !p.awaitsDoctor():
		return nil
	case p.protected != nil && !t.Now: // the home page also lists the visit, with the same minute
		t.For, t.Words = care.Doctor, care.NeutralTaskWords
	case p.protected != nil: // the home page would show the name beside it
		t.For, t.Words = care.Doctor, p.doctorsWords()
	default:
		t.For, t.Person, t.Words = care.Doctor, p.person, p.doctorsWords()
	}
	if !p.amends() && !t.Now {
		t.Due = p.diagnosed.Add(p.deadline())
	}
	return t
}

func (p *report) doctorsWords() string {
	if p.urgent() {
		return "请马上电话报告乡镇卫生院，并填写传染病报告卡：须在诊断后 2 小时内报出"
	}
	return "请填写传染病报告卡：须在诊断后 24 小时内报出"
}

// taskChanges compares this site's tasks about a note with the wanted one.
func taskChanges(r protocol.Reader, note care.ID) (open *care.Task, id care.ID, stale []care.ID, err error) {
	p, changed, err := load(r, note)
	if err != nil {
		return nil, "", nil, err
	}
	role := care.Doctor
	if r.Site() == protocol.County {
		role = care.CountyDoctor
	}
	open = p.wantedTask(r)
	for n := 0; ; n++ {
		id = taskReason + "-" + care.ID(role) + "-" + note + "-" + care.ID(strconv.Itoa(n))
		t, err := care.ReadOrNone(r, care.TaskKind, id)
		switch {
		case err != nil:
			return nil, "", nil, err
		case t.State == "":
			if n == 0 && p.card.At.IsZero() && r.Now().Sub(changed) > lookBack {
				open = nil
			}
			return open, id, stale, nil
		case t.State != "open":
		case open != nil && open.Words == t.Words && open.Person == t.Person:
			open = nil
		case t.Site == r.Site() || role == care.CountyDoctor:
			stale = append(stale, id)
		}
	}
}

func follow(d *care.Deed, in noteInput) error {
	if err := askToReportAgain(d, in.Note); err != nil {
		return err
	}
	open, id, stale, err := taskChanges(d, in.Note)
	for i := 0; i < len(stale) && err == nil; i++ {
		err = care.ReviewTask(d, stale[i])
	}
	if err != nil || open == nil {
		return err
	}
	return cardTask.Open(d, id, *open)
}

// affected lists a note and, if it has a card, the person's later notes, for which that card may have stood.
func affected(r protocol.Reader, note care.ID) ([]care.ID, error) {
	card, err := care.ReadOrNone(r, CardKind, note)
	if err != nil || card.Person == "" {
		return []care.ID{note}, err
	}
	later, err := care.IDs(r, chart.VisitNotesByPerson.For(card.Person).Since(card.Diagnosed))
	return append(later, note), err
}

func follower() care.Reaction {
	watched := []protocol.Kind{chart.KindVisitNote, KindCard, KindFiling}
	do := func(r protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
		var notes []care.ID
		for _, w := range c.Writes {
			if slices.Contains(watched, w.Ref.Kind) {
				more, err := affected(r, w.Ref.ID)
				if err != nil {
					return nil, err
				}
				notes = append(notes, more...)
			}
		}
		for _, note := range slices.Compact(sorting.Sorted(slices.Values(notes))) {
			open, _, stale, err := taskChanges(r, note)
			if err != nil {
				return nil, err
			}
			again, err := missingReportAgain(r, note)
			if err != nil {
				return nil, err
			}
			if open == nil && len(stale) == 0 && again == nil {
				continue
			}
			raw, err := protocol.Encode(noteInput{note})
			if err != nil {
				return nil, err
			}
			// The default key would be the same at the station and in the county, which both answer this Change.
			key := fmt.Sprintf("notifiable:%s:%s:%d", r.Site(), c.Position, len(out))
			out = append(out, care.Request{Actor: care.Machine("notifiable"), Name: actFollow, Input: raw, Key: key})
		}
		return out, nil
	}
	return care.Reaction{Name: "notifiable-follow", Place: care.Everywhere, Kinds: watched, Unread: true, Do: do}
}
