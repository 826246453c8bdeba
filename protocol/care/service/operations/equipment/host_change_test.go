package equipment

import (
	"slices"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care/caretest"
)

func TestAFormerHostVouchesForNothing(t *testing.T) {
	for _, revoked := range []bool{false, true} {
		w := caretest.New(t, Service())
		station := w.Station("v01")
		station.Do(host, Report, printer)
		station.Do(host, Configure, Configuration{Device: Setting{Name: "bp-01", Use: MQTTInstrument, Verifier: "verifier"}})
		station.Do(host, KeepBrokerIdentity, BrokerIdentity{Certificate: "certificate", Key: "key"})
		w.Settle()
		w.County().Do(host, actForgetHost, formerHost{Site: "v01", Revoked: revoked})
		w.Settle()
		listed := rows(caretest.Show[ListPage](w.County(), operator, "equipment.list", Of{Site: "v01"}).Devices)
		if want := []string{"凭条打印机||尚未收到信号"}; !slices.Equal(listed, want) {
			t.Errorf("the county lists %q, want %q", listed, want)
		}
		station.Look(func(r protocol.Reader) error {
			settings, err := Settings(r, "v01")
			if err != nil {
				return err
			}
			identity, err := BrokerIdentityOf(r, "v01")
			if (settings["bp-01"].Verifier == "") != revoked || (identity.Key == "") != revoked {
				t.Errorf("revoked %v: the next host gets %+v and %+v", revoked, settings, identity)
			}
			return err
		})
	}
}
