package main

import (
	"fmt"
	"time"

	"xiangyi/protocol/host/ops"
)

// ofExpiries reports each certificate that ends soon, or has ended.
func ofExpiries(all []ops.Expiry, now time.Time, add func(code string, grave bool, what, do, whatZH, doZH string)) {
	for _, e := range all {
		left, day := e.Ends.Sub(now), chinaDate(e.Ends)
		if left >= ops.ExpiryWarning {
			continue
		}
		what, whatZH := fmt.Sprintf("its certificate ends on %s (%s)", day, e.Name), fmt.Sprintf("证书 %s 到期（%s）", day, e.Name)
		if left < 0 {
			what, whatZH = fmt.Sprintf("its certificate expired on %s (%s)", day, e.Name), fmt.Sprintf("证书已于 %s 过期（%s）", day, e.Name)
		}
		do, doZH := renewalAdvice(e.Name)
		add("certificate", left < 0, what, do, whatZH, doZH)
	}
}

func renewalAdvice(name string) (en, zh string) {
	switch name {
	case ops.OwnCertificate:
		return "on a node run xyctl certs renew; an enrolled station renews once it is online",
			"节点请运行 xyctl certs renew；已登记的村站联网后自动更换"
	case "gm.cert", "gm.exchangeCert":
		return "name the key of gm.ca as gm.caKey in each node's cloud.json, and restart them in turn; " +
				"nodes and stations then renew by themselves, a station within a day",
			"在每个节点的 cloud.json 里把 gm.ca 的私钥写为 gm.caKey，并逐个重启；之后节点和村站自动续期，村站在一天之内"
	}
	return "get a new one from its issuer, replace the file that this setting names, and restart the program",
		"向签发方申请新证书，替换这项配置所指的文件，再重启程序"
}
