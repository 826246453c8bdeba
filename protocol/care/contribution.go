package care

import (
	"strings"
	"time"

	"xiangyi/protocol"
)

// Contribution is something that a service adds to a page or export owned by another service. A service lists its
// contributions in Service.Contributes; the owner collects those of one type with Contributions.
type Contribution interface{ IsContribution() }

// HostState is the one contribution that a host makes: it gives views what the host keeps outside the records.
type HostState[T any] struct{ Value T }

func (HostState[T]) IsContribution() {}

// ChartLink adds a link to the patient chart. It is shown to the roles that may open its page.
type ChartLink struct {
	Label string // zh-CN
	Icon  string
	Path  string // of a page whose last segment is the patient, without that segment: "/exam/person/"

	Offered func(l *Look) (bool, error) // whether the viewer's site has the service; nil: always
}

// ToDoList gives a resident's outstanding steps in one service.
type ToDoList func(r protocol.Reader, person ID) ([]ToDo, error)

// ToDo is one step on a resident's to-do list. Bystanders can read it, so it names no diagnosis or result.
type ToDo struct {
	Label string // zh-CN
	Icon  string
	Path  string    // of the page where it is done
	Due   time.Time // zero: no deadline

	Urgent  bool   // an emergency: Due only orders it
	Changed bool   // it is not what the person asked for, so it is listed ahead of its date
	Booked  bool   // Due is not a deadline but the time at which the person is expected
	Subject string // the doctor, test or first medicine; never one that points to a protected condition
	Count   int    // of the things that Subject is the first of; zero for one
	Code    string // what the person says at the counter
	Fen     Fen    // to pay

	Reply    bool `json:",omitzero"` // a doctor's answer is unread, so it is listed like a Changed one
	Recorded bool `json:",omitzero"` // Subject is what somebody wrote, and is not translated

	// Instruction is the doctor's own words for this step. It precedes all general advice. Lists show PublicInstruction.
	Instruction string `json:",omitempty"`
}

// WorkCounts adds counters to the staff home page, and to the service's daily entries of the menu.
type WorkCounts struct {
	Count func(*Look) ([]Count, error)
	Live  []protocol.Kind // a write to one of these kinds refreshes the page

	HomeOnly bool   // Count gives only statistics, or counts for no daily entry, so the menu does not run it
	Page     string // path of another service's page that it counts for; may be empty
}

// HomeQueue lists a role's waiting work on its home page, in the portal and at a desk.
// Its rows are tasks that are never stored.
type HomeQueue struct {
	Role     Role
	Replaces []string // paths of the counters that the rows make needless
	Rows     func(*Look) ([]Task, error)
}

// DescribesRedFlag is the Reason of a HomeQueue's urgent row that stands before the other urgent ones.
const DescribesRedFlag = "describes-red-flag"

// AwaitsPatient is the Reason of a HomeQueue's row whose next step is the patient's.
const AwaitsPatient = "awaits-patient"

// RegulatorData gives rows of the regulator's data classes (Classes) for a period.
type RegulatorData func(r protocol.Reader, from, to time.Time) ([]Account, error)

// AuditData gives the tables of the yearly compliance export.
type AuditData func(r protocol.Reader, from, to time.Time) ([]Account, error)

// PatientSummary gives the part of a patient's record that a doctor of another county may read.
type PatientSummary func(r protocol.Reader, person ID) ([]Told, error)

// Disclosures lists the personal data that left the system in a period.
type Disclosures func(r protocol.Reader, from, to time.Time) ([]Share, error)

// Recipients lists the external systems that receive personal data automatically.
type Recipients func(protocol.Reader) ([]Partner, error)

// AccessHistory lists the patients whose records a member of staff read on a day.
type AccessHistory func(r protocol.Reader, who ID, day time.Time) ([]ID, error)

func (ChartLink) IsContribution()      {}
func (ToDoList) IsContribution()       {}
func (WorkCounts) IsContribution()     {}
func (HomeQueue) IsContribution()      {}
func (RegulatorData) IsContribution()  {}
func (AuditData) IsContribution()      {}
func (PatientSummary) IsContribution() {}
func (Disclosures) IsContribution()    {}
func (Recipients) IsContribution()     {}
func (AccessHistory) IsContribution()  {}
func (Cares) IsContribution()          {}

// Contributions collects the contributions of type T in roster order.
func Contributions[T Contribution](roster []Service) (out []T) {
	for i := range roster {
		for _, list := range [][]Contribution{roster[i].hooks(), roster[i].Contributes} {
			for _, c := range list {
				if c, ok := c.(T); ok {
					out = append(out, c)
				}
			}
		}
	}
	return out
}

// hooks converts the single-purpose fields of Service to contributions.
func (s *Service) hooks() (out []Contribution) {
	add := func(set bool, c Contribution) {
		if set {
			out = append(out, c)
		}
	}
	add(s.Tell != nil, PatientSummary(s.Tell))
	add(s.Shares != nil, Disclosures(s.Shares))
	add(s.Partners != nil, Recipients(s.Partners))
	add(s.Seen != nil, AccessHistory(s.Seen))
	add(s.Cares != nil, s.Cares)
	add(s.Watched != nil, RegulatorData(s.Watched))
	add(s.Accounts != nil, AuditData(s.Accounts))
	if s.Waits != nil {
		out = append(out, WorkCounts{Count: s.Waits, Live: s.Moves})
	}
	return out
}

// Roster lists the services of the host, for a view that collects Contributions.
func (l *Look) Roster() []Service { return l.roster }

// PublicInstruction is the instruction if a bystander may read it, and otherwise "".
func (t ToDo) PublicInstruction() string { return Nameable(t.Instruction) }

// Answered rewords general advice that sends the resident to a doctor, once the doctor has given an instruction.
func (t ToDo) Answered(advice string) string {
	if t.Instruction == "" {
		return advice
	}
	return strings.ReplaceAll(advice, "，先问医生。", "，照医生交代的办，没交代的再问。")
}

// Roster lists the host's services. It is empty for a Deed that the Engine did not make.
func (d *Deed) Roster() []Service {
	if d.engine == nil {
		return nil
	}
	return d.engine.roster
}
