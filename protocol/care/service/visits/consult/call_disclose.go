package consult

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// DiscloseRecording tells the patient, on the timeline, who outside the county fetched a recording and why.
const DiscloseRecording protocol.ActionName = "consult.call-disclose"

func callDiscloseAction() care.Action {
	a := careAction(DiscloseRecording, "调阅通话录音录像", care.InCounty, system)
	return care.Do(a, func(d *care.Deed, in Explained) error {
		c, err := Load(d, in.Case)
		if err != nil {
			return err
		}
		return postEntry(d, c, Entry{Event: true, Label: "调阅通话录音录像", Text: in.Text})
	})
}
