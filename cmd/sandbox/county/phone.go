package county

import (
	"fmt"
	"strings"

	"xiangyi/cloud/mobile/hostapp/hostapptest"
	"xiangyi/cloud/mobile/wechat/wechattest"
	"xiangyi/cmd/internal/demo"
)

// WeChatApp is the county's service account at the WeChat simulator. It shares the account provider's secret.
const WeChatApp = "wx0000000000000000"

type phoneConfig struct {
	Listen  Address             `json:"listen"`
	Address string              `json:"address"`
	WeChat  map[string]any      `json:"wechat"`
	Apps    []map[string]string `json:"apps"`
}

// PhoneOrigin is the public address of the phone channel; it is empty for a kept county that has none.
func (p *Plan) PhoneOrigin() string {
	if len(p.Nodes) == 0 || p.Nodes[0].Phone == "" {
		return ""
	}
	return strings.TrimSuffix(Browse("phone", p.Nodes[0].Phone), "/")
}

func (p *Plan) phoneConfig(a *authority, n *Node, secretFile string) (*phoneConfig, error) {
	if n.Phone == "" {
		return nil, nil
	}
	app, keyFile := p.HostApp(), a.path("host-app.pem")
	if err := app.WritePublicKey(keyFile); err != nil {
		return nil, err
	}
	simulator := "http://" + string(p.WeChat)
	return &phoneConfig{Listen: n.Phone, Address: p.PhoneOrigin(),
		Apps: []map[string]string{{"issuer": app.Issuer, "key": keyFile, "theme": "yuezhizhu"}},
		WeChat: map[string]any{"appId": WeChatApp, "secret": secretFile, "open": simulator, "api": simulator,
			"template": map[string]string{"id": wechattest.Template, "subject": "thing1", "time": "time2"}}}, nil
}

// HostApp is the sample host app. Its key derives from the account provider's secret.
func (p *Plan) HostApp() hostapptest.App {
	return hostapptest.New(demo.HostApp, p.PhoneOrigin(), p.Provider.Secret)
}

// HostAppIn returns the sample host app of the sandbox in dir.
func HostAppIn(dir string) (hostapptest.App, error) {
	p, _, err := loadPlan(dir)
	if err != nil {
		return hostapptest.App{}, err
	}
	if p.PhoneOrigin() == "" {
		return hostapptest.App{}, fmt.Errorf("%s holds no sandbox with a phone channel", dir)
	}
	return p.HostApp(), nil
}

// phoneHint tells how to sign in on the phone channel.
func (p *Plan) phoneHint() string {
	if p.PhoneOrigin() == "" {
		return ""
	}
	user := demo.PhoneUser()
	return fmt.Sprintf("手机登录：手机号 %[1]s，身份证号最后 4 位 %[2]s，验证码在 %[3]s\n"+
		"On the phone: number %[1]s, ID ending %[2]s; read the code at %[3]s\n",
		user.Phone, user.Number[len(user.Number)-4:], "http://"+string(p.Control)+"/messages")
}
