package medicine

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/clinical"
)

// ban is a line of bans.txt.
type ban struct {
	online      bool // else post
	from, until string
	which       string
	all         bool
	of, but     clinical.DrugSet
}

func (ref *reference) ban(f []string) (err error) {
	if len(f) != 6 || !slices.Contains([]string{"online", "post"}, f[0]) || !slices.Contains([]string{"special", "injected", "single", "compound", "any"}, f[3]) {
		return fmt.Errorf("no ban is %q", f)
	}
	out := ban{online: f[0] == "online", from: f[1], until: f[2], which: f[3], all: f[4] == "*"}
	if _, err := time.Parse(time.DateOnly, out.from); err != nil {
		return err
	}
	if _, err := time.Parse(time.DateOnly, out.until); out.until != "" && err != nil {
		return err
	}
	if !out.all {
		out.of, err = ref.ParseSet(f[4])
	}
	if err == nil {
		out.but, err = ref.ParseSet(f[5])
	}
	ref.bans = append(ref.bans, out)
	return err
}

// holds reports whether it keeps a medicine on a day (yyyy-mm-dd).
func (b *ban) holds(d *drug, day string) bool {
	if day < b.from || b.until != "" && day > b.until || !b.all && !d.fits(b.of) || d.fits(b.but) {
		return false
	}
	outside := len(d.Routes) > 0 && strings.HasPrefix(d.Routes[0], "6")
	switch b.which {
	case "special":
		return d.Special != ""
	case "injected":
		return d.Injectable()
	case "single":
		return len(d.Ingredients) == 1 && !outside
	case "compound":
		return len(d.Ingredients) > 1 && !outside
	}
	return true
}

// kept says what law keeps from a course that is written or handed over without the person in the room.
func (h *hearing) kept(d *drug) {
	for i := range h.bans {
		b := &h.bans[i]
		if (b.online && h.Online || !b.online && h.Posted) && b.holds(d, h.day) {
			if b.online {
				h.say(chart.GradeBlocked, "online", "国家规定这种药不能在网上开，请当面看医生", d.line)
			} else {
				h.say(chart.GradeBlocked, "post", "国家规定这种药不能在网上卖，也不能邮寄，请当面取药", d.line)
			}
			return
		}
	}
}
