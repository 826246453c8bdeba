package web

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol/care/screen"
)

// homeGroup is a screen of the residents' menu. A member is an entry's path or the name of another group.
type homeGroup struct {
	label, note, icon string
	members           []string
	noted             []string // the members that the note names
}

// standardHome is the first level, on one page: the everyday functions.
var standardHome = []string{
	"/consult/renewal", "/consult", "/appointment", "/exam", "/report", "/triage", "/order", "/advice", moreGroup,
}

// The second level begins with the rest of the standard's functions. A charge that is due is also a to-do.
var (
	moreFunctions = []string{"/payment", "/checkup", "/lecture"}
	moreGroups    = []string{"news", "records", "account", otherGroup}
)

// plainNames are what residents call the first six functions. The standard's term stands below one that differs.
var plainNames = map[string]string{
	"/consult/renewal": "续药||home",
	"/consult":         "网上问医生||home",
	"/appointment":     "预约挂号||home",
	"/exam":            "量一量||home",
	"/report":          "看报告||home",
	"/triage":          "看哪科||home",
}

const (
	moreGroup  = "more"
	otherGroup = "other" // also takes every entry that no group names
)

var homeGroups = map[string]homeGroup{
	moreGroup: {
		label: "更多服务", note: "缴费、体检等", icon: "list-checks",
		members: slices.Concat(moreFunctions, moreGroups),
		noted:   []string{"/payment", "/checkup"},
	},
	"news": {
		label: "待办和消息", icon: "inbox",
		members: []string{"/triage/todo", "/appointment/notices", "/consult/mine", "/referral"},
	},
	"records": {
		label: "病历和用药", icon: "pill",
		members: []string{"/prescription", "/taking", "/record", "/exam/mine"},
	},
	"account":  {label: "资料和隐私", icon: "user-round", members: []string{"/identity/me", "/identity/me/helper", "/identity/wards", "/privacy"}},
	otherGroup: {label: "意见和其他", icon: "message-circle", members: []string{"/safety/mine", "/feedback"}},
}

// homeMenu arranges the entries that one resident is offered.
type homeMenu struct {
	entries []servedPage
	words   *screen.Words
	lang    screen.Lang
}

// tiles leaves out what is not offered. A group of one is shown as its member.
func (m homeMenu) tiles(members []string) (out []screen.Tile) {
	for _, name := range members {
		if i := slices.IndexFunc(m.entries, func(p servedPage) bool { return p.Path == name }); i >= 0 {
			out = append(out, entryTile(m.entries[i]))
		} else if inside := m.group(name); len(inside) > 1 {
			out = append(out, m.groupTile(name, inside))
		} else {
			out = append(out, inside...)
		}
	}
	return out
}

func (m homeMenu) group(name string) []screen.Tile {
	out := m.tiles(homeGroups[name].members)
	if name == otherGroup {
		for _, p := range m.entries {
			if !placedOnHome(p.Path) {
				out = append(out, entryTile(p))
			}
		}
	}
	return out
}

// groupTile lists the members of a group that has no note. A note that names what is not offered gives way to as many
// members that are.
func (m homeMenu) groupTile(name string, inside []screen.Tile) screen.Tile {
	g := homeGroups[name]
	if len(m.tiles(g.noted)) < len(g.noted) {
		g.note, inside = "", inside[:min(len(inside), len(g.noted))]
	}
	if g.note == "" {
		var labels []string
		for _, t := range inside {
			labels = append(labels, m.words.Text(m.lang, t.Label))
		}
		separator := "、"
		if m.lang == screen.English {
			separator = ", "
		}
		g.note = strings.Join(labels, separator)
	}
	return screen.Tile{Label: g.label, Note: g.note, Icon: g.icon, Href: "/?group=" + name}
}

func entryTile(p servedPage) screen.Tile {
	tile := screen.Tile{Label: p.Entry.Label, Note: p.Entry.Detail, Icon: p.Entry.Icon, Href: p.Path}
	if slices.Contains(standardHome, p.Path) {
		tile.Label, tile.Note = cmp.Or(plainNames[p.Path], tile.Label), ""
	}
	if !strings.HasPrefix(tile.Label, p.Entry.Label) {
		tile.Note = p.Entry.Label
	}
	return tile
}

func placedOnHome(path string) bool {
	for _, g := range homeGroups {
		if slices.Contains(g.members, path) {
			return true
		}
	}
	return slices.Contains(standardHome, path)
}
