package serviceregistry_test

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/operations/conflict"
	"xiangyi/protocol/care/serviceregistry"
)

// unforked are the fields that these tests leave empty, by name or by kind and name.
var unforked = map[string]string{
	"at":       "stamp",
	"by":       "stamp",
	"changed":  "stamp",
	"state":    "decision",
	"status":   "decision",
	"approver": "decision",

	"resident.home":        "it decides whose edits count; package identity tests it",
	"resident.vouched":     "a card beats typing; package identity tests it",
	"resident.notices":     "it depends on the phone number",
	"resident.death_noted": "the later entry on a death stands",
	"staff.roles":          "generated roles are invalid; see TestAnInvalidMergeGoesToAPerson",
	"taken.missed":         "it follows from the doses",
}

// fork is a record, an edit of it at each site, and what holds them all.
type fork struct {
	kind       care.Kind
	base, want protocol.Value
	edits      []protocol.Value
}

func (f *fork) ref() protocol.Ref { return protocol.Ref{Kind: f.kind.Kind, ID: "x"} }

// generate gives a value of any type, a different one for each n.
func generate(t reflect.Type, n int) reflect.Value {
	v := reflect.New(t).Elem()
	switch {
	case t == reflect.TypeFor[protocol.Rest]():
	case t == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Date(2026, 1, 20-n, 0, 0, 0, 0, time.UTC)))
	case t == reflect.TypeFor[protocol.Decimal]():
		v.SetString(fmt.Sprint(n))
	case t.Kind() == reflect.String:
		v.SetString(fmt.Sprint("v", n))
	case t.Kind() == reflect.Bool:
		v.SetBool(n%2 == 1)
	case v.CanInt() || v.CanUint() || v.CanFloat():
		v.Set(reflect.ValueOf(n).Convert(t))
	case t.Kind() == reflect.Pointer:
		v.Set(generate(t.Elem(), n).Addr())
	case t.Kind() == reflect.Slice:
		v.Set(reflect.Append(v, generate(t.Elem(), n)))
	case t.Kind() == reflect.Array:
		v.Index(0).Set(generate(t.Elem(), n))
	case t.Kind() == reflect.Struct:
		for i := range t.NumField() {
			if v.Field(i).CanSet() {
				v.Field(i).Set(generate(t.Field(i).Type, n))
			}
		}
	}
	return v
}

// newFork deals a kind's fields out to the sites. The first site empties its fields and takes an element out of each
// list; the others change theirs and add one.
func newFork(t *testing.T, k care.Kind, sites int) fork {
	records := make([]reflect.Value, sites+2)
	for i := range records {
		records[i] = reflect.New(reflect.TypeOf(k.Record)).Elem()
	}
	base, want := sites, sites+1
	for n, field := range reflect.VisibleFields(reflect.TypeOf(k.Record)) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !hasTopLevelField(k, name) || unforked[name] != "" || unforked[string(k.Kind)+"."+name] != "" {
			continue
		}
		group := slices.IndexFunc(k.Edits.Together, func(names []string) bool { return slices.Contains(names, name) })
		owner := n % sites
		if group >= 0 {
			owner = group % sites
		}
		byElement := field.Type.Kind() == reflect.Slice && field.Type.Elem().Kind() != reflect.Uint8 && group < 0
		for i, record := range records {
			v := record.FieldByIndex(field.Index)
			switch {
			case byElement:
				for _, element := range elementsAt(i, sites) {
					v.Set(reflect.Append(v, generate(field.Type.Elem(), element)))
				}
			case i != owner && i != want:
				v.Set(generate(field.Type, 1))
			case owner > 0:
				v.Set(generate(field.Type, 2))
			}
		}
	}
	values := make([]protocol.Value, len(records))
	for i, record := range records {
		values[i] = finished(t, k, record.Addr().Interface())
	}
	return fork{kind: k, base: values[base], want: values[want], edits: values[:sites]}
}

func hasTopLevelField(k care.Kind, name string) bool {
	return slices.ContainsFunc(caretest.PathsOf(k.Record), func(path string) bool {
		top, _, _ := strings.Cut(path, ".")
		return strings.TrimRight(top, "[]") == name
	})
}

