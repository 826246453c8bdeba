package care

import (
	_ "embed"
	"fmt"
	"strconv"
	"strings"

	"xiangyi/protocol"
)

//go:embed migrations.txt
var migrationList string

var migrations = parseMigrations(migrationList)

type migrationKind string

const (
	migrationPass     migrationKind = "pass"
	migrationLate     migrationKind = "late"
	migrationFeature  migrationKind = "feature"
	migrationReaction migrationKind = "reaction"
)

// Migration is a line of migrations.txt.
type Migration struct {
	Name  string
	Level int // the ledger level that brought it

	kind  migrationKind
	place int // in the list
}

type migrationKey struct {
	kind migrationKind
	name string
}

// parseMigrations panics on a malformed line, since the list is part of the program.
func parseMigrations(text string) map[migrationKey]Migration {
	all := map[migrationKey]Migration{}
	last := 0
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) == 0 || strings.HasPrefix(fields[0], "#") {
			continue
		}
		if len(fields) != 3 {
			panic("migrations.txt: want level, kind and name in " + line)
		}
		level, _ := strconv.Atoi(fields[0]) // zero fails below
		if level < max(last, 1) || level > protocol.SupportedLevel() {
			panic("migrations.txt: the level is out of order in " + line)
		}
		key := migrationKey{migrationKind(fields[1]), fields[2]}
		if _, twice := all[key]; twice {
			panic("migrations.txt: repeated " + line)
		}
		all[key] = Migration{Name: key.name, Level: level, kind: key.kind, place: len(all)}
		last = level
	}
	return all
}

// migrationOf takes what the list lacks for new in this release, which is the safe side: it acts on no old record unasked.
func migrationOf(kind migrationKind, name string) Migration {
	if m, listed := migrations[migrationKey{kind, name}]; listed {
		return m
	}
	return Migration{Name: name, Level: protocol.SupportedLevel(), kind: kind, place: len(migrations)}
}

// MigrationNamed returns a pass, a feature or a conversion of late Changes. It is for package variables, and panics if the
// list lacks the name.
func MigrationNamed(name string) Migration {
	for _, kind := range []migrationKind{migrationPass, migrationFeature, migrationLate} {
		if m, listed := migrations[migrationKey{kind, name}]; listed {
			return m
		}
	}
	panic("migrations.txt lacks " + name)
}

// Reached reports whether the county can no longer go back to a program without the migration, which is also true of a
// new county. That level's passes may still be running. A station is not told, and gets false.
func (m Migration) Reached(r protocol.Reader) (bool, error) { return levelReached(r, m.Level) }

func levelReached(r protocol.Reader, level int) (bool, error) {
	if r.Site() != protocol.County {
		return false, nil
	}
	v, err := ReadOrNone(r, LevelKind, protocol.LevelRef.ID)
	if err != nil {
		return false, fmt.Errorf("read the ledger level: %w", err)
	}
	return reached(v.Level, level), nil
}

// reached takes level 0 for a new county, which rises to the supported level by itself.
func reached(level, wanted int) bool { return level == 0 || level >= wanted }
