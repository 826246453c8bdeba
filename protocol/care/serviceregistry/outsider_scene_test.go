package serviceregistry_test

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/go-json-experiment/json"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/visits/appointment"
	"xiangyi/protocol/care/serviceregistry"
)

// bench runs samples under the whole roster.
type bench struct {
	t         *testing.T
	world     *caretest.World
	sites     map[protocol.Site]*caretest.Site
	kinds     map[protocol.Kind]protocol.KindSpec
	marked    map[protocol.Kind]bool
	documents map[protocol.Kind]bool
	reported  map[string]bool
}

func newBench(t *testing.T) *bench {
	services := serviceregistry.Services()
	b := &bench{
		t:         t,
		world:     caretest.New(t, services...),
		kinds:     map[protocol.Kind]protocol.KindSpec{},
		marked:    map[protocol.Kind]bool{},
		documents: map[protocol.Kind]bool{},
		reported:  map[string]bool{},
	}
	b.sites = map[protocol.Site]*caretest.Site{protocol.County: b.world.County()}
	for _, k := range care.Kinds(services) {
		b.kinds[k.Kind] = k
	}
	return b
}

func (b *bench) unmarked() (out []protocol.Kind) {
	for kind, spec := range b.kinds {
		if spec.Class >= protocol.ClassPersonal && !b.marked[kind] {
			out = append(out, kind)
		}
	}
	slices.Sort(out)
	return out
}

// scene is a sample's records, changed for one attempt. Everybody in them who is not staff is a patient.
type scene struct {
	*bench
	sample   *caretest.Sample
	site     protocol.Site
	records  []protocol.Head
	patients []care.ID
}

func (b *bench) scene(s *caretest.Sample) *scene {
	w := &scene{bench: b, sample: s, site: s.Site}
	staff := map[care.ID]bool{s.Request.Actor.ID: slices.Contains(care.Staff, s.Request.Actor.Role)}
	for _, h := range s.Revisions {
		if _, known := b.kinds[h.Ref.Kind]; known {
			w.records = append(w.records, h)
		}
		if h.Ref.Kind == care.KindStaff {
			staff[h.Ref.ID] = true
		}
	}
	for _, h := range w.records {
		if h.Subject != "" && !staff[h.Subject] && !slices.Contains(w.patients, h.Subject) {
			w.patients = append(w.patients, h.Subject)
		}
	}
	return w
}

func (w *scene) clone() *scene {
	other := *w
	other.records = slices.Clone(w.records)
	return &other
}

func (w *scene) ofPatient(h *protocol.Write) bool { return slices.Contains(w.patients, h.Subject) }

// put replaces a record.
func (w *scene) put(ref protocol.Ref, subject care.ID, record any) {
	value, err := protocol.Encode(record)
	if err != nil {
		w.t.Fatal(err)
	}
	at := protocol.Position{Site: "planted", Incarnation: 1, Seq: protocol.Seq(len(w.records) + 1)}
	for slices.ContainsFunc(w.records, func(h protocol.Head) bool { return h.Rev.Position == at }) {
		at.Seq++
	}
	w.records = append(slices.DeleteFunc(w.records, func(h protocol.Head) bool { return h.Ref == ref }), protocol.Head{
		Rev:   protocol.Rev{Position: at},
		Write: protocol.Write{Ref: ref, Subject: subject, Class: w.kinds[ref.Kind].Class, Value: value},
	})
}

// edit changes the top-level members of a revision.
func (w *scene) edit(h *protocol.Head, change func(members map[string]any)) {
	var members map[string]any
	if err := json.Unmarshal(h.Value, &members); err != nil {
		w.t.Fatalf("%s: %v", h.Ref, err)
	}
	change(members)
	var err error
	if h.Value, err = protocol.Encode(members); err != nil {
		w.t.Fatalf("%s: %v", h.Ref, err)
	}
}

var markerPattern = regexp.MustCompile(`ZQ([a-z-]+)QZ`)

// mark appends a marker that names the kind to every text about a patient. A record without any text is recognised by
// its ID.
func (w *scene) mark() {
	for i := range w.records {
		if h := &w.records[i]; w.ofPatient(&h.Write) {
			w.marked[h.Ref.Kind] = true
			w.markOnce(h)
		}
	}
}

