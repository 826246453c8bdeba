package privacy

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// KindTables is the kind of the record that says which tables of who may do and see what a
// security officer approved.
const KindTables protocol.Kind = "access-tables"

// Tables are the approved ones. A county that is being upgraded runs two.
type Tables struct {
	Approved []Approved `json:"approved"`
	Reported []string   `json:"reported,omitempty"` // digests for which the county has opened a task, so that stations need not

	// Only in the records of entriesID, which stay in the county and have nothing else.
	Entries []TableEntry `json:"entries,omitempty"`

	Rest protocol.Rest `json:",unknown"`
}

var TablesKind = care.Declare[Tables](KindTables, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Decider: care.Security})

// Approved is one.
type Approved struct {
	Digest  string    `json:"digest"`            // care.AccessDigest
	Release string    `json:"release,omitempty"` // as a site reported it
	By      care.ID   `json:"by"`
	At      time.Time `json:"at"`
}

var tablesRef = protocol.Ref{Kind: KindTables, ID: "county"}

func (t *Tables) has(digest string) bool {
	return slices.ContainsFunc(t.Approved, func(a Approved) bool { return a.Digest == digest })
}

// tablesTask is each site's own: two that start at once would write one record differently.
func tablesTask(site protocol.Site, digest string) care.ID {
	return care.ID("tables-" + string(site) + "-" + digest)
}

// Digest names tables.
type Digest struct {
	Digest  string `json:"digest"`
	Release string `json:"release,omitempty"` // of the program that reports them
}

// Check implements care.Checked.
func (in Digest) Check() error {
	if len(in.Digest) != 64 || !care.ID(in.Digest).Valid() {
		return protocol.Refuse("bad-digest", "校验码有误")
	}
	return nil
}

// atStart has every host say by which tables it goes, before it serves chores.
func atStart(roster []care.Service, site protocol.Site, release string) []care.Request {
	digest := care.AccessDigest(roster)
	in, err := protocol.Encode(Digest{Digest: digest, Release: release})
	if err != nil {
		return nil // a string always encodes
	}
	key := "tables:" + string(site) + ":" + seal.Sum(in).String()[:24]
	return []care.Request{{Actor: care.Machine("privacy"), Name: "privacy.tables", Input: in, Key: key}}
}

// compare alarms the security officer when a program goes by tables that nobody approved:
// an update, or one that somebody altered.
func compareTables() care.Action {
	return care.Do(care.Action{Name: "privacy.tables", Title: "核对权限表", Roles: []care.Role{care.System}, Purpose: care.ForOperations, Lane: protocol.Administrative},
		func(d *care.Deed, in Digest) error {
			t, err := care.ReadOrNone(d, TablesKind, tablesRef.ID)
			if err != nil {
				return err
			}
			if t.has(in.Digest) || slices.Contains(t.Reported, in.Digest) {
				return nil
			}
			var scopes []protocol.Scope
			if d.Site() == protocol.County {
				t.Reported = append(t.Reported, in.Digest)
				if err := t.save(d); err != nil {
					return err
				}
			} else { // so that the station learns when the task is closed
				scopes = append(scopes, protocol.SiteScope(d.Site()))
			}
			return care.Task{Reason: "tables", For: care.Security, Site: d.Site(), About: TablesKind.Ref(care.ID(in.Digest)), Path: "/privacy/tables",
				Subject: in.Release,
				Words:   "程序里的权限表和批准过的不一样。刚升级过，请在“权限表核对”里批准；没有升级过，请马上查明原因"}.Open(d, tablesTask(d.Site(), in.Digest), scopes...)
		})
}

func approveTables() care.Action {
	return care.Do(care.Action{Name: "privacy.approve-tables", Title: "批准权限表", Roles: []care.Role{care.Security}, Purpose: care.ForOperations,
		Lane: protocol.Administrative, Place: care.InCounty, Assured: 2}, func(d *care.Deed, in Digest) error {
		t, err := care.ReadOrNone(d, TablesKind, tablesRef.ID)
		if err != nil {
			return err
		}
		return t.approve(d, in.Digest)
	})
}

