package stations

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Actions that the county's gateway runs for a host.
const (
	ActCheckIn      protocol.ActionName = "stations.check-in"
	ActUnlock       protocol.ActionName = "stations.unlock"
	ActRefuseUnlock protocol.ActionName = "stations.refuse-unlock"
)

const (
	kindUnlock     protocol.Kind       = "host-unlock"
	actAllowUnlock protocol.ActionName = "stations.allow-unlock"
)

const (
	// MaxUnlocks is how many unlocks, and how many refusals, a site's page lists. Earlier ones stay in the ledger.
	MaxUnlocks = 10
	// allowanceValidity is how long an operator's permission waits for the host.
	allowanceValidity = 24 * time.Hour
	// A refused host keeps asking. The same refusal is recorded once in sameRefusalInterval, any other once in
	// refusalInterval.
	sameRefusalInterval = time.Hour
	refusalInterval     = time.Minute
)

// UnlockMethod says what opened a keystore.
type UnlockMethod string

// The methods.
const (
	ByCounty     UnlockMethod = "county"
	BySignIn     UnlockMethod = "sign-in"
	ByPassphrase UnlockMethod = "passphrase"
	ByKey        UnlockMethod = "key" // a key drive or the TPM
)

// Unlock is one opening of a host's keystore.
type Unlock struct {
	At     time.Time    `json:"at"` // by the host's clock, unless the county unlocked
	Method UnlockMethod `json:"method"`
	Staff  care.ID      `json:"staff,omitempty"` // who signed in
	From   string       `json:"from,omitempty"`  // source address of the request, or of the host's next check-in
}

type unlockRefusal struct {
	At      time.Time     `json:"at"`
	Code    protocol.Code `json:"code"`
	Box     string        `json:"box"`
	From    string        `json:"from"`
	Network string        `json:"network"`
}

// unlockState is what the county decides a site's unlocks by, and their history. ID: the site.
type unlockState struct {
	Box      string    `json:"box,omitempty"`     // the host to which the next five fields belong
	Network  string    `json:"network,omitempty"` // where it last was
	Restored time.Time `json:"restored,omitzero"` // the county's last restore, as of then
	Serial   uint64    `json:"serial,omitzero"`   // of its newest ticket
	Attempt  string    `json:"attempt,omitempty"` // that used this ticket
	Barred   []string  `json:"barred,omitempty"`  // attempts of copies that have this ticket

	Allowed  allowance       `json:"allowed,omitzero"`
	Unlocks  []Unlock        `json:"unlocks,omitempty"`  // newest first
	Refusals []unlockRefusal `json:"refusals,omitempty"` // likewise
	Rest     protocol.Rest   `json:",unknown"`
}

// allowance is an operator's permission for one unlock.
type allowance struct {
	Box     string    `json:"box"`
	Network string    `json:"network"`
	Until   time.Time `json:"until"`
}

var unlockKind = care.Declare[unlockState](kindUnlock, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Operator})

func readUnlocks(r protocol.Reader, site protocol.Site) (unlockState, error) {
	return care.ReadOrNone(r, unlockKind, care.ID(site))
}

func writeUnlocks(d *care.Deed, site protocol.Site, s *unlockState) error {
	return care.Put(d, unlockKind, care.ID(site), s)
}

func prepend[T any](list []T, newest T) []T {
	return slices.Insert(slices.Clone(list[:min(len(list), MaxUnlocks-1)]), 0, newest)
}

// HostVisit is a host at the county's gateway, with a verified ticket.
type HostVisit struct {
	Claim    Claim     `json:"claim"`
	Serial   uint64    `json:"serial"`
	From     string    `json:"from"`
	Network  string    `json:"network"`
	Restored time.Time `json:"restored,omitzero"` // the county's last restore
}

// Check implements care.Checked.
func (v HostVisit) Check() error {
	if !v.Claim.Site.Valid() || !fingerprint(v.Claim.Box) || v.Network == "" {
		return protocol.Refuse("bad-report", "这一条的内容不完整")
	}
	return nil
}

// firstUnspent is the lowest serial that the visiting host's next ticket may have.
func (s *unlockState) firstUnspent(v *HostVisit) uint64 {
	switch {
	case s.Box != v.Claim.Box:
		return 0
	case s.Attempt != "" || len(s.Barred) > 0:
		return s.Serial + 1
	}
	return s.Serial
}