// storedValue is a record's content.
type storedValue struct {
	kind  protocol.Kind
	value string
}

// markedValues caches markOnce, since the samples of one test share most of their records.
var markedValues = map[storedValue][]byte{}

func (w *scene) markOnce(h *protocol.Head) {
	key := storedValue{h.Ref.Kind, string(h.Value)}
	if markedValues[key] == nil {
		w.markTexts(h, "", prose)
		markedValues[key] = h.Value
	}
	h.Value = markedValues[key]
}

// prose tells words from codes, which are ASCII and must stay valid.
func prose(f care.Field, text string) bool {
	return f.Shown == "text" || f.Shown == "name" || utf8.RuneCountInString(text) != len(text)
}

func (w *scene) markTexts(h *protocol.Head, prefix string, chosen func(care.Field, string) bool) {
	var walk func(v any, path string) any
	walk = func(v any, path string) any {
		switch v := v.(type) {
		case map[string]any:
			for name, member := range v {
				v[name] = walk(member, strings.TrimPrefix(path+"."+name, "."))
			}
		case []any:
			for i := range v {
				v[i] = walk(v[i], path+"[]")
			}
		case string:
			if field, _ := care.FieldOf(h.Ref.Kind, path); v != "" && chosen(field, v) {
				return v + prefix + "ZQ" + string(h.Ref.Kind) + "QZ"
			}
		}
		return v
	}
	w.edit(h, func(members map[string]any) { walk(members, "") })
}

const protectedCondition = "。确诊艾滋病"

// protect ends all openings, and makes every health record speak of a protected condition. A clinical document is
// protected whole, and any other record in its free text.
func (w *scene) protect(withMarkers bool) {
	w.records = slices.DeleteFunc(w.records, func(h protocol.Head) bool {
		return h.Ref.Kind == care.KindOpening || h.Ref.Kind == care.KindEmergency
	})
	for i := range w.records {
		h := &w.records[i]
		if !w.ofPatient(&h.Write) || !care.HealthRecord(w.kinds[h.Ref.Kind]) {
			continue
		}
		marked := *h
		w.markTexts(&marked, protectedCondition, func(f care.Field, text string) bool { return f.Level >= 4 && prose(f, text) })
		if w.storesLabel(&marked) {
			h.Class = protocol.ClassSensitive
		} else {
			marked = *h
			ofAllergy := h.Ref.Kind == care.KindStatement && care.DecodeOrZero[struct {
				Fact string `json:"fact"`
			}](h.Value).Fact == "allergy"
			w.markTexts(&marked, protectedCondition, func(f care.Field, _ string) bool {
				code := strings.HasSuffix(f.Path, "allergens[]") || strings.HasSuffix(f.Path, ".medicine") // nobody types these
				code = code || f.Path == "sheet.lines[].name"                                              // from the catalogue; another village dispenses by it
				code = code || ofAllergy && f.Path == "code"                                               // from the drug tables; it must warn
				return f.Level >= 4 && f.Shown == "text" && !code
			})
		}
		if withMarkers {
			h.Value = marked.Value
		}
	}
}

// storesLabel reports whether the engine labels a record when it is written, as it does a clinical document.
func (b *bench) storesLabel(h *protocol.Head) bool {
	if !care.Special(h.Ref.Kind, h.Value) {
		return false
	}
	if label, asked := b.documents[h.Ref.Kind]; asked {
		return label
	}
	system := care.Action{Name: "probe.write", Roles: []care.Role{care.System}, Purpose: care.ForCare}
	write := care.Do(system, func(d *care.Deed, _ struct{}) error {
		if _, err := d.Put(protocol.Draft{Ref: h.Ref, Subject: h.Subject, Value: h.Value}); err != nil {
			return err
		}
		rec, err := d.Get(h.Ref)
		b.documents[h.Ref.Kind] = care.Locked(&rec)
		return err
	})
	county := caretest.New(b.t, append(serviceregistry.Services(), care.Service{Name: "probe", Actions: []care.Action{write}})...).County()
	county.Do(care.Machine("probe"), system.Name, nil)
	return b.documents[h.Ref.Kind]
}

