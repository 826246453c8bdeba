package screen

import "slices"

// LivePrintJobs is the kind of print jobs, for the Live list of a page that shows a job's state.
const LivePrintJobs = "print-job"

// BrowserPrintButton runs a print action with parts.BrowserPrint set, and opens the PDF at path in a new tab, so that
// the page stays.
func BrowserPrintButton(label, action, path string, fields ...Hidden) Button {
	return Button{
		Label:  label,
		Icon:   "file-text",
		Action: "/do/" + action,
		Fields: slices.Concat(fields, []Hidden{{Name: "browser", Value: "true"}, {Name: "next", Value: path}}),
		NewTab: true,
	}
}
