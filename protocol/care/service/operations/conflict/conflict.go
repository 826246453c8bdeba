package conflict

import (
	"embed"
	"errors"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/seal"
)

//go:embed screens words
var screens embed.FS

// Service watches over the kinds of a roster.
func Service(roster []care.Service) care.Service {
	rules := map[protocol.Kind]care.Kind{}
	for _, k := range care.AllKinds(roster) {
		rules[k.Kind] = k
	}
	return care.Service{
		Name: "conflict", Title: "待核对", Screens: screens,
		Contributes: []care.Contribution{taskTypes},
		Actions:     []care.Action{resolve(rules), decide(), reportFork()},
		Views:       []care.View{one()},
		Pages:       pages(),
		Reactions:   []care.Reaction{watch(), watchJoins(), watchForks()},
	}
}

// Input names a record whose heads are to become one.
type Input struct {
	Kind protocol.Kind `json:"kind"`
	ID   protocol.ID   `json:"id"`
}

// watch asks for a resolution of every record that a Change left with several
// heads.
func watch() care.Reaction {
	return care.Reaction{Name: "conflict", Place: care.InCounty, Unread: true, Do: func(r protocol.Reader, c protocol.Change) ([]care.Request, error) {
		var out []care.Request
		for n, w := range c.Writes {
			if w.Ref.ID == c.Rev(n).ID() { // it begins here, as most do: whoever writes it too is looked at then
				continue
			}
			heads, err := r.Heads(w.Ref)
			if errors.Is(err, protocol.ErrNotFound) {
				continue
			}
			if err != nil {
				return nil, err
			}
			if len(heads) > 1 {
				out = append(out, request(w.Ref, heads))
			}
		}
		return out, nil
	}}
}

// watchJoins asks for a look at every edit over several heads. It may have dropped one unseen, or ended a conflict.
func watchJoins() care.Reaction {
	do := func(_ protocol.Reader, c protocol.Change) (out []care.Request, _ error) {
		for n, w := range c.Writes {
			if len(w.Parents) > 1 && c.Action != "conflict.resolve" {
				out = append(out, request(w.Ref, []protocol.Rev{c.Rev(n)}))
			}
		}
		return out, nil
	}
	return care.Reaction{
		Name: "conflict-joins", Place: care.InCounty, Unread: true, Do: do,
	}
}

func request(ref protocol.Ref, heads []protocol.Rev) care.Request {
	in, _ := protocol.Encode(Input{ref.Kind, ref.ID})
	return care.Request{Actor: care.Machine("resolver"), Name: "conflict.resolve", Input: in, Key: "resolve:" + mark(ref, heads)}
}

// mark names a set of heads, in any order.
func mark(ref protocol.Ref, heads []protocol.Rev) string {
	var names []string
	for _, rev := range heads {
		names = append(names, rev.String())
	}
	sorting.Sort(names)
	d := seal.Sum([]byte(ref.String()), []byte(strings.Join(names, " ")))
	return d.String()[:24]
}

func resolve(rules map[protocol.Kind]care.Kind) care.Action {
	return care.Do(care.Action{
		Name: "conflict.resolve", Title: "合并两处的修改", Roles: []care.Role{care.System},
		Purpose: care.ForOperations, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in Input) error {
		rec, err := d.Get(protocol.Ref{Kind: in.Kind, ID: in.ID})
		if errors.Is(err, protocol.ErrNotFound) {
			return nil // it ended with its person
		}
		if err != nil {
			return err
		}
		if err := care.RestoreUnseen(d, &rec, "conflict.decide"); err != nil {
			return err
		}
		if rec, err = d.Get(rec.Ref); err != nil {
			return err
		}
		if !rec.Conflicted() {
			return closeChoices(d, rec.Ref)
		}
		rule := rules[in.Kind]
		if rule.Custody && rec.Custodian().Custodian != d.Site() {
			return nil // not ours to write: its custodian's next revision ends it, or the service does
		}
		if rule.MergeHistory != nil {
			v, err := rule.MergeHistory(d, &rec)
			if err != nil {
				return err
			}
			if v != nil {
				return join(d, &rec, v)
			}
		}
		twice, err := createdTwice(d, &rec)
		if err != nil {
			return err
		}
		if v, ok := settle(rule, rec.Heads); ok && !twice {
			return join(d, &rec, v)
		}
		return ask(d, &rec, rule)
	})
}

