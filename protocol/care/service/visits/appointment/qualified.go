package appointment

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// qualified refuses a session whose doctor or house lacks a paper on that day. Nobody
// books there then; who has booked already is a scheduler's to decide, who sees it in the plan.
func (s *Session) qualified(r protocol.Reader) error {
	if err := s.needDoctorInOffice(r); err != nil {
		return err
	}
	return care.MayPractise(r, s.Doctor, s.Org, strings.TrimPrefix(string(s.Department), string(s.Org)+"-"), s.From)
}

// mayTakeIn refuses somebody whose papers do not hold now, whoever was to see the people of the session.
func (s Session) mayTakeIn(d *care.Deed) error {
	s.Doctor, s.From = d.Actor.ID, d.Now()
	return s.qualified(d)
}

// offered reports whether people can book in a session at all.
func (s *Session) offered(r protocol.Reader) (bool, error) {
	if s.State != SessionOpen {
		return false, nil
	}
	obstacle, err := s.obstacle(r)
	return obstacle == "" && err == nil, err
}

// obstacle is why qualified refuses a session, or empty.
func (s *Session) obstacle(r protocol.Reader) (string, error) {
	err := s.qualified(r)
	if refusal, refused := protocol.AsRefusal(err); refused {
		return refusal.Words, nil
	}
	return "", err
}
