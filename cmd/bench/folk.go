package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"xiangyi/cmd/internal/cell"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/exam"
	"xiangyi/protocol/care/service/identity"
)

// folk is what a county's stations hold after years: residents who do not exist, each with what
// registering writes, and their readings of the last two years.
type folk struct {
	people, each int // readings of each
	stations     []*cell.Station
	now          time.Time
}

// write has every station write what is left of its part, a frame in turn: first who lives there, then their readings.
func (c *folk) write(ctx context.Context, to chan<- []byte) error {
	const writers = 2 // beside the node that applies
	failed := make([]error, writers)
	var work sync.WaitGroup
	for w := range writers {
		work.Go(func() {
			for left := true; left && failed[w] == nil; {
				left = false
				for i := w; i < len(c.stations) && failed[w] == nil; i += writers {
					if n := c.mine(i)*(1+c.each) - c.stations[i].Journaled(); n > 0 {
						left, failed[w] = true, c.frame(ctx, i, min(n, inFrame), to)
					}
				}
			}
		})
	}
	work.Wait()
	return errors.Join(failed...)
}

// frame hands over a station's next n Changes.
func (c *folk) frame(ctx context.Context, station, n int, to chan<- []byte) error {
	s, people := c.stations[station], c.mine(station)
	at := s.Journaled()
	p, err := s.Journal(n, func(i int, change *protocol.Change) error {
		if at+i < people {
			return c.register(s, at+i, change)
		}
		return c.measure(s, at+i-people, change)
	})
	if err != nil {
		return err
	}
	select {
	case to <- p.Bytes:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// mine is how many residents a station has.
func (c *folk) mine(station int) int {
	n := len(c.stations)
	return (c.people + n - 1 - station) / n
}

// readings is how many were written.
func (c *folk) readings() (n int) {
	for i, s := range c.stations {
		n += max(s.Journaled()-c.mine(i), 0)
	}
	return n
}

// settleFor makes do with those who are there, when not everybody came.
func (c *folk) settleFor() error {
	for i, s := range c.stations {
		c.people = min(c.people, len(c.stations)*min(s.Journaled(), c.mine(i)))
	}
	if c.people == 0 {
		return errors.New("nobody lives there yet")
	}
	return nil
}

// card is the identity card of a station's n-th resident: of region 9901xx, which is nobody's.
func (c *folk) card(s *cell.Station, n int) (i int, number string, born time.Time) {
	var station int
	_, _ = fmt.Sscanf(string(s.Site), "v%d", &station) // cell.Sites
	i = station - 1 + n*len(c.stations)
	born = time.Date(1935, 1, 1, 0, 0, 0, 0, time.UTC).AddDate(0, 0, i*7919%27375)
	return i, demo.Checked(fmt.Sprintf("990101%s%03d", born.Format("20060102"), i/27375%1000)), born
}

// resident has a name of two or three characters. Who searches for the commonest family name finds a tenth of the county.
func (c *folk) resident(s *cell.Station, n int) (care.ID, care.Person) {
	const families, given = "王王王李李李张张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗", "示例村民甲乙丙丁春夏秋冬东南西北金木水火土石山川云雨梅兰竹菊松柏桂荷"
	i, number, born := c.card(s, n)
	pick := func(from string, n int) string { r := []rune(from); return string(r[n%len(r)]) }
	p := care.Person{Name: pick(families, i*7) + pick(given, i/3), Document: care.Document{Type: care.DocumentCard, Number: number}, Sex: fmt.Sprint(2 - i/27375%2),
		Birth: born.Format(time.DateOnly), Ethnic: "01", Address: "示范县青石村" + fmt.Sprint(n/40) + "组", Phone: fmt.Sprintf("199%08d", i*31%100_000_000),
		Household: fmt.Sprintf("%s-%05d", s.Site, n/4), Group: fmt.Sprintf("%s-%d", s.Site, n/40), Home: s.Site, Registered: c.now.Add(-time.Duration(n) * time.Hour)}
	if i%5 > 0 {
		p.Name += pick(given, i/101)
	}
	identity.Findable(&p)
	return s.PersonID(number), p
}

// register writes who somebody is, what they agreed to, and that their station follows them.
func (c *folk) register(s *cell.Station, n int, to *protocol.Change) error {
	id, p := c.resident(s, n)
	to.Action, to.Subject, to.Purpose, to.Actor = "identity.card", id, care.ForIdentity, machine("card-reader")
	agreed := func(purpose care.ConsentPurpose) care.Consent {
		return care.Consent{Person: id, Purpose: purpose, Version: "1", Given: true, At: p.Registered, Channel: "kiosk"}
	}
	err := errors.Join(
		add(to, care.ResidentRef(id), protocol.ClassPersonal, &p),
		add(to, care.ConsentRef(id, care.ConsentBasic), protocol.ClassPersonal, agreed(care.ConsentBasic)),
		add(to, care.ConsentRef(id, care.ConsentHealth), protocol.ClassPersonal, agreed(care.ConsentHealth)),
		add(to, protocol.Ref{Kind: protocol.KindFollow, ID: care.ID(s.Site) + "." + id}, protocol.ClassInternal, protocol.Follow{Site: s.Site, Scope: protocol.PersonScope(id)}, protocol.SiteScope(s.Site)))
	to.Writes[3].Subject = "" // whom a station follows is its own affair
	return err
}

// measure writes one spot check of the cuff.
func (c *folk) measure(s *cell.Station, n int, to *protocol.Change) error {
	_, number, _ := c.card(s, n/c.each)
	id := s.PersonID(number)
	to.Action, to.Subject, to.Actor = exam.Record, id, machine("intake")
	at := c.now.Add(-time.Duration(n%c.each)*146*24*time.Hour - time.Duration(n/c.each)*time.Minute)
	value := func(code, unit string, v int) exam.Value {
		return exam.Value{Code: code, Value: protocol.Decimal(fmt.Sprint(v)), Unit: unit, Quality: exam.OK, Flag: exam.Normal}
	}
	return add(to, exam.Ref(to.Rev(0).ID()), protocol.ClassHealth, exam.Observation{Person: id, FirstFor: id, Site: s.Site, Terminal: care.ID(s.Site) + "-kiosk", Device: "cuff-1", Model: "M1",
		Boot: 1, Seq: uint64(n), Method: exam.ByInstrument, Code: "85354-9", Values: []exam.Value{value("8480-6", "mm[Hg]", 105+n%40), value("8462-4", "mm[Hg]", 65+n%20), value("8867-4", "/min", 60+n%30)},
		ObservedAt: at, Received: at, TimeRule: exam.TimeReceived, Quality: exam.OK, Flag: exam.Normal, Status: exam.Final})
}

// machine is who does what nobody presses a button for.
func machine(name care.ID) protocol.Actor {
	a := care.Machine(name)
	return protocol.Actor{ID: a.ID, Role: protocol.Role(a.Role), Method: a.Method}
}

// add puts a record into a Change.
func add(to *protocol.Change, ref protocol.Ref, class protocol.Class, record any, scopes ...protocol.Scope) error {
	value, err := protocol.Encode(record)
	to.Writes = append(to.Writes, protocol.Write{Ref: ref, Subject: to.Subject, Class: class, Retention: protocol.RetainClinical, Scopes: scopes, Value: value})
	return err
}
