package sms

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/httpcall"
	"xiangyi/protocol/care"
)

const (
	aliyunPageSize = 50
	aliyunMaxPages = 4 // of one number's messages on one day
)

// aliyun speaks Dysmsapi 2017-05-25.
type aliyun struct {
	settings Settings
	endpoint *url.URL
	secret   string
	http     *http.Client
}

type aliyunResponse struct {
	Code    string
	Message string // may quote the number; never logged
	BizID   string `json:"BizId"`
	Details struct {
		List []struct {
			OutID      string `json:"OutId"`
			SendStatus int
			ErrCode    string
		} `json:"SmsSendDetailDTO"`
	} `json:"SmsSendDetailDTOs"`
}

func (a *aliyun) send(ctx context.Context, s submission) (string, error) {
	query := url.Values{
		"PhoneNumbers": {s.phone}, "SignName": {a.settings.Signature}, "TemplateCode": {s.template}, "OutId": {s.tag},
	}
	if len(s.params) > 0 {
		params := map[string]string{}
		for _, p := range s.params {
			params[p.name] = p.value
		}
		encoded, err := json.Marshal(params)
		if err != nil {
			return "", err
		}
		query.Set("TemplateParam", string(encoded))
	}
	out, err := a.call(ctx, "SendSms", query)
	return out.BizID, err
}

// find walks back through Beijing dates, by which Aliyun files messages.
func (a *aliyun) find(ctx context.Context, s submission, _ string, until time.Time) (report, error) {
	for back := time.Duration(0); back <= searchWindow; back += 24 * time.Hour {
		for page, full := 1, true; full && page <= aliyunMaxPages; page++ {
			out, err := a.call(ctx, "QuerySendDetails", url.Values{
				"PhoneNumber": {s.phone},
				"SendDate":    {until.Add(-back).In(care.Zone).Format("20060102")},
				"PageSize":    {strconv.Itoa(aliyunPageSize)},
				"CurrentPage": {strconv.Itoa(page)},
			})
			if err != nil {
				return report{}, err
			}
			for _, d := range out.Details.List {
				switch {
				case d.OutID != s.tag:
				case d.SendStatus == 3:
					return report{state: delivered}, nil
				case d.SendStatus == 2:
					return report{state: failed, code: d.ErrCode}, nil
				default:
					return report{state: waiting}, nil
				}
			}
			full = len(out.Details.List) == aliyunPageSize
		}
	}
	return report{}, nil
}

func (a *aliyun) call(ctx context.Context, action string, query url.Values) (out aliyunResponse, err error) {
	address := a.endpoint.String() + "/?" + strings.ReplaceAll(query.Encode(), "+", "%20")
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, address, nil)
	if err != nil {
		return out, httpcall.WithoutURL(err)
	}
	a.sign(r, action)
	resp, err := a.http.Do(r)
	if err != nil {
		return out, fmt.Errorf("%s: %w", action, httpcall.WithoutURL(err))
	}
	defer resp.Body.Close()
	switch err := json.NewDecoder(resp.Body).Decode(&out); {
	case err != nil, out.Code == "", out.Code == "isp.SYSTEM_ERROR", resp.StatusCode >= http.StatusInternalServerError:
		return out, fmt.Errorf("%s: HTTP status %d %s: %w", action, resp.StatusCode, out.Code, connect.ErrLost)
	case strings.HasPrefix(out.Code, "Throttling"), out.Code == "isv.BUSINESS_LIMIT_CONTROL" && shortLimit(out.Message):
		return out, connect.ErrLater
	case out.Code != "OK": // most refusals come with status 200
		return out, refusal(out.Code, out.Message)
	}
	return out, nil
}

// shortLimit tells a number's limit for a minute or an hour from that for a day. All three share one code.
func shortLimit(message string) bool {
	return strings.Contains(message, "分钟") || strings.Contains(message, "小时")
}

// sign applies ACS3-HMAC-SHA256 to a request without a body whose query is already canonical.
func (a *aliyun) sign(r *http.Request, action string) {
	bodyHash := fmt.Sprintf("%x", sha256.Sum256(nil))
	headers := map[string]string{
		"host":                  r.Host,
		"x-acs-action":          action,
		"x-acs-content-sha256":  bodyHash,
		"x-acs-date":            time.Now().UTC().Format(time.RFC3339),
		"x-acs-signature-nonce": rand.Text(),
		"x-acs-version":         "2017-05-25",
	}
	names, lines := slices.Sorted(maps.Keys(headers)), []string{r.Method, "/", r.URL.RawQuery}
	for _, name := range names {
		r.Header.Set(name, headers[name])
		lines = append(lines, name+":"+headers[name])
	}
	signed := strings.Join(names, ";")
	mac := hmac.New(sha256.New, []byte(a.secret))
	fmt.Fprintf(mac, "ACS3-HMAC-SHA256\n%x", sha256.Sum256([]byte(strings.Join(append(lines, "", signed, bodyHash), "\n"))))
	r.Header.Set("Accept", "application/json")
	r.Header.Set("Authorization",
		fmt.Sprintf("ACS3-HMAC-SHA256 Credential=%s,SignedHeaders=%s,Signature=%x", a.settings.KeyID, signed, mac.Sum(nil)))
}
