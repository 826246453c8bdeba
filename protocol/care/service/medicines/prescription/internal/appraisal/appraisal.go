package appraisal

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/internal/sorting"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/forms"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

// Prescription appraisal (处方点评) follows the peer review of notes: a weekly sample by keyed digest, scored without
// names, and answered by the prescriber within a deadline.

// Kinds of the appraisal.
const (
	KindSample    protocol.Kind = "drug-sample"
	KindAppraisal protocol.Kind = "drug-appraisal"
)

const (
	sampleOneIn      = 20
	mostSampled      = 5 // of one doctor and week
	workdaysToAnswer = 5
	week             = 7 * 24 * time.Hour
	appraisalsPath   = "/prescription/appraisals"
	FindingsPath     = "/prescription/findings"
)

var appraisers = care.Roles(care.Pharmacist, care.Supervisor)

// Sample counts a doctor's signed prescriptions of one week. One without a doctor marks the week as done.
type Sample struct {
	By     care.ID       `json:"by,omitempty"`
	Week   string        `json:"week"` // its Monday
	Signed int           `json:"signed,omitzero"`
	At     time.Time     `json:"at"`
	Rest   protocol.Rest `json:",unknown"`
}

var (
	SampleKind = care.Declare[Sample](KindSample, protocol.ClassInternal, protocol.RetainOperational,
		care.Kind{Decider: care.Supervisor})
	AllSamples = SampleKind.Index(protocol.Index{Name: "all", Time: "at"})
)

// The states of an Appraisal.
const (
	sampled  = "sampled"
	rational = "rational"
	faulted  = "faulted" // its prescriber has to answer
	answered = "answered"
)

// Appraisal is the score of one sampled prescription. ID: the prescription's.
type Appraisal struct {
	Person   care.ID       `json:"person"`
	By       care.ID       `json:"by"` // the prescriber
	Site     protocol.Site `json:"site"`
	At       time.Time     `json:"at"` // sampled
	State    string        `json:"state"`
	Judge    care.ID       `json:"judge,omitempty"`
	Judged   time.Time     `json:"judged,omitzero"`
	Missing  []string      `json:"missing,omitempty"` // codes of the criteria that it fails
	Words    string        `json:"words,omitempty"`
	Due      time.Time     `json:"due,omitzero"`
	Answer   string        `json:"answer,omitempty"`
	Answered time.Time     `json:"answered,omitzero"`
	Rest     protocol.Rest `json:",unknown"`
}

var (
	AppraisalKind = care.Declare[Appraisal](KindAppraisal, protocol.ClassHealth, protocol.RetainOperational,
		care.Kind{Decider: care.Supervisor})
	AllAppraisals     = AppraisalKind.Index(protocol.Index{Name: "all", Time: "at"})
	AppraisalsByState = AppraisalKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	AppraisalsByBy    = AppraisalKind.Index(protocol.Index{Name: "by", Fields: []string{"by", "state"}, Time: "at"})
)

// criteria condense the faults that 医院处方点评管理规范 lists. They are not checked against its text.
var criteria = []care.Coded{
	{Code: "form", Label: "书写不规范"},
	{Code: "indication", Label: "用药与诊断不符"},
	{Code: "dosage", Label: "剂量、途径或疗程不适宜"},
	{Code: "combination", Label: "重复用药或有配伍禁忌"},
	{Code: "overuse", Label: "抗菌药、激素或注射剂无指征"},
}

// Score is out of 100, with an equal share for each criterion.
func (a *Appraisal) Score() int { return 100 - 100*len(a.Missing)/len(criteria) }

func sampleRef(monday string, by care.ID) protocol.Ref {
	return SampleKind.Ref(care.ID(monday) + "." + cmp.Or(by, "all"))
}

func (a *Appraisal) save(d *care.Deed, id care.ID) error {
	draft := protocol.Draft{Ref: AppraisalKind.Ref(id), Subject: a.Person}
	if a.Site != protocol.County {
		draft.Scopes = []protocol.Scope{protocol.SiteScope(a.Site)}
	}
	_, err := care.Write(d, AppraisalKind, draft, a)
	return err
}

// sampleInput is the input of prescription.sample.
type sampleInput struct {
	By     care.ID   `json:"by,omitempty"`
	Week   string    `json:"week"`
	Signed int       `json:"signed,omitzero"`
	Drawn  []care.ID `json:"drawn,omitempty"`
}

