package consult_test

import (
	"slices"
	"testing"

	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/consultation"
	"xiangyi/protocol/care/service/visits/consult"
)

func TestPhotosAndRecordingsAreProtectedWithTheirNote(t *testing.T) {
	f := setUp(t)
	id, call := f.callCase(consultation.ByVoice), consult.ByCall{Call: "call1"}
	f.do(f.station, patient, "consult.send", form{"case": id, "photo": photo})
	consent := f.do(f.county, doctor, "consult.call-join", voiceCall(id))
	f.do(f.county, care.Machine("calls"), consult.SaveSegment, consult.CallSegment{Call: call.Call, Consent: consent, Blob: photo})
	f.do(f.county, supervisor, "consult.call-review", form{"case": id, "text": "抽查"})
	item := func() consult.TimelineItem {
		items := f.page(f.station, villageDoctor, id).Items
		return items[slices.IndexFunc(items, func(i consult.TimelineItem) bool { return i.Media != "" })]
	}
	file := form{"entry": item().ID}
	caretest.Show[care.Blob](f.station, villageDoctor, "consult.file", file)
	caretest.Show[care.Blob](f.county, supervisor, "consult.file", file)

	note := conclusion(id)
	note["illness"] = "确诊肺结核，服药两个月"
	f.do(f.county, doctor, "consult.close", note)
	f.station.ShowRefused("special", villageDoctor, "consult.file", file)
	f.county.ShowRefused("special", doctor, consult.ShowRecording, call)
	f.county.ShowRefused("label", supervisor, "consult.file", file)
	f.county.ShowRefused("label", supervisor, consult.ShowRecording, call)
	if got := item(); got.Absent == "" || got.Path == "" {
		t.Errorf("the conversation does not offer the opening: %+v", got)
	}

	caretest.Show[care.Blob](f.station, verified(patient), "consult.file", file)
	f.do(f.county, doctor, "privacy.open-special", form{"person": patient.ID, "why": "核对问诊资料"})
	caretest.Show[care.Blob](f.county, doctor, "consult.file", file)
	caretest.Show[consult.CallRecording](f.county, doctor, consult.ShowRecording, call)
}
