package medicine

// Migrate implements protocol.Migrator for the entry that the draft holds.
func (d *Draft) Migrate() { d.Medicine.Migrate() }
