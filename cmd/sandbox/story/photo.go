package story

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"image/jpeg"

	"xiangyi/cmd/sandbox/scripted"
)

// takePhoto has A's village doctor keep a photo in the villager's record while the line is cut.
func (t *tale) takePhoto() string {
	t.desk = openDesk(t.A)
	f := t.desk.Open("/media/person/" + t.villager.ID).Accepted().Form("media.add")
	values := fields{"sort": "wound", "words": "左小腿，两厘米"}
	t.desk.SubmitFile(f, values, "photo", []byte("not a photo")).Refused()
	p := t.desk.SubmitFile(f, values, "photo", photo())
	t.photo = p.IDUnder("/media/item/")
	p.Expect("照片在站里，等待上传")
	t.photoBytes = loadJPEG(t.desk, "/media/picture/"+t.photo)
	return fmt.Sprintf("%d KB are kept at A; a file that is no photo was refused", len(t.photoBytes)>>10)
}

// photo is what a telephone would send: too large for a line, and never the same pattern twice in a row.
func photo() []byte {
	m := image.NewRGBA(image.Rect(0, 0, 1800, 1200))
	noise := uint32(1)
	for y := range 1200 {
		for x := range 1800 {
			noise = noise*1664525 + 1013904223
			m.SetRGBA(x, y, color.RGBA{uint8(x / 8), uint8(y / 5), uint8(noise >> 28 << 2), 255})
		}
	}
	var b bytes.Buffer
	scripted.Check(jpeg.Encode(&b, m, &jpeg.Options{Quality: 90}))
	return b.Bytes()
}

func loadJPEG(u *scripted.User, address string) []byte {
	p := u.Open(address).Accepted()
	scripted.Expect("the type of "+address, p.Type, "image/jpeg")
	return p.Body
}

// photoHeldEverywhere waits until A's page says that the county has the photo, and gets the same bytes from every node.
func (t *tale) photoHeldEverywhere() string {
	t.desk.Sees("/media/item/"+t.photo, "县中心已存好照片")
	t.Ready() // a killed node may still be starting
	for _, n := range t.County.Plan.Nodes {
		doctor := t.SignIn(n.Portal, "county1")
		t.Eventually(func() {
			if !bytes.Equal(loadJPEG(doctor, "/media/picture/"+t.photo), t.photoBytes) {
				scripted.Failf("node %s has other bytes", n.ID)
			}
		})
	}
	return fmt.Sprintf("the same %d KB on %d nodes", len(t.photoBytes)>>10, len(t.County.Plan.Nodes))
}
