package appointment

import (
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/custody"
)

// A station that is online offers the county's free slots like its own. It stores a request marked Direct, and the
// county books or declines it on arrival, without a scheduler. Custody does not move, so the holder is still the only
// seller. If the uplink fails meanwhile, the request waits like any other.

const (
	slotPath    = "/appointment/slot/"
	requestPath = "/appointment/request/"

	slotGoneWords = "这个号刚刚被别人约走了，请选择其他时间"
)

// countySells reports whether a station can expect the county to sell the slot at once.
func (s *Slot) countySells(r protocol.Reader) bool {
	return s.State == SlotFree && !s.AsksHospital() && s.Holder == protocol.County && s.Use(r, s.Start) == custody.Elsewhere
}

// online reports whether a station's uplink worked when the page was drawn. Views read only the store, so templates
// apply this afterwards.
func online(c *screen.Chrome) bool {
	sync := &c.Freshness.Sync
	return sync.Network == "" && (sync.State == screen.SyncDelivered || sync.State == screen.SyncSending)
}

// onlineRow is a row of a List that offers more while the station is online.
type onlineRow[T any] interface{ whenOnline() T }

func (d DayRow) whenOnline() DayRow {
	d.Free, d.Ask, d.direct = d.Free+d.direct, d.Ask-d.direct, 0
	return d
}

func (s SessionRow) whenOnline() SessionRow {
	s.Free, s.Ask, s.direct = s.Free+s.direct, s.Ask-s.direct, 0
	return s
}

func (s SlotRow) whenOnline() SlotRow {
	if s.direct {
		s.Offer, s.Href = OfferBook, strings.Replace(s.Href, slotPath, requestPath, 1)
	}
	return s
}

// On gives the row as a page shows it outside a List.
func (s SessionRow) On(p screen.Page) SessionRow {
	if online(&p.Chrome) {
		return s.whenOnline()
	}
	return s
}

// Direct reports whether the page offers the slot as a booking that the county completes.
func (p OfferPage) Direct(on screen.Page) bool { return p.direct && online(&on.Chrome) }

// declineIfGone answers a direct request whose slot somebody else got first. Any other failure of the sale is returned,
// and leaves the request to a scheduler.
func declineIfGone(d *care.Deed, id care.ID, a *Appointment, failure error) error {
	refusal, refused := protocol.AsRefusal(failure)
	gone := refused && refusal.Code == "slot-gone"
	if !gone || !a.Direct || d.Actor.Role != care.System {
		return failure
	}
	return turnDown(d, id, a, slotGoneWords)
}

// answerTime is how long the county's answer to a direct request may be waited for.
const answerTime = 5 * time.Second

// AnswerDue reports whether an appointment is a direct request that the county is about to answer. Its slip should wait.
func AnswerDue(r protocol.Reader, id care.ID) (bool, error) {
	a, _, err := readAppointment(r, care.Machine("printing"), id)
	if err != nil {
		return false, err
	}
	return a.Direct && a.State == Requested && r.Now().Sub(a.Changed).Abs() < answerTime, nil
}

// SureFirst lists the times that this site sells before the others, while the station is offline.
func (p Times) SureFirst(on screen.Page) List[SlotRow] {
	if !online(&on.Chrome) {
		rank := map[Offer]int{OfferAsk: 1}
		p.List.Items = sorting.SortedStableFunc(slices.Values(p.List.Items), func(a, b SlotRow) int { return rank[a.Offer] - rank[b.Offer] })
	}
	return p.List
}
