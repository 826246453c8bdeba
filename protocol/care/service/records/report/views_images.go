package report

import (
	"cmp"
	"fmt"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/screen"
)

const (
	imagesElsewhere = "影像不能在这里显示，请向医院索取。"
	imagesOutdated  = "报告正在更新，影像暂不显示。"
)

var imageStateWords = map[ImageState]string{
	ImagesQueued:     "正在向医院调取影像，请稍后再看。",
	ImagesAbsent:     "医院的影像系统里还没有这次检查的影像。",
	ImagesDown:       "连不上医院的影像系统，或者它没有正常回答。",
	ImagesDenied:     "医院的影像系统拒绝访问，需要运维人员处理。",
	ImagesMismatch:   "不能确认影像是本人的，所以不显示。请医生向医院核实。",
	ImagesUnreadable: "医院的影像系统没有给出能显示的图片，请向医院索取。",
	ImagesInvalid:    "报告里的影像编号有误，请向医院索取影像。",
	ImagesNoPACS:     "还没有接通医院的影像系统，请向医院索取影像。",
}

// Gallery is what a viewer may see of a report's images.
type Gallery struct {
	Report    care.ID
	Studies   []StudyRow
	Withdrawn bool // a panel with a study was cancelled
	Corrected bool
	Staff     bool
	blobs     []string
}

// StudyRow is one study of a Gallery.
type StudyRow struct {
	Title        string
	Accession    string
	Shown, Total int
	First        int    // its first image's place in the gallery, from 1
	Problem      string // zh-CN; why there are no images
	Retrying     bool
}

// gallery is nil for a report that names no study.
func gallery(l *care.Look, id care.ID, r *diagnosticreport.Report) (*Gallery, error) {
	g := &Gallery{Report: id, Corrected: r.Status == diagnosticreport.Corrected, Staff: l.Actor.Role != care.Resident}
	g.Withdrawn = slices.ContainsFunc(r.Panels, func(p diagnosticreport.Panel) bool { return p.Status == diagnosticreport.Cancelled && p.Study.Named() })
	for _, study := range studies(r.Panels) {
		s, err := care.ReadOrNone(l, ImagesKind, imagesID(id, study))
		if err != nil {
			return nil, err
		}
		panel := slices.IndexFunc(r.Panels, func(p diagnosticreport.Panel) bool {
			return p.Status != diagnosticreport.Cancelled && p.Study.Key() == study.Key()
		})
		row := StudyRow{Title: r.Panels[panel].Title, Accession: study.Accession, Retrying: s.Pending && s.State != ImagesQueued}
		switch {
		case s.State != "" && s.Version != r.Version:
			row.Problem, row.Retrying = imagesOutdated, false
		case s.State == ImagesReady:
			row.Shown, row.Total, row.First = len(s.Images), s.Total, len(g.blobs)+1
			g.blobs = append(g.blobs, s.Images...)
		default:
			row.Problem = cmp.Or(imageStateWords[s.State], imagesElsewhere)
		}
		g.Studies = append(g.Studies, row)
	}
	if len(g.Studies) == 0 && !g.Withdrawn {
		return nil, nil
	}
	return g, nil
}

// Href is the page of the nth image; empty if there is none.
func (g *Gallery) Href(n int) string {
	if n < 1 || n > len(g.blobs) {
		return ""
	}
	return fmt.Sprintf("/report/images/%s/%d", g.Report, n)
}

// Refetch asks the county to fetch the studies again.
func (g *Gallery) Refetch() screen.Button {
	return screen.Button{Label: "重新调取影像", Action: "/do/report.refetch-images", Fields: []screen.Hidden{
		{Name: "report", Value: string(g.Report)}, {Name: "next", Value: "/report/staff/" + string(g.Report)},
	}}
}

// ImagePage is one image, with the way to its neighbours.
type ImagePage struct {
	Study                        StudyRow
	Name                         string // of the patient, for staff
	N                            int    // within the study, from 1
	Source, Previous, Next, Back string
	blob                         string
}

// Frame leads back to the report.
func (p ImagePage) Frame(f *screen.Chrome) { f.Back = p.Back }

type imageInput struct {
	Report care.ID `json:"report"`
	N      int     `json:"n,omitzero"` // from 1
}

func showImage(l *care.Look, in imageInput) (p ImagePage, err error) {
	r, err := forViewer(l, in.Report)
	if err != nil {
		return p, err
	}
	g, err := gallery(l, in.Report, &r)
	if err != nil {
		return p, err
	}
	if p.Back = pathOf(l.Actor, in.Report); g == nil || g.Href(in.N) == "" {
		return p, protocol.Refuse("no-image", "没有这张影像。报告可能已经更正或撤回。").Offer(p.Back)
	}
	p.Source, p.Previous, p.Next, p.blob = g.Href(in.N)+"/file", g.Href(in.N-1), g.Href(in.N+1), g.blobs[in.N-1]
	for _, s := range g.Studies {
		if s.Shown > 0 && s.First <= in.N {
			p.Study, p.N = s, in.N-s.First+1
		}
	}
	if g.Staff {
		p.Name, err = nameOf(l, r.Person)
	}
	l.Saw(r.Person, 1)
	return p, err
}

func imageView(name protocol.ActionName) care.View {
	return care.View{
		Name: name, Roles: care.Roles(care.Resident, care.Clinicians),
		Purpose: care.ForCare, Errand: care.ErrandResults, Personal: true,
	}
}

func imagePage() care.View { return care.Show(imageView("report.image"), showImage) }

func imageFile() care.View {
	return care.Show(imageView("report.image-file"), func(l *care.Look, in imageInput) (care.Blob, error) {
		p, err := showImage(l, in)
		return care.Blob{Ref: p.blob, Type: "image/jpeg"}, err
	})
}
