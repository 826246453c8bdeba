package referral

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func (ports Ports) retractable() care.Retractable {
	return care.Retractable{
		Kind: KindProgress, Label: "转诊", Mode: care.RetractWorkflow, Parts: []protocol.Kind{KindLetter, KindSummary},
		DependsOn: "consult-case", DependsBy: "case",
		ActedOn: func(r protocol.Reader, id care.ID) (bool, error) {
			p, err := care.ReadOrNone(r, ProgressKind, id)
			if err != nil || !p.open() {
				return false, err
			}
			b, err := ports.booking(r, &p)
			return b.Arrived, err
		},
	}
}

// afterRetraction withdraws an open referral. A closed one gets a revision, for the connectors to retract its document.
func (ports Ports) afterRetraction(d *care.Deed, t *care.Retraction) error {
	if t.About.Kind != KindProgress {
		return nil
	}
	p, err := load(d, t.About.ID)
	if err != nil {
		return err
	}
	if p.open() {
		return ports.withdraw(d, ByReferral{p.ID})
	}
	return p.save(d)
}
