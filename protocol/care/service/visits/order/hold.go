package order

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/servicerequest"
)

const (
	concernPregnant = "档案记载正在妊娠"

	// The resident's texts do not name the pregnancy, since relatives share phones.
	heldAdvice    = "医生要再核实您申请的检查，请先不要去做，等候通知。"
	resumedAdvice = "医生已核实您申请的检查。请在自助机或手机上查看医生的嘱咐和下一步。"
)

// holdIfPregnant discards an earlier assessment, which was made without knowledge of the pregnancy.
func holdIfPregnant(r protocol.Reader, s *servicerequest.ServiceRequest, a *Application) error {
	known := slices.Contains(s.Concerns, concernPregnant) || slices.Contains(s.Concerns, servicerequest.ConcernPregnantSince)
	if known || !s.Upcoming() || !usesRadiation(&s.Test) && a.reply(askPregnancy) == "" {
		return nil
	}
	p, err := chart.PregnancyOf(r, s.Person)
	if p.Status == chart.PregnancyYes {
		s.Concerns, s.Assessment = append(s.Concerns, servicerequest.ConcernPregnantSince), ""
	}
	return err
}

// pregnancySources are the kinds whose records can bring a pregnancy into the patient summary.
var pregnancySources = []protocol.Kind{care.KindPregnancy, chart.KindVisitNote, care.KindStatement, care.KindRetraction}

// ordersToRescreen lists the upcoming orders of a person who is pregnant.
func ordersToRescreen(r protocol.Reader, person care.ID) (ids []care.ID, _ error) {
	all, err := ordersOf(r, person)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		if f.Value.Upcoming() {
			ids = append(ids, f.Ref.ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	p, err := chart.PregnancyOf(r, person)
	if p.Status != chart.PregnancyYes {
		return nil, err
	}
	return ids, err
}

func resumeRequest(d *care.Deed, s *servicerequest.ServiceRequest, assessment string) error {
	if err := needSecondDoctor(s, d.Actor); err != nil {
		return err
	}
	if err := care.Qualified(d, d.Actor.ID, s.Org, d.Now()); err != nil {
		return err
	}
	return updateRequest(d, s, func() error {
		s.Assessment = assessment
		return tellPatient(d, s, "resumed", resumedAdvice)
	})
}
