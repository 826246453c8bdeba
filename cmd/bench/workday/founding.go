package workday

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"time"

	"xiangyi/cloud/ledger"
	"xiangyi/cmd/internal/demo"
	"xiangyi/cmd/internal/sololedger"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/catalogue"
	"xiangyi/protocol/care/service/oversight/audit"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/care/service/people/licensing"
	"xiangyi/protocol/care/service/people/signature"
	"xiangyi/protocol/care/service/visits/payment"
	"xiangyi/protocol/care/serviceregistry"
	"xiangyi/protocol/seal"
	"xiangyi/replication/store"
)

// What all fictional staff type.
const (
	firstPassword   = "Demo-pass-1"
	password        = "Demo-pass-2"
	signingPassword = "Demo-sign-1"
	salt            = "000102030405060708090a0b0c0d0e0f"
)

type input = map[string]any

func secret(text string) input { return input{"text": text, "again": text, "salt": salt} }

func actor(id care.ID, role care.Role) care.Actor {
	return care.Actor{ID: id, Role: role, Method: care.ByPassword, Assurance: 2}
}

var finance = actor("f01", care.Finance)

// doctorOf is a station's village doctor, whose ID is also their login.
func doctorOf(site protocol.Site) care.Actor { return actor("d"+care.ID(site), care.Doctor) }

// founder writes a county's first records on a disk in memory. That spares a thousand forms in the portal, which
// BENCH=fleet measures.
type founder struct {
	ctx     context.Context
	replica *ledger.Replica
	engine  *care.Engine
}

// found gives each node the sample county with further stations and pharmacists, and the listed residents of each
// station. It adds the village doctors' signing passwords to passwords.
func (c *County) found(
	ctx context.Context, sites []protocol.Site, size Options, passwords map[care.ID]signature.Password,
) (err error) {
	g, f, disk, services := c.Nodes, &founder{ctx: ctx}, store.NewDisk(), serviceregistry.Services()
	o := ledger.Options{Keys: seal.Derived(g.Secrets()), Kinds: care.Kinds(services), Rand: rand.Reader, Now: time.Now, Log: quiet}
	if f.replica, err = sololedger.Open(ctx, o, disk); err != nil {
		return err
	}
	if err := f.replica.Raise(ctx, cmp.Or(size.Level, protocol.SupportedLevel())); err != nil {
		return err
	}
	if f.engine, err = care.NewEngine(f.replica.Store(), care.InCounty, nil, services); err != nil {
		return err
	}
	if err := f.write(sites, c.peers.agreements()); err != nil {
		return err
	}
	if err := f.openSessions(c.founded); err != nil {
		return err
	}
	if err := f.importResidents(sites, size.Residents-size.Patients); err != nil {
		return err
	}
	var hashed signature.Password
	if err := protocol.Decode(fmt.Appendf(nil, `{"text":%q,"lock":%q}`, signingPassword, salt), &hashed); err != nil {
		return err
	}
	for _, site := range sites {
		passwords[doctorOf(site).ID] = hashed
	}
	var peers []ledger.Peer
	for _, n := range g.Nodes {
		peers = append(peers, ledger.Peer{ID: n.Name, Addr: n.Raft})
	}
	for _, n := range g.Nodes {
		if err := f.replica.SaveAsNode(disk, n.Dir, peers); err != nil {
			return err
		}
	}
	return nil
}

type cleanup struct{ run func() }

func (c *cleanup) Cleanup(f func()) { c.run = f }

func (f *founder) write(sites []protocol.Site, more []care.Request) error {
	var restore cleanup
	identity.CheapSecrets(&restore)
	defer restore.run()
	logins := map[string]string{}
	for _, p := range demo.People() {
		logins[p.Login] = firstPassword
	}
	seeds := demo.Requests(nil, logins)
	for _, q := range slices.Concat(seeds, more) {
		if _, err := f.engine.Do(f.ctx, q); err != nil {
			return fmt.Errorf("%s: %w", q.Name, err)
		}
	}
	for _, p := range demo.People() {
		if err := f.activate(actor(p.ID, care.Role(p.Roles[0]))); err != nil {
			return err
		}
	}
	for _, id := range reviewers() {
		if err := f.addPharmacist(id); err != nil {
			return err
		}
	}
	// The sample county leaves this medicine without a national code, and its traceability codes would wait for ever.
	patent := payment.Mapping{Type: payment.CodeMedicine, Own: "banlangen", Code: "ZA990000000000000001"}
	if _, err := f.do(finance, payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{patent}}); err != nil {
		return err
	}
	prices, err := stationPrices(seeds)
	if err != nil {
		return err
	}
	for i, site := range sites {
		if err := f.addStation(i, site, prices); err != nil {
			return err
		}
	}
	return nil
}

func (f *founder) do(who care.Actor, name protocol.ActionName, in any) (care.ID, error) {
	raw, err := protocol.Encode(in)
	if err != nil {
		return "", fmt.Errorf("encode %s: %w", name, err)
	}
	answer, err := f.engine.Do(f.ctx, care.Request{Actor: who, Name: name, Input: raw})
	if err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	return answer.About.ID, nil
}

