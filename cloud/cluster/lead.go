package cluster

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/hospital"
	"xiangyi/cloud/connect/neighbours"
	"xiangyi/cloud/connect/platform"
	"xiangyi/cloud/connect/sms"
	"xiangyi/cloud/connect/wst846"
	"xiangyi/cloud/gateway"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/delivery"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/retry"
	"xiangyi/replication/store"
)

// lead serves what only the leader may, and runs the followers, while this node
// leads.
func (n *Node) lead(ctx context.Context) error {
	changes := n.ledger.LeaderChanges()
	stop := func() {}
	defer func() { stop() }()
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case leads := <-changes:
			stop()
			stop = func() {}
			if leads {
				stop = n.begin(ctx)
			}
		}
	}
}

// begin starts what runs on the leader; the function that it gives ends it and
// waits.
func (n *Node) begin(ctx context.Context) func() {
	n.Log.Info("this node leads", "term", n.ledger.Term())
	ctx, cancel := context.WithCancel(ctx)
	var work sync.WaitGroup
	history := n.ledger.Last() // before stations are served
	if err := n.gate.Lead(n.leading()); err != nil {
		n.Log.Error("cannot serve as leader", "err", err)
	}
	work.Go(func() { n.seed(ctx) })
	work.Go(func() { n.react(ctx, history) })
	work.Go(func() { n.runUpgradePasses(ctx) })
	work.Go(func() {
		clerk := care.Clerk{Engine: n.local, Store: n.ledger, Roster: n.roster, Pause: n.pauseChores, Log: n.Log, Release: n.Release}
		_ = clerk.Run(ctx) // ends with ctx alone
	})
	work.Go(func() { (&warden{ledger: n.ledger, store: n.ledger, engine: n.local, log: n.Log}).run(ctx) })
	work.Go(func() { (&separator{ledger: n.ledger, log: n.Log}).run(ctx) })
	work.Go(func() { n.escalateAlarms(ctx) })
	work.Go(func() { n.offerCalls(ctx) })
	n.hearsay.begin(n.Now())
	steward := n.steward()
	if n.rehearsal != nil {
		steward.group = loneGroup{steward.group}
	}
	work.Go(func() { steward.run(ctx) })
	work.Go(func() { n.recordPause(ctx); n.publish(ctx) })
	work.Go(func() { n.foundAuthority(ctx) })
	work.Go(func() { n.runConsole(ctx) })
	work.Go(func() { n.certify(ctx) })
	work.Go(func() { (&audit.Keeper{Engine: n.local, Store: n.ledger, Log: n.Log, Pause: backOff}).Run(ctx) })
	work.Go(func() { serviceregistry.DashboardAggregator(yieldingStore{n.ledger, &n.backlog}).Run(ctx, n.Log) })
	work.Go(func() { (&payment.Aggregator{Store: n.ledger, Synced: n.syncedThrough}).Run(ctx, n.Log) })
	work.Go(func() { n.runConnectors(ctx) })
	return func() {
		n.gate.Follow()
		cancel()
		work.Wait()
	}
}

// leading is what the gateway serves for one term.
func (n *Node) leading() gateway.Leading {
	intake := n.ledger.NewIntake()
	return gateway.Leading{
		Frames:    func(site string, frame []byte) (gateway.Wait, error) { return n.enter(intake, site, frame) },
		Flush:     intake.Flush,
		Blobs:     n.stationBlobs,
		Deeds:     n.deeds,
		Newcomers: n.newcomer,
		Calls:     n.stationCall,
	}
}

// seed does what a new county begins with, in order. What was done before is
// found by its key; what is refused is said and passed.
func (n *Node) seed(ctx context.Context) {
	for _, q := range n.Seed {
		if n.keyUsed(ctx, q.Key) {
			continue
		}
		for try := 0; ; try++ {
			_, err := n.local.Do(ctx, q)
			refusal, refused := protocol.AsRefusal(err)
			if refused {
				n.Log.Warn("first record refused", "action", string(q.Name), "code", string(refusal.Code))
			}
			if err == nil || refused {
				break
			}
			n.Log.Warn("first record will be tried again", "action", string(q.Name), "err", err)
			if backOff(ctx, try) != nil {
				return
			}
		}
	}
	n.offer(ctx) // only now: a new county's first services go online before it can have an SMS route
	n.seeded.Store(true)
	n.Log.Info("the county's first records are there", "count", len(n.Seed))
}

// keyUsed spares a repeated request its password hash and its wait for the proposer. If the records cannot tell, it
// reports false, and the proposer decides.
func (n *Node) keyUsed(ctx context.Context, key string) (used bool) {
	err := n.ledger.Snapshot(ctx, func(s *store.Snapshot) (err error) {
		_, used, err = s.KeyUsed(key)
		return err
	})
	return used && err == nil
}

