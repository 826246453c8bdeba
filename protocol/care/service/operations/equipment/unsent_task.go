package equipment

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const (
	unsentWords  = "本站硬盘损坏，有未上传的记录可能丢失。请核对断网期间的就诊记录，特别是过敏史和处方，补录缺少的，然后告诉运维人员。"
	missingWords = "本站有一份数据没有找到，未上传的记录可能缺失。请联系运维人员；找不回时，请核对断网期间的就诊记录，补录缺少的过敏史和处方。"
)

// openUnsentTask puts lost records on the doctor's home page. A repair alone shows only in the list of devices, and
// a chart that lacks an allergy looks complete.
func openUnsentTask(d *care.Deed, v *Device, repair care.ID) error {
	words := unsentWords
	if slices.ContainsFunc(v.Troubles, func(t Trouble) bool { return t.Fault == DiskMissing }) {
		words = missingWords
	}
	return care.Task{
		Reason: string(UnsentLost),
		For:    care.Doctor,
		Site:   d.Site(),
		About:  RepairKind.Ref(repair),
		Words:  words,
		Path:   "/equipment/" + string(repair),
	}.Open(d, "unsent-"+d.NewID(), protocol.SiteScope(d.Site()))
}

func unsentResult(_ care.ID, _ care.Task, r *Repair) string {
	if r.State != "done" {
		return ""
	}
	return "repaired"
}
