package order

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

const (
	concernPregnant      = "档案记载正在妊娠"
	concernPregnantSince = "申请后登记了妊娠，须重新核实"

	// The resident's texts do not name the pregnancy, since relatives share phones.
	heldAdvice    = "医生要再核实您申请的检查，请先不要去做，等候通知。"
	resumedAdvice = "医生已核实您申请的检查。请在自助机或手机上查看医生的嘱咐和下一步。"
)

func (s *ServiceRequest) upcoming() bool { return s.is(InReview, Unpaid, Active) }

// held reports whether the order waits for a doctor to assess a pregnancy that was recorded after its screening.
// It keeps its status, since it may be signed, paid and with the hospital already.
func (s *ServiceRequest) held() bool {
	return s.upcoming() && s.Assessment == "" && slices.Contains(s.Concerns, concernPregnantSince)
}

// OnHold reports whether the hospital must not perform the order for now.
func (s *ServiceRequest) OnHold() bool { return s.held() }

// holdIfPregnant discards an earlier assessment, which was made without knowledge of the pregnancy.
func (s *ServiceRequest) holdIfPregnant(r protocol.Reader, a *Application) error {
	known := slices.Contains(s.Concerns, concernPregnant) || slices.Contains(s.Concerns, concernPregnantSince)
	if known || !s.upcoming() || !s.radiates() && a.reply(askPregnancy) == "" {
		return nil
	}
	p, err := chart.PregnancyOf(r, s.Person)
	if p.Status == chart.PregnancyYes {
		s.Concerns, s.Assessment = append(s.Concerns, concernPregnantSince), ""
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
		if f.Value.upcoming() {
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

func (s *ServiceRequest) resume(d *care.Deed, assessment string) error {
	if err := s.needSecondDoctor(d.Actor); err != nil {
		return err
	}
	if err := care.Qualified(d, d.Actor.ID, s.Org, d.Now()); err != nil {
		return err
	}
	return s.update(d, func() error {
		s.Assessment = assessment
		return s.tell(d, "resumed", resumedAdvice)
	})
}
