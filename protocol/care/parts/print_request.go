package parts

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
)

// PrintStatus is the Contribution of the service that keeps print jobs. It describes the latest job about a record,
// or returns nil if there is none worth showing.
type PrintStatus func(l *care.Look, about protocol.Ref) (*screen.Notice, error)

func (PrintStatus) IsContribution() {}

// PrintStatusOf says what became of the latest printout of a record at this station's printer. It can be nil.
func PrintStatusOf(l *care.Look, about protocol.Ref) (*screen.Notice, error) {
	sources := care.Contributions[PrintStatus](l.Roster())
	if len(sources) == 0 || l.Site() == protocol.County {
		return nil, nil
	}
	return sources[0](l, about)
}

// UnprintedCopies is the Contribution that counts the slips or pages of a record that never reached the printer.
type UnprintedCopies func(r protocol.Reader, about protocol.Ref, slip bool) (int, error)

func (UnprintedCopies) IsContribution() {}

// CopyNumber is how many of the earlier requests for a paper may have come out: 0 makes this copy the original.
func CopyNumber(l *care.Look, about protocol.Ref, slip bool, earlier int) (int, error) {
	sources := care.Contributions[UnprintedCopies](l.Roster())
	if len(sources) == 0 || earlier == 0 {
		return earlier, nil
	}
	unprinted, err := sources[0](l, about, slip)
	return max(earlier-unprinted, 0), err
}

// BrowserPrint is the part of a print action's input and record that leaves the printing to the user's browser. The
// copy is counted like any other, and the station's printer gets no job.
type BrowserPrint struct {
	Browser bool `json:"browser,omitzero"`
}

// NeedBrowser refuses the PDF of a copy that no print action has counted.
func (p BrowserPrint) NeedBrowser() error {
	if !p.Browser {
		return protocol.Refuse("not-requested", "请回到原页面，点「本机打印」")
	}
	return nil
}
