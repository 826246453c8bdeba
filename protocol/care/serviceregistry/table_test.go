package serviceregistry_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/serviceregistry"
)

// accessFile is the access table of the service that an action or view belongs to.
func accessFile(t *testing.T, name protocol.ActionName) string {
	service, _, _ := strings.Cut(string(name), ".")
	return filepath.Join("..", caretest.ServiceFolder(t, service), "access.txt")
}

// accessTable joins the tables of all services.
func accessTable(t *testing.T) (text string) {
	t.Helper()
	for _, s := range serviceregistry.Services() {
		raw, err := os.ReadFile(accessFile(t, protocol.ActionName(s.Name)))
		if err != nil {
			t.Fatalf("%v: run go test ./protocol/care/serviceregistry -run 'Table|Ledger' -update", err)
		}
		text += string(raw)
	}
	return text
}

// writeTables writes each file's rows under a common heading.
func writeTables(t *testing.T, heading string, files map[string]string) {
	t.Helper()
	for name, rows := range files {
		if err := os.WriteFile(name, []byte(heading+rows), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

var update = flag.Bool("update", false, "write access.txt anew from what the actions and views declare; read the difference before you commit it")

// row is one line of access.txt: who may do or see something, where, whose, for
// which purpose, with which consent, and how surely recognised.
type row struct {
	name     protocol.ActionName
	verb     string // do, show
	where    string // both, station, county
	roles    []care.Role
	whose    string
	purpose  protocol.Purpose
	consent  care.ConsentPurpose
	assured  uint8
	errand   care.Errand  // of who acts for a grown person
	personal bool         // not in the table: a look is on record
	input    reflect.Type // not in the table
	reach    string       // written by hand in the table, and kept by -update
}

// declared lists what the services say.
func declared() []row {
	var out []row
	for _, s := range serviceregistry.Services() {
		for i := range s.Actions {
			a := &s.Actions[i]
			out = append(out, row{a.Name, "do", where(a.Place), a.Roles, "", a.Purpose, a.Consent, a.Assured, a.Errand, true, a.Input(), ""})
		}
		for i := range s.Views {
			v := &s.Views[i]
			out = append(out, row{v.Name, "show", where(v.Place), v.Roles, "", v.Purpose, v.Consent, v.Assured, v.Errand, v.Personal, v.Input(), ""})
		}
	}
	for i := range out {
		out[i].whose = out[i].owner()
	}
	return out
}

func where(p care.Place) string {
	switch p {
	case care.AtStation:
		return "station"
	case care.InCounty:
		return "county"
	}
	return "both"
}

// owner says whose records a resident reaches: "person" is named and checked at
// the door; "record" is named and checked by whoever reads it, tried in
// TestAStrangerReachesNothing; "self" has only the resident to be about. "-" is
// about nobody; "any" is not for residents.
func (r *row) owner() string {
	switch {
	case !slices.Contains(r.roles, care.Resident):
		return "any"
	case r.subject("p") == "p":
		return "person"
	case policy.StrangerInputs[r.name] != nil:
		return "record"
	case slices.Contains(r.roles, care.Visitor):
		return "-"
	}
	return "self"
}

// about fills every name that the input takes with one.
func (r *row) about(person care.ID) any {
	in := reflect.New(r.input)
	for _, field := range reflect.VisibleFields(r.input) {
		if f := in.Elem().FieldByIndex(field.Index); f.Type() == reflect.TypeFor[care.ID]() {
			f.SetString(string(person))
		}
	}
	return in.Elem().Interface()
}

// subject is whose data the door takes an input for.
func (r *row) subject(person care.ID) care.ID {
	if s, ok := r.about(person).(care.Subjected); ok {
		return s.Subject()
	}
	return ""
}

const (
	head  = "# Access table: who may run each action and view. See docs/development/adding-a-service.md.\n"
	names = "%-34s %-4s %-7s"
	tail  = " %-6s %-14s %-7s %-7v %-7s %s\n"
)

func (r *row) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, names, r.name, r.verb, r.where)
	for _, role := range care.AllRoles {
		cell := "-"
		if slices.Contains(r.roles, role) {
			cell = "x"
		}
		fmt.Fprintf(&b, " %-*s", len(role), cell)
	}
	consent := r.consent
	if consent == "" {
		consent = "-"
	}
	errand := r.errand
	if errand == "" {
		errand = "-"
	}
	fmt.Fprintf(&b, tail, r.whose, r.purpose, consent, r.assured, errand, r.reach)
	return b.String()
}

func header() string {
	var b strings.Builder
	fmt.Fprintf(&b, names, "#", "", "where")
	for _, role := range care.AllRoles {
		b.WriteString(" " + string(role))
	}
	return head + b.String() + fmt.Sprintf(tail, "whose", "purpose", "consent", "assured", "errand", "reach")
}

// allowed reads the table.
func allowed(t *testing.T) map[string]row {
	t.Helper()
	out := map[string]row{}
	for _, line := range strings.Split(strings.TrimSpace(accessTable(t)), "\n") {
		if strings.HasPrefix(line, "#") {
			continue
		}
		f := strings.Fields(line)
		if len(f) != 3+len(care.AllRoles)+6 {
			t.Fatalf("access.txt: %q has %d words", line, len(f))
		}
		r := row{name: protocol.ActionName(f[0]), verb: f[1], where: f[2]}
		for i, role := range care.AllRoles {
			if f[3+i] == "x" {
				r.roles = append(r.roles, role)
			}
		}
		rest := f[3+len(care.AllRoles):]
		r.whose, r.purpose, r.assured = rest[0], protocol.Purpose(rest[1]), rest[3][0]-'0'
		r.reach = rest[5]
		if rest[2] != "-" {
			r.consent = care.ConsentPurpose(rest[2])
		}
		if rest[4] != "-" {
			r.errand = care.Errand(rest[4])
		}
		out[r.verb+" "+f[0]] = r
	}
	return out
}

// writtenReaches reads the last column of the tables that exist, by verb and name.
func writtenReaches(t *testing.T) map[string]string {
	reaches := map[string]string{}
	for _, s := range serviceregistry.Services() {
		raw, _ := os.ReadFile(accessFile(t, protocol.ActionName(s.Name))) // a new service has no table yet
		for line := range strings.Lines(string(raw)) {
			if f := strings.Fields(line); len(f) > 2 {
				reaches[f[1]+" "+f[0]] = f[len(f)-1]
			}
		}
	}
	return reaches
}

var reaches = []string{"site", "township", "county"}

// isEmployed is true of staff other than the three administrators, who serve the whole county.
func isEmployed(role care.Role) bool {
	return slices.Contains(care.Staff, role) && !slices.Contains(care.Apart, role)
}

func (r *row) hasEmployedRole() bool { return slices.ContainsFunc(r.roles, isEmployed) }

// The table is what people read and what the matrix is held against; the
// declarations are what the Engine obeys. They may not part.
func TestTheTableHasARowForEverythingThatCanBeDoneOrSeen(t *testing.T) {
	all, written := declared(), writtenReaches(t)
	for i := range all {
		r := &all[i]
		if r.reach = written[r.verb+" "+string(r.name)]; !r.hasEmployedRole() {
			r.reach = "-"
		} else if !slices.Contains(reaches, r.reach) {
			r.reach = "?"
			t.Errorf("%s declares no reach: write site, township or county at the end of its row in access.txt", r.name)
		}
	}
	if *update {
		files := map[string]string{}
		for i := range all {
			files[accessFile(t, all[i].name)] += all[i].String()
		}
		writeTables(t, header(), files)
		return
	}
	table := allowed(t)
	for i := range all {
		r := &all[i]
		key := r.verb + " " + string(r.name)
		inTable, ok := table[key]
		delete(table, key)
		switch {
		case !ok:
			t.Errorf("%s has no row in access.txt. If these may have it, add:\n%s", r.name, r)
		case inTable.String() != r.String():
			t.Errorf("%s declares something else than its row in access.txt. If it is meant so, write:\n%sinstead of\n%s", r.name, r, &inTable)
		}
	}
	for key := range table {
		t.Errorf("access.txt has a row %q, which no service offers: take it out", key)
	}
}
