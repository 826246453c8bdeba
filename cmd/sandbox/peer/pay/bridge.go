package pay

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"strings"
	"time"

	"xiangyi/cloud/connect/payment/provider"
)

// The simulated lender's terms.
const (
	maxCreditFen = 5000_00
	creditPeriod = 7 * 24 * time.Hour
)

// insuranceSplit uses invented shares, which are no region's policy: half from the fund, or 60% under a chronic cover,
// and 30% from the account.
func insuranceSplit(fen int64, cover string) provider.Split {
	fund, account := fen/2, fen*3/10
	if cover != "" {
		fund = fen * 6 / 10
	}
	return provider.Split{Fund: fund, Account: account, Cash: fen - fund - account}
}

func splitObject(fen int64, cover string) object {
	split := insuranceSplit(fen, cover)
	return object{"fund": split.Fund, "account": split.Account, "cash": split.Cash}
}

type bridgeRequest struct {
	Number, Refund, Subject, Token, Date, NotifyURL, ReturnURL string

	Fen     int64
	Expires time.Time
	Payer   struct{ Name, IDNumber string }
	Visit   struct{ Cover struct{ Code string } }
	Items   []struct{ Fen int64 }
}

func (s *Simulator) routeBridge() {
	for _, m := range []provider.Method{provider.Insurance, provider.ECNY, provider.Credit} {
		s.mux.HandleFunc("POST /bridge/"+string(m)+"/{operation}", func(w http.ResponseWriter, r *http.Request) {
			body := must(io.ReadAll(r.Body))
			signature, err := base64.StdEncoding.DecodeString(r.Header.Get("Bridge-Signature"))
			if err == nil {
				err = s.keys.merchantSM2.Verify(bridgeText(m, r.PathValue("operation"), r.Header, body), signature)
			}
			var in bridgeRequest
			if err != nil || !fresh(time.Unix(integer(r.Header.Get("Bridge-Timestamp")), 0)) || json.Unmarshal(body, &in) != nil {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			body = toJSON(s.bridgeCall(r, m, in))
			maps.Copy(w.Header(), s.bridgeHeader(m, "response", r.Header.Get("Bridge-Nonce"), body))
			_, _ = w.Write(body)
		})
	}
}

func bridgeText(m provider.Method, purpose string, h http.Header, body []byte) []byte {
	lines := []string{string(m), bridgeMerchant, purpose, h.Get("Bridge-Timestamp"), h.Get("Bridge-Nonce"), string(body)}
	return []byte(strings.Join(lines, "\n"))
}

func (s *Simulator) bridgeHeader(m provider.Method, purpose, nonce string, body []byte) http.Header {
	h := http.Header{
		"Content-Type":     {"application/json"},
		"Bridge-Timestamp": {fmt.Sprint(time.Now().Unix())},
		"Bridge-Nonce":     {nonce},
	}
	signature := must(s.keys.ownSM2.Sign(rand.Reader, bridgeText(m, purpose, h, body)))
	h.Set("Bridge-Signature", base64.StdEncoding.EncodeToString(signature))
	return h
}

func (s *Simulator) notifyBridge(e *entry) {
	body := toJSON(bridgeResult(e))
	s.send(notification{url: e.NotifyURL, header: s.bridgeHeader(e.Method, "notification", rand.Text(), body), body: body})
}

func bridgeRefusal(code, reason string) object { return object{"refusal": code, "reason": reason} }

func bridgeResult(e *entry) object {
	if e.State != confirmed {
		return object{"number": e.Number, "state": e.State}
	}
	out := object{"number": e.Number, "state": "paid", "reference": e.Reference, "fen": e.Fen, "at": e.At}
	if e.Kind == kindRefund {
		out["number"], out["refund"], out["state"] = e.Parent, e.Number, "done"
	} else if e.Method == provider.Insurance {
		out["split"] = splitObject(e.Fen, e.Cover)
	}
	return out
}

func (s *Simulator) bridgeCall(r *http.Request, m provider.Method, in bridgeRequest) object {
	e := s.find(m, kindTrade, in.Number)
	switch r.PathValue("operation") {
	case "create", "pre-settle":
		return s.bridgeCreate(r, m, in)
	case "authorize", "query-credit", "settle-credit":
		return s.bridgeCredit(r, in)
	case "query":
	case "query-refund":
		e = s.find(m, kindRefund, in.Refund)
	case "close":
		if e = s.add(entry{Kind: kindTrade, Method: m, Number: in.Number}); e.State == pending {
			e.State = closed
		}
	case "refund":
		if m == provider.Insurance && e != nil && in.Fen != e.moved() {
			return bridgeRefusal("PARTIAL_REVERSAL", "医保结算只能整笔撤销")
		}
		if e, _ = s.refund(e, entry{Number: in.Refund, Fen: in.Fen, NotifyURL: in.NotifyURL}); e == nil {
			return bridgeRefusal("NOT_REFUNDABLE", "交易状态或退款金额不符")
		}
	case "bill":
		entries, ready := s.statement(m, parseTime(time.DateOnly, in.Date))
		if !ready {
			return bridgeRefusal("NOT_READY", "账单尚未生成")
		}
		lines := make([]object, len(entries))
		for i, e := range entries {
			lines[i] = bridgeResult(e)
			lines[i]["fen"] = e.moved()
		}
		return object{"date": in.Date, "lines": lines}
	default:
		return bridgeRefusal("UNKNOWN_OPERATION", "没有这个接口")
	}
	if e == nil {
		return object{"number": in.Number, "refund": in.Refund, "state": "not-found"}
	}
	return bridgeResult(e)
}

func (s *Simulator) bridgeCreate(r *http.Request, m provider.Method, in bridgeRequest) object {
	var itemised int64
	for _, item := range in.Items {
		itemised += item.Fen
	}
	isCharge := m == provider.Credit && s.find(m, kindTrade, in.Number) == nil
	switch line := s.active(m, kindCredit, in.Token); {
	case in.Fen <= 0, m == provider.Insurance && itemised != in.Fen:
		return bridgeRefusal("INVALID_AMOUNT", "金额无效，或与费用明细不符")
	case m == provider.Insurance && in.Payer.IDNumber == "":
		return bridgeRefusal("NOT_INSURED", "未查到参保信息")
	case r.PathValue("operation") == "pre-settle":
		return object{"number": in.Number, "split": splitObject(in.Fen, in.Visit.Cover.Code)}
	case isCharge && (line == nil || in.Fen > line.Fen-s.creditUsed(line)):
		return bridgeRefusal("NO_CREDIT", "信用额度未开通或不足")
	}
	e := s.add(entry{
		Kind: kindTrade, Method: m, Number: in.Number, Subject: in.Subject, Parent: in.Token, Cover: in.Visit.Cover.Code,
		Fen: in.Fen, Expires: in.Expires, NotifyURL: in.NotifyURL, ReturnURL: in.ReturnURL,
	})
	switch {
	case e.State == closed || e.Fen != in.Fen:
		return bridgeRefusal("NUMBER_USED", "单号已使用")
	case m != provider.Credit:
		return object{"number": e.Number, "url": cashierURL(r, e)}
	case isCharge:
		s.confirm(e)
	}
	return object{"number": e.Number}
}

func (s *Simulator) creditUsed(line *entry) (fen int64) {
	for _, e := range s.books.Entries {
		if e.Kind == kindTrade && e.Parent == line.Reference && e.State == confirmed {
			fen += e.Fen - e.Refunded
		}
	}
	return fen
}

func (s *Simulator) bridgeCredit(r *http.Request, in bridgeRequest) object {
	line := s.find(provider.Credit, kindCredit, in.Number)
	switch operation := r.PathValue("operation"); {
	case operation == "authorize":
		line = s.add(entry{
			Kind: kindCredit, Method: provider.Credit, Number: in.Number, Fen: min(in.Fen, maxCreditFen), ReturnURL: in.ReturnURL,
		})
	case line == nil:
		return bridgeRefusal("NO_CREDIT", "没有这笔授信")
	case operation == "settle-credit" && line.State == pending:
		line.State = closed
	case operation == "settle-credit" && line.State == confirmed:
		line.State, line.Expires = due, s.now().Add(creditPeriod)
	}
	used := s.creditUsed(line)
	if line.State == due && used == 0 {
		line.State = repaid
	}
	out := object{"number": line.Number, "state": line.State, "fen": line.Fen, "usedFen": used, "url": cashierURL(r, line)}
	switch line.State {
	case confirmed:
		out["state"], out["token"] = "open", line.Reference
	case closed:
		out["state"] = "declined"
	case due:
		if out["due"] = line.Expires; s.now().After(line.Expires) {
			out["state"] = "overdue"
		}
	}
	return out
}
