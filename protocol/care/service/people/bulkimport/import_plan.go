package bulkimport

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/residentlist"
	"xiangyi/protocol/care/internal/summary"
)

// BatchRows is how many rows one view compares. It is below the number of people for which bulk access needs approval.
const BatchRows = 200

// MaxRowsOfResident bounds one resident's rows in an import, since one Change withdraws them all.
const MaxRowsOfResident = 50

// Batch is a part of a list.
type Batch struct {
	Import  care.ID     `json:"import,omitempty"` // empty in a preview
	Table   string      `json:"table"`
	Village string      `json:"village,omitempty"` // of a list without that column
	Title   string      `json:"title,omitempty"`   // of such a list; it may name the village
	Rows    []ListedRow `json:"rows"`
}

// Check implements care.Checked.
func (in Batch) Check() error {
	if len(in.Rows) > BatchRows {
		return protocol.Refuse("too-many", "一次最多登记 %d 项", BatchRows)
	}
	return nil
}

// Plan is what importing a row would do. It names the fields that differ, and never what the records hold.
type Plan struct {
	Result  Result
	Why     *protocol.Refusal // of a refused row
	Stored  bool              // this import has stored it already
	Home    protocol.Site
	Village string   // the name of Home
	Changed []string // zh-CN: the details that it fills or updates
	Kept    []string // zh-CN: those that differ, and stay as a person entered them
	Items   []Item   // that no import has given yet

	Adds []summary.Fact // of which it gives a new item or omits all, and lacks an earlier import's
}

// change is a Plan with its writes.
type change struct {
	Plan
	row     ImportedRow
	listed  care.Person
	updates []residentlist.Detail
}

func (k registry) planRows(l *care.Look, in Batch) ([]Plan, error) {
	v, err := readVillages(l, l.Actor)
	if err != nil {
		return nil, err
	}
	village := cmp.Or(in.Village, v.inTitle(in.Title))
	r, plans := care.Unmasked(l), make([]Plan, len(in.Rows))
	for i, row := range in.Rows {
		one := RowInput{Import: in.Import, Row: row}
		var c change
		if one.Home, err = v.find(cmp.Or(row.Village, village)); err == nil {
			c, err = k.plan(r, l.Actor, in.Table, one)
		}
		if why, refused := protocol.AsRefusal(err); refused {
			c.Plan = Plan{Result: Refused, Why: why}
		} else if err != nil {
			return nil, err
		}
		plans[i] = c.Plan
		plans[i].Home, plans[i].Village = one.Home, v.name(one.Home)
	}
	l.Saw("", len(in.Rows)) // a plan tells who is registered
	return plans, nil
}

func (k registry) plan(r protocol.Reader, who care.Actor, table string, in RowInput) (change, error) {
	if in.Import != "" {
		stored, err := care.ReadOrNone(r, ImportedRowKind, rowID(in.Import, in.Row.Line))
		if err != nil {
			return change{}, err
		}
		if stored.Result != "" {
			return change{Plan: Plan{Result: stored.Result, Stored: true}}, nil
		}
	}
	if err := in.Row.check(); err != nil {
		return change{}, err
	}
	own, err := ownStation(r, who)
	if err != nil {
		return change{}, err
	}
	if own != "" && in.Home != own {
		return change{}, otherVillage()
	}
	match := k.Match
	if table == historiesTable {
		match = k.Find
	}
	m, err := match(r, residentlist.Resident{Identity: in.Row.Identity, Home: in.Home, Details: in.Row.Details})
	if err != nil {
		return change{}, err
	}
	m.Differs = m.Differs || in.Row.mayBeNamesakeOf(&m)
	c := change{listed: m.Listed}
	c.row = ImportedRow{Person: m.Person, Import: in.Import, Line: in.Row.Line, At: r.Now(), Items: in.Row.Items}
	c.row.Omitted, c.row.Protected = in.Row.Omitted, in.Row.Protected
	switch {
	case m.Person == "" && table == historiesTable:
		return change{}, protocol.Refuse("no-such-person", "没有这位居民，请先导入居民名册").OnField("name")
	case m.Person == "":
		return c, c.add(who)
	case who.Role == care.Doctor && m.Registered.Home != cmp.Or(own, in.Home):
		return change{}, otherVillage()
	case own != "" && m.Registered.Home != own:
		return change{}, otherVillage()
	}
	return c, c.revise(r, who, table, &m)
}