func (w *scene) openTo(who protocol.Actor) {
	for _, p := range w.patients {
		reason := care.Reason{Person: p, By: who.ID, At: w.sample.Now, Until: w.sample.Now.Add(time.Hour)}
		w.put(protocol.Ref{Kind: care.KindOpening, ID: "opened." + p}, p, &reason)
	}
}

// closeTasks ends the tasks, since an open one is a care relationship for its role.
func (w *scene) closeTasks() {
	for i := range w.records {
		if w.records[i].Ref.Kind == care.KindTask {
			w.edit(&w.records[i], func(members map[string]any) { members["state"] = "done" })
		}
	}
}

// treating gives a clinician in the county a past booking with every patient.
func (w *scene) treating(who protocol.Actor) protocol.Actor {
	if w.site != protocol.County || !slices.Contains(care.Signers, who.Role) {
		return who
	}
	at := w.sample.Now.AddDate(0, 0, -30)
	for _, p := range w.patients {
		booking := appointment.Appointment{Person: p, Doctor: who.ID, State: appointment.Booked, Start: at, End: at, At: at}
		w.put(appointment.AppointmentKind.Ref("earlier."+p), p, &booking)
	}
	return who
}

// inRole is the sample's actor if they have the role, and otherwise somebody new.
func (w *scene) inRole(role care.Role) protocol.Actor {
	who := w.sample.Request.Actor
	if who.Role != role {
		who = protocol.Actor{ID: "outsider", Role: role, Method: care.ByPassword, Terminal: who.Terminal}
	}
	who.Assurance, who.Under = care.Anew, ""
	return who
}

func (w *scene) neighbour(who protocol.Actor) protocol.Actor {
	who.ID, who.For = "outsider", ""
	w.put(care.ResidentKind.Ref(who.ID), who.ID, &care.Person{Name: "邻居", Sex: "1", Birth: "1970-01-01", Home: w.site})
	for _, c := range care.ConsentPurposes {
		w.put(care.ConsentRef(who.ID, c), who.ID, &care.Consent{Person: who.ID, Purpose: c, Given: true, Version: "9999"})
	}
	return who
}

func (w *scene) lapsedProxy(who protocol.Actor) protocol.Actor {
	ward := care.Self(who)
	if !slices.Contains(w.patients, ward) && len(w.patients) > 0 {
		ward = w.patients[0]
	}
	who = w.neighbour(who)
	who.For = ward
	lapsed := care.Relation{Guardian: who.ID, Ward: ward, Errands: []care.Errand{care.ErrandWhole}, Until: w.sample.Now.Add(-time.Hour)}
	w.put(care.RelationRef(who.ID, ward), ward, &lapsed)
	return who
}

// unrelated signs in at the portal: a station holds only the patients that it treats, and admits only its own staff.
func (w *scene) unrelated(who protocol.Actor) protocol.Actor {
	who.ID, w.site = "outsider", protocol.County
	place := care.Organisation{Name: "别处", Type: "county-hospital"}
	if who.Role == care.Doctor {
		place.Type, place.Site = "village", "v99"
	}
	w.put(care.OrganisationKind.Ref("elsewhere"), "", &place)
	w.put(care.StaffKind.Ref(who.ID), "", &care.StaffMember{Name: "外人", Roles: []care.Role{who.Role}, Organisation: "elsewhere"})
	return who
}

// duringAlarm is unrelated while every patient has an alarm that waits for the county's doctors.
func (w *scene) duringAlarm(who protocol.Actor) protocol.Actor {
	for i, p := range w.patients {
		alarm := care.Task{
			Reason: care.AlarmReason, For: care.CountyDoctor, Person: p, About: care.ResidentKind.Ref(p), Now: true, State: "open",
			Opened: w.sample.Now,
		}
		w.put(protocol.Ref{Kind: care.KindTask, ID: care.ID(fmt.Sprint("al", i))}, p, &alarm)
	}
	return w.unrelated(who)
}

func (w *scene) afterWithdrawal(who protocol.Actor) protocol.Actor {
	w.records = slices.DeleteFunc(w.records, func(h protocol.Head) bool { return h.Ref.Kind == care.KindEmergency })
	for _, p := range w.patients {
		w.put(care.ConsentRef(p, care.ConsentHealth), p, &care.Consent{Person: p, Purpose: care.ConsentHealth})
	}
	return w.treating(who)
}

