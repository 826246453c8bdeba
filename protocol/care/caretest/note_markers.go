package caretest

import "xiangyi/protocol/care/chart"

// NoteMarkers gives each section of a visit note, by its name, a valid text that occurs nowhere else.
func NoteMarkers() map[string]string {
	markers := map[string]string{}
	for _, s := range chart.NoteSections {
		switch {
		case s.Input == "date":
			markers[s.Name] = "2019-11-23"
		case s.Name == "code":
			markers[s.Name] = "L98.8"
		default:
			markers[s.Name] = "marker" + s.Name
		}
	}
	return markers
}