// mayBeNamesakeOf reports a row without a document that has matched the holder of one by name, birth date and village
// alone. An equal record number shows that they are one person.
func (row *ListedRow) mayBeNamesakeOf(m *residentlist.Match) bool {
	sameRecord := m.Listed.RecordNumber != "" && m.Listed.RecordNumber == m.Registered.RecordNumber
	return row.Undocumented && m.Registered.Document.Number != "" && !sameRecord
}

func otherVillage() error {
	return protocol.Refuse("other-village", "这是别的卫生站的居民，请由那个卫生站或县里导入").OnField("home")
}

func (c *change) add(who care.Actor) error {
	if c.listed.Home == "" && who.Role != care.Doctor {
		const words = "没有写明所属村站。请加一列“所属村站”，或在上传时选择"
		return protocol.Refuse("village-missing", words).OnField("home")
	}
	c.Result, c.Items, c.row.Person, c.row.Home = Added, c.row.Items, "", c.listed.Home
	for _, f := range residentlist.Fields {
		if value := *f.Of(&c.listed); value != "" {
			c.row.Details = append(c.row.Details, residentlist.Detail{Field: f.Name, Value: value})
			c.Changed = append(c.Changed, f.Label)
		}
	}
	return nil
}

// revise plans a row about somebody who is registered.
func (c *change) revise(r protocol.Reader, who care.Actor, table string, m *residentlist.Match) error {
	if err := mayImportFor(r, m.Person); err != nil {
		return err
	}
	earlier, err := readImportsOf(r, m.Person)
	if err != nil {
		return err
	}
	ofThisImport := earlier.where(func(row *ImportedRow) bool { return row.Import == c.row.Import })
	if len(ofThisImport) >= MaxRowsOfResident {
		return protocol.Refuse("too-many", "一位居民最多 %d 行，请把几项写在一格里", MaxRowsOfResident)
	}
	number, registered := m.Listed.Document.Number, m.Registered.Document.Number
	twoNumbers := number != "" && registered != "" && number != registered
	if m.Differs && twoNumbers && table == residentsTable && len(ofThisImport) > 0 { // the list itself has both people
		return c.add(who)
	}
	if m.Differs {
		if err := c.dispute(earlier, m); err != nil {
			return err
		}
	}
	if c.Result == Disputed {
		return nil
	}
	counting := earlier.counting()
	c.row.Home = importedHome(counting)
	if table == residentsTable && !m.Differs {
		if err := c.compareDetails(r, earlier, m); err != nil {
			return err
		}
	}
	c.Items = slices.DeleteFunc(slices.Clone(c.row.Items), func(item Item) bool {
		return slices.ContainsFunc(counting, func(f care.Found[ImportedRow]) bool { return slices.Contains(f.Value.Items, item) })
	})
	outdates := c.compareItems(earlier)
	c.Result = Unchanged
	if outdates || len(c.Items)+len(c.updates) > 0 {
		c.Result = Updated
	}
	return nil
}

// compareItems sets Adds, and reports whether the row is the first to outdate an earlier import's item.
func (c *change) compareItems(earlier importsOf) (outdates bool) {
	protected := earlier.protection()
	for _, fact := range replaceableFacts {
		adds := slices.ContainsFunc(c.Items, func(i Item) bool { return i.Fact == fact })
		if !adds && !slices.Contains(c.row.Omitted, fact) {
			continue
		}
		lacks := func(i Item) bool {
			return i.Fact == fact && i.asserts() && !protected(i) && !slices.Contains(c.row.Items, i)
		}
		differing := slices.DeleteFunc(earlier.counting(), func(f care.Found[ImportedRow]) bool {
			return f.Value.Import == c.row.Import || !slices.ContainsFunc(f.Value.Items, lacks)
		})
		if len(differing) > 0 {
			c.Adds = append(c.Adds, fact)
			outdates = outdates || !earlier.outdated(differing[0].Ref, fact)
		}
	}
	return outdates
}

