package story

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/text/encoding/simplifiedchinese"

	"xiangyi/cmd/sandbox/county"
	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/scripted"
	"xiangyi/cmd/sandbox/stand"
)

// nothingReadable looks through everything that nodes and stations left on their disks so far, as somebody does who carried
// the machines away: records, logs of the group, photos, the messages of instruments, backups, and what the programs said.
func (t *tale) nothingReadable() string {
	plan, texts := &t.County.Plan, t.planted()
	t.Tell(plan.Nodes[0].Ops, "/backup?whole=1", struct{}{})
	if known := scripted.Must(readable(t.Ctx, filepath.Join(t.County.Dir, "hospital.memory"), texts)); len(known.found) == 0 {
		scripted.Failf("this looks for the wrong texts: the hospital's own file has none of them")
	}
	folders := []string{"backups", "logs"}
	for _, n := range plan.Nodes {
		folders = append(folders, string(n.ID))
	}
	for _, s := range plan.Stations {
		folders = append(folders, string(s.Site))
	}
	files, size := 0, 0
	for _, folder := range folders {
		seen := scripted.Must(readable(t.Ctx, filepath.Join(t.County.Dir, folder), texts))
		if seen.files == 0 {
			scripted.Failf("there is nothing in %s", folder)
		}
		scripted.Check(errors.Join(seen.found...))
		files, size = files+seen.files, size+seen.size
	}
	return fmt.Sprintf("%d texts looked for in %d files of %d MB", len(texts), files, size>>20)
}

// seen is what somebody saw who looked for texts.
type seen struct {
	files, size int
	found       []error // which text in which file
}

func readable(ctx context.Context, where string, texts map[string][]byte) (s seen, err error) {
	err = filepath.WalkDir(where, func(path string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) && path != where {
			return nil // they work meanwhile
		}
		if err != nil || d.IsDir() {
			return err
		}
		raw, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		s.files, s.size = s.files+1, s.size+len(raw)
		for what, text := range texts {
			if bytes.Contains(raw, text) {
				s.found = append(s.found, fmt.Errorf("%s stands readable in %s", what, path))
			}
		}
		return errors.Join(err, ctx.Err())
	})
	return s, err
}

// planted are the texts of the story that are somebody's, each as our programs and as the hospital write it.
func (t *tale) planted() map[string][]byte {
	report := stand.BloodCount(t.villager.Card, "L", hospital.UTF8)
	texts := map[string]string{
		"a phone number": t.villager.PhoneNumber, "the code of a blood pressure": "8480-6",
		"the photo":               string(t.photoBytes[len(t.photoBytes)/2:][:32]),
		"the comment of a report": report.Comment, "an item of a report": report.Items[0].Name,
	}
	for i, c := range county.Cards()[:5] {
		who := fmt.Sprintf("of card %d the ", i+1)
		texts[who+"name"], texts[who+"number"], texts[who+"address"] = c.Name, c.Number, c.Address
	}
	all := map[string][]byte{}
	for what, text := range texts {
		all[what] = []byte(text)
		if old, err := simplifiedchinese.GB18030.NewEncoder().String(text); err == nil && old != text {
			all[what+" in GB 18030"] = []byte(old)
		}
	}
	return all
}
