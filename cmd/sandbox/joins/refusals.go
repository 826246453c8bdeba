package joins

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// refusalLimit allows for a busy machine. Each step reports the time that it saw.
const refusalLimit = 5 * time.Second

func (r *run) refusalSteps() []step {
	large := `{"reason": "` + strings.Repeat("x", 100<<10) + `"}`
	notify := "http://" + string(r.county.Plan.Nodes[0].Pay) + "/payment/notify/wechat"
	fhir := r.fhir.Origin + "/fhir/"
	var noToken string
	stranger := "not-a-token"
	return []step{
		r.refusals("oversized requests are refused quickly", "an HL7 message over 16 MiB, a FHIR body and URL, a payment notification",
			r.shows(his, "消息超过 16 MB"),
			r.oversizedMessage,
			answers(http.StatusRequestEntityTooLarge, "POST", fhir+"Subscription", &r.fhir.Token, large),
			answers(http.StatusRequestURITooLong, "GET", fhir+"Patient?name="+strings.Repeat("x", 9<<10), &r.fhir.Token, ""),
			answers(http.StatusRequestEntityTooLarge, "POST", notify, &noToken, large)),
		r.refusals("unauthorised requests are refused quickly",
			"HL7 without a certificate, FHIR with no token and a wrong one, an unsigned payment notification",
			func(ctx context.Context) error {
				return inOrder(ctx, r.shows(his, "TLS 握手失败"), r.shows(wechat, "通知没有通过验签"))
			},
			r.withoutCertificate,
			answers(http.StatusUnauthorized, "GET", fhir+"Patient", &noToken, ""),
			answers(http.StatusUnauthorized, "GET", fhir+"$export", &stranger, ""),
			answers(http.StatusUnauthorized, "POST", notify, &noToken, "{}")),
	}
}

// refusals times each request. One that a busy machine delays is tried again.
func (r *run) refusals(name, what string, logged action, requests ...action) step {
	return step{name, func(ctx context.Context) (string, error) {
		var slowest time.Duration
		actions := []action{eventually(r.fhir.SignIn)}
		for _, request := range requests {
			actions = append(actions, func(ctx context.Context) error {
				for range 3 {
					began := time.Now()
					if err := request(ctx); err != nil || time.Since(began) < refusalLimit {
						slowest = max(slowest, time.Since(began))
						return err
					}
				}
				return fmt.Errorf("a refusal took over %v three times", refusalLimit)
			})
		}
		err := inOrder(ctx, append(actions, logged)...)
		return fmt.Sprintf("%s; the slowest took %d ms", what, slowest.Milliseconds()), err
	}}
}

// answers expects an HTTP status. The token is read when the request is made.
func answers(status int, method, address string, token *string, body string) action {
	return func(ctx context.Context) error {
		request, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(body))
		if err != nil {
			return err
		}
		if request.Header.Set("Content-Type", "application/json"); *token != "" {
			request.Header.Set("Authorization", "Bearer "+*token)
		}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()
		return expect(method+" "+request.URL.Path, response.StatusCode, status)
	}
}

const header = "MSH|^~\\&|LIS|H|||20300107090000||ORU^R01|X1|P|2.5.1\r"

func (r *run) oversizedMessage(ctx context.Context) error {
	answer, err := r.exchange(ctx, 0, r.hospitalTLS, header+"NTE|1||"+strings.Repeat("x", 48<<20))
	return cmp.Or(err, contains("the acknowledgement", answer, "消息超过 16 MB"))
}

func (r *run) withoutCertificate(ctx context.Context) error {
	anonymous := r.hospitalTLS.Clone()
	anonymous.Certificates = nil
	_, err := r.exchange(ctx, 0, anonymous, header)
	return expect("a sender without a certificate is refused", err != nil, true)
}
