package report

import (
	"cmp"
	"slices"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/seal"
)

// studies lists the distinct studies of the panels that are not cancelled.
func studies(panels []diagnosticreport.Panel) (out []diagnosticreport.Study) {
	for _, p := range panels {
		listed := slices.ContainsFunc(out, func(s diagnosticreport.Study) bool { return s.Key() == p.Study.Key() })
		if p.Study.Named() && p.Status != diagnosticreport.Cancelled && !listed {
			out = append(out, p.Study)
		}
	}
	return out
}

// KindImages is the kind of ImageSet.
const KindImages protocol.Kind = "report-images"

const (
	// MaxImages is how many images of one study are kept.
	MaxImages  = 12
	maxStudies = 4 // of one report

	minImageRetry = 15 * time.Second
	maxImageRetry = 2 * time.Hour
	imageRetryFor = 72 * time.Hour
)

// ImageState is the outcome of the last attempt to fetch a study.
type ImageState string

// The outcomes. ImagesAbsent, ImagesDown and ImagesDenied are retried.
const (
	ImagesQueued     ImageState = "queued"
	ImagesReady      ImageState = "ready"
	ImagesAbsent     ImageState = "absent"
	ImagesDown       ImageState = "down"
	ImagesDenied     ImageState = "denied"
	ImagesMismatch   ImageState = "mismatch" // not shown to be this patient's
	ImagesUnreadable ImageState = "unreadable"
	ImagesInvalid    ImageState = "invalid" // a malformed UID or accession number
	ImagesNoPACS     ImageState = "no-pacs"
	imagesWithdrawn  ImageState = "withdrawn"
)

// ImageSet holds the previews of one study for the newest version of a report. It is also the job of fetching them.
type ImageSet struct {
	Report  care.ID                `json:"report"`
	Version int64                  `json:"version"`
	Person  care.ID                `json:"person"`
	Study   diagnosticreport.Study `json:"study"`
	State   ImageState             `json:"state"`
	Images  []string               `json:"previews,omitempty"`  // refs of JPEG blobs
	Total   int                    `json:"imageCount,omitzero"` // frames in the PACS
	Pending bool                   `json:"fetching,omitzero"`
	Asked   time.Time              `json:"asked"`
	Due     time.Time              `json:"due"`
	At      time.Time              `json:"at"` // of the last attempt
	Rest    protocol.Rest          `json:",unknown"`
}

var (
	ImagesKind = care.Declare[ImageSet](KindImages, protocol.ClassHealth, protocol.RetainClinical,
		care.Kind{Subject: "person", Merge: mergeImageSets, Decider: care.CountyDoctor})
	ImagesByDue   = ImagesKind.Index(protocol.Index{Name: "due", Fields: []string{"fetching"}, Time: "due"})
	ImagesByState = ImagesKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
	ImagesByBlob  = ImagesKind.Index(protocol.Index{Name: "blob", Fields: []string{"previews[]"}})
)

// mergeImageSets prefers the county's latest word, so that a request made offline cannot bring back withdrawn images.
func mergeImageSets(a, b protocol.Value) (protocol.Value, bool) {
	var x, y ImageSet
	if protocol.Decode(a, &x) != nil || protocol.Decode(b, &y) != nil {
		return nil, false
	}
	switch cmp.Or(cmp.Compare(x.Version, y.Version), x.At.Compare(y.At), x.Asked.Compare(y.Asked)) {
	case 1:
		return a, true
	case -1:
		return b, true
	}
	return diagnosticreport.Lesser(a, b), true
}

func imagesID(report care.ID, s diagnosticreport.Study) care.ID {
	return care.ID(seal.Sum([]byte(report), []byte{0}, []byte(s.Key())).String()[:32])
}

func (s *ImageSet) write(d *care.Deed) error {
	return care.Put(d, ImagesKind, imagesID(s.Report, s.Study), s)
}

func mismatchTask(report care.ID, version int64) care.ID {
	return "images-" + care.ID(fingerprint(report, version))
}

func fetchedStudies(r *diagnosticreport.Report) []diagnosticreport.Study {
	all := studies(r.Panels)
	return all[:min(len(all), maxStudies)]
}

// queueImages starts afresh for each version, because a correction may mean that the images were the wrong ones.
func queueImages(d *care.Deed, id care.ID, r *diagnosticreport.Report) error {
	for _, study := range fetchedStudies(r) {
		s := ImageSet{Report: id, Version: r.Version, Person: r.Person, Study: study, State: ImagesQueued}
		s.Pending, s.Asked, s.Due, s.At = true, d.Now(), d.Now(), d.Now()
		if err := s.write(d); err != nil {
			return err
		}
	}
	return nil
}