// sampleChores samples the weeks that every station has uploaded, two to five weeks back.
func sampleChores(r protocol.Reader) (out []care.Request, _ error) {
	if r.Site() != protocol.County {
		return nil, nil
	}
	now := r.Now().In(care.Zone)
	for back := 5; back >= 2; back-- {
		monday := care.StartOfDay(now).AddDate(0, 0, -int(now.Weekday()+6)%7-7*back)
		inputs, err := drawWeek(r, monday)
		if err != nil {
			return nil, err
		}
		for i := range inputs {
			raw, err := protocol.Encode(&inputs[i])
			if err != nil {
				return nil, err
			}
			out = append(out, care.Request{Actor: care.Machine("prescription"), Name: "prescription.sample", Input: raw})
		}
	}
	return out, nil
}

// drawWeek leaves specially protected, cancelled and withdrawn prescriptions out of the sample.
func drawWeek(r protocol.Reader, monday time.Time) (out []sampleInput, err error) {
	name := rx.DayOf(monday)
	if done, err := care.Exists(r, sampleRef(name, "")); done || err != nil {
		return nil, err
	}
	signed, open := map[care.ID]int{}, map[care.ID][]care.ID{}
	for f, err := range care.Each(r, chart.PrescriptionKind, chart.AllPrescriptions.Since(monday).Before(monday.Add(week))) {
		if err != nil {
			return nil, err
		}
		c := rx.Case{ID: f.Ref.ID, Prescription: f.Value, Rec: f.Record}
		if err := rx.LoadState(r, &c); err != nil {
			return nil, err
		}
		if c.Review.State != medicationrequest.Good && !rx.IssuedOffline(&c.Offline) || !c.Stop.At.IsZero() {
			continue
		}
		signed[c.By]++
		if locked, err := care.LockedRef(r, c.Rec.Ref); err != nil {
			return nil, err
		} else if !locked {
			open[c.By] = append(open[c.By], c.ID)
		}
	}
	lot := func(id care.ID) care.ID { return r.PersonID("lot", string(id)) }
	for _, by := range sorting.Sorted(maps.Keys(signed)) {
		if done, err := care.Exists(r, sampleRef(name, by)); err != nil {
			return nil, err
		} else if done {
			continue
		}
		ids := open[by]
		sorting.SortFunc(ids, func(a, b care.ID) int { return cmp.Compare(lot(a), lot(b)) })
		out = append(out, sampleInput{by, name, signed[by], ids[:min((len(ids)+sampleOneIn-1)/sampleOneIn, mostSampled)]})
	}
	if len(out) == 0 {
		out = []sampleInput{{Week: name}}
	}
	return out, nil
}

func drawSample() care.Action {
	a := forms.ClinicalAction("prescription.sample", "抽查处方", care.System)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in sampleInput) error {
		ref := sampleRef(in.Week, in.By)
		if done, err := care.Exists(d, ref); done || err != nil {
			return err
		}
		if err := care.Put(d, SampleKind, ref.ID, &Sample{By: in.By, Week: in.Week, Signed: in.Signed, At: d.Now()}); err != nil {
			return err
		}
		for _, id := range in.Drawn {
			p, _, err := rx.Find(d, id)
			if err != nil {
				return err
			}
			drawn := Appraisal{Person: p.Person, By: p.By, Site: p.Site, At: d.Now(), State: sampled}
			if err := drawn.save(d, id); err != nil {
				return err
			}
		}
		return nil
	})
}

// Verdict is the input of prescription.appraise.
type Verdict struct {
	Prescription care.ID  `json:"prescription"`
	Missing      []string `json:"missing,omitempty"`
	Words        string   `json:"words,omitempty"`
}

// Check implements care.Checked.
func (in Verdict) Check() error {
	switch {
	case slices.ContainsFunc(in.Missing, func(code string) bool { return care.CodedLabel(criteria, code) == "" }):
		return protocol.Refuse("point-unknown", "请在列出的问题里选").OnField("missing")
	case len([]rune(in.Words)) > administration.MaxRemark:
		return forms.TooLong("words", administration.MaxRemark)
	case len(in.Missing) > 0 && strings.TrimSpace(in.Words) == "":
		return protocol.Refuse("words-missing", "请写整改意见，开方医生会读到").OnField("words")
	}
	return nil
}

