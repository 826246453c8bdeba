package locked

import (
	"errors"
	"net"
	"net/http"
	"sync"
	"time"

	"xiangyi/edge/enrolpage"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/operations/stations"
	"xiangyi/protocol/care/service/people/identity"
	"xiangyi/protocol/host/keystore"
	"xiangyi/protocol/retry"
)

const maxForm = 8 << 10

// signIn unlocks the station, and has the browser send the same form to the open desk. That desk checks and records
// the sign-in like any other, so a slot grants no session by itself.
func (p *page) signIn(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	if refusal := p.room.trySignIn(r.PostFormValue("login"), r.PostFormValue("password")); refusal != nil {
		p.show(w, r, refusal)
		return
	}
	p.handOver(w, r, identity.EnterPath, http.StatusTemporaryRedirect)
}

func (p *page) passphrase(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxForm)
	if refusal := p.room.tryPassphrase(r.PostFormValue("passphrase")); refusal != nil {
		p.show(w, r, refusal)
		return
	}
	p.handOver(w, r, "/", http.StatusSeeOther)
}

const dialInterval = 100 * time.Millisecond

// handOver redirects once the open station listens on the desk's address.
func (p *page) handOver(w http.ResponseWriter, r *http.Request, path string, status int) {
	<-r.Context().Done() // this server stops listening
	for began := time.Now(); time.Since(began) < enrolpage.HandOverTime-10*time.Second; {
		time.Sleep(dialInterval)
		if conn, err := net.DialTimeout("tcp", p.room.Desk, time.Second); err == nil {
			_ = conn.Close() // nothing was sent
			http.Redirect(w, r, path, status)
			return
		}
	}
	p.show(w, r, nil)
}

func (r *room) isOpen() bool {
	select {
	case <-r.opened:
		return true
	default:
		return false
	}
}

func (r *room) trySignIn(login, password string) *protocol.Refusal {
	wrong := protocol.Refuse("wrong", "登录名或密码有误，或这个密码还没有在本站登录过").OnField("password")
	return r.try(wrong, func() error {
		k, account, err := r.Safe.OpenWithSignIn(identity.CanonicalLogin(login), password)
		if err == nil {
			r.open(k, stations.Unlock{Method: stations.BySignIn, Staff: care.ID(account.ID)})
		}
		return err
	})
}

func (r *room) tryPassphrase(text string) *protocol.Refusal {
	wrong := protocol.Refuse("wrong", "口令有误。请看看大小写和输入法，再输一次").OnField("passphrase")
	return r.try(wrong, func() error {
		k, err := r.Safe.OpenWithPassphrase(text)
		if err == nil {
			r.open(k, stations.Unlock{Method: stations.ByPassphrase})
		}
		return err
	})
}

// tries are the wrong passwords and passphrases since the last power cut.
type tries struct {
	sync.Mutex
	wrong int
	until time.Time // before which none is looked at; never written down, so that no clock can stretch it
}

const (
	freeTries = 5
	firstWait = 30 * time.Second
	mostWait  = 10 * time.Minute
)

// try limits the rate of attempts, and runs one at a time, because each takes 64 MiB.
func (r *room) try(wrong *protocol.Refusal, attempt func() error) *protocol.Refusal {
	r.tries.Lock()
	defer r.tries.Unlock()
	if r.isOpen() {
		return nil
	}
	now := time.Now()
	if wait := r.tries.until.Sub(now); wait > 0 {
		return protocol.Refuse("wait", "输错次数太多，请 %d 秒以后再试", int(wait/time.Second)+1).OnField(wrong.Field)
	}
	err := attempt()
	if err == nil {
		return nil
	}
	if !errors.Is(err, keystore.ErrWrong) {
		r.Log.Error("the keystore cannot be opened", "err", err)
		return protocol.Refuse("damaged", "密钥库已损坏，请联系县里的运维人员").OnField(wrong.Field)
	}
	if r.tries.wrong++; r.tries.wrong >= freeTries {
		r.tries.until = now.Add(retry.Delay(firstWait, mostWait, r.tries.wrong-freeTries))
	}
	r.Log.Warn("a wrong password at the locked desk", "count", r.tries.wrong)
	return wrong
}