// withdrawImages empties the sets of the studies that the new version no longer names.
func withdrawImages(d *care.Deed, id care.ID, r, was *diagnosticreport.Report) error {
	for _, study := range fetchedStudies(was) {
		if slices.ContainsFunc(fetchedStudies(r), func(s diagnosticreport.Study) bool { return s.Key() == study.Key() }) {
			continue
		}
		s := ImageSet{Report: id, Version: r.Version, Person: r.Person, Study: study, State: imagesWithdrawn}
		s.Asked, s.Due, s.At = d.Now(), d.Now(), d.Now()
		if err := s.write(d); err != nil {
			return err
		}
	}
	return nil
}

// ImagesDue lists the sets to fetch now, the longest overdue first.
func ImagesDue(r protocol.Reader, limit int) ([]care.Found[ImageSet], error) {
	q := ImagesByDue.Where("true").Before(r.Now().Add(time.Second))
	found, _, err := care.First(r, ImagesKind, q, limit) // the next run takes the rest
	return found, err
}

// StoreImages is the action by which the PACS connector records an attempt, once the blobs are durable.
const StoreImages protocol.ActionName = "report.store-images"

// FetchedImages is the input of StoreImages.
type FetchedImages struct {
	Set     care.ID    `json:"set"`
	Version int64      `json:"version"`
	State   ImageState `json:"state"`
	Images  []string   `json:"images,omitempty"`
	Total   int        `json:"total,omitzero"`
}

// Check refuses an outcome that contradicts itself or exceeds the limit.
func (in FetchedImages) Check() error {
	if !in.Set.Valid() || len(in.Images) > min(MaxImages, in.Total) || (in.State == ImagesReady) != (len(in.Images) > 0) {
		return protocol.Refuse("bad-report", "报告内容不完整：%s", "篇幅")
	}
	return nil
}

func storeImages() care.Action {
	return care.Do(care.Action{
		Name: StoreImages, Title: "保存报告影像", Roles: []care.Role{care.System},
		Purpose: care.ForCare, Lane: protocol.Clinical, Place: care.InCounty,
	}, func(d *care.Deed, in FetchedImages) error {
		s, err := care.ReadOrNone(d, ImagesKind, in.Set)
		if err != nil || !s.Pending || s.Version != in.Version {
			return err
		}
		outage, age := in.State == ImagesDown || in.State == ImagesDenied, d.Now().Sub(s.Asked)
		if s.State != ImagesReady || !outage && in.State != ImagesNoPACS { // a failed refresh keeps what is there
			s.State, s.Images, s.Total = in.State, in.Images, in.Total
		}
		s.Pending = (outage || in.State == ImagesAbsent) && age < imageRetryFor
		s.At, s.Due = d.Now(), d.Now().Add(min(max(age/2, minImageRetry), maxImageRetry))
		if err := s.write(d); err != nil || s.State != ImagesMismatch {
			return err
		}
		p, err := care.ReadOrNone(d, care.ResidentKind, s.Person)
		if err != nil {
			return err
		}
		task := care.Task{
			Reason: "report-images", For: care.Doctor, Site: p.Home, About: diagnosticreport.ReportKind.Ref(s.Report), Person: s.Person,
			Words: "一份报告的影像与患者身份对不上。请向医院核实报告和影像，再重新调取。", Path: "/report/staff/" + string(s.Report),
		}
		if p.Home == "" {
			task.For = care.CountyDoctor
		}
		return task.Open(d, mismatchTask(s.Report, s.Version))
	})
}

func refetchImages() care.Action {
	return care.Do(care.Action{
		Name: "report.refetch-images", Title: "重新调取影像", Roles: care.Clinicians,
		Purpose: care.ForCare, Lane: protocol.Clinical,
	}, func(d *care.Deed, in Opening) error {
		r, _, err := care.Read(d, diagnosticreport.ReportKind, in.Report)
		if isNotFound(err) {
			return noReport()
		} else if err != nil {
			return err
		}
		for _, study := range fetchedStudies(&r) {
			s, _, err := care.Read(d, ImagesKind, imagesID(in.Report, study))
			if err != nil {
				return err
			}
			s.Pending, s.Asked, s.Due = true, d.Now(), s.At // due at once, whatever a station's clock says
			if s.State != ImagesReady {
				s.State = ImagesQueued
			}
			if err := s.write(d); err != nil {
				return err
			}
		}
		return care.DecideTask(d, mismatchTask(in.Report, r.Version), "refetched")
	})
}
