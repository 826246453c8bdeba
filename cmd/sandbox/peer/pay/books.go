package pay

import (
	"crypto/rand"
	"fmt"
	"time"

	"xiangyi/cloud/connect/payment/provider"
)

var beijing = provider.Beijing

type kind string

const (
	kindTrade  kind = "trade"
	kindRefund kind = "refund"
	kindCard   kind = "card"
	kindCredit kind = "credit"
)

type state string

const (
	pending   state = "pending"
	confirmed state = "confirmed" // paid, refunded, bound or granted
	closed    state = "closed"
	due       state = "due" // a settled credit line
	repaid    state = "repaid"
)

// entry is a trade, a refund, a card binding or a credit line.
type entry struct {
	Kind      kind
	Method    provider.Method
	Number    string // the merchant's
	Reference string // the provider's; also the token of a card or credit line
	Page      string // the unguessable part of the cashier's URL
	Parent    string // a refund's trade number, or the token that a trade is charged to
	State     state
	Scanned   bool
	Subject   string
	Fen       int64
	Refunded  int64
	At        time.Time // when it was confirmed
	Expires   time.Time // of a credit line: when repayment is due
	NotifyURL string
	ReturnURL string
	App       string // WeChat's appid
	TxnTime   string // UnionPay
	Reserved  string // UnionPay
	Last4     string
	Cover     string // insurance: the code of a chronic cover
}

type books struct {
	Entries []*entry
	Codes   []string // UnionPay transactions for which an SMS code was requested
}

func (s *Simulator) now() time.Time {
	return time.Now().Add(s.faults.Ahead).In(beijing).Truncate(time.Second)
}

func (s *Simulator) first(match func(*entry) bool) *entry {
	for _, e := range s.books.Entries {
		if match(e) {
			return e
		}
	}
	return nil
}

func (s *Simulator) find(m provider.Method, k kind, number string) *entry {
	return s.first(func(e *entry) bool { return e.Method == m && e.Kind == k && e.Number == number })
}

// active finds a confirmed entry by its reference or token.
func (s *Simulator) active(m provider.Method, k kind, reference string) *entry {
	return s.first(func(e *entry) bool {
		return e.Method == m && e.Kind == k && e.Reference == reference && e.State == confirmed
	})
}

// add books e as pending, or returns the entry that already has its number.
func (s *Simulator) add(e entry) *entry {
	if old := s.find(e.Method, e.Kind, e.Number); old != nil {
		return old
	}
	e.State, e.Page = pending, rand.Text()
	e.Reference = fmt.Sprintf("%s%07d", s.now().Format(compactTime), len(s.books.Entries)+1)
	s.books.Entries = append(s.books.Entries, &e)
	return &e
}

func (s *Simulator) expire() {
	now := s.now()
	for _, e := range s.books.Entries {
		if e.State == pending && !e.Expires.IsZero() && now.After(e.Expires) {
			e.State = closed
		}
	}
}

// confirm completes a pending entry and notifies the merchant.
func (s *Simulator) confirm(e *entry) {
	e.State, e.Scanned, e.At = confirmed, true, s.now()
	switch {
	case e.NotifyURL == "":
	case e.Method == provider.WeChat:
		s.notifyWeChat(e)
	case e.Method == provider.Alipay:
		s.notifyAlipay(e)
	case e.Method == provider.UnionPay:
		s.send(formNotification(e.NotifyURL, s.signUnionPay(unionResult(e)), ""))
	default:
		s.notifyBridge(e)
	}
}

// refund books r against a trade. It returns nil if that is not allowed, and isNew false for a repeated request.
func (s *Simulator) refund(trade *entry, r entry) (booked *entry, isNew bool) {
	if trade == nil || trade.State != confirmed {
		return nil, false
	}
	if old := s.find(trade.Method, kindRefund, r.Number); old != nil {
		if old.Fen != r.Fen || old.Parent != trade.Number {
			return nil, false
		}
		return old, false
	}
	if r.Fen <= 0 || r.Fen > trade.moved()-trade.Refunded {
		return nil, false
	}
	trade.Refunded += r.Fen
	r.Kind, r.Method, r.Parent = kindRefund, trade.Method, trade.Number
	booked = s.add(r)
	s.confirm(booked)
	return booked, true
}

// tradeOf returns a refund's trade, or the trade itself.
func (s *Simulator) tradeOf(e *entry) *entry {
	if e.Kind == kindRefund {
		return s.find(e.Method, kindTrade, e.Parent)
	}
	return e
}

// statement lists the money moved in the 24 hours after from.
func (s *Simulator) statement(m provider.Method, from time.Time) (lines []*entry, ready bool) {
	for _, e := range s.books.Entries {
		money := e.State == confirmed && (e.Kind == kindTrade || e.Kind == kindRefund)
		if money && e.Method == m && !e.At.Before(from) && e.At.Sub(from) < 24*time.Hour {
			lines = append(lines, e)
		}
	}
	return lines, !s.faults.LateBills || s.now().Sub(from) >= 34*time.Hour
}

// moved is the amount that changes hands.
func (e *entry) moved() int64 {
	if e.Method == provider.Insurance && e.Kind == kindTrade {
		return insuranceSplit(e.Fen, e.Cover).Covered()
	}
	return e.Fen
}

// net is the amount less a 1% coupon. Every payer has one, so a merchant that reads the wrong field notices.
func (e *entry) net() int64 { return e.Fen - e.Fen/100 }
