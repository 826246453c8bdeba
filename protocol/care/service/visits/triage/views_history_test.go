package triage

import (
	"testing"

	"xiangyi/protocol/care/records/riskassessment"
)

func TestHeadlineNamesOnlyWhatBystandersMayRead(t *testing.T) {
	for _, tc := range []struct {
		assessment riskassessment.Assessment
		want       string
	}{
		{riskassessment.Assessment{Complaint: "咳嗽三天"}, "咳嗽三天"},
		{riskassessment.Assessment{Complaint: "昨天挑了担子以后腰一直疼，晚上也睡不着觉"}, "昨天挑了担子以后腰一直疼，晚上也…"},
		{riskassessment.Assessment{Complaint: "昨天挑了担子以后腰一直疼，晚上也睡不着觉，我有艾滋病"}, ""},
		{riskassessment.Assessment{Complaint: "不想活了", Flag: "RF12"}, ""},
		{riskassessment.Assessment{Voice: "m1"}, ""},
	} {
		if got := headlineOf(&tc.assessment).ZH; got != tc.want {
			t.Errorf("%q is listed as %q, want %q", tc.assessment.Complaint, got, tc.want)
		}
	}
}