// join gives a record one head again.
func join(d *care.Deed, rec *protocol.Record, v protocol.Value) error {
	if _, err := d.Put(draft(rec, v)); err != nil {
		return err
	}
	return closeChoices(d, rec.Ref)
}

func closeChoices(d *care.Deed, about protocol.Ref) error {
	open, err := openChoices(d, about)
	if err != nil {
		return err
	}
	for _, id := range open {
		if err := care.DecideTask(d, id, care.TaskObsolete); err != nil {
			return err
		}
	}
	return nil
}

// settle makes one value of heads, which the engine has merged as far as they are not contested. Where custody was
// taken by force, the head of the highest fence stands: what was sold behind it is the service's to make good.
func settle(rule care.Kind, heads []protocol.Head) (protocol.Value, bool) {
	if rule.Custody {
		if h := byFence(heads); h != nil {
			return h.Value, true
		}
	}
	return rule.Settle(heads)
}

// byFence gives the only head of the highest fence, or nil.
func byFence(heads []protocol.Head) *protocol.Head {
	best, alone := &heads[0], true
	for i := range heads[1:] {
		switch h := &heads[i+1]; {
		case h.Fence > best.Fence:
			best, alone = h, true
		case h.Fence == best.Fence:
			alone = false
		}
	}
	if !alone {
		return nil
	}
	return best
}

// draft is a revision over all heads. Custody stays with the head of the
// highest fence, and scopes add up.
func draft(rec *protocol.Record, v protocol.Value) protocol.Draft {
	out := protocol.Draft{Ref: rec.Ref, Value: v}
	for _, h := range rec.Heads {
		out.Parents = append(out.Parents, h.Rev)
		out.Class = max(out.Class, h.Class)
		if h.Subject != "" {
			out.Subject = h.Subject
		}
		if h.Fence >= out.Fence {
			out.Fence, out.Custodian = h.Fence, h.Custodian
		}
		for _, s := range h.Scopes {
			if !slices.Contains(out.Scopes, s) {
				out.Scopes = append(out.Scopes, s)
			}
		}
	}
	return out
}

// ask opens a task for the kind's decider. The heads stay as they are.
func ask(d *care.Deed, rec *protocol.Record, rule care.Kind) error {
	t := care.Task{Reason: "conflict", For: rule.Decider, About: rec.Ref, Person: rec.Head().Subject,
		Words: "同一条记录在两个地方都改过，系统不能替您决定用哪一个。请对照两份内容，选定一份。"}
	if t.For == care.Doctor && t.Person != "" { // of the village where the person lives
		p, err := care.ReadOrNone(d, care.ResidentKind, t.Person)
		if err != nil {
			return err
		}
		t.Site = p.Home
	}
	if t.For == "" || t.For == care.Doctor && t.Site == "" {
		t.For = care.Supervisor
	}
	for _, h := range rec.Heads {
		t.Heads = append(t.Heads, h.Rev.String())
	}
	id := care.ID("conflict-" + mark(rec.Ref, rec.Revs()))
	t.Path = "/conflict/" + string(id)
	open, err := openChoices(d, rec.Ref)
	if err != nil {
		return err
	}
	if len(open) > 0 { // its page shows the heads as they are now
		return nil
	}
	return t.Open(d, id)
}

// openChoices lists the open tasks that ask for a choice between a record's heads.
func openChoices(r protocol.Reader, about protocol.Ref) (out []care.ID, err error) {
	tasks, err := care.All(r, care.TaskKind, care.TasksByAbout.For(about.ID))
	for _, t := range tasks {
		if t.Value.Reason == "conflict" && t.Value.About == about && t.Value.State == "open" {
			out = append(out, t.Ref.ID)
		}
	}
	return out, err
}
