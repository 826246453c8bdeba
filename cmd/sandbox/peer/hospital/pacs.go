package hospital

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"image"
	"image/color"
	"image/jpeg"
	"math"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"

	"xiangyi/cmd/sandbox/peer/admin"
)

const (
	// AccessionPrefix, followed by a patient's identifier, names a study of a drawn phantom in the simulated PACS.
	AccessionPrefix = "PH-"
	phantomSlices   = 30
)

// pacs serves as much of DICOMweb as the county uses.
func pacs() admin.Route {
	var patients sync.Map // by study UID
	mux := http.NewServeMux()
	mux.HandleFunc("/dicom-web/studies", func(w http.ResponseWriter, r *http.Request) {
		uid := r.FormValue("0020000D")
		if id, ok := strings.CutPrefix(r.FormValue("00080050"), AccessionPrefix); ok {
			uid = fmt.Sprint("2.25.", crc32.ChecksumIEEE([]byte(id)))
			patients.Store(uid, id)
		}
		found := []dicomObject{}
		if id, ok := patients.Load(uid); ok {
			found = append(found, dicomObject{
				"0020000D": {"UI", []any{uid}}, "00100020": {"LO", []any{id}}, "00080050": {"SH", []any{fmt.Sprint(AccessionPrefix, id)}},
			})
		}
		writeDICOM(w, found)
	})
	mux.HandleFunc("/dicom-web/studies/{study}/instances", func(w http.ResponseWriter, r *http.Request) {
		found, series := []dicomObject{}, r.PathValue("study")+".1"
		offset, _ := strconv.Atoi(r.FormValue("offset"))
		for n := max(offset, 0); n < phantomSlices; n++ {
			found = append(found, dicomObject{
				"0020000E": {"UI", []any{series}}, "00080018": {"UI", []any{fmt.Sprint(series, ".", n)}}, "00200013": {"IS", []any{n}},
			})
		}
		writeDICOM(w, found)
	})
	mux.HandleFunc("/dicom-web/studies/{study}/series/{series}/instances/{uid}/rendered", func(w http.ResponseWriter, r *http.Request) {
		n, _ := strconv.Atoi(strings.TrimPrefix(path.Ext(r.PathValue("uid")), "."))
		_ = jpeg.Encode(w, phantom(n), nil) // the caller may have gone
	})
	return func(context.Context, json.RawMessage) (any, error) { return mux, nil }
}

type dicomObject map[string]struct {
	VR    string `json:"vr"`
	Value []any
}

func writeDICOM(w http.ResponseWriter, found []dicomObject) {
	w.Header().Set("Content-Type", "application/dicom+json")
	_ = json.NewEncoder(w).Encode(found) // the caller may have gone
}

// phantom draws a slice of a chest from ellipses: skin, muscle, lungs, heart and spine.
func phantom(slice int) image.Image {
	const side = 512
	lung := 0.5 + 0.5*math.Sin(math.Pi*float64(slice)/phantomSlices)
	out := image.NewGray(image.Rect(0, 0, side, side))
	for _, e := range []struct{ x, y, a, b, grey float64 }{
		{256, 256, 230, 170, 90}, {256, 256, 214, 154, 140},
		{156, 256, 82 * lung, 116 * lung, 20}, {356, 256, 82 * lung, 116 * lung, 20},
		{274, 214, 62 * lung, 54 * lung, 175}, {256, 352, 26, 24, 245},
	} {
		for y := e.y - e.b; y < e.y+e.b; y++ {
			for x := e.x - e.a; x < e.x+e.a; x++ {
				if math.Hypot((x-e.x)/e.a, (y-e.y)/e.b) < 1 {
					out.SetGray(int(x), int(y), color.Gray{Y: uint8(e.grey)})
				}
			}
		}
	}
	return out
}

// accession names the study of a radiology or ultrasound order.
func (o *Order) accession() string {
	switch o.Section {
	case "RAD", "RX", "CT", "IMG", "US", "RUS":
		ids := o.Patient[3] // the county's ID comes last
		id, _, _ := strings.Cut(ids[strings.LastIndex(ids, "~")+1:], "^")
		return AccessionPrefix + id
	}
	return ""
}
