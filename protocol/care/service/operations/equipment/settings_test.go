package equipment

import (
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestAnotherStationsSettingsDoNotCount(t *testing.T) {
	own := Setting{Name: "bp-01", Use: MQTTInstrument, Verifier: "own"}
	for _, then := range []string{"nothing", "a copy by the county", "a revocation"} {
		w := caretest.New(t, Service())
		station, other := w.Station("v01"), w.Station("v02")
		record := func() {
			station.Do(host, Configure, Configuration{Device: own})
			station.Do(host, KeepBrokerIdentity, BrokerIdentity{Certificate: "own", Key: "own"})
			w.Settle()
		}
		expect := func(step, want string, settings int) {
			t.Helper()
			station.Look(func(r protocol.Reader) error {
				all, err := Settings(r, "v01")
				if err != nil {
					return err
				}
				identity, err := BrokerIdentityOf(r, "v01")
				if len(all) != settings || all["bp-01"].Verifier != want || identity.Key != want {
					t.Errorf("%s, %s: the station reads %+v and %+v", then, step, all, identity)
				}
				return err
			})
		}
		record()
		later := w.Now().Add(time.Hour)
		overwrite := func(s *caretest.Site) {
			foreign := Setting{Site: "v01", Name: "bp-01", Use: MQTTInstrument, Verifier: "foreign", At: later}
			s.Seed(settingKind.Ref("v01.bp-01"), "", &foreign)
			s.Seed(brokerKind.Ref("v01"), "", &BrokerIdentity{Certificate: "foreign", Key: "foreign", At: later})
		}
		overwrite(other)
		added := Setting{Site: "v01", Name: "pages", Use: PagePrinter, Address: "192.0.2.9", Verifier: "foreign", At: later}
		other.Seed(settingKind.Ref("v01.pages"), "", &added)
		other.Seed(settingKind.Ref("v02.pages"), "", &added)
		w.Settle()
		switch then {
		case "a copy by the county":
			overwrite(w.County())
		case "a revocation":
			w.County().Do(host, actForgetHost, formerHost{Site: "v01", Revoked: true})
		}
		w.Settle()
		expect("after the other station wrote", "", 0)
		record()
		expect("after its host recorded them again", "own", 1)
	}
}
