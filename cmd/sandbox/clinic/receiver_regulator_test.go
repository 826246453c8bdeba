package clinic

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"math/big"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/cloud/connect/regulator"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/oversight/subscribers"
)

const regulatorName = "province"

func registerRegulator(w *world) error {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return err
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: w.now.AddDate(1, 0, 0)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return err
	}
	_, err = w.do(w.county(), securityOfficer, "subscribers.admit", subscribers.Newcomer{
		Name:        regulatorName,
		Title:       regulatorName,
		Why:         "oversight",
		Reads:       []string{"records", "diseases", "prescriptions", "medication", subscribers.GrantPrescribing},
		Certificate: string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})),
	})
	if err != nil {
		return err
	}
	return approve(w, care.SubscriberPartner(regulatorName))
}

type upload struct {
	Class, From       string
	Count             int
	Columns, Unsynced []string
	Rows              [][]string
}

// regulatorReceiver keeps the latest push of each class and day.
type regulatorReceiver struct {
	t        *testing.T
	world    *world
	pusher   *regulator.Pusher
	deliver  func()
	held     map[[2]string]*upload
	happened map[string]int
}

func newRegulatorReceiver(t *testing.T, w *world, happened map[string]int) *regulatorReceiver {
	g := &regulatorReceiver{t: t, world: w, held: map[[2]string]*upload{}, happened: happened}
	g.pusher = &regulator.Pusher{
		Push: regulator.Push{
			Subscriber: regulatorName,
			County:     "990101",
			URL:        "https://regulator.invalid/",
			Road:       inProcess{g},
			Timetable:  regulator.Timetable{Since: w.today()},
		},
		Engine:   w.county().engine,
		Store:    w.county().store,
		Now:      w.clock,
		Dir:      t.TempDir(),
		Unsynced: w.unsynced,
	}
	g.deliver = stepped(t, w, g.pusher, care.SubscriberPartner(regulatorName))
	return g
}

func (g *regulatorReceiver) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var u upload
	if err := json.NewDecoder(r.Body).Decode(&u); err != nil {
		g.t.Errorf("the regulator cannot read a push: %v", err)
	}
	if u.Count != len(u.Rows) {
		g.t.Errorf("a push of %s says %d rows, and has %d", u.Class, u.Count, len(u.Rows))
	}
	key := [2]string{u.Class, u.From}
	if earlier := g.held[key]; earlier != nil && len(earlier.Unsynced) > 0 && u.Count > earlier.Count {
		g.happened["late station's push"]++
	}
	g.held[key] = &u
	fmt.Fprint(w, `{"receipt": 1}`)
}

// push runs one round of the scheduler, whose pause before the next passes in fake time, and delivers what it queued.
func (g *regulatorReceiver) push() {
	synctest.Test(g.t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		g.pusher.Schedule(ctx, failingLog(t))
	})
	g.deliver()
}

func (g *regulatorReceiver) facts() facts {
	f, sums := facts{}, map[string]int{}
	for _, u := range g.held {
		for _, station := range u.Unsynced {
			f.add("%s %s lacks station %s", u.From, u.Class, station)
		}
		for _, cells := range u.Rows {
			row := map[string]string{}
			for i, column := range u.Columns {
				row[column] = cells[i]
			}
			switch u.Class {
			case "records":
				f.add("%s visit", row["就诊时间"][len("2006-"):len("2006-01-02 15:04")])
			case "diseases":
				sums[u.From+" diagnosis "+row["诊断代码"]] += g.integer(row["人次"])
			case "medication":
				piece := strings.Replace(row["最小单位"], "g", "克", 1)
				sums[dispensedKey(u.From, row["药品编号"], piece)] += g.integer(row["最小单位数量"])
			case "prescriptions":
				f.add("prescription %s: %s lines, %s stopped, %s dispensed", row["处方编号"], row["开具项数"], row["停用项数"], row["实发项数"])
			}
		}
	}
	f.addTotals(sums)
	return f
}

func (g *regulatorReceiver) integer(cell string) int {
	n, err := strconv.Atoi(cell)
	must(g.t, err)
	return n
}
