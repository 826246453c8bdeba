package dashboard_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/safety"
	"xiangyi/protocol/care/service/records/media"
	"xiangyi/protocol/host/web/webtest"
	"xiangyi/protocol/host/web/webtest/pagetest"
)

// blobs stands in for the stores of all sites, and for their replication.
type blobs struct{ sync.Map }

var photos blobs

func (b *blobs) Put(_ string, data []byte) (string, error) {
	ref := fmt.Sprintf("%x", sha256.Sum256(data))
	b.Store(ref, data)
	return ref, nil
}

func (b *blobs) Read(ref string) (string, []byte, error) {
	if data, ok := b.Load(ref); ok {
		return "image/jpeg", data.([]byte), nil
	}
	return "", nil, protocol.ErrNotFound
}

func TestComplaintFromOfflineKioskToVendorAndBack(t *testing.T) {
	f := setUp(t)
	resident := f.station.Register("p1", care.Person{Name: "Wang"})
	status := func(want string) {
		t.Helper()
		f.Settle()
		if got := caretest.Show[safety.MinePage](f.station, resident, "safety.mine", nil).List[0].Mark.Text; got != want {
			t.Errorf("the resident reads %q, want %q", got, want)
		}
	}
	f.station.Cut()
	photo := care.Blob{Ref: strings.Repeat("ab", 32), Type: "image/jpeg", Size: 9}
	f.station.Refused("no-file", resident, "safety.complain", safety.Grievance{Title: "其他", Photo: care.Blob{Ref: "x"}})
	id := f.station.Do(resident, "safety.complain", safety.Grievance{Title: "机器不好用", Photo: photo}).About.ID
	status("已记录，待上传")
	f.station.Look(func(r protocol.Reader) error {
		n, err := care.Tally(r, media.UploadsBySite.Where("v01", "waiting"))
		if n != 1 {
			t.Errorf("%d photos wait for upload", n)
		}
		return err
	})
	f.station.Restore()
	status("正在处理")
	expectTasks := func(owner, supervisors int) {
		t.Helper()
		f.Chores()
		if a, b := tasks(f.county, care.Scheduler, id), tasks(f.county, care.Supervisor, id); a != owner || b != supervisors {
			t.Errorf("the owner has %d tasks and the supervisor %d", a, b)
		}
	}
	assign := func(owner care.ID, due string) object {
		return object{"matter": id, "category": "device", "owner": owner, "vendor": "Acme", "due": due}
	}
	f.county.ShowRefused("not-found", scheduler, "safety.photo", object{"matter": id})
	f.county.Do(supervisor, "safety.step", safety.Doing{Matter: id, Step: "contact", Words: "Called"})
	f.county.Refused("owner-missing", supervisor, "safety.assign", assign(doctor.ID, "2030-01-07"))
	f.county.Refused("day-wrong", supervisor, "safety.assign", assign(scheduler.ID, "2030-01-06"))
	for range 2 { // a second assignment replaces the first, and escalates too
		f.county.Do(supervisor, "safety.assign", assign(scheduler.ID, f.Now().Format(time.DateOnly)))
		expectTasks(1, 0)
		f.Advance(24 * time.Hour)
		expectTasks(1, 1)
	}
	status("正在找厂家处理")
	if rows := caretest.Show[safety.ListPage](f.county, scheduler, "safety.list", nil).Open.Rows; rows[0].Cells[2].Mark.Kind != screen.Bad {
		t.Error("an overdue complaint is not red")
	}
	if got := caretest.Show[care.Blob](f.county, scheduler, "safety.photo", object{"matter": id}); got != photo {
		t.Errorf("photo: %+v", got)
	}
	f.county.Refused("not-owner", supervisor, "safety.result", object{"matter": id, "result": "Replaced"})
	f.county.Do(scheduler, "safety.result", object{"matter": id, "result": "Replaced"})
	expectTasks(0, 1)
	f.county.Do(supervisor, "safety.step", safety.Doing{Matter: id, Step: "answer", Words: "It works again"})
	expectTasks(0, 0)
	status("已答复")
	f.expect(f.overview("", "v01").Details, "投诉按时答复率 100%", "未答复投诉 0")
}

func TestFeedbackInABrowser(t *testing.T) {
	first, f := webtest.Browser(t, 800, 600, webtest.Seeing), setUp(t)
	resident := f.station.Register("p1", care.Person{Name: "Wang"})
	for _, id := range []care.ID{"kiosk", "phone"} {
		f.put("visit-survey", id, object{"person": "p1", "at": f.Now(), "whole": "poor", "clear": "good", "wait": "good"})
	}
	f.Settle()
	f.station.Cut()
	for _, d := range []pagetest.Display{
		pagetest.ElderKiosk(),
		pagetest.On(care.Phone, screen.English),
	} {
		b := f.serve(first, d, resident)
		b.Open("/feedback/visit/" + string(d.Channel))
		b.Check("comment", "还有别的意见吗", "Anything else")
		b.Fill("words", "From the "+string(d.Channel))
		b.do("feedback.comment")
		b.Open("/safety/mine")
		b.Await("document.querySelector('[name=title]').checked = true")
		if d.Channel == care.Kiosk {
			for _, then := range []string{"!document.querySelector('video').hidden", "document.querySelector('#f-photo').files.length > 0"} {
				b.Await("document.querySelector('[data-shoot]').click(), true")
				b.Await(then)
			}
		}
		b.Check("complaint", "拍好了", "Photo")
		b.do("safety.complain")
		b.Check("complained", "附有照片", "2030")
		b.Check("confirmation", "5 个工作日内答复", "within 5 working days")
		b.Await("!document.querySelector('form.complaint')")
		f.Advance(time.Minute)
	}
	f.station.Restore()
	f.Settle()
	b := f.serve(first, pagetest.On(care.Portal, screen.English), supervisor)
	b.Open("/feedback/comments")
	b.Check("comments", "", "From the kiosk")
	b.Open("/safety")
	b.Press("main [href^='/safety/matter/']")
	b.Await("document.querySelector('.picture img')?.naturalWidth > 0")
	b.Fill("category", "device", "owner", "q01", "vendor", "Acme")
	b.do("safety.assign")
	b.Fill("result", "Replaced")
	b.do("safety.result")
	b.Check("assigned", "", "Replaced")
}
