package caretest

import "xiangyi/protocol/care"

// OpenSMSRoute gives the county an approved SMS provider. The world needs the identity service.
func (s *Site) OpenSMSRoute() {
	s.world.t.Helper()
	s.Do(care.Machine("county"), "identity.offer", map[string]bool{"sms": true})
	use := care.Use{At: s.now(), Terms: []care.Term{{Since: s.now(), Until: "9999-01-01"}}}
	s.Seed(care.UseKind.Ref(care.Messenger), "", &use)
}