// stationPrices is the price list of the sample county's first station.
func stationPrices(seeds []care.Request) (prices []catalogue.PriceInput, err error) {
	for _, q := range seeds {
		if q.Name != "catalogue.price" {
			continue
		}
		var p catalogue.PriceInput
		if err := protocol.Decode(q.Input, &p); err != nil {
			return nil, fmt.Errorf("read a sample price: %w", err)
		}
		if p.Organisation == "v01" {
			prices = append(prices, p)
		}
	}
	return prices, nil
}

func (f *founder) addStation(n int, site protocol.Site, prices []catalogue.PriceInput) error {
	id, doctor, operator := care.ID(site), doctorOf(site), actor("o01", care.Operator)
	place := catalogue.OrganisationInput{
		ID:       id,
		Name:     "示例卫生站" + string(site),
		Type:     catalogue.TypeVillage,
		Site:     site,
		Township: "c2",
	}
	if _, err := f.do(operator, "catalogue.organisation", place); err != nil {
		return err
	}
	terminal := catalogue.TerminalInput{
		ID:           id + "-kiosk",
		Name:         "自助机",
		Site:         site,
		Organisation: id,
		Owner:        care.OwnerPrimaryCare,
		Capabilities: care.Capabilities,
		Theme:        "xiangyi",
	}
	if _, err := f.do(operator, "catalogue.terminal", terminal); err != nil {
		return err
	}
	for _, p := range prices {
		p.Organisation = id
		if _, err := f.do(operator, "catalogue.price", p); err != nil {
			return err
		}
	}
	if err := f.enrol(doctor, id); err != nil {
		return err
	}
	registration := licensing.Entry{
		Holder:       licensing.Holder{Of: "staff", ID: doctor.ID},
		Sort:         care.Registration,
		Number:       "示例注册-" + string(doctor.ID),
		Organisation: id,
		From:         "2015-07-01",
	}
	if _, err := f.do(care.Machine("setup"), "dossier.add", registration); err != nil {
		return err
	}
	_, err := f.do(finance, payment.ActMapCodes, payment.Mappings{Codes: []payment.Mapping{
		{Type: payment.CodeInstitution, Own: string(site), Code: fmt.Sprintf("H990101%05d", 1000+n)},
		{Type: payment.CodeStaff, Own: string(doctor.ID), Code: fmt.Sprintf("D990101%06d", 1000+n)},
	}})
	return err
}

func (f *founder) addPharmacist(id care.ID) error {
	if err := f.enrol(actor(id, care.Pharmacist), "c1"); err != nil {
		return err
	}
	_, err := f.do(care.Machine("setup"), "dossier.add", licensing.Entry{
		Holder: licensing.Holder{Of: "staff", ID: id},
		Sort:   care.Pharmacy,
		Number: "示例药师-" + string(id),
		From:   "2015-07-01",
	})
	return err
}

func (f *founder) enrol(who care.Actor, organisation care.ID) error {
	_, err := f.do(care.Machine("setup"), "identity.enrol-staff", input{
		"id":            who.ID,
		"login":         who.ID,
		"name":          "示例医务人员",
		"phone":         "13800000911",
		"roles":         []care.Role{who.Role},
		"organisation":  organisation,
		"secret":        secret(firstPassword),
		"enrolmentCode": demo.EnrolmentCode,
	})
	if err != nil {
		return err
	}
	return f.activate(who)
}

// activate has somebody choose their own password and, if their role signs, get a key approved.
func (f *founder) activate(who care.Actor) error {
	if _, err := f.do(care.Machine("door"), "identity.signin", identity.Entered{Holder: who.ID, Staff: true, Role: who.Role}); err != nil {
		return err
	}
	if _, err := f.do(who, "identity.set-password", input{"secret": secret(password)}); err != nil {
		return err
	}
	if who.Role == care.Pharmacist {
		if err := f.approveBulk(who); err != nil {
			return err
		}
	}
	if !slices.Contains(care.Signers, who.Role) {
		return nil
	}
	key, err := f.do(who, signature.Ask, input{"seed": seal.Sum([]byte(who.ID)).String()[:32], "secret": secret(signingPassword)})
	if err != nil {
		return err
	}
	_, err = f.do(actor("e01", care.Security), signature.Approve, input{"id": key})
	return err
}

// approveBulk lifts the daily limit on people whom one may see. The review queue shows a pharmacist every patient with a
// prescription, which in a county of this size is ten times the default limit.
func (f *founder) approveBulk(who care.Actor) error {
	until := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	id, err := f.do(who, "audit.ask-bulk", audit.Asking{Why: "审核全县的处方", Most: 100_000, Until: until})
	if err != nil {
		return err
	}
	_, err = f.do(actor("q01", care.Supervisor), "audit.decide-bulk", audit.Decision{Bulk: id, Granted: true})
	return err
}
