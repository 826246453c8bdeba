package privacy

import (
	"maps"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/screen"
)

// TableEntry is one of care.AccessEntries.
type TableEntry struct {
	Name   string `json:"name"`
	Digest string `json:"digest"`
}

// entriesID names the record with the last approved entries of one sort. All sorts would not fit one value.
func entriesID(sort string) care.ID { return "entries." + care.ID(sort) }

var entrySorts = map[string]string{"do": "操作权限", "show": "查看权限", "except": "权限例外", "fields": "数据项和保密级别"}

// keepEntries keeps nothing of another program's tables, of which only the digest is known here.
func keepEntries(d *care.Deed, digest string) error {
	if digest != care.AccessDigest(d.Roster()) {
		return nil
	}
	entries := care.AccessEntries(d.Roster())
	bySort := map[string][]TableEntry{}
	for _, name := range sorting.Sorted(maps.Keys(entries)) {
		sort, _, _ := strings.Cut(name, " ")
		bySort[sort] = append(bySort[sort], TableEntry{Name: name, Digest: entries[name]})
	}
	for _, sort := range sorting.Sorted(maps.Keys(entrySorts)) {
		if err := care.Put(d, TablesKind, entriesID(sort), &Tables{Entries: bySort[sort]}); err != nil {
			return err
		}
	}
	return nil
}

func keptEntries(r protocol.Reader) (all []TableEntry, _ error) {
	for sort := range entrySorts {
		kept, err := care.ReadOrNone(r, TablesKind, entriesID(sort))
		if err != nil {
			return nil, err
		}
		all = append(all, kept.Entries...)
	}
	return all, nil
}

// changedEntries lists where this node's program differs from the tables that were last approved.
func changedEntries(l *care.Look) (*screen.Table, error) {
	out := &screen.Table{
		Caption: "本节点程序与上次批准的差异",
		Columns: []screen.Column{{Label: "权限项"}, {Label: "类别"}, {Label: "权限的变化"}, {Label: "现在允许的角色"}},
		Empty:   &screen.Empty{Icon: "shield-check", Title: "没有可以对比的明细", Text: "请向系统管理员了解这次升级的内容。批准以后，下次升级会列出变化"},
	}
	kept, err := keptEntries(l)
	if err != nil {
		return nil, err
	}
	if len(kept) == 0 {
		return out, nil
	}
	now := care.AccessEntries(l.Roster())
	changes := map[string]string{}
	for name := range now {
		changes[name] = "新增的权限项"
	}
	for _, was := range kept {
		switch now[was.Name] {
		case was.Digest:
			delete(changes, was.Name)
		case "":
			changes[was.Name] = "已取消的权限项"
		default:
			changes[was.Name] = "内容有改动"
		}
	}
	for _, entry := range sorting.Sorted(maps.Keys(changes)) {
		sort, name, _ := strings.Cut(entry, " ")
		title, roles := describeEntry(l.Roster(), sort, protocol.ActionName(name))
		out.Rows = append(out.Rows, screen.Row{Cells: []screen.Cell{
			{Text: name, Note: title}, {Text: entrySorts[sort]}, {Text: changes[entry]}, rolesCell(roles),
		}})
	}
	return out, nil
}

// describeEntry knows only the actions and views that the program still has. A view has its service's title.
func describeEntry(roster []care.Service, sort string, name protocol.ActionName) (title string, _ []care.Role) {
	for _, s := range roster {
		for _, a := range s.Actions {
			if sort == "do" && a.Name == name {
				return a.Title, a.Roles
			}
		}
		for _, v := range s.Views {
			if sort == "show" && v.Name == name {
				return s.Title, v.Roles
			}
		}
	}
	return "", nil
}

// rolesCell gives each role a line, so that it is translated.
func rolesCell(roles []care.Role) (cell screen.Cell) {
	for _, role := range roles {
		cell.More = append(cell.More, screen.Cell{Text: care.RoleLabel(role)})
	}
	return cell
}
