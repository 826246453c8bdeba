package subscribers

import (
	"crypto/rand"
	"encoding/pem"
	"os"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/enrol"
)

var (
	security = protocol.Actor{ID: "e01", Role: care.Security, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
	operator = protocol.Actor{ID: "o01", Role: care.Operator, Method: care.ByPassword, Assurance: 2, Terminal: "portal"}
)

func certificate(t *testing.T, now time.Time) string {
	t.Helper()
	a, err := enrol.Found(rand.Reader, now)
	if err != nil {
		t.Fatal(err)
	}
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: a.Cert.Raw}))
}

func TestASecurityOfficerSaysWhoHearsOfChanges(t *testing.T) {
	w := caretest.New(t, Service())
	c := w.County()
	good := Newcomer{Name: "region", Title: "示例市健康平台", Why: "更新居民的健康档案索引", Certificate: certificate(t, w.Now())}
	for code, spoil := range map[protocol.Code]func(*Newcomer){
		"name-form":        func(in *Newcomer) { in.Name = "Region 1" },
		"title-missing":    func(in *Newcomer) { in.Title = " " },
		"reason-missing":   func(in *Newcomer) { in.Why = "要" },
		"certificate-form": func(in *Newcomer) { in.Certificate = "-----BEGIN PRIVATE KEY-----" },
		"certificate-over": func(in *Newcomer) { in.Certificate = certificate(t, w.Now().AddDate(-20, 0, 0)) },
	} {
		in := good
		spoil(&in)
		c.Refused(code, security, "subscribers.admit", in)
	}
	c.Refused("role", operator, "subscribers.admit", good)
	c.Do(security, "subscribers.admit", good)
	twin := good
	twin.Name = "other"
	c.Refused("same-key", security, "subscribers.admit", twin)
	if page := caretest.Show[List](c, security, "subscribers.list", nil); len(page.Table.Rows) != 1 || len(page.Table.Rows[0].Cells[4].Buttons) != 2 {
		t.Errorf("the officer sees %+v", page.Table.Rows)
	}
	if page := caretest.Show[List](c, operator, "subscribers.list", nil); len(page.Fields) != 0 || len(page.Table.Rows[0].Cells[4].Buttons) != 0 {
		t.Error("an operator may change it")
	}
	hears := func() (yes bool) {
		c.Look(func(r protocol.Reader) error {
			all, err := All(r)
			if err == nil {
				yes, err = all[0].Hears(r)
			}
			return err
		})
		return yes
	}
	if page := caretest.Show[List](c, security, "subscribers.list", nil); hears() || page.Table.Rows[0].Cells[3].Note == "" {
		t.Errorf("without a contract it hears of changes, and the page says %+v", page.Table.Rows)
	}
	if _, err := c.Model.Do(t.Context(), protocol.Order{Actor: care.Machine("test"), Action: "test.plant", Purpose: care.ForOperations}, func(tx protocol.Tx) error {
		return care.Put(tx, care.UseKind, care.SubscriberPartner("region"), &care.Use{Terms: []care.Term{{Since: tx.Now(), Until: "9999-12-31"}}})
	}); err != nil || !hears() {
		t.Errorf("with a contract it hears nothing: %v", err)
	}
	c.Do(security, "subscribers.end", Which{"region"})
	c.Refused("no-subscriber", security, "subscribers.end", Which{"region"})
	c.Do(security, "subscribers.admit", twin) // the key is free
}

func TestTheScreenIsSound(t *testing.T) { caretest.SoundScreens(t, screens, os.DirFS(".")) }