func (t *Tables) approve(d *care.Deed, digest string) error {
	if !t.has(digest) {
		reports, err := care.All(d, care.TaskKind, care.TasksByAbout.For(care.ID(digest)))
		if err != nil {
			return err
		}
		approval := Approved{Digest: digest, By: d.Actor.ID, At: d.Now()}
		for _, report := range reports {
			approval.Release = cmp.Or(approval.Release, report.Value.Subject)
		}
		t.Approved = append(t.Approved, approval)
		if err := keepEntries(d, digest); err != nil {
			return err
		}
	}
	t.Reported = slices.DeleteFunc(t.Reported, t.has)
	return t.save(d)
}

func (t *Tables) save(d *care.Deed) error {
	_, err := care.Write(d, TablesKind, protocol.Draft{Ref: tablesRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}, t)
	return err
}

// TablesPage is the reported and approved tables.
type TablesPage struct {
	Table   screen.Table
	Changes *screen.Table // of this node's program; nil once it is approved
}

func tablesPage() care.View {
	return care.Show(care.View{Name: "privacy.tables-page", Roles: care.Roles(care.Security, care.Auditor), Purpose: care.ForOperations, Place: care.InCounty, Reads: 4},
		func(l *care.Look, _ struct{}) (TablesPage, error) {
			out := TablesPage{Table: screen.Table{Caption: "权限表核对", Columns: []screen.Column{{Label: "时间"}, {Label: "校验码"}, {Label: "报告站点"}, {Label: "状态"}, {Label: "程序版本"}, {Label: "处理", Hidden: true}},
				Empty: &screen.Empty{Icon: "shield-check", Title: "尚未核对过", Text: "程序启动时会自动核对"}}}
			waiting, err := care.All(l, care.TaskKind, care.TasksByFor.Where(string(care.Security), "open"))
			if err != nil {
				return out, err
			}
			running := care.AccessDigest(l.Roster())
			for _, tasks := range byDigest(waiting) {
				out.Table.Rows = append(out.Table.Rows, unapprovedRow(l, tasks, running))
			}
			t, err := care.ReadOrNone(l, TablesKind, tablesRef.ID)
			if err != nil {
				return out, err
			}
			for _, a := range slices.Backward(t.Approved) {
				state := screen.Cell{Mark: &screen.Mark{Kind: screen.Good, Text: "已批准"}, Note: care.StaffLabel(l, a.By)}
				out.Table.Rows = append(out.Table.Rows, screen.Row{Cells: []screen.Cell{
					{Text: day(a.At)}, digestCell(a.Digest, running), {}, state, {Text: a.Release}, {},
				}})
			}
			if !t.has(running) {
				out.Changes, err = changedEntries(l)
			}
			return out, err
		})
}

// byDigest groups the sites' tasks, since one approval closes all that have its digest.
func byDigest(open []care.Found[care.Task]) (groups [][]care.Task) {
	for _, f := range open {
		if f.Value.Reason != "tables" {
			continue
		}
		i := slices.IndexFunc(groups, func(g []care.Task) bool { return g[0].About == f.Value.About })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], f.Value)
	}
	return groups
}

func unapprovedRow(l *care.Look, tasks []care.Task, running string) screen.Row {
	sorting.SortStableFunc(tasks, func(a, b care.Task) int { return a.Opened.Compare(b.Opened) })
	var sites screen.Cell
	var stations, releases []string
	for i := range tasks {
		if release := tasks[i].Subject; release != "" && !slices.Contains(releases, release) {
			releases = append(releases, release)
		}
		if site := tasks[i].Site; site == protocol.County {
			sites.Text = care.SiteLabel(l, site) // apart from the names, so that it is translated
		} else {
			stations = append(stations, care.SiteLabel(l, site))
		}
	}
	sites.Note = strings.Join(stations, ", ")
	digest := string(tasks[0].About.ID)
	row := screen.Row{Cells: []screen.Cell{
		{Text: day(tasks[0].Opened)}, digestCell(digest, running), sites, {Mark: &screen.Mark{Kind: screen.Bad, Text: "没有批准过"}},
		{Text: strings.Join(releases, ", ")}, {},
	}}
	if l.Actor.Role == care.Security {
		fields := []screen.Hidden{{Name: "digest", Value: digest}, {Name: "next", Value: "/privacy/tables"}}
		row.Cells[5].Buttons = []screen.Button{{Label: "批准", Action: "/do/privacy.approve-tables", Fields: fields}}
	}
	return row
}

func digestCell(digest, running string) screen.Cell {
	if digest == running {
		return screen.Cell{Text: digest[:16], Note: "本节点当前程序的权限表"}
	}
	return screen.Cell{Text: digest[:16], Note: "其他程序的权限表"}
}
