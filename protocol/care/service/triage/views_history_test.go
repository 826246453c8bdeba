package triage

import "testing"

func TestHeadlineNamesOnlyWhatBystandersMayRead(t *testing.T) {
	for _, tc := range []struct {
		assessment Assessment
		want       string
	}{
		{Assessment{Complaint: "咳嗽三天"}, "咳嗽三天"},
		{Assessment{Complaint: "昨天挑了担子以后腰一直疼，晚上也睡不着觉"}, "昨天挑了担子以后腰一直疼，晚上也…"},
		{Assessment{Complaint: "昨天挑了担子以后腰一直疼，晚上也睡不着觉，我有艾滋病"}, ""},
		{Assessment{Complaint: "不想活了", Flag: "RF12"}, ""},
		{Assessment{Voice: "m1"}, ""},
	} {
		if got := tc.assessment.headline().ZH; got != tc.want {
			t.Errorf("%q is listed as %q, want %q", tc.assessment.Complaint, got, tc.want)
		}
	}
}
