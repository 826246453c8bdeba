package joins

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"xiangyi/cmd/sandbox/scripted"
)

// refusalLimit allows for a busy machine. Each step reports the time that it saw.
const refusalLimit = 5 * time.Second

func (r *run) refusalSteps() []scripted.Step {
	large := `{"reason": "` + strings.Repeat("x", 100<<10) + `"}`
	notify := "http://" + string(r.County.Plan.Nodes[0].Pay) + "/payment/notify/wechat"
	fhir := r.fhir.Origin + "/fhir/"
	var noToken string
	stranger := "not-a-token"
	return []scripted.Step{
		r.refusals("oversized requests are refused quickly", "an HL7 message over 16 MiB, a FHIR body and URL, a payment notification",
			r.shows(his, "消息超过 16 MB"),
			r.oversizedMessage,
			r.answers(http.StatusRequestEntityTooLarge, "POST", fhir+"Subscription", &r.fhir.Token, large),
			r.answers(http.StatusRequestURITooLong, "GET", fhir+"Patient?name="+strings.Repeat("x", 9<<10), &r.fhir.Token, ""),
			r.answers(http.StatusRequestEntityTooLarge, "POST", notify, &noToken, large)),
		r.refusals("unauthorised requests are refused quickly",
			"HL7 without a certificate, FHIR with no token and a wrong one, an unsigned payment notification",
			func() { inOrder(r.shows(his, "TLS 握手失败"), r.shows(wechat, "通知没有通过验签")) },
			r.withoutCertificate,
			r.answers(http.StatusUnauthorized, "GET", fhir+"Patient", &noToken, ""),
			r.answers(http.StatusUnauthorized, "GET", fhir+"$export", &stranger, ""),
			r.answers(http.StatusUnauthorized, "POST", notify, &noToken, "{}")),
	}
}

// refusals times each request. One that a busy machine delays is tried again.
func (r *run) refusals(name, what string, logged func(), requests ...func()) scripted.Step {
	return scripted.NewStep(name, stepLimit, func() string {
		r.signInToFHIR()
		var slowest time.Duration
		for _, request := range requests {
			slowest = max(slowest, timeRefusal(request))
		}
		logged()
		return fmt.Sprintf("%s; the slowest took %d ms", what, slowest.Milliseconds())
	})
}

func timeRefusal(request func()) time.Duration {
	for range 3 {
		began := time.Now()
		request()
		if took := time.Since(began); took < refusalLimit {
			return took
		}
	}
	scripted.Failf("a refusal took over %v three times", refusalLimit)
	return 0
}

// answers expects an HTTP status. The token is read when the request is made.
func (r *run) answers(status int, method, address string, token *string, body string) func() {
	return func() {
		request := scripted.Must(http.NewRequestWithContext(r.Ctx, method, address, strings.NewReader(body)))
		if request.Header.Set("Content-Type", "application/json"); *token != "" {
			request.Header.Set("Authorization", "Bearer "+*token)
		}
		response := scripted.Must(http.DefaultClient.Do(request))
		defer response.Body.Close()
		scripted.Expect(method+" "+request.URL.Path, response.StatusCode, status)
	}
}

const header = "MSH|^~\\&|LIS|H|||20300107090000||ORU^R01|X1|P|2.5.1\r"

func (r *run) oversizedMessage() {
	answer := scripted.Must(r.exchange(0, r.hospitalTLS, header+"NTE|1||"+strings.Repeat("x", 48<<20)))
	scripted.Contains("the acknowledgement", answer, "消息超过 16 MB")
}

func (r *run) withoutCertificate() {
	anonymous := r.hospitalTLS.Clone()
	anonymous.Certificates = nil
	_, err := r.exchange(0, anonymous, header)
	scripted.Expect("a sender without a certificate is refused", err != nil, true)
}