// mayImportFor gives one refusal for every reason, since who imports may know none of them.
func mayImportFor(r protocol.Reader, person care.ID) error {
	closed := protocol.Refuse("record-closed", "这位居民的档案已经停用，不再导入。有疑问请村医核对").OnField("name")
	err := care.NeedLiving(r, person)
	if care.IsRefusal(err) {
		return closed
	}
	if err != nil {
		return err
	}
	for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
		consent, asked, err := care.ConsentOf(r, person, purpose)
		if err != nil {
			return fmt.Errorf("read the consent: %w", err)
		}
		if asked && !consent.Given {
			return closed
		}
	}
	return nil
}

// dispute leaves a row whose identity differs to the village doctor, unless they have answered for that identity.
func (c *change) dispute(earlier importsOf, m *residentlist.Match) error {
	p := &m.Listed
	c.row.Claim = residentlist.Identity{
		Name:         p.Name,
		Sex:          p.Sex,
		Birth:        p.KnownBirth(),
		DocumentType: p.Document.Type,
		Number:       p.Document.Number,
	}
	answered := earlier.where(func(row *ImportedRow) bool { return row.Claim == c.row.Claim && row.Verdict != undecided })
	switch {
	case len(answered) > 0 && answered[0].Value.Verdict == samePerson:
		c.row.Verdict, c.row.DecidedBy = samePerson, answered[0].Value.DecidedBy
	case len(answered) > 0:
		const words = "村医已核实，这一行和已登记的居民不是同一个人。请更正名册，或请村医手工登记"
		return protocol.Refuse("other-person", words).OnField("name")
	case m.Registered.Home == "":
		return protocol.Refuse("identity-differs", "姓名、性别、出生日期或证件号与已登记的不同，请核对").OnField("name")
	default:
		c.Result, c.row.Verdict = Disputed, undecided
	}
	return nil
}

// compareDetails fills what is empty and updates what an import gave. What a person entered or removed stays.
func (c *change) compareDetails(r protocol.Reader, earlier importsOf, m *residentlist.Match) error {
	if m.Listed.Home != "" && m.Listed.Home != m.Registered.Home { // a doctor records a move
		c.Kept = append(c.Kept, "所属村站")
	}
	counting := earlier.counting()
	for _, f := range residentlist.Fields {
		listed := residentlist.Detail{Field: f.Name, Value: *f.Of(&m.Listed)}
		current := residentlist.Detail{Field: f.Name, Value: *f.Of(&m.Registered)}
		if listed.Value == "" {
			continue
		}
		free := gives(counting, current)
		if current.Value == "" && detail(counting, f.Name) == "" {
			entered, err := everEntered(r, m.Person, f, earlier)
			if err != nil {
				return err
			}
			free = !entered
		}
		switch {
		case listed == current && free:
			c.row.Details = append(c.row.Details, listed)
		case listed == current:
		case free && !m.Conflicted:
			c.row.Details, c.updates = append(c.row.Details, listed), append(c.updates, listed)
			c.Changed = append(c.Changed, f.Label)
		default:
			c.Kept = append(c.Kept, f.Label)
		}
	}
	return nil
}

// everEntered reports whether a field once had a value that no import gave.
func everEntered(r protocol.Reader, person care.ID, f residentlist.Field, earlier importsOf) (bool, error) {
	history, err := r.History(care.ResidentKind.Ref(person))
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("read the resident's history: %w", err)
	}
	return slices.ContainsFunc(history, func(h protocol.Head) bool {
		was := care.DecodeOrZero[care.Person](h.Value)
		value := *f.Of(&was)
		return value != "" && !gives(earlier.rows, residentlist.Detail{Field: f.Name, Value: value})
	}), nil
}