func (s *unlockState) isAt(v *HostVisit) bool {
	return s.Box == v.Claim.Box && s.Network == v.Network && s.Restored.Equal(v.Restored)
}

// moveTo makes a visit the host's last.
func (s *unlockState) moveTo(v *HostVisit) {
	if s.Box != v.Claim.Box || s.Serial != v.Serial {
		s.Attempt, s.Barred = "", nil
	}
	s.Box, s.Serial, s.Network, s.Restored = v.Claim.Box, v.Serial, v.Network, v.Restored
	s.Allowed = allowance{}
}

// CheckInReport is the input of stations.check-in: an open host says where it is, and how it was opened.
type CheckInReport struct {
	HostVisit
	Unlocks []Unlock `json:"unlocks,omitempty"` // oldest first
}

// JudgeCheckIn gives the lowest serial that the host may use, and whether the report has anything to record.
func JudgeCheckIn(r protocol.Reader, in *CheckInReport) (serial uint64, news bool, err error) {
	if err := Judge(r, in.Claim); err != nil {
		return 0, false, err
	}
	s, err := readUnlocks(r, in.Claim.Site)
	if err != nil {
		return 0, false, err
	}
	serial = s.firstUnspent(&in.HostVisit)
	known := s.isAt(&in.HostVisit) && s.Serial == in.Serial && len(in.Unlocks) == 0
	return serial, in.Serial >= serial && !known, nil
}

func checkIn() care.Action {
	return care.Do(step(ActCheckIn, "记录主机所在的网络", care.System), func(d *care.Deed, in CheckInReport) error {
		_, news, err := JudgeCheckIn(d, &in)
		if err != nil {
			return err
		}
		if !news {
			return nil
		}
		s, err := readUnlocks(d, in.Claim.Site)
		if err != nil {
			return err
		}
		s.moveTo(&in.HostVisit)
		for _, u := range in.Unlocks {
			same := func(known Unlock) bool { return known.At.Equal(u.At) && known.Method == u.Method }
			if u.Method != ByCounty && !slices.ContainsFunc(s.Unlocks, same) { // the last answer may have been lost
				u.From = in.From
				s.Unlocks = prepend(s.Unlocks, u)
			}
		}
		return writeUnlocks(d, in.Claim.Site, &s)
	})
}

// UnlockRequest is the input of stations.unlock and stations.refuse-unlock.
type UnlockRequest struct {
	HostVisit
	Attempt   string `json:"attempt"`
	SlotOpens bool   `json:"slotOpens,omitzero"` // the escrow slot is this host's, and the county has its key
	Connected bool   `json:"connected,omitzero"` // the site has a connection, which may be stale
	Active    bool   `json:"active,omitzero"`    // the site was heard since this attempt began
}

// judge is the whole rule for an admitted host. It is empty if the host is unlocked.
func (s *unlockState) judge(in *UnlockRequest, now time.Time) protocol.Code {
	sameHost := s.Box == in.Claim.Box
	sameTicket := sameHost && in.Serial == s.Serial
	usedByAnother := s.Attempt != "" && s.Attempt != in.Attempt
	allowed := s.Allowed.Box == in.Claim.Box && s.Allowed.Network == in.Network && now.Before(s.Allowed.Until)
	switch {
	case !in.SlotOpens:
		return unlockSlot
	case sameHost && in.Serial < s.Serial, sameTicket && usedByAnother:
		return unlockReplayed
	case in.Active, sameTicket && slices.Contains(s.Barred, in.Attempt):
		return unlockDuplicate
	case !allowed && !s.Restored.Equal(in.Restored):
		return unlockRestored
	case !allowed && !s.isAt(&in.HostVisit):
		return unlockNetwork
	case in.Connected:
		return UnlockWait
	}
	return ""
}

// refusalDue limits the rate at which refusals are recorded.
func (s *unlockState) refusalDue(in *UnlockRequest, code protocol.Code, now time.Time) bool {
	if code == UnlockWait {
		return false
	}
	if s.mustBar(in, code) {
		return true
	}
	return !slices.ContainsFunc(s.Refusals, func(r unlockRefusal) bool {
		if r.Code == code && r.Box == in.Claim.Box && r.Network == in.Network {
			return now.Sub(r.At).Abs() < sameRefusalInterval
		}
		return r.Code == code && now.Sub(r.At).Abs() < refusalInterval
	})
}

