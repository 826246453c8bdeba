package subscribers

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/internal/list"
)

func TestSubscribersClientsAndSubscriptionsAreListed(t *testing.T) {
	w := caretest.New(t, Service())
	c := w.County()
	for _, name := range []string{"city", "province"} {
		c.Seed(SubscriberKind.Ref(care.ID(name)), "", &Subscriber{Name: name, Title: "示例平台", Why: "更新索引", At: w.Now()})
		c.Seed(protocol.Ref{Kind: KindClient, ID: care.ID(name)}, "", &Client{Name: name, Title: "示例平台", At: w.Now()})
		c.Seed(protocol.Ref{Kind: KindSubscription, ID: care.ID(name)}, "", &Subscription{Client: name, Criteria: "Encounter?status=finished"})
	}
	if rows := caretest.Show[List](c, security, "subscribers.list", nil).Table.Rows; len(rows) != 2 {
		t.Errorf("the subscribers are %+v", rows)
	}
	page := caretest.Show[ClientsPage](c, security, "subscribers.fhir", list.Query{List: "subscriptions", Search: "province"})
	if len(page.Clients.Rows) != 2 {
		t.Errorf("a search of the subscriptions leaves the clients %+v", page.Clients.Rows)
	}
	if rows := page.Subscriptions.Rows; len(rows) != 1 || rows[0].Cells[1].Text != "Encounter" {
		t.Errorf("the subscriptions are %+v", rows)
	}
}
