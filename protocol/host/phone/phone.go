// Package phone decides which pages the phone channel has. The county serves them, and a kiosk offers to hand them over.
//
// A kiosk page is on the phone unless its view runs only at a station or it drives the station's equipment.
// A page declared for the channel "phone" replaces the kiosk page of the same path.
package phone

import (
	"net/http"
	"net/url"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// equipment lists the pages and actions that the county could run, but that need a reader, instrument or printer.
var equipment = []string{
	"/identity/signin/card",
	"/exam", "/exam/measure/{what}", "/exam/wait/{session}",
	"/report/reprint/{report}", "/report/print/{print}", "/printing/{kind}/{id}",
	"/do/appointment.reprint", "/do/prescription.print",
}

// signIn lists the kiosk's pages in whose place the phone's host serves its own.
var signIn = []string{"/identity/signin", "/identity/signin/phone", "/identity/signin/sms", "/identity/signin/code"}

// entries are home page tiles that only the phone has.
var entries = map[string]*care.Entry{
	"/exam/mine":      {Icon: "chart-line", Label: "我的测量记录", Order: 20},
	"/identity/wards": {Icon: "users", Label: "替家人办理", Order: 83},
}

// Pages is the phone's selection from a roster.
type Pages struct {
	// Roster is the roster with only the phone's pages, each declared for that channel.
	Roster []care.Service

	mux    *http.ServeMux
	served map[string]bool // by pattern; false: at a station only
}

// Select makes the selection.
func Select(roster []care.Service) *Pages {
	out := &Pages{Roster: slices.Clone(roster), mux: http.NewServeMux(), served: map[string]bool{"/{$}": true}}
	atStation, replaced := map[protocol.ActionName]bool{}, slices.Clone(signIn)
	for _, s := range roster {
		for _, v := range s.Views {
			atStation[v.Name] = v.Place == care.AtStation
		}
		for _, a := range s.Actions {
			if path := "/do/" + string(a.Name); a.Place == care.AtStation || slices.Contains(equipment, path) {
				out.served[path] = false
			}
		}
		for _, p := range s.Pages {
			if p.Channels.Has(care.Phone) {
				replaced = append(replaced, p.Path)
			}
		}
	}
	for i, s := range roster {
		out.Roster[i].Pages = nil
		for _, p := range s.Pages {
			if !p.Channels.Has(care.Phone) && (!p.Channels.Has(care.Kiosk) || slices.Contains(replaced, p.Path)) {
				continue
			}
			if out.served[p.Path] = !atStation[p.View] && !slices.Contains(equipment, p.Path); out.served[p.Path] {
				out.Roster[i].Pages = append(out.Roster[i].Pages, adapt(p))
			}
		}
	}
	for pattern := range out.served {
		out.mux.Handle(pattern, http.NotFoundHandler())
	}
	return out
}

func adapt(p care.Page) care.Page {
	p.Channels = care.Channels(care.Phone)
	if p.Path == "/report" && p.Entry != nil { // the kiosk's label promises printing
		entry := *p.Entry
		entry.Label, p.Entry = p.Title, &entry
	}
	if p.Entry == nil {
		p.Entry = entries[p.Path]
	}
	if p.Back == "" || slices.Contains(equipment, p.Back) {
		p.Back = "/"
	}
	return p
}

func (p *Pages) lookup(path string) (served, known bool) {
	path, _, _ = strings.Cut(path, "?")
	_, pattern := p.mux.Handler(&http.Request{Method: http.MethodGet, URL: &url.URL{Path: path}})
	served, known = p.served[pattern]
	return served, known
}

// Has reports whether the phone has a page at path.
func (p *Pages) Has(path string) bool {
	served, _ := p.lookup(path)
	return served
}

// StationOnly reports whether path is a page or action that works at a kiosk but not on a phone.
func (p *Pages) StationOnly(path string) bool {
	served, known := p.lookup(path)
	return known && !served
}
