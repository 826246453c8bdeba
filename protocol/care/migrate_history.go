package care

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
)

// CountyReactor is the Name of the county's Reactor.
const CountyReactor = "county.reactions"

// firstMarkedLevel is the lowest level whose start a site records. Nothing is history to a reaction of a lower one.
const firstMarkedLevel = 7

// LevelStart marks where a program of a ledger level took over a site's feed.
type LevelStart struct {
	Level int             `json:"level"`
	After protocol.Cursor `json:"after,omitzero"` // the last Change of the history
	At    time.Time       `json:"at"`
}

// LevelStarts is a Reactor's record of the upgrades at its site. The stored form has a field each for levels 7 and 8. A
// program that is put back may drop the marks above its own level, and the next upgrade then sets them again.
type LevelStarts struct {
	Seventh       LevelStart      `json:"release,omitzero"`
	ReconcileFrom protocol.Cursor `json:"reconcileFrom,omitzero"` // the first Change of level 8
	Later         []LevelStart    `json:"later,omitempty"`
}

// of has a zero Level if the start is not marked.
func (s *LevelStarts) of(level int) LevelStart {
	switch level {
	case 7:
		return s.Seventh
	case 8:
		if s.ReconcileFrom == 0 {
			return LevelStart{}
		}
		return LevelStart{Level: 8, After: s.ReconcileFrom - 1, At: s.of(9).At} // its own time was not stored
	}
	if at := slices.IndexFunc(s.Later, func(start LevelStart) bool { return start.Level == level }); at >= 0 {
		return s.Later[at]
	}
	return LevelStart{}
}

func (s *LevelStarts) mark(start LevelStart) {
	switch start.Level {
	case 7:
		s.Seventh = start
	case 8:
		s.ReconcileFrom = start.After + 1
	default:
		s.Later = append(s.Later, start)
	}
}

// markMissing marks each level that has no start yet, and reports whether one of them has a history. A level that the
// county's ledger has reached without a mark has none: the county was founded at it.
func (s *LevelStarts) markMissing(r protocol.Reader, feedEnd protocol.Cursor) (upgraded bool, _ error) {
	for level := firstMarkedLevel; level <= protocol.SupportedLevel(); level++ {
		if s.of(level).Level == level {
			continue
		}
		founded, err := levelReached(r, level)
		if err != nil {
			return false, err
		}
		start := LevelStart{Level: level, At: r.Now()}
		if !founded {
			start.After = feedEnd
		}
		s.mark(start)
		upgraded = upgraded || start.After > 0
	}
	return upgraded, nil
}

// isHistory reports whether the site held an item before its program had a reaction. The time guards against a repaired
// store, which numbers its feed anew.
func (s *LevelStarts) isHistory(re *Reaction, it *protocol.Item) bool {
	start := s.of(re.Since())
	return it.Cursor <= start.After && !it.Change.HLC.Time().After(start.At)
}

// StartAt is where a site's program first had the migration, as far as r knows. Its Level is zero if that is not marked.
func (m Migration) StartAt(r protocol.Reader, site protocol.Site) (LevelStart, error) {
	p, err := ReadOrNone(r, CursorKind, reactorRef(site).ID)
	return p.of(m.Level), err
}

// precedes reports whether the program that wrote a revision is known to have had the migration, by the cursor that its
// site saved last before. The HLC orders a site's own Changes whatever its clock said.
func (m Migration) precedes(r protocol.Reader, h *protocol.Head) (bool, error) {
	saves, err := r.History(reactorRef(h.Site))
	if err != nil && !errors.Is(err, protocol.ErrNotFound) {
		return false, err
	}
	saves = slices.DeleteFunc(slices.Clone(saves), func(save protocol.Head) bool { return save.HLC > h.HLC || len(save.Value) == 0 })
	if len(saves) == 0 {
		return false, nil
	}
	last := slices.MaxFunc(saves, func(a, b protocol.Head) int { return cmp.Compare(a.HLC, b.HLC) })
	var p Progress
	err = last.Decode(&p)
	return p.of(m.Level).Level != 0, err
}

func reactorRef(site protocol.Site) protocol.Ref {
	return CursorKind.Ref(ID(site) + ".reactions")
}

// Since is the ledger level that brought a reaction.
func (re *Reaction) Since() int { return migrationOf(migrationReaction, re.Name).Level }
