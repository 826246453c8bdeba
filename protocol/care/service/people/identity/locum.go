package identity

import (
	"errors"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/internal/merge"
)

// A locum's credential goes to the station only after the station has acknowledged the grant. The station then knows
// when the cover ends, also offline.

const (
	locumPath    = "/identity/locums"
	maxLocumDays = 90 // a longer absence is a transfer

	actGrantLocum   protocol.ActionName = "identity.grant-locum"
	actEndLocum     protocol.ActionName = "identity.end-locum"
	actAdvanceLocum protocol.ActionName = "identity.advance-locum"

	kindLocumReceipt protocol.Kind = "locum-receipt"
)

// locumReceipt names the revision of a care.Locum that its station holds. ID: the locum record's.
type locumReceipt struct {
	Revision string        `json:"revision"`
	At       time.Time     `json:"at"`
	Rest     protocol.Rest `json:",unknown"`
}

var locumReceiptKind = care.Declare[locumReceipt](kindLocumReceipt, protocol.ClassInternal, protocol.RetainAudit,
	care.Kind{Merge: merge.Latest("at")})

func withLocums(s care.Service) care.Service {
	action := func(name protocol.ActionName, title string, role care.Role, place care.Place) care.Action {
		return care.Action{
			Name:    name,
			Title:   title,
			Roles:   []care.Role{role},
			Place:   place,
			Purpose: care.ForOperations,
			Lane:    protocol.Clinical,
			Assured: 2,
		}
	}
	s.Kinds = append(s.Kinds, care.LocumKind.Kind(), locumReceiptKind.Kind())
	s.Actions = append(s.Actions,
		care.Do(action(actGrantLocum, "安排代班", care.Supervisor, care.InCounty), grantLocum),
		care.Do(action(actEndLocum, "结束代班", care.Supervisor, care.InCounty), endLocum),
		care.DespiteClockDoubt(care.Do(action(actAdvanceLocum, "同步代班安排", care.System, care.Everywhere), advanceLocum)),
	)
	s.Views = append(s.Views, locumsView())
	s.Pages = append(s.Pages, care.Page{
		Path:     locumPath,
		Channels: "portal",
		View:     "identity.locums",
		Template: "identity/locums",
		Title:    "代班安排",
		Entry:    &care.Entry{Icon: "users", Label: "代班安排", Order: 71},
		Live:     []protocol.Kind{care.KindLocum, kindLocumReceipt},
	})
	s.Reactions = append(s.Reactions, care.Reaction{
		Name:   "identity.locums",
		Place:  care.Everywhere,
		On:     []protocol.ActionName{actGrantLocum, actEndLocum, actAdvanceLocum},
		Unread: true,
		Do:     func(r protocol.Reader, _ protocol.Change) ([]care.Request, error) { return dueLocums(r) },
	})
	others := s.Chores
	s.Chores = func(r protocol.Reader) ([]care.Request, error) {
		due, err := others(r)
		if err != nil {
			return nil, err
		}
		locums, err := dueLocums(r)
		return append(due, locums...), err
	}
	return s
}

type locumInput struct {
	Doctor care.ID       `json:"doctor,omitzero"`
	Site   protocol.Site `json:"site,omitzero"`
	From   string        `json:"from,omitzero" form:"day"`
	Until  string        `json:"until,omitzero" form:"day"`
}

func (in locumInput) ref() protocol.Ref { return care.LocumRef(in.Site, in.Doctor) }

func (in locumInput) checkDays(r protocol.Reader) error {
	from, err := time.Parse(time.DateOnly, in.From)
	if err != nil {
		return protocol.Refuse("locum-days", "请填写代班日期，例如 2030-01-07").OnField("from")
	}
	until, err := time.Parse(time.DateOnly, in.Until)
	if err != nil {
		return protocol.Refuse("locum-days", "请填写代班日期，例如 2030-01-07").OnField("until")
	}
	if from.Before(care.Today(r)) {
		return protocol.Refuse("locum-days", "代班不能从过去的日期开始").OnField("from")
	}
	if until.Before(from) || !until.Before(from.AddDate(0, 0, maxLocumDays)) {
		return protocol.Refuse("locum-days", "一次代班为 1 到 %d 天", maxLocumDays).OnField("until")
	}
	return nil
}

func mayBeLocum(s *care.StaffMember) bool {
	return !s.Suspended && s.Login != "" && care.HasClinicianRole(s.Roles)
}

func (in locumInput) checkParties(d *care.Deed, locum *care.Locum) error {
	station, place, err := care.OrganisationAt(d, in.Site)
	if err != nil {
		return err
	}
	retired, err := care.Closed(d, in.Site)
	if err != nil {
		return err
	}
	if !isStation(&place) || retired {
		return protocol.Refuse("no-such-station", "请选择要代班的卫生站").OnField("site")
	}
	doctor, err := care.ReadOrNone(d, care.StaffKind, in.Doctor)
	if err != nil {
		return err
	}
	if !mayBeLocum(&doctor) {
		return protocol.Refuse("locum-doctor", "请选择一位账号正常的医生").OnField("doctor")
	}
	if in.Doctor == d.Actor.ID {
		return protocol.Refuse("own-account", "不能给自己安排代班").OnField("doctor")
	}
	credential, err := d.Get(staffCredential(doctor.Login))
	if errors.Is(err, protocol.ErrNotFound) {
		return protocol.Refuse("locum-doctor", "请选择一位账号正常的医生").OnField("doctor")
	}
	if err != nil {
		return err
	}
	signsIn := locum.Doctor == "" && slices.Contains(credential.Head().Scopes, protocol.SiteScope(in.Site))
	if signsIn || doctor.Organisation == station {
		return protocol.Refuse("works-there", "这位医生本来就能在这个卫生站登录").OnField("doctor")
	}
	return nil
}