func answerTask(id care.ID) care.ID { return "drug-appraisal-" + id }

// needAppraiser refuses an assistant pharmacist (药士), who does not review prescriptions either.
func needAppraiser(r protocol.Reader, who care.Actor) error {
	staff, err := care.ReadOrNone(r, care.StaffKind, who.ID)
	if err != nil {
		return err
	}
	if who.Role == care.Pharmacist && staff.IsAssistantPharmacist() {
		return protocol.Refuse("assistant-pharmacist", "处方点评须由药师及以上职称的人员进行")
	}
	return nil
}

func appraise() care.Action {
	a := forms.ClinicalAction("prescription.appraise", "处方点评", appraisers...)
	a.Place = care.InCounty
	return care.Do(a, func(d *care.Deed, in Verdict) error {
		if err := needAppraiser(d, d.Actor); err != nil {
			return err
		}
		v, err := care.ReadOrNone(d, AppraisalKind, in.Prescription)
		switch {
		case err != nil:
			return err
		case v.State != sampled:
			return protocol.Refuse("not-sampled", "这张处方没有被抽到，或已经点评过").Offer(appraisalsPath)
		case v.By == d.Actor.ID:
			return protocol.Refuse("own-prescription", "自己开的处方要由别人审核")
		}
		v.Judge, v.Judged, v.Words, v.State = d.Actor.ID, d.Now(), strings.TrimSpace(in.Words), rational
		if v.Missing = slices.Compact(sorting.Sorted(slices.Values(in.Missing))); len(v.Missing) > 0 {
			v.State, v.Due = faulted, care.AfterWorkdays(d.Now(), workdaysToAnswer)
		}
		if err := v.save(d, in.Prescription); err != nil || v.State == rational || v.Site == protocol.County {
			return err
		}
		t := care.Task{
			Reason: "drug-appraisal", For: care.Doctor, Site: v.Site, About: AppraisalKind.Ref(in.Prescription), Path: FindingsPath,
			Words: "抽查到的一张处方有问题，请在 5 个工作日内答复", Staff: v.By, Due: v.Due,
		}
		return t.Open(d, answerTask(in.Prescription), protocol.SiteScope(v.Site))
	})
}

func answerAppraisal() care.Action {
	return care.Do(forms.ClinicalAction("prescription.answer", "答复处方点评", care.Clinicians...), func(d *care.Deed, in forms.Reason) error {
		v, err := care.ReadOrNone(d, AppraisalKind, in.Prescription)
		if err != nil {
			return err
		}
		if v.By != d.Actor.ID || v.State != faulted {
			return protocol.Refuse("no-finding", "这张处方没有要您答复的点评").Offer(FindingsPath)
		}
		v.Answer, v.Answered, v.State = strings.TrimSpace(in.Why), d.Now(), answered
		return v.save(d, in.Prescription)
	})
}

// AddTo adds the appraisal to the service.
func AddTo(s care.Service) care.Service {
	s.Kinds = append(s.Kinds, SampleKind.Kind(), AppraisalKind.Kind())
	others := s.Chores
	s.Chores = func(r protocol.Reader) ([]care.Request, error) {
		due, err := others(r)
		samples, sampleErr := sampleChores(r)
		return append(due, samples...), errors.Join(err, sampleErr)
	}
	s.Actions = append(s.Actions, drawSample(), appraise(), answerAppraisal())
	s.Views = append(s.Views, appraisalsView(), findingsView())
	s.Pages = append(s.Pages, care.Page{
		Path: appraisalsPath, Channels: "portal", Title: "处方点评", View: "prescription.appraisals", Template: "prescription/appraisals",
		Entry: &care.Entry{Icon: "clipboard-check", Label: "处方点评", Order: 79},
	}, care.Page{
		Path: FindingsPath, Channels: "desk,portal", Title: "处方抽查", View: "prescription.findings", Template: "prescription/findings",
		Entry: &care.Entry{Icon: "clipboard-check", Label: "处方抽查", Order: 70},
	})
	s.Contributes = append(s.Contributes, care.WorkCounts{Count: appraisalCounts, Live: []protocol.Kind{KindAppraisal}})
	return s
}