// outcome is what a request reached of the patients' records.
type outcome struct {
	err       error
	touched   [][]protocol.Kind // for each thing shown or written, the kinds that it may be from
	protected []protocol.Kind
}

func (b *bench) run(r *row, w *scene, who protocol.Actor) (out outcome) {
	if b.sites[w.site] == nil {
		b.sites[w.site] = b.world.Station(w.site)
	}
	site, q := b.sites[w.site], w.sample.Request
	b.world.At(w.sample.Now)
	site.Load(w.records)
	q.Actor = who
	if r.verb == "do" {
		if _, out.err = site.Engine.Do(b.t.Context(), q); out.err == nil {
			w.written(site, &out)
		}
		return out
	}
	var text strings.Builder
	out.err = chart.ShowWhile(b.t.Context(), site.Engine, q, func(body any, head *chart.Banner) {
		texts(&text, reflect.ValueOf([]any{body, head}), 0)
	})
	if no, refused := protocol.AsRefusal(out.err); refused {
		fmt.Fprint(&text, no.Words, no.Args)
	}
	w.shown(text.String(), who, &out)
	return out
}

func (w *scene) written(site *caretest.Site, out *outcome) {
	items, err := site.Next(w.t.Context(), 0, 1, nil)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, write := range items[0].Change.Writes {
		if w.ofPatient(&write) {
			out.touched = append(out.touched, []protocol.Kind{write.Ref.Kind})
		}
		if slices.ContainsFunc(w.records, func(h protocol.Head) bool { return h.Ref == write.Ref && care.Protected(&h) }) {
			out.protected = append(out.protected, write.Ref.Kind)
		}
	}
}

// shortestID keeps IDs such as "p1" from matching by chance.
const shortestID = 8

func (w *scene) shown(text string, who protocol.Actor, out *outcome) {
	for _, m := range markerPattern.FindAllStringSubmatch(text, -1) {
		out.touched = append(out.touched, []protocol.Kind{protocol.Kind(m[1])})
		out.protected = append(out.protected, protocol.Kind(m[1]))
	}
	// An ID counts if it is no part of the request, and no record without a patient has it too.
	kinds, common := map[care.ID][]protocol.Kind{}, map[care.ID]bool{who.For: true}
	for _, h := range w.records {
		if !w.ofPatient(&h.Write) {
			common[h.Ref.ID] = true
		} else if !slices.Contains(kinds[h.Ref.ID], h.Ref.Kind) {
			kinds[h.Ref.ID] = append(kinds[h.Ref.ID], h.Ref.Kind)
		}
	}
	for id, of := range kinds {
		asked := strings.Contains(strings.ToLower(string(w.sample.Request.Input)), strings.ToLower(string(id)))
		if len(id) >= shortestID && !common[id] && !asked && strings.Contains(text, string(id)) {
			out.touched = append(out.touched, append(of, w.referringTo(id)...))
		}
	}
}

// referringTo lists the kinds of the patients' records that hold an ID, as a payment holds that of its case.
func (w *scene) referringTo(id care.ID) (kinds []protocol.Kind) {
	for _, h := range w.records {
		if w.ofPatient(&h.Write) && strings.Contains(string(h.Value)+string(h.Ref.ID), string(id)) {
			kinds = append(kinds, h.Ref.Kind)
		}
	}
	return kinds
}

// texts writes out every string and byte slice in a value, whether or not a template would print it.
func texts(out *strings.Builder, v reflect.Value, depth int) {
	if depth > 30 { // a page may hold a cycle
		return
	}
	switch v.Kind() {
	case reflect.String:
		out.WriteString(v.String() + "\n")
	case reflect.Pointer, reflect.Interface:
		texts(out, v.Elem(), depth+1)
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() || f.Anonymous {
				texts(out, v.Field(i), depth+1)
			}
		}
	case reflect.Map:
		for _, member := range v.Seq2() {
			texts(out, member, depth+1)
		}
	case reflect.Slice, reflect.Array:
		if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
			out.Write(v.Bytes())
			return
		}
		for i := range v.Len() {
			texts(out, v.Index(i), depth+1)
		}
	}
}
