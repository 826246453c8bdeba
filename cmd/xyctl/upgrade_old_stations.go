package main

import (
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/fleet"
)

// oldStations lists the stations that the last release has recorded as behind. They cannot work with this one. Once
// this release leads, it records every station as behind, and the list says nothing.
func oldStations(r protocol.Reader, configured []protocol.Site) (old []protocol.Site, _ error) {
	all, err := fleet.Stations(r, configured, r.Now())
	if err != nil {
		return nil, fmt.Errorf("list the stations: %w", err)
	}
	for _, m := range all {
		below, err := fleet.RecordedBelow(r, protocol.Site(m.Name), protocol.SupportedLevel()-1)
		if err != nil {
			return nil, err
		}
		if below {
			old = append(old, protocol.Site(m.Name))
		}
	}
	slices.Sort(old)
	return old, nil
}

// stationObstacles are the reasons for which stations make the check fail.
func (u *upgradeReport) stationObstacles() (out []string) {
	if len(u.oldStations) > 0 {
		out = append(out, u.say("%s: older than release %s. "+
			"Install that release's package there and restart it; it then sends what it holds. Then make a backup, and check again.",
			"%s：早于 %s 版。请在该站安装这一版的软件包并重启，它会上传存着的记录。然后重新备份，再检查一次。",
			joinSites(u.oldStations), lastRelease))
	}
	if len(u.unprotected) > 0 {
		out = append(out, u.say("%s: devices without a secret, TLS or a source address, "+
			"which the new program refuses. Run xyctl doctor there, and change station.json as it says.",
			"%s：有仪器没有设置密钥、TLS 或来源地址，新程序会拒绝它们。请在该站运行 xyctl doctor，按提示修改 station.json。",
			listOrNone(u.unprotected)))
	}
	return out
}
