package fleet

import (
	"slices"
	"strconv"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/release"
)

// update is the rollouts of one approval: first the main one, which has the waves, then one for each further
// architecture, then the retries. A version names one package, so each architecture needs a rollout of its own.
type update []care.Found[Rollout]

// updateOf picks an update from the rollouts that newest gives. It is nil if id names no main rollout.
func updateOf(all []care.Found[Rollout], id care.ID) update {
	var u update
	for _, f := range slices.Backward(all) {
		isMain := f.Ref.ID == id && f.Value.Parent == ""
		if isMain || u != nil && f.Value.Parent == id {
			u = append(u, f)
		}
	}
	return u
}

// currentUpdate is the automatic update that is running or paused, or nil.
func currentUpdate(r protocol.Reader) (update, error) {
	all, err := newest(r)
	if err != nil {
		return nil, err
	}
	return activeUpdate(all), nil
}

func activeUpdate(all []care.Found[Rollout]) update {
	for i := range all {
		if v := &all[i].Value; v.Automatic && v.State != Stopped {
			return updateOf(all, all[i].Ref.ID)
		}
	}
	return nil
}

func (u update) id() care.ID { return u[0].Ref.ID }

func (u update) main() *Rollout { return &u[0].Value }

func (u update) index(v release.Version) int {
	return slices.IndexFunc(u, func(f care.Found[Rollout]) bool { return f.Value.Version == v })
}

// versionFor is the version that a station gets once its wave is open.
func (u update) versionFor(site protocol.Site) release.Version {
	for _, f := range slices.Backward(u[1:]) {
		if f.Value.turn(f.Ref.ID, site) {
			return f.Value.Version
		}
	}
	return u.main().Version
}

// save writes the update, with the main rollout's state in each of the others.
func (u update) save(d *care.Deed) error {
	for i := range u {
		v := &u[i].Value
		v.State, v.By, v.At = u.main().State, d.Actor.ID, d.Now()
		if _, err := care.Write(d, RolloutKind, protocol.Draft{Ref: u[i].Ref, Scopes: published}, v); err != nil {
			return err
		}
	}
	return nil
}

// startUpdate begins the rollout of approved packages. It stops the earlier rollouts, or a station whose wave is not
// open yet would go on obeying one of them.
func startUpdate(d *care.Deed, packages []Release) error {
	earlier, err := newest(d)
	if err != nil {
		return err
	}
	begun := d.Now()
	for i := range earlier {
		v := &earlier[i].Value
		if !begun.After(v.Begun) { // stations order rollouts by this time, and the clock may have been set back
			begun = v.Begun.Add(time.Second)
		}
		if v.State == Stopped {
			continue
		}
		v.State = Stopped
		if err := update(earlier[i : i+1]).save(d); err != nil {
			return err
		}
	}
	u, id := make(update, len(packages)), d.NewID()
	for i := range packages {
		u[i].Ref = RolloutKind.Ref(id)
		u[i].Value = Rollout{
			Version: packages[i].Version,
			Waves:   []Wave{{}},
			Open:    1,
			State:   Running,
			Begun:   begun.Add(time.Duration(i) * time.Second),
		}
		if i > 0 {
			u[i].Ref.ID, u[i].Value.Parent = id+"-"+care.ID(strconv.Itoa(i)), id
		}
	}
	u.main().Waves, u.main().Automatic = plannedWaves(), true
	return u.save(d)
}

// Which is the input of an operator's steps.
type Which struct {
	Rollout care.ID `json:"rollout"`
}

// changeUpdate applies a change to an update that is in one of some states.
func changeUpdate(d *care.Deed, id care.ID, from []State, change func(update) error) error {
	all, err := newest(d)
	if err != nil {
		return err
	}
	u := updateOf(all, id)
	if u == nil {
		return protocol.Refuse("not-found", "没有找到这次升级，请刷新后再看").Offer("/fleet")
	}
	if !slices.Contains(from, u.main().State) {
		return errWrongState()
	}
	if err := change(u); err != nil {
		return err
	}
	return u.save(d)
}

func errWrongState() error {
	return protocol.Refuse("wrong-state", "这次升级现在不能这样做，请刷新后再看").Offer("/fleet")
}

func transition(name protocol.ActionName, title string, to State, from ...State) care.Action {
	return care.Do(step(name, title), func(d *care.Deed, in Which) error {
		return changeUpdate(d, in.Rollout, from, func(u update) error {
			u.main().State, u.main().Reason = to, ""
			return nil
		})
	})
}

func pause() care.Action { return transition("fleet.pause", "暂停升级", Paused, Running) }
func stop() care.Action  { return transition("fleet.stop", "停止升级", Stopped, Running, Paused) }

// Resumption is the input of fleet.resume.
type Resumption struct {
	Rollout care.ID `json:"rollout"`
	Retry   bool    `json:"retry,omitzero"` // the stations that rolled back try again
}

func resume() care.Action {
	return care.Do(step("fleet.resume", "继续升级"), func(d *care.Deed, in Resumption) error {
		if in.Retry {
			return retry(d, in.Rollout)
		}
		return changeUpdate(d, in.Rollout, []State{Paused}, func(u update) error {
			u.main().State, u.main().Reason = Running, ""
			return nil
		})
	})
}

func systemRequest(name protocol.ActionName, input any) ([]care.Request, error) {
	in, err := protocol.Encode(input)
	if err != nil {
		return nil, err
	}
	return []care.Request{{Actor: care.Machine("fleet"), Name: name, Input: in}}, nil
}
