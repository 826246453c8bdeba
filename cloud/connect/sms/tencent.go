package sms

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/tencentcloud/tencentcloud-sdk-go/tencentcloud/common"
	tcerrors "github.com/tencentcloud/tencentcloud-sdk-go/tencentcloud/common/errors"
	tchttp "github.com/tencentcloud/tencentcloud-sdk-go/tencentcloud/common/http"
	"github.com/tencentcloud/tencentcloud-sdk-go/tencentcloud/common/profile"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/connect/internal/httpcall"
)

// tencentFrequencyLimit does not say whether the limit is for 30 seconds or for the day.
const tencentFrequencyLimit = "LimitExceeded.DeliveryFrequencyLimit"

// tencent speaks Tencent Cloud SMS 2021-01-11 through the SDK's generic client.
type tencent struct {
	settings Settings
	api      *common.Client
}

type tencentResponse struct {
	SendStatusSet        []struct{ SerialNo, Code, Message string }
	PullSmsSendStatusSet []struct{ SerialNo, SessionContext, ReportStatus, Description string }
}

func newTencent(s Settings, endpoint *url.URL, secret string) *tencent {
	p, bounded := profile.NewClientProfile(), httpcall.Client()
	p.HttpProfile.Scheme, p.HttpProfile.Endpoint = endpoint.Scheme, endpoint.Host
	p.HttpProfile.ReqTimeout = int(bounded.Timeout.Seconds())
	p.DisableRegionBreaker = true // it would switch to a host that is not configured
	api := common.NewCommonClient(common.NewCredential(s.KeyID, secret), s.Region, p)
	return &tencent{s, api.WithHttpTransport(bounded.Transport)}
}

func (t *tencent) send(ctx context.Context, s submission) (string, error) {
	values := []string{}
	for _, p := range s.params {
		values = append(values, p.value)
	}
	out, err := t.call(ctx, "SendSms", map[string]any{
		"PhoneNumberSet":   []string{"+86" + s.phone},
		"SignName":         t.settings.Signature,
		"TemplateId":       s.template,
		"TemplateParamSet": values,
		"SessionContext":   s.tag,
	})
	switch {
	case err != nil:
		return "", err
	case len(out.SendStatusSet) != 1:
		return "", fmt.Errorf("response has no status: %w", connect.ErrLost)
	case out.SendStatusSet[0].Code != "Ok": // a refusal for one number is no error to the SDK
		return "", tencentError(out.SendStatusSet[0].Code, out.SendStatusSet[0].Message)
	}
	return out.SendStatusSet[0].SerialNo, nil
}

// find sees a message only once its carrier has reported. The tag is echoed only if Tencent has enabled that.
func (t *tencent) find(ctx context.Context, s submission, serial string, until time.Time) (report, error) {
	out, err := t.call(ctx, "PullSmsSendStatusByPhoneNumber", map[string]any{
		"PhoneNumber": "+86" + s.phone, "BeginTime": until.Add(-searchWindow).Unix(), "Offset": 0, "Limit": 100,
	})
	for _, r := range out.PullSmsSendStatusSet {
		switch {
		case r.SessionContext != s.tag && (serial == "" || r.SerialNo != serial):
		case r.ReportStatus == "SUCCESS":
			return report{state: delivered, serial: r.SerialNo}, nil
		case r.ReportStatus == "FAIL":
			return report{state: failed, serial: r.SerialNo, code: r.Description}, nil
		}
	}
	return report{}, err
}

func (t *tencent) call(ctx context.Context, action string, params map[string]any) (tencentResponse, error) {
	request, response := tchttp.NewCommonRequest("sms", "2021-01-11", action), tchttp.NewCommonResponse()
	request.SetContext(ctx)
	params["SmsSdkAppId"] = t.settings.AppID
	err := request.SetActionParameters(params)
	if err == nil {
		err = t.api.Send(request, response)
	}
	if e, ok := errors.AsType[*tcerrors.TencentCloudSDKError](err); ok && e.Code != "ClientError.NetworkError" {
		err = tencentError(e.Code, e.Message)
	}
	var out struct{ Response tencentResponse }
	if err == nil {
		err = json.Unmarshal(response.GetBody(), &out)
	}
	if err != nil {
		return tencentResponse{}, fmt.Errorf("%s: %w", action, err)
	}
	return out.Response, nil
}

func tencentError(code, text string) error {
	switch code {
	case "LimitExceeded.PhoneNumberThirtySecondLimit", "LimitExceeded.PhoneNumberOneHourLimit":
		return connect.ErrLater
	case "InternalError.RequestTimeException", "InternalError.SigVerificationFail", "InternalError.SigFieldMissing":
		return refusal(code, text) // despite their family, nothing was sent
	}
	switch family, _, _ := strings.Cut(code, "."); family {
	case "", "ClientError", "InternalError", "ServiceUnavailable":
		return fmt.Errorf("%s: %w", code, connect.ErrLost)
	case "RequestLimitExceeded":
		return connect.ErrLater
	}
	return refusal(code, text)
}
