package lecture

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/seal"
)

// Imported is the input of Import, which the portal builds from one video of an uploaded folder and the files beside it.
type Imported struct {
	Path      string `json:"path"` // in the folder, without the extension
	Title     string `json:"title"`
	Category  string `json:"category"`
	Author    string `json:"author"`
	Source    string `json:"source"`
	Generated bool   `json:"generated"`
	Video     Video  `json:"video,omitzero"`
	Captions  string `json:"captions,omitempty"` // WebVTT
}

// ID is the same when the folder is uploaded again, so that it completes its drafts instead of doubling them.
func (in Imported) ID() care.ID {
	return care.ID(seal.Sum([]byte(in.Category), []byte{0}, []byte(in.Path)).String()[:20])
}

func (in Imported) content() (Content, error) {
	form := draftForm{Title: in.Title, Category: in.Category, Author: in.Author, Source: in.Source, Generated: in.Generated}
	return form.content()
}

// Check implements care.Checked. The portal also calls it before it takes a video.
func (in Imported) Check() error {
	if _, err := in.content(); err != nil || in.Captions == "" {
		return err
	}
	return Upload{Captions: in.Captions}.Check()
}

// importLecture makes a draft, and submits it for review if it is complete. Otherwise the draft says what it lacks.
func importLecture() care.Action {
	return care.Do(action(Import, "批量上传讲座", care.InCounty, editors), func(d *care.Deed, in Imported) error {
		dr, err := care.ReadOrNone(d, draftKind, in.ID())
		if err != nil {
			return err
		}
		had, err := dr.track().text(d)
		if err != nil {
			return err
		}
		old := &dr.Content.Video
		if slices.Equal(old.Segments, in.Video.Segments) && old.Poster == in.Video.Poster && (in.Captions == "" || in.Captions == had) {
			return nil
		}
		if dr.Edit == 0 { // an existing draft keeps what its editors wrote
			if err := needRoom(d, allDrafts.NewestFirst(), maxDrafts); err != nil {
				return err
			}
			if dr.Content, err = in.content(); err != nil {
				return err
			}
		}
		dr.Content.Video = in.Video
		if in.Captions != "" {
			if err := dr.setCaptions(d, in.Captions); err != nil {
				return err
			}
		}
		dr.edited(d)
		err = dr.complete(d)
		if refusal, refused := protocol.AsRefusal(err); refused {
			dr.Reason = refusal.Words
		} else if err != nil {
			return err
		} else {
			dr.State, dr.Reason = pending, ""
		}
		return care.Put(d, draftKind, in.ID(), &dr)
	})
}

func folderView() care.View {
	return care.Show(staffView("lecture.folder"), func(*care.Look, struct{}) (editPage, error) {
		out := contentForm(&Content{})
		out.Fields = slices.DeleteFunc(out.Fields, func(f screen.Field) bool { return f.Name == "title" || f.Name == "keywords" })
		return out, nil
	})
}
