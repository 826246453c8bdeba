package tv

import (
	"bytes"
	"net/http"
	"regexp"
	"strings"
	"time"

	"xiangyi/protocol/codec/qr"
)

const stationCookie = "xiangyi-tv-station"

var plainID = regexp.MustCompile(`^[\w.-]{1,64}$`)

// start remembers the station that a box's start address names, as in /?station=v01.
func (s *server) start(w http.ResponseWriter, r *http.Request) {
	id := r.URL.Query().Get("station")
	if id != "" && !plainID.MatchString(id) {
		s.message(w, r, http.StatusUnprocessableEntity, "电视地址里的卫生站编号不对")
		return
	}
	setCookie(w, stationCookie, id)
	http.Redirect(w, r, home, http.StatusFound)
}

func station(r *http.Request) string {
	if c, err := r.Cookie(stationCookie); err == nil && plainID.MatchString(c.Value) {
		return c.Value
	}
	return ""
}

// askCode draws the address of a lecture's question form on the phone. It is the same for every viewer.
func (s *server) askCode(w http.ResponseWriter, r *http.Request) error {
	const dots = 8
	id := r.PathValue("lecture")
	if s.Phone == "" || !plainID.MatchString(id) {
		return badInput()
	}
	image, err := qr.PNG(strings.TrimSuffix(s.Phone, "/")+"/lecture/write/"+id, dots)
	if err != nil {
		return err
	}
	http.ServeContent(w, r, "ask.png", time.Time{}, bytes.NewReader(image))
	return nil
}