// mustBar reports whether a copy has the present ticket, with which it would win the next power cut.
func (s *unlockState) mustBar(in *UnlockRequest, code protocol.Code) bool {
	sameTicket := s.Box == in.Claim.Box && s.Serial == in.Serial
	return code == unlockDuplicate && sameTicket && len(s.Barred) < MaxUnlocks && !slices.Contains(s.Barred, in.Attempt)
}

// JudgeUnlock gives the refusal of a request, or nil, and whether stations.refuse-unlock would record it.
func JudgeUnlock(r protocol.Reader, in *UnlockRequest, now time.Time) (refusal *protocol.Refusal, due bool, err error) {
	s, err := readUnlocks(r, in.Claim.Site)
	if err != nil {
		return nil, false, err
	}
	err = Renews(r, in.Claim)
	if refusal, refused := protocol.AsRefusal(err); refused {
		return refusal, s.refusalDue(in, refusal.Code, now), nil
	}
	if err != nil {
		return nil, false, err
	}
	code := s.judge(in, now)
	if code == "" {
		return nil, false, nil
	}
	return protocol.Refuse(code, unlockRefusals[code].advice), s.refusalDue(in, code, now), nil
}

// grantUnlock is committed before the key leaves the county.
func grantUnlock() care.Action {
	return care.Do(step(ActUnlock, "县中心解锁主机", care.System), func(d *care.Deed, in UnlockRequest) error {
		refusal, _, err := JudgeUnlock(d, &in, d.Now())
		if err != nil {
			return err
		}
		if refusal != nil {
			return refusal
		}
		s, err := readUnlocks(d, in.Claim.Site)
		if err != nil {
			return err
		}
		s.moveTo(&in.HostVisit)
		s.Attempt = in.Attempt
		s.Unlocks = prepend(s.Unlocks, Unlock{At: d.Now(), Method: ByCounty, From: in.From})
		return writeUnlocks(d, in.Claim.Site, &s)
	})
}

func refuseUnlock() care.Action {
	return care.Do(step(ActRefuseUnlock, "拒绝解锁主机", care.System), func(d *care.Deed, in UnlockRequest) error {
		refusal, due, err := JudgeUnlock(d, &in, d.Now())
		if err != nil {
			return err
		}
		if !due {
			return nil
		}
		s, err := readUnlocks(d, in.Claim.Site)
		if err != nil {
			return err
		}
		if s.mustBar(&in, refusal.Code) {
			s.Barred = append(s.Barred, in.Attempt)
		}
		s.Refusals = prepend(s.Refusals, unlockRefusal{d.Now(), refusal.Code, in.Claim.Box, in.From, in.Network})
		if err := noteCopiedDisk(d, in.Claim.Site, refusal.Code); err != nil {
			return err
		}
		return writeUnlocks(d, in.Claim.Site, &s)
	})
}

// allowable is the newest refusal that an operator may overrule, unless the host has been back since.
func (s *unlockState) allowable(a *care.Admission) (unlockRefusal, bool) {
	for _, r := range s.Refusals {
		overtaken := len(s.Unlocks) > 0 && s.Unlocks[0].At.After(r.At)
		admitted := a.Standing != care.Retired && verdict(a, Claim{Site: a.Site, Box: r.Box, Listed: true}) == nil
		if unlockRefusals[r.Code].allowable && admitted && !overtaken {
			return r, true
		}
	}
	return unlockRefusal{}, false
}

// Allowance is the input of stations.allow-unlock. It names the network that the operator saw, so that a copy which
// asks from elsewhere meanwhile gains nothing.
type Allowance struct {
	Site    protocol.Site `json:"site"`
	Network string        `json:"network"`
}

func allowUnlock() care.Action {
	return care.Do(step(actAllowUnlock, "允许主机解锁一次", care.Operator), func(d *care.Deed, in Allowance) error {
		if !in.Site.Valid() {
			return errSite()
		}
		a, err := read(d, in.Site)
		if err != nil {
			return err
		}
		s, err := readUnlocks(d, in.Site)
		if err != nil {
			return err
		}
		r, ok := s.allowable(&a)
		if !ok || r.Network != in.Network {
			return protocol.Refuse("unlock-changed", "解锁请求已有变化，请重新查看").Offer("/stations/" + string(in.Site))
		}
		s.Allowed = allowance{Box: r.Box, Network: r.Network, Until: d.Now().Add(allowanceValidity)}
		return writeUnlocks(d, in.Site, &s)
	})
}
