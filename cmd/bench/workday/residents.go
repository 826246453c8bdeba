package workday

import (
	"fmt"
	"time"

	"xiangyi/cloud/connect/platform"
	"xiangyi/cmd/internal/demo"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/people/identity"
)

// The characters of fictional names. A search for the commonest surname finds a tenth of the county.
var (
	surnames   = []rune("王王王李李李张张刘刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢")
	givenNames = []rune("示例村民甲乙丙丁春夏秋冬东南西北金木水火土石山川云雨梅兰竹菊松柏桂荷英华明")
)

// lifeDays spreads births over 87 years from 1935. It is prime, so that so many residents all have different birthdays.
const lifeDays = 31_991

// ListedResident is the county's n-th row of the residents' register. Its region differs from that of demo.Card.
func ListedResident(n int, home protocol.Site) identity.Registration {
	born := time.Date(1935, 1, 1+n*7919%lifeDays, 0, 0, 0, 0, time.UTC)
	name := []rune{surnames[n%len(surnames)], givenNames[n%len(givenNames)], givenNames[n/31%len(givenNames)]}
	return identity.Registration{
		Name:      string(name),
		Number:    demo.Checked(fmt.Sprintf("990102%s%03d", born.Format("20060102"), n%1000)),
		Phone:     fmt.Sprintf("199%08d", n*31),
		Household: fmt.Sprintf("%06d", n/4),
		Group:     fmt.Sprint(1+n/100%15, "组"),
		Address:   "示范县青石村",
		Home:      home,
		Listed:    true,
	}
}

// importResidents runs the action of the portal's import for each station's register. Like that import, it records no
// consent and no password.
func (f *founder) importResidents(sites []protocol.Site, each int) error {
	for i, site := range sites {
		for n := range each {
			if _, err := f.do(doctorOf(site), "identity.register", ListedResident(i*each+n, site)); err != nil {
				return err
			}
		}
	}
	return f.skipPlatformUpload()
}

// skipPlatformUpload starts the platform's connector behind the import, as if the platform had the register already.
// Uploading it would take longer than the day. BENCH=platform measures that.
func (f *founder) skipPlatformUpload() error {
	follower := "connect." + platform.Config{ID: platformName}.Partner()
	progress := care.Progress{Follower: string(follower), Cursor: f.replica.Store().Last(), At: time.Now()}
	order := protocol.Order{
		Actor:   care.Machine("setup"),
		Action:  "engine.progress",
		Purpose: care.ForOperations,
		Lane:    protocol.Administrative,
	}
	_, err := f.replica.Do(f.ctx, order, func(tx protocol.Tx) error {
		return care.Put(tx, care.CursorKind, follower, &progress)
	})
	if err != nil {
		return fmt.Errorf("move the platform's cursor: %w", err)
	}
	return nil
}