// elementsAt numbers the elements of a list at a site or, after the sites, in the ancestor and in the merge.
func elementsAt(i, sites int) []int {
	switch i {
	case 0:
		return []int{2}
	case sites:
		return []int{1, 2}
	case sites + 1:
		return []int{2, 3, 4}[:sites]
	}
	return []int{1, 2, 2 + i}
}

func finished(t *testing.T, k care.Kind, record any) protocol.Value {
	v, err := protocol.Encode(record)
	if err == nil && k.Edits.Finish != nil {
		v, err = k.Edits.Finish(v)
	}
	if err != nil {
		t.Fatalf("%s: %v", k.Kind, err)
	}
	return v
}

func forksOf(t *testing.T, sites int, include func(care.Kind) bool) (forks []fork) {
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		if include(k) {
			forks = append(forks, newFork(t, k, sites))
		}
	}
	return forks
}

// bareKinds is the roster's kinds without the services' reactions, which would not accept generated values.
func bareKinds() care.Service {
	bare := care.Service{Name: "bare"}
	for _, s := range serviceregistry.Services() {
		bare.Kinds = append(bare.Kinds, s.Kinds...)
	}
	return bare
}

// playForks has each station write its edits offline, and reconnects them in an order. The county is the last site.
func playForks(t *testing.T, forks []fork, order []int, services ...care.Service) (sites []*caretest.Site) {
	w := caretest.New(t, services...)
	put := func(s *caretest.Site, value func(*fork) protocol.Value) {
		w.Advance(time.Minute)
		for _, f := range forks {
			d := protocol.Draft{Ref: f.ref(), Subject: "x", Value: value(&f), Scopes: []protocol.Scope{protocol.CatalogueScope}}
			_, err := s.Model.Do(t.Context(), protocol.Order{Action: "bare.put"}, func(tx protocol.Tx) error {
				_, err := tx.Put(d)
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
		}
	}
	for i := range order {
		sites = append(sites, w.Station(protocol.Site(fmt.Sprint("v0", i+1))))
	}
	put(w.County(), func(f *fork) protocol.Value { return f.base })
	w.Settle()
	for i, s := range sites {
		s.Cut()
		put(s, func(f *fork) protocol.Value { return f.edits[i] })
	}
	for _, i := range order {
		sites[i].Restore()
		w.Settle()
	}
	return append(sites, w.County())
}

// readAt reads the record as a site's services do.
func (f *fork) readAt(s *caretest.Site) (rec protocol.Record) {
	s.Look(func(r protocol.Reader) (err error) {
		rec, err = s.Engine.Linked(r).Get(f.ref())
		return err
	})
	return rec
}

func (f *fork) wantOneTask(t *testing.T, county *caretest.Site) {
	t.Helper()
	county.Look(func(r protocol.Reader) error {
		tasks, err := care.All(r, care.TaskKind, care.TasksByAbout.Where("x"))
		tasks = slices.DeleteFunc(tasks, func(task care.Found[care.Task]) bool { return task.Value.About != f.ref() })
		if len(tasks) != 1 {
			t.Errorf("%s: %d tasks ask a person", f.kind.Kind, len(tasks))
		}
		return err
	})
}

var arrivals = [][]int{{0, 1}, {1, 0}, {0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}}

func TestEveryKindKeepsEditsMadeApart(t *testing.T) {
	bare := bareKinds()
	resolver := conflict.Service([]care.Service{bare})
	for _, order := range arrivals {
		forks := forksOf(t, len(order), care.Kind.MergesByField)
		if len(forks) < 100 {
			t.Fatal("too few kinds merge by field")
		}
		sites := playForks(t, forks, order, bare, resolver)
		for _, f := range forks {
			for _, s := range sites {
				if rec := f.readAt(s); rec.Conflicted() || !bytes.Equal(rec.Head().Value, f.want) {
					t.Errorf("%s, arriving as %v: %d heads\n got %s\nwant %s", f.kind.Kind, order, len(rec.Heads), rec.Head().Value, f.want)
					break
				}
			}
		}
	}
}

func TestReadersDoNotWaitForTheResolver(t *testing.T) {
	forks := forksOf(t, 3, care.Kind.MergesByField)
	station := playForks(t, forks, []int{0, 1, 2}, bareKinds())[0]
	for _, f := range forks {
		if rec := f.readAt(station); !rec.Conflicted() || !bytes.Equal(rec.Head().Value, f.want) {
			t.Errorf("%s: %d heads\n got %s\nwant %s", f.kind.Kind, len(rec.Heads), rec.Head().Value, f.want)
		}
	}
}

// The control: with the merge switched off, no service's kind keeps all edits.
func TestForksNeedTheMerge(t *testing.T) {
	bare := bareKinds()
	var forks []fork
	for i, k := range bare.Kinds {
		if bare.Kinds[i].Edits.Whole = true; k.MergesByField() && k.Kind != care.KindResident {
			forks = append(forks, newFork(t, k, 2))
		}
	}
	county := playForks(t, forks, []int{0, 1}, bare, conflict.Service([]care.Service{bare}))[2]
	for _, f := range forks {
		if rec := f.readAt(county); !rec.Conflicted() && bytes.Equal(rec.Head().Value, f.want) {
			t.Errorf("%s passes without the merge", f.kind.Kind)
		}
	}
}

func TestSignedContentAndMoneyAreNeverCombined(t *testing.T) {
	bare := bareKinds()
	forks := forksOf(t, 2, func(k care.Kind) bool {
		money := care.PurposeOf(k.Kind) == care.ForPayment || k.Kind == billing.KindSale || k.Kind == "hand-out"
		return len(k.Signs) > 0 || money && !k.Custody && k.Kind != billing.KindTill // a till adds up its branches
	})
	county := playForks(t, forks, []int{0, 1}, bare, conflict.Service([]care.Service{bare}))[2]
	for _, f := range forks {
		rec := f.readAt(county)
		for _, h := range rec.Heads {
			if !bytes.Equal(h.Value, f.edits[0]) && !bytes.Equal(h.Value, f.edits[1]) {
				t.Errorf("%s: nobody wrote %s", f.kind.Kind, h.Value)
			}
		}
		if f.kind.Merge == nil {
			f.wantOneTask(t, county)
		}
	}
}

// A kind that is left to its own rule settles alike whichever edit arrives first, and readers see that result early.
func TestOwnRulesIgnoreTheOrderOfArrival(t *testing.T) {
	bare := bareKinds()
	resolver := conflict.Service([]care.Service{bare})
	forks := forksOf(t, 2, func(k care.Kind) bool {
		return k.Merge != nil && !k.MergesByField() && !k.Custody && !care.IsIdentityRecord(k.Kind)
	})
	unresolved := playForks(t, forks, []int{0, 1}, bare)[0]
	for _, order := range arrivals[:2] {
		county := playForks(t, forks, order, bare, resolver)[2]
		for _, f := range forks {
			if early, rec := f.readAt(unresolved), f.readAt(county); !bytes.Equal(early.Head().Value, rec.Head().Value) {
				t.Errorf("%s, arriving as %v: read as %s, resolved as %s", f.kind.Kind, order, early.Head().Value, rec.Head().Value)
			}
		}
	}
}

// Each edit is valid, but together they give one person roles that are kept apart.
func TestAnInvalidMergeGoesToAPerson(t *testing.T) {
	bare := bareKinds()
	f := forksOf(t, 2, func(k care.Kind) bool { return k.Kind == care.KindStaff })[0]
	with := func(roles ...care.Role) protocol.Value { return finished(t, f.kind, &care.StaffMember{Roles: roles}) }
	f.base, f.edits = with(), []protocol.Value{with(care.Security), with(care.Auditor)}
	county := playForks(t, []fork{f}, []int{0, 1}, bare, conflict.Service([]care.Service{bare}))[2]
	if rec := f.readAt(county); !rec.Conflicted() || !bytes.Equal(rec.Head().Value, f.edits[1]) {
		t.Errorf("the county reads %s", rec.Head().Value)
	}
	f.wantOneTask(t, county)
}

func TestMergeRulesNameFields(t *testing.T) {
	for _, k := range care.AllKinds(serviceregistry.Services()) {
		for _, name := range slices.Concat(k.Edits.Together...) {
			ofItsForm := name == "price" || !k.MergesByField()
			if !ofItsForm && !hasTopLevelField(k, name) {
				t.Errorf("%s has no field %s", k.Kind, name)
			}
		}
		for list, members := range k.Edits.Keys {
			for _, member := range members {
				if path := list + "[]." + member; !slices.Contains(caretest.PathsOf(k.Record), path) {
					t.Errorf("%s has no field %s", k.Kind, path)
				}
			}
		}
	}
}
