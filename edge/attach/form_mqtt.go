package attach

import (
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"xiangyi/edge/broker"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/operations/equipment"
)

const minSecret, maxSecret = 8, 64 // bytes

// mqttFields never repeat the password.
func mqttFields(sent url.Values) []screen.Field {
	return []screen.Field{
		{Name: "name", Label: "仪器的用户名", Hint: "也作为 Client ID，例如 bp-01", MaxLength: 64, Value: sent.Get("name"), Autocomplete: "off"},
		{Name: "secret", Label: "仪器的密码", Hint: "至少 8 位。保存后不能再查看", Type: "password", MaxLength: maxSecret, Autocomplete: "new-password"},
		{Name: "transport", Label: "传输加密", Type: "select", Value: sent.Get("transport"), Options: []screen.Option{
			{Value: "tls", Label: "使用 TLS"},
			{Value: "plain", Label: "仪器不支持 TLS，明文传输"},
		}},
	}
}

func (p *Page) readMQTT(d *equipment.Setting, form url.Values, others []equipment.Setting) error {
	d.Name, d.Plaintext = care.ID(strings.TrimSpace(form.Get("name"))), form.Get("transport") == "plain"
	if err := checkInstrument(d, p.Models); err != nil {
		return err
	}
	if slices.ContainsFunc(others, func(o equipment.Setting) bool { return o.Name == d.Name }) {
		return protocol.Refuse("device-exists", "本站已有仪器使用这个用户名").OnField("name")
	}
	if err := p.readBrokerAddress(d); err != nil {
		return err
	}
	secret := form.Get("secret")
	if len(secret) < minSecret || len(secret) > maxSecret {
		return protocol.Refuse("bad-secret", "请填写仪器的密码，8 到 64 位").OnField("secret")
	}
	d.Verifier = broker.NewVerifier(p.Rand, secret)
	return nil
}

// readBrokerAddress asks for an address only while the broker has none that instruments can reach.
func (p *Page) readBrokerAddress(d *equipment.Setting) error {
	if !IsLoopback(p.Broker) {
		d.Address = p.Broker
		return nil
	}
	at, err := netip.ParseAddrPort(d.Address)
	if err != nil {
		return refuseAddress(brokerAddressWords)
	}
	if at.Port() == 0 || at.Addr().IsLoopback() && d.Address != p.Broker {
		return refuseAddress(brokerAddressWords)
	}
	return needLocal(at.Addr())
}

const brokerAddressWords = "请填写本机在局域网里的 IP 地址和端口，例如 192.168.1.10:1883"
