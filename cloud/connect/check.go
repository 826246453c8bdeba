package connect

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
)

// Check is what a provider answered to a harmless query, explained for an operator. It holds no secret.
type Check struct {
	Provider string `json:"provider"` // its key in the configuration
	OK       bool   `json:"ok"`
	What     string `json:"what"`
	Do       string `json:"do,omitempty"`
	WhatZH   string `json:"whatZh"`
	DoZH     string `json:"doZh,omitempty"`
}

// Passed is the Check of a provider that answered as it should.
func Passed(provider string) Check {
	return Check{Provider: provider, OK: true, What: "it accepted the credentials and answered the query", WhatZH: "凭据有效，查询有应答"}
}

// Refusing is the Check of a provider that refused with a code. The advice is general unless the caller knows the code.
func Refusing(provider, code string) Check {
	return Check{
		Provider: provider, What: "it refused the query with " + code, WhatZH: "查询被拒绝，错误码 " + code,
		Do: "look the code up in the provider's console, and compare the account and keys", DoZH: "在对方的控制台查这个错误码，核对账号和密钥",
	}
}

// Failing is the Check of a query that got no valid answer.
func Failing(provider string, err error) Check {
	c := Check{Provider: provider}
	_, dial := errors.AsType[*net.OpError](err)
	_, name := errors.AsType[*net.DNSError](err)
	_, certificate := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case certificate:
		c.What, c.Do = "its TLS certificate is not trusted", "check the address, this machine's clock and its root certificates"
		c.WhatZH, c.DoZH = "对方的 TLS 证书不受信任", "检查地址、本机时间和根证书"
	case dial || name || errors.Is(err, context.DeadlineExceeded):
		c.What, c.Do = "it cannot be reached from this node", "check the address, DNS and the firewall"
		c.WhatZH, c.DoZH = "本节点无法连接对方", "检查地址、域名解析和防火墙"
	default:
		c.What, c.Do = "its answer was not accepted", "check the address, the keys and this machine's clock"
		c.WhatZH, c.DoZH = "对方的应答无效", "检查地址、密钥和本机时间"
	}
	c.What, c.WhatZH = c.What+": "+err.Error(), c.WhatZH+"："+err.Error()
	return c
}
