package cluster

import (
	"cmp"
	"errors"

	"xiangyi/cloud/connect/payment"
	"xiangyi/cloud/connect/payment/nhsa"
	"xiangyi/cloud/connect/payment/provider"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web"
)

// PaymentConfig connects the county to payment providers. Without providers only cash is taken.
type PaymentConfig struct {
	Providers []provider.Provider
	National  *nhsa.Client // optional: the national insurance interface
	Listen    string       // address for providers' notifications and for browsers on their way to a provider
	URL       string       // public origin of that address
	ReturnURL string       // optional: origin of the phone channel, to which providers send the browser back
}

// payments makes the connector. Its handler serves on every node, through an engine that forwards to the leader.
func (n *Node) payments(engine *care.Engine) *payment.Connector {
	var account string
	if n.Phone.WeChat != nil {
		account = n.Phone.WeChat.AppID
	}
	return payment.New(payment.Config{
		Providers: n.Payment.Providers, National: n.Payment.National, URL: n.Payment.URL, ReturnURL: n.Payment.ReturnURL, OfficialAccount: account,
		Engine: engine, Store: n.ledger, Roster: n.roster, Now: n.Now, Log: n.Log, Resumed: resumedRef,
	})
}

func (n *Node) listenForPayments() (err error) {
	if len(n.Payment.Providers) == 0 {
		return nil
	}
	if n.Payment.Listen == "" || n.Payment.URL == "" {
		return errors.New("payment: providers need an address to listen on and its public URL")
	}
	if n.payment, err = web.Listen(n.Payment.Listen, cmp.Or(n.Pages, n.TLS), web.County); err == nil {
		n.listeners = append(n.listeners, n.payment)
	}
	return err
}
