package htmlform

// Link is one <a> of a page.
type Link struct {
	Href string // as the template wrote it; empty once the link is gone

	page       *Page
	tag        *element
	end, after int // offsets of </a>, and of what follows it
}

// Class returns the link's class attribute.
func (l *Link) Class() string { return l.tag.attr("class") }

// SetHref changes where the link leads.
func (l *Link) SetHref(address string) { l.page.set(l.tag, "href", address) }

// Remove leaves the link out, with all that it holds.
func (l *Link) Remove() {
	l.Href = ""
	l.page.replace(l.tag, l.after, "")
}

// Unlink leaves only what the link holds.
func (l *Link) Unlink() {
	l.Href = ""
	l.page.replace(l.tag, l.tag.end, "")
	l.page.edits = append(l.page.edits, edit{l.end, l.after, ""})
}
