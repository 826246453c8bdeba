package fleet

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/stationlevel"
)

const actNoteLevel protocol.ActionName = "fleet.note-level"

const reasonBehind = "station-behind"

// behindTask needs no page, so that any program can list it. A doctor who closes it by hand gets no second one.
var behindTask = care.TaskType{
	Reason:       reasonBehind,
	Label:        "本站程序待升级",
	For:          []care.Role{care.Doctor},
	ClosedByHand: true,
	OpenWhile:    care.TaskRule{Reads: []protocol.Kind{stationlevel.Kind, care.KindAdmission}, Result: behindResult},
}

const behindWords = "本站程序比县中心旧，有些提醒可能显示不出来。请保持主机开机联网，等待升级；开药前当面核对过敏史和停药情况。升级后本条自动办结。"

// behindTaskID differs for each upgrade of the county, and for each time that the station goes back.
func behindTaskID(site protocol.Site, record *stationlevel.Record) care.ID {
	return care.ID(fmt.Sprintf("%s-%s-%d-%d", reasonBehind, site, protocol.SupportedLevel(), max(0, record.Reported.Unix())))
}

func behindResult(r protocol.Reader, id care.ID, t care.Task) (string, error) {
	record, _, err := care.Read(r, stationlevel.RecordKind, stationlevel.Ref(t.Site).ID)
	if err != nil {
		return "", err
	}
	inUse, err := stationlevel.InUse(r, t.Site)
	if err != nil {
		return "", err
	}
	switch {
	case !record.Behind():
		return "upgraded", nil
	case !inUse, id != behindTaskID(t.Site, &record):
		return care.TaskObsolete, nil
	}
	return "", nil
}

// levelNote is the input of fleet.note-level.
type levelNote struct {
	Site     protocol.Site `json:"site"`
	Level    int           `json:"level"`
	Reported time.Time     `json:"reported,omitzero"`
}

// supersedes reports whether a note is newer than the record, since a new leader may hold an old report. A time in the
// future was stored under a wrong clock.
func (in *levelNote) supersedes(record *stationlevel.Record, now time.Time) bool {
	return in.Reported.After(record.Reported) || record.Reported.After(now.Add(maxClockOffset))
}

// noteLevel stores a station's level, and gives the doctor of a station that is behind the task.
func noteLevel() care.Action {
	return care.Do(systemStep(actNoteLevel, "记录站点程序是否落后"), func(d *care.Deed, in levelNote) error {
		ref := stationlevel.Ref(in.Site)
		stored, err := care.Exists(d, ref)
		if err != nil {
			return err
		}
		record, err := care.ReadOrNone(d, stationlevel.RecordKind, ref.ID)
		if err != nil {
			return err
		}
		if !stored || in.supersedes(&record, d.Now()) {
			record.Level, record.Reported = in.Level, in.Reported
			if err := care.Put(d, stationlevel.RecordKind, ref.ID, &record); err != nil {
				return err
			}
		}
		if !record.Behind() {
			return nil
		}
		task := care.Task{Site: in.Site, About: care.AdmissionRef(in.Site), Words: behindWords}
		return behindTask.Open(d, behindTaskID(in.Site, &record), task)
	})
}

// IsBehind reports whether a station runs an older program than the county, or has yet to send what that program wrote.
func (m *Machine) IsBehind() bool { return slices.Contains(m.Problems, Behind) }

// RunsCurrentProgram reports whether a station's last report came from a program of the county's level.
func (m *Machine) RunsCurrentProgram() bool {
	return m.Contact.Health != nil && m.Contact.Health.Level >= protocol.SupportedLevel()
}

// LevelsDue lists what to run after a survey, so that the ledger follows the stations' reports. While no station is
// upgraded or goes back, that is nothing.
func LevelsDue(r protocol.Reader, all []Machine) (due []care.Request, _ error) {
	for i := range all {
		note, err := levelDue(r, &all[i])
		if err != nil {
			return nil, fmt.Errorf("compare the level of station %s: %w", all[i].Name, err)
		}
		if note == nil {
			continue
		}
		input, err := protocol.Encode(note)
		if err != nil {
			return nil, err
		}
		due = append(due, care.Request{Actor: care.Machine("fleet"), Name: actNoteLevel, Input: input})
	}
	return due, nil
}

func levelDue(r protocol.Reader, m *Machine) (*levelNote, error) {
	if m.Node || slices.Contains(m.Problems, NotInstalled) {
		return nil, nil
	}
	health := m.Contact.Health
	wentBack := !m.IsBehind() && health != nil && !m.RunsCurrentProgram()
	if !m.IsBehind() && !wentBack {
		return nil, nil
	}
	site := protocol.Site(m.Name)
	record, err := care.ReadOrNone(r, stationlevel.RecordKind, stationlevel.Ref(site).ID)
	if err != nil {
		return nil, err
	}
	software, err := care.ReadOrNone(r, SoftwareKind, SoftwareRef(site).ID)
	if err != nil {
		return nil, err
	}
	mayRollBack := software.Step == Trying
	caughtUp := m.IsBehind() && m.RunsCurrentProgram() && health.Waiting == 0 && !mayRollBack
	if wentBack || caughtUp {
		note := &levelNote{Site: site, Level: health.Level, Reported: m.Contact.Reported}
		if !note.supersedes(&record, r.Now()) {
			return nil, nil
		}
		return note, nil
	}
	told, err := care.Exists(r, care.TaskKind.Ref(behindTaskID(site, &record)))
	if err != nil {
		return nil, err
	}
	if told || !record.Behind() { // the list of a large fleet lags
		return nil, nil
	}
	return &levelNote{Site: site, Level: record.Level, Reported: record.Reported}, nil
}

// RecordedBelow reports whether the county has recorded a station's program as older than a ledger level.
func RecordedBelow(r protocol.Reader, site protocol.Site, level int) (bool, error) {
	record, _, err := care.Read(r, stationlevel.RecordKind, stationlevel.Ref(site).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read the level of station %s: %w", site, err)
	}
	return record.Level < level, nil
}