// offer puts on record how people may sign in here, beyond cards and passwords.
func (n *Node) offer(ctx context.Context) {
	input, err := protocol.Encode(identity.Offering{
		SMS:    n.SMS != nil || n.SMSDir != "",
		Issuer: n.Accounts.Issuer,
		Phone:  n.Phone.Address,
		Apps:   slices.Sorted(maps.Keys(n.Phone.Apps)),
	})
	for try := 0; err == nil; try++ {
		if _, failed := n.local.Do(ctx, care.Request{Actor: care.Machine("county"), Name: "identity.offer", Input: input}); failed == nil {
			return
		}
		err = backOff(ctx, try)
	}
}

// react runs the services' reactions; after a failure it begins again from its
// cursor.
func (n *Node) react(ctx context.Context, history protocol.Cursor) {
	defer n.backlog.set(false)
	for ctx.Err() == nil {
		r := care.Reactor{Engine: n.local, Store: n.ledger, Place: care.InCounty, Name: care.CountyReactor, Log: n.Log,
			Reactions: care.Reactions(n.roster, care.InCounty), Pause: backOff, FeedEnd: history, Behind: n.backlog.set}
		if err := r.Run(ctx); ctx.Err() == nil {
			n.Log.Warn("reactions begin again", "err", err)
			protocol.Pause(ctx, time.Second)
		}
	}
}

func minute(ctx context.Context) error {
	protocol.Pause(ctx, time.Minute)
	return ctx.Err()
}

func backOff(ctx context.Context, try int) error {
	protocol.Pause(ctx, retry.Delay(100*time.Millisecond, 10*time.Second, try))
	return ctx.Err()
}

// doubt is connect.Loop.Doubt.
func (n *Node) doubt(ctx context.Context, p protocol.Position) (bool, error) {
	doubt, owed, err := n.ledger.Doubtful(ctx, p)
	if err == nil && owed {
		err = connect.ErrLater
	}
	return doubt, err
}

// joined puts on record with whom this county's configuration joins it, so that the pages can say how it stands
// with each.
func (n *Node) joined(ctx context.Context, loops []*connect.Loop) {
	in := delivery.Joined{To: []care.ID{}, Titles: n.platformTitles(), Documents: map[care.ID][]string{}}
	for _, l := range loops {
		for _, class := range l.Documents() {
			in.Documents[l.Partner] = append(in.Documents[l.Partner], class.Name)
		}
		if l.Partner != "" {
			in.To = append(in.To, l.Partner)
		}
		if l.Partner == care.WeChatNotices {
			in.Titles[l.Partner] = "微信通知"
		}
	}
	raw, err := protocol.Encode(&in)
	for try := 0; err == nil && ctx.Err() == nil; try++ {
		_, err := n.local.Do(ctx, care.Request{Actor: care.Machine("connect"), Name: delivery.Join, Input: raw})
		if _, refused := protocol.AsRefusal(err); err == nil || refused {
			return
		}
		_ = backOff(ctx, try) // the loop's condition says when to end
	}
}

// gatherTime is the longest that a routine document waits for others to share its batch.
const gatherTime = 3 * time.Second

// loops are the connectors of this county.
func (n *Node) loops() []*connect.Loop {
	var out []*connect.Loop
	add := func(c connect.Connector, partner care.ID) {
		out = append(out, &connect.Loop{
			Connector: c,
			Partner:   partner,
			Engine:    n.local,
			Store:     n.ledger,
			Now:       n.Now,
			Log:       n.Log,
			Doubt:     n.doubt,
			Gather:    gatherTime,
		})
	}
	upload := func(c connect.Connector, partner care.ID) {
		add(c, partner)
		out[len(out)-1].Store = yieldingStore{n.ledger, &n.backlog}
	}
	if n.Hospital.Addr != "" || n.Hospital.WST846.Sends() {
		to := hospital.Config{Addr: n.Hospital.Addr, TLS: n.Hospital.TLS, Timeout: 10 * time.Second, Engine: n.local, Store: n.ledger, Now: n.Now, Log: n.Log, Organisation: n.Hospital.Organisation}
		to.Profiles, to.Invoices = n.Hospital.Profiles, n.invoices()
		bookings, documents := wst846.Connectors(n.Hospital.WST846, to, n.Hospital.Records)
		add(bookings, care.Hospital)
		add(documents, care.HospitalRecords)
	}
	if n.Neighbours.Name != "" {
		add(neighbours.New(n.neighbours()), "")
	}
	for _, to := range n.platforms() {
		upload(platform.New(to), to.Partner())
	}
	for _, p := range n.pushers() {
		upload(p, care.SubscriberPartner(p.Subscriber))
	}
	if c := n.weChatNotices(); c != nil {
		add(c, care.WeChatNotices)
	}
	if n.SMS != nil {
		add(sms.New(sms.Config{Gateway: n.SMS}), care.Messenger)
	} else if n.SMSDir != "" {
		add(sms.New(sms.Config{Messenger: sms.Directory(n.SMSDir), Signature: "【乡医】"}), care.Messenger)
	}
	return out
}
