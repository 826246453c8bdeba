package report

import (
	"cmp"
	"slices"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/internal/feetype"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

const (
	maxConclusion = 500 // characters
	enteredLabel  = "医护录入"
)

// photoItem stands for the photo among the results. It counts as not assessed.
var photoItem = diagnosticreport.Item{Code: "photo", Name: "结果照片", Value: "见照片"}

// originOf says in zh-CN how a report came in, unless a hospital sent it, and who did the test, if that is known.
func originOf(r *diagnosticreport.Report) (how, issuer string) {
	switch {
	case isTranscribed(&r.Content):
		return paperLabel, ""
	case r.Entered():
		return enteredLabel, r.Issuer
	}
	return "", r.Issuer
}

// withdrawnMark names the hospital only if the report was its own.
func withdrawnMark(r *diagnosticreport.Report) screen.Mark {
	if isTranscribed(&r.Content) || r.Entered() {
		return screen.Mark{Kind: screen.Warn, Text: "已作废||result"}
	}
	return screen.Mark{Kind: screen.Warn, Text: "医院已撤回"}
}

// entryTarget is an order to answer, or the version of a report to revise.
type entryTarget struct {
	bedside.Target
	Report  care.ID `json:"report,omitempty"`
	Version int64   `json:"version,omitzero"`
}

type entryValue struct {
	Value string `json:"value,omitempty"`
	Range string `json:"range,omitempty"` // of an item that has no built-in one
}

type entryInput struct {
	entryTarget
	Items map[string]entryValue `json:"item,omitempty"`

	Checked    bool      `json:"checked,omitzero"` // unlikely values were compared with the printout
	Conclusion string    `json:"conclusion,omitempty"`
	Photo      care.Blob `json:"photo,omitzero"`
}

// entryBase is what the form starts from: a stored report, or version 0 of a new one.
type entryBase struct {
	diagnosticreport.Report
	record protocol.Record
	test   bedside.Test
}

func (t entryTarget) load(rd protocol.Reader, roster []care.Service, who care.Actor) (b entryBase, err error) {
	for _, requester := range care.Contributions[bedside.Requester](roster) {
		test, err := requester.Find(rd, who, t.Target)
		if err != nil {
			return b, err
		}
		if test != nil {
			return newEntry(rd, test, t.Note)
		}
	}
	if b.Report, b.record, err = readEntered(rd, t.Report); err != nil {
		return b, err
	}
	may, err := mayRevise(rd, &b.Report, who, t.Report)
	if err != nil {
		return b, err
	}
	if !may {
		return b, protocol.Refuse("not-author", "这份结果不能在这里更正")
	}
	return b, nil
}

func newEntry(rd protocol.Reader, test *bedside.Test, note care.ID) (entryBase, error) {
	place, err := care.ReadOrNone(rd, care.OrganisationKind, test.Organisation)
	r := diagnosticreport.Report{Person: test.Person, Note: note, Entry: diagnosticreport.Entry{Site: rd.Site(), Doctor: test.Doctor}}
	r.Source, r.Issuer = string(test.Organisation), place.Name
	r.Category, r.Service, r.Title, r.Collected = cmp.Or(diagnosticreport.Category(test.Category), diagnosticreport.Lab), test.Type, test.Name, test.Collected
	if test.Type == feetype.ECG {
		r.Category = diagnosticreport.Imaging
	}
	return entryBase{Report: r, test: *test}, err
}

func readEntered(rd protocol.Reader, id care.ID) (r diagnosticreport.Report, rec protocol.Record, err error) {
	if id.Valid() {
		r, rec, err = care.Read(rd, diagnosticreport.ReportKind, id)
	}
	if err != nil && !isNotFound(err) {
		return r, rec, err
	}
	if !r.Entered() {
		return r, rec, noReport()
	}
	r, err = newest(&rec)
	return r, rec, err
}

// mayRevise admits the station that did the test until it asks for a reading, and from then on the county, so that two
// sites never write the same version.
func mayRevise(rd protocol.Reader, r *diagnosticreport.Report, who care.Actor, id care.ID) (bool, error) {
	asked, err := openReading(rd, id)
	if rd.Site() != protocol.County {
		return r.Entry.Site == rd.Site() && asked == nil && r.Status != diagnosticreport.Amended, err
	}
	own := r.Attached == who.ID && (r.Entry.Site == protocol.County || r.Status == diagnosticreport.Amended)
	return who.Role == care.CountyDoctor && (asked != nil || own), err
}

func enter(d *care.Deed, in entryInput) error {
	was, err := in.load(d, d.Roster(), d.Actor)
	if err != nil {
		return err
	}
	if in.Version != was.Version {
		return protocol.Refuse("changed", "这份结果刚有更正，请重新打开页面核对")
	}
	r, err := in.nextVersion(d, was.Report)
	if err != nil {
		return err
	}
	if highest(r.Alerts) == diagnosticreport.AlertCritical {
		d.Hurry()
	}
	if was.Version > 0 {
		return replace(d, r, &was.Report, &was.record, r.Status == diagnosticreport.Corrected)
	}
	id := ReportID(r.Source, r.Number)
	if err := write(d, id, r, d.Now()); err != nil {
		return err
	}
	return was.test.Fulfil(d, id)
}

func (in *entryInput) nextVersion(d *care.Deed, r diagnosticreport.Report) (_ *diagnosticreport.Report, err error) {
	if r.Patient, err = patientOf(d, r.Person, diagnosticreport.Patient{}); err != nil {
		return nil, err
	}
	if r.Items, err = in.items(&r); err != nil {
		return nil, err
	}
	if in.Photo != (care.Blob{}) {
		if r.Entry.Photo, err = photos(d.Roster()).Attach(d, r.Person, in.Photo); err != nil {
			return nil, err
		}
	}
	if r.Entry.Photo != "" {
		r.Items = append(r.Items, photoItem)
	}
	switch {
	case r.Version == 0:
		r.Status, r.Number = diagnosticreport.Final, string(d.NewID())
	case r.Entry.Site == d.Site():
		r.Status = diagnosticreport.Corrected
	default: // the county's reading
		r.Status = diagnosticreport.Amended
	}
	switch r.Conclusion = strings.TrimSpace(in.Conclusion); {
	case len([]rune(r.Conclusion)) > maxConclusion:
		return nil, protocol.Refuse("too-long", "这一项最多 %d 个字", maxConclusion).OnField("conclusion")
	case r.Conclusion == "" && r.Status == diagnosticreport.Amended:
		return nil, protocol.Refuse("no-result", "请填写判读结论").OnField("conclusion")
	case r.Conclusion == "" && len(r.Items) == 0:
		return nil, protocol.Refuse("no-result", "请填写结果，或拍下结果单")
	}
	r.Version, r.Issued = r.Version+1, d.Now()
	r.Reviewer, r.ReviewerName = string(d.Actor.ID), care.StaffLabel(d, d.Actor.ID)
	next, err := build(d, &diagnosticreport.Incoming{Content: r.Content, Patient: r.Patient}, r.Person, d.Actor.ID)
	if err != nil {
		return nil, err
	}
	if next.Entry, next.Note = r.Entry, r.Note; r.Note != "" { // the visit's doctor reads every result anyway
		next.Alerts = slices.DeleteFunc(next.Alerts, func(a diagnosticreport.Alert) bool { return a.Level == diagnosticreport.AlertUnassessed })
	}
	return next, nil
}

// photos needs the media service in every roster that has a bedside.Requester.
func photos(roster []care.Service) bedside.Photos {
	return care.Contributions[bedside.Photos](roster)[0]
}

// reopenTest makes the visit's order wait again when its report is withdrawn.
func reopenTest(d *care.Deed, w *care.Retracting) error {
	rec, err := d.Get(protocol.Ref{Kind: bedside.KindPerformance, ID: w.About.ID})
	if isNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	k := care.Retractable{Kind: bedside.KindPerformance}
	return k.Retract(d, &care.Retracting{Retraction: care.Retraction{Reason: w.Reason, Cause: w.About}, Record: &rec})
}
