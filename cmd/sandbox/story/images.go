package story

import (
	"context"
	"fmt"
	"path"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/sandbox/peer/hospital"
)

// imagingReport sends a report that names a study, and reads the last of its images from the station's own store.
func imagingReport(ctx context.Context, t *tale) (string, error) {
	now := democlock.Now()
	err := t.sendResult(ctx, now, orderSegment("CT-1", "CT^胸部CT", now),
		"IPC|"+hospital.AccessionPrefix+t.person(villager), "OBX|1|TX|IMP^结论||未见明显异常。||||||F")
	if err != nil {
		return "", err
	}
	p, err := t.readsReport(ctx, "胸部CT", "影像预览")
	if err != nil {
		return "", err
	}
	address := fmt.Sprintf("http://%s/report/images/%s/12/file", t.a.Desk, path.Base(p.URL.Path))
	err = until(ctx, soon, func() (string, error) {
		status, mediaType, _, err := t.atDesk.Bytes(ctx, address)
		if mediaType != "image/jpeg" {
			return fmt.Sprintf("the image is answered with %d, %s", status, mediaType), err
		}
		return "", err
	})
	if err == nil {
		_, err = t.readsReport(ctx, "胸部CT", "显示 12 张", "共有 30 张", "不能用于诊断")
	}
	return "the station has 12 of the study's 30 images, and the kiosk says so", err
}
