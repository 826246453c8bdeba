package storeddata

import (
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
)

// chartPages are the parts of a chart, and the links on them that lead to single records.
var chartPages = []struct{ path, records string }{
	{"/identity/person/", ""},
	{"/record/summary/", ""},
	{"/taking/person/", ""},
	{"/record/person/", "/record/note/"},
	{"/exam/person/", "/exam/reading/"},
	{"/report/person/", "/report/staff/"},
	{"/media/person/", "/media/item/"},
}

// checkChartsOpen opens the chart of each patient who has a note from the station, and every record that it lists.
func (f *fixture) checkChartsOpen(changes []protocol.Change) {
	patients := map[care.ID]bool{}
	for _, c := range changes {
		for _, w := range c.Writes {
			if c.Site == "v01" && w.Ref.Kind == chart.KindVisitNote {
				patients[w.Subject] = true
			}
		}
	}
	doctor, opened := f.signIn(Node, "doctor1"), map[string]int{}
	for person := range patients {
		for _, part := range chartPages {
			p, err := f.page(doctor, part.path+string(person))
			noError(f.t, err)
			if part.records != "" {
				opened[part.records] += f.openLinks(doctor, p, part.records)
			}
		}
	}
	f.t.Logf("opened the charts of %d patients: %v", len(patients), opened)
	if opened["/record/note/"] < len(patients)/2 || opened["/media/item/"] == 0 { // some notes were entered in error
		f.t.Error("the charts list too few records")
	}
}

func (f *fixture) openLinks(b *formclient.Browser, p *formclient.Page, prefix string) int {
	links := p.LinksTo(prefix)
	for _, l := range links {
		_, err := f.page(b, l.Href)
		noError(f.t, err)
	}
	return len(links)
}
