package boot

// migrator is a configuration with keys of an earlier release, which its program's migrate.go converts.
type migrator interface{ Migrate() }

// migrate runs once a configuration is decoded and its paths are resolved.
func migrate(config any) {
	if m, ok := config.(migrator); ok {
		m.Migrate()
	}
}

// renamedSections are keys that stored shared settings, and the files that they were applied from, may still have. Each
// has today's name, under which a section replaces it.
var renamedSections = map[string]string{"platform": "platforms"}
