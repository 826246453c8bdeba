package fleet

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/internal/stationlevel"
)

// Health is a machine's report on itself. It travels as JSON with a station's pulls, is no record, and names nobody.
type Health struct {
	Clock       time.Time `json:"clock"`
	Version     string    `json:"version,omitempty"`
	Level       int       `json:"level,omitzero"` // a station's protocol.SupportedLevel
	DiskFree    uint64    `json:"free"`
	DiskTotal   uint64    `json:"total"`
	FreePercent int       `json:"df,omitzero"`   // of the whole disk; the two above are capped
	Certificate time.Time `json:"cert,omitzero"` // the first expiry of any
	Waiting     uint64    `json:"waiting,omitzero"`
	Oldest      time.Time `json:"oldest,omitzero"` // of the Changes that wait
	Devices     int       `json:"devices,omitzero"`
	Faulty      int       `json:"faulty,omitzero"`  // of those devices
	Traffic     uint64    `json:"traffic,omitzero"` // uplink bytes in this calendar month
	Faults      []Problem `json:"faults,omitempty"` // those that only the machine can know

	Unconfirmed  int           `json:"unconfirmed,omitzero"` // devices that are neither faulty nor known to work
	DeviceStates []DeviceState `json:"states,omitempty"`     // of those and the faulty ones, as many as fit

	Sync   *Sync         `json:"sync,omitempty"`   // nil for a node, and for a station of release 0.7
	Backup *BackupReport `json:"backup,omitempty"` // nil for a station
	Runway *Runway       `json:"runway,omitempty"` // nil: not known yet
	Kit    *Kit          `json:"kit,omitempty"`    // nil for a station, and for a node that knows of no export
}

// Kit is how the recovery kit stands that was last exported on a node.
type Kit struct {
	At      time.Time `json:"at"`
	Changed []string  `json:"changed,omitempty"` // since then, of "keys", "erasures", "ca", "addresses" and "settings"
}

// Free is the free share, from 0 to 1, of the space that the free-space rules count.
func (h *Health) Free() float64 { return float64(h.DiskFree) / float64(max(h.DiskTotal, 1)) }

// The free shares below which a machine refuses photos, and routine work.
const (
	diskLow  = 0.15
	diskFull = 0.07
)

const (
	maxClockOffset  = 2 * time.Minute
	certificateSoon = 30 * 24 * time.Hour // a station renews earlier than this

	// ReportInterval is the longest time between two reports of a machine that is online.
	ReportInterval = 5 * time.Minute
	// OfflineAfter allows for a few pulls, which are at most 32 s apart.
	OfflineAfter = 2 * time.Minute
)

// Problems lists what a report shows by itself.
func (h *Health) Problems() []Problem {
	out := slices.Clone(h.Faults)
	switch {
	case h.DiskTotal == 0:
		out = append(out, Unreported)
	case h.Free() < diskFull:
		out = append(out, DiskFull)
	case h.Free() < diskLow:
		out = append(out, DiskLow)
	}
	if h.Runway != nil && h.Runway.Days <= ShortRunway {
		out = append(out, Capacity)
	}
	if h.Faulty > 0 {
		out = append(out, DeviceFault)
	}
	if !h.Certificate.IsZero() && h.Certificate.Sub(h.Clock) < certificateSoon {
		out = append(out, CertificateEnds)
	}
	return out
}

// Contact is what the county last heard of a machine. Its times are the county's.
type Contact struct {
	At       time.Time `json:"at,omitzero"`
	Reported time.Time `json:"reported,omitzero"`
	Health   *Health   `json:"health,omitempty"` // nil: it sent none that could be read
	Online   History   `json:"online,omitempty"` // of a station
}

// ClockOffset is how far the machine's clock was ahead of the county's. It needs a report.
func (c *Contact) ClockOffset() time.Duration { return c.Health.Clock.Sub(c.Reported) }

// Machine is a station or a node, and how it stands.
type Machine struct {
	Name    string    `json:"name"`
	Node    bool      `json:"node,omitzero"`
	Title   string    `json:"title,omitempty"`
	Phone   string    `json:"-"`              // a station's; /status needs no password, and so leaves it out
	Since   time.Time `json:"since,omitzero"` // from when contact is expected
	Contact Contact   `json:"contact,omitzero"`
	// Problems are sorted, worst first. A Source fills in those that it knows from records.
	Problems []Problem `json:"problems,omitempty"`
	// Devices are its report's DeviceStates, which a Source puts into words.
	Devices []DeviceNote `json:"-"`
	// Marks are the ledger's, where its report has a backlog. They may be some seconds old.
	Marks []LaneMark `json:"-"`
	// FirstReportDue: it is Unreported, but has not had ReportInterval since the county began to listen, as after a recovery.
	FirstReportDue bool `json:"firstReportDue,omitzero"`
}

// Severity is that of its worst problem.
func (m *Machine) Severity() Severity {
	if len(m.Problems) == 0 {
		return Normal
	}
	return m.Problems[0].Severity()
}

// reporting says whether its last report still describes it.
func (m *Machine) reporting() bool {
	return m.Contact.Health != nil && m.Contact.At.Sub(m.Contact.Reported) <= 3*ReportInterval
}

