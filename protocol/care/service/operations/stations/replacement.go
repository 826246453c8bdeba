package stations

import (
	"fmt"
	"time"

	"xiangyi/protocol/care"
)

// While replacementTask is open, the station's charts and prescription checks count as incomplete: see
// care.RecordsMissing.
var replacementTask = care.TaskType{
	Reason:       care.ReasonHostReplaced,
	Label:        "更换主机后核对记录",
	For:          []care.Role{care.Doctor},
	Within:       24 * time.Hour,
	ClosedByHand: true,
}

func replacementWords(uploaded time.Time) string {
	if uploaded.IsZero() {
		return "本站更换了主机，原主机没有上传的记录不在这里。请核对它最后一次联网以后的就诊，补录过敏史和处方，清点药品和现金，再标记办结。"
	}
	return fmt.Sprintf("本站更换了主机。原主机最后一次联网时，传完了 %s 以前的记录。请核对此后的就诊，补录过敏史和处方，清点药品和现金，再标记办结。",
		uploaded.In(care.Zone).Format("2006-01-02 15:04"))
}

// noteReplacement asks the doctor, since the county cannot know what the former host wrote after its last upload.
func noteReplacement(d *care.Deed, a *care.Admission, in *Arrival) error {
	if a.Box == "" || a.Box == in.Box {
		return nil
	}
	asked, err := care.ReplacementUnchecked(d, a.Site)
	if err != nil {
		return err
	}
	if asked {
		return nil
	}
	task := care.Task{Site: a.Site, About: care.AdmissionRef(a.Site), Words: replacementWords(in.Uploaded)}
	return replacementTask.Open(d, care.ReasonHostReplaced+"-"+d.NewID(), task)
}
