package stations

import (
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// While copiedDiskTask is open, the station shows as a fault. The real host's return ends nothing: the copy still exists.
var copiedDiskTask = care.TaskType{
	Reason:   care.ReasonDiskCopied,
	Label:    "主机硬盘可能被复制",
	For:      []care.Role{care.Operator},
	Paths:    []string{"/stations/{site}"},
	Grade:    care.GradeCallBack,
	Within:   2 * time.Hour,
	Outcomes: []string{"已查明是本单位复制或还原了硬盘，副本已收回", "未能查明，已按主机被盗处理"},
}

const copiedDiskWords = "县中心拒绝了一次解锁，主机硬盘可能被复制。请问清是否有人复制或还原过硬盘"

// noteCopiedDisk keeps one task open for a site, however often the copy asks.
func noteCopiedDisk(d *care.Deed, site protocol.Site, refusal protocol.Code) error {
	if refusal != unlockReplayed && refusal != unlockDuplicate {
		return nil
	}
	asked, err := care.SitesWithCopiedDisk(d)
	if err != nil {
		return err
	}
	if slices.Contains(asked, site) {
		return nil
	}
	return copiedDiskTask.Open(d, care.ReasonDiskCopied+"-"+d.NewID(), care.Task{
		Site:    protocol.County,
		About:   care.AdmissionRef(site),
		Subject: care.SiteLabel(d, site),
		Path:    "/stations/" + string(site),
		Words:   copiedDiskWords,
	})
}