func (m *Machine) assess(now time.Time, silentAfter time.Duration) {
	if slices.Contains(m.Problems, NotInstalled) {
		return
	}
	m.Problems = slices.Clone(m.Problems) // a Source may keep its list
	quiet := now.Sub(m.Since)
	if !m.Contact.At.IsZero() {
		quiet = now.Sub(m.Contact.At)
	}
	switch {
	case m.Node: // the leader says which nodes are down, but there may be no leader
		if quiet >= OfflineAfter {
			m.Problems = append(m.Problems, Unreported)
		}
	case quiet >= silentAfter:
		m.Problems = append(m.Problems, Silent)
	case quiet >= OfflineAfter:
		m.Problems = append(m.Problems, Offline)
	}
	if m.reporting() {
		m.Problems = append(m.Problems, m.Contact.Health.Problems()...)
		if m.Contact.ClockOffset().Abs() > maxClockOffset {
			m.Problems = append(m.Problems, ClockWrong)
		}
	} else {
		m.Contact.Health = nil
		m.FirstReportDue = m.Contact.Reported.IsZero() && now.Sub(m.Since) < ReportInterval+OfflineAfter
		m.Problems = append(m.Problems, Unreported)
	}
	for i, p := range m.Problems {
		if p.rank() < 0 {
			m.Problems[i] = Unrecognised
		}
	}
	sorting.SortFunc(m.Problems, func(a, b Problem) int { return a.rank() - b.rank() })
	m.Problems = slices.Compact(m.Problems)
}

// Source lists the county's machines with what a node has heard of them. It reads records and memory, never the network.
type Source func(protocol.Reader) ([]Machine, error)

// Survey assesses every machine. The worst come first, and among equals the one that has been quiet for longest.
func Survey(r protocol.Reader, source Source) ([]Machine, error) {
	settings, err := readAlerting(r)
	if err != nil {
		return nil, err
	}
	undecided, err := care.HasUndecidedCovers(r)
	if err != nil {
		return nil, err
	}
	copied, err := care.SitesWithCopiedDisk(r)
	if err != nil {
		return nil, err
	}
	all, err := source(r)
	for i := range all {
		if !all[i].Node && slices.Contains(copied, protocol.Site(all[i].Name)) {
			all[i].Problems = append(slices.Clip(all[i].Problems), DiskCopied)
		}
		if undecided && all[i].Node { // it is the county's, which its nodes stand for
			all[i].Problems = append(slices.Clip(all[i].Problems), CoversUndecided)
		}
		all[i].assess(r.Now(), time.Duration(settings.Minutes)*time.Minute)
	}
	worst := func(m *Machine) (rank int, quiet time.Time) {
		if len(m.Problems) == 0 {
			return len(problems), quiet
		}
		if m.Problems[0] == Silent || m.Problems[0] == Offline {
			quiet = m.Contact.At
		}
		return m.Problems[0].rank(), quiet
	}
	sorting.SortFunc(all, func(a, b Machine) int {
		rankA, quietA := worst(&a)
		rankB, quietB := worst(&b)
		if a.Node != b.Node && a.Severity() == b.Severity() {
			rankA, rankB = bit(b.Node), bit(a.Node) // nodes first
		}
		return cmp.Or(rankA-rankB, quietA.Compare(quietB), cmp.Compare(a.Name, b.Name))
	})
	return all, err
}

func bit(set bool) int {
	if set {
		return 1
	}
	return 0
}

// Stations lists the stations that are not retired. configured are those that a node admits without an enrolment, and
// since is when it began to keep track.
func Stations(r protocol.Reader, configured []protocol.Site, since time.Time) ([]Machine, error) {
	places, err := care.All(r, care.OrganisationKind, care.AllOrganisations)
	if err != nil {
		return nil, err
	}
	admissions, err := care.All(r, care.AdmissionKind, care.AllAdmissions)
	if err != nil {
		return nil, err
	}
	titles, expected := map[protocol.Site]string{}, map[protocol.Site]bool{}
	phones := map[protocol.Site]string{}
	for _, site := range configured {
		titles[site], expected[site] = "", true
	}
	for i := range places {
		if o := &places[i].Value; o.Site != "" {
			titles[o.Site], phones[o.Site] = o.Name, o.Phone
		}
	}
	enrolled := map[protocol.Site]time.Time{}
	for i := range admissions {
		switch a := &admissions[i].Value; a.Standing {
		case care.Retired:
			delete(titles, a.Site)
		case care.Revoked:
			expected[a.Site] = false
		case care.Admitted:
			expected[a.Site], enrolled[a.Site] = true, a.Since
		}
	}
	out := make([]Machine, 0, len(titles))
	for site, title := range titles {
		m := Machine{Name: string(site), Title: title, Phone: phones[site], Since: since}
		if enrolled[site].After(since) {
			m.Since = enrolled[site]
		}
		behind, err := stationlevel.Behind(r, site)
		if err != nil {
			return nil, err
		}
		switch {
		case !expected[site]:
			m.Problems = []Problem{NotInstalled}
		case behind:
			m.Problems = []Problem{Behind}
		}
		out = append(out, m)
	}
	return out, nil
}
