package consult

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/consultation"
)

// caseType is what one Type adds to the common path. Only Title is required.
type caseType struct {
	Title     string        // zh-CN
	Price     string        // code in the hospital's price list; "CODE-voice" and "CODE-video" override it
	Request   string        // page of the request form, to which the doctor list adds "/DOCTOR"
	StaffOnly bool          // among clinicians: the patient takes no part, and there is no visit note or survey
	Diagnoses bool          // the visit note may state a diagnosis, subject to MayNote
	Timeout   time.Duration // in the queue, and again for the first reply; zero: defaultTimeout

	MayAccept   func(r protocol.Reader, c *consultation.Case) error
	MayNote     func(r protocol.Reader, c *consultation.Case) error
	MayComplete func(r protocol.Reader, c *consultation.Case) error
	OnClose     func(d *care.Deed, c *consultation.Case) error // in the county, with any outcome
	Panel       panelSource

	Conditions func(r protocol.Reader, c *consultation.Case) ([]care.Coded, error) // all that the note may diagnose
}

// Panel is a section of the case page. Forms have their own pages, to which it links.
type Panel struct {
	Title string      // zh-CN
	Lines []care.Line // labels are translated, values are not
	Hint  string      // zh-CN
	Links []Link

	Warning string // zh-CN; it stands before the lines
}

// Link is a button of a Panel.
type Link struct{ Label, Icon, Path string }

// panelSource returns nil if it has nothing for this viewer.
type panelSource func(l *care.Look, c *consultation.Case) (*Panel, error)

func rulesOf(c *consultation.Case) caseType { return caseTypes()[c.Type] }

// checkRule runs an optional rule of the case's type.
func checkRule(r protocol.Reader, c *consultation.Case, rule func(protocol.Reader, *consultation.Case) error) error {
	if rule == nil {
		return nil
	}
	return rule(r, c)
}
