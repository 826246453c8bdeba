package county

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/seal"
)

// What all staff of a county with sample data type. Neither is of use without an account's own random password.
const (
	SigningPassword = "demo2468"
	PIN             = formclient.PIN
)

// Populate has write fill the data directories of a county that has never run. If that is interrupted, the county is
// not kept.
func (c *County) Populate(write func() error) error {
	if _, err := os.Stat(filepath.Join(c.Dir, string(c.Plan.Nodes[0].ID))); err == nil {
		return errors.New("this county was started without sample data: leave out --sample-data, or --keep to replace it")
	}
	if err := os.Remove(filepath.Join(c.Dir, planFile)); err != nil {
		return err
	}
	if err := write(); err != nil {
		return err
	}
	c.Plan.Sample = true
	return c.Plan.save(c.Dir)
}

// FactorSecret is the secret of the account's one-time codes in a county with sample data.
func (a Account) FactorSecret() []byte {
	sum := seal.MAC([]byte(a.Password), []byte("sandbox second factor"))
	return sum[:20]
}

// CardsOf lists the cards of those who live in a station's village.
func CardsOf(s Station) []Card {
	village := strings.TrimSuffix(s.Title, "卫生站")
	return slices.DeleteFunc(Cards(), func(c Card) bool { return !strings.Contains(c.Address, village) })
}

func (p *Plan) sampleHint() string {
	if !p.Sample {
		return "开通码 / enrolment code: " + formclient.DemoEnrolmentCode + "\n" +
			"第一次登录县平台要开通动态口令；没有手机就记下页面上的备用口令，输入其中一个。\n" +
			"The first portal sign-in sets up one-time codes. Without a phone, note the page's paper codes and type one.\n"
	}
	return "\n签名密码 / signing password: " + SigningPassword + "    本机口令 / PIN: " + PIN + "\n" +
		"县平台的动态口令 / one-time codes for the portal: http://" + string(p.Control) + "/accounts\n" +
		"从这里开始 / Start here: http://" + string(p.Control) + "/\n" +
		"在那里切断网络、接诊、再恢复。There you cut the uplink, see a patient and reconnect.\n\n"
}