func isStation(o *care.Organisation) bool { return o.Site != "" && o.Site != protocol.County }

func grantLocum(d *care.Deed, in locumInput) error {
	locum, err := care.ReadOrNone(d, care.LocumKind, in.ref().ID)
	if err != nil {
		return err
	}
	if err := in.checkParties(d, &locum); err != nil {
		return err
	}
	if err := in.checkDays(d); err != nil {
		return err
	}
	overlaps := func(p care.LocumPeriod) bool { return p.From <= in.Until && in.From <= p.Until }
	if slices.ContainsFunc(locum.Periods, overlaps) {
		return protocol.Refuse("locum-overlap", "与这位医生在该站已有的代班日期重叠").OnField("from")
	}
	locum.Doctor, locum.Site = in.Doctor, in.Site
	locum.Periods = append(locum.Periods, care.LocumPeriod{From: in.From, Until: in.Until, By: d.Actor.ID})
	return putLocum(d, &locum)
}

func endLocum(d *care.Deed, in locumInput) error {
	locum, err := care.ReadOrNone(d, care.LocumKind, in.ref().ID)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(locum.Periods, func(p care.LocumPeriod) bool { return p.From == in.From })
	if at < 0 {
		return protocol.Refuse("no-locum", "这次代班已经结束").Offer(locumPath)
	}
	locum.Periods = slices.Delete(locum.Periods, at, at+1)
	return putLocum(d, &locum)
}

func putLocum(d *care.Deed, l *care.Locum) error {
	draft := protocol.Draft{Ref: care.LocumRef(l.Site, l.Doctor), Scopes: []protocol.Scope{protocol.SiteScope(l.Site)}}
	_, err := care.Write(d, care.LocumKind, draft, l)
	return err
}

// locumState is a locum record with what follows from the station's receipt and the date.
type locumState struct {
	care.Locum
	revision string
	received bool               // the station holds this revision
	answered bool               // it has acknowledged any
	current  []care.LocumPeriod // not over yet
}

func locumStateOf(r protocol.Reader, ref protocol.Ref) (locumState, error) {
	locum, rec, err := care.Read(r, care.LocumKind, ref.ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return locumState{}, protocol.Refuse("no-locum", "这次代班已经结束")
	}
	if err != nil {
		return locumState{}, err
	}
	receipt, err := care.ReadOrNone(r, locumReceiptKind, ref.ID)
	if err != nil {
		return locumState{}, err
	}
	today, revision := chartDay(r.Now()), rec.Head().String()
	return locumState{
		Locum:    locum,
		revision: revision,
		received: receipt.Revision == revision,
		answered: receipt.Revision != "",
		current:  slices.DeleteFunc(slices.Clone(locum.Periods), func(p care.LocumPeriod) bool { return p.Until < today }),
	}, nil
}

// due reports whether this site has the next step: a station its receipt, the county to send or stop the credential.
// The periods stay as granted, so a wrong county clock cancels nothing.
func (s *locumState) due(r protocol.Reader) bool {
	if r.Site() != protocol.County {
		return s.Site == r.Site() && !s.received
	}
	if s.SignsIn {
		return len(s.current) == 0
	}
	return len(s.current) > 0 && s.received
}

func allLocums(r protocol.Reader) ([]locumState, error) {
	all, err := care.Locums(r)
	if err != nil {
		return nil, err
	}
	out := make([]locumState, len(all))
	for i := range all {
		if out[i], err = locumStateOf(r, all[i].Ref); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func dueLocums(r protocol.Reader) (out []care.Request, _ error) {
	all, err := allLocums(r)
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		if s.due(r) {
			out = append(out, request(care.Machine("identity"), actAdvanceLocum, &locumInput{Doctor: s.Doctor, Site: s.Site}, ""))
		}
	}
	return out, nil
}

func advanceLocum(d *care.Deed, in locumInput) error {
	s, err := locumStateOf(d, in.ref())
	if err != nil {
		return err
	}
	if !s.due(d) {
		return nil
	}
	if d.Site() != protocol.County {
		ref := locumReceiptKind.Ref(in.ref().ID)
		draft := protocol.Draft{Ref: ref, Scopes: []protocol.Scope{protocol.SiteScope(in.Site)}}
		_, err := care.Write(d, locumReceiptKind, draft, &locumReceipt{Revision: s.revision, At: d.Now()})
		return err
	}
	s.SignsIn = !s.SignsIn
	if err := putLocum(d, &s.Locum); err != nil {
		return err
	}
	return rescopeCredential(d, &s.Locum)
}

// rescopeCredential starts or stops replicating the doctor's credential and session marker to the covered station.
// Their values stay, so no session ends.
func rescopeCredential(d *care.Deed, l *care.Locum) error {
	credential, _, err := account(d, l.Doctor)
	if err != nil {
		return err
	}
	own, err := care.StationOf(d, l.Doctor)
	if err != nil {
		return err
	}
	station := protocol.SiteScope(l.Site)
	for _, ref := range []protocol.Ref{credential, care.WayInRef(l.Doctor)} {
		rec, err := d.Get(ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return err
		}
		if rec.Conflicted() { // the chore tries again after the merge
			return conflictOpen()
		}
		scopes := append([]protocol.Scope{}, rec.Head().Scopes...) // nil would keep the old ones
		scopes = slices.DeleteFunc(scopes, func(s protocol.Scope) bool { return s == station })
		if l.SignsIn || own == l.Site {
			scopes = append(scopes, station)
		}
		if _, err := d.Put(protocol.Draft{Ref: ref, Value: rec.Head().Value, Scopes: scopes}); err != nil {
			return err
		}
	}
	return nil
}
