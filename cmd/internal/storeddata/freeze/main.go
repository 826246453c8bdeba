// Command freeze writes a release's fixture into cmd/internal/storeddata/testdata. Run it on the release's commit:
//
//	go run ./cmd/internal/storeddata/freeze 0.7
package main

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	"image/png"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"time"

	"xiangyi/cmd/internal/democlock"
	"xiangyi/cmd/internal/programs"
	"xiangyi/cmd/internal/storeddata"
	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const timeout = 20 * time.Minute

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: freeze RELEASE")
		os.Exit(2)
	}
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "freeze:", err)
		os.Exit(1)
	}
}

func run(release string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	module, err := programs.Module(ctx)
	if err != nil {
		return err
	}
	out := filepath.Join(module, "cmd", "internal", "storeddata", "testdata", release)
	if _, err := os.Stat(out + ".json"); err == nil {
		return fmt.Errorf("release %s is frozen already", release)
	}
	f := &freezer{manifest: storeddata.Manifest{Release: release}}
	f.Ahead = democlock.Offset()
	if f.Bin, err = programs.Tested(ctx); err != nil {
		return err
	}
	if f.Dir, err = os.MkdirTemp("", "xiangyi-freeze-"); err != nil {
		return err
	}
	if err := f.freeze(ctx, out); err != nil {
		return fmt.Errorf("%w (the logs are in %s)", err, f.Dir)
	}
	return os.RemoveAll(f.Dir)
}

type freezer struct {
	storeddata.Installation
	manifest storeddata.Manifest
	county   []protocol.Change  // what it held when it was frozen
	patients map[string]care.ID // whom each doctor photographs, by login

	operatorPassword string // not in the manifest, since only the freezer has this account's second factor
}

// otherStation gives the county a photo, which the frozen station cannot do without sending everything else too.
var otherStation = storeddata.Program{Name: "station", Config: "v02.json"}

func (f *freezer) freeze(ctx context.Context, out string) error {
	if err := f.writeSample(ctx); err != nil {
		return err
	}
	if err := f.while(ctx, f.fillCounty, storeddata.Node); err != nil {
		return err
	}
	if err := f.while(ctx, f.workOffline, storeddata.Station); err != nil {
		return err
	}
	if _, err := f.Xyctl(ctx, "backup", "kit", "--dir", ".", "--out", "recovery.kit"); err != nil {
		return err
	}
	f.manifest.Frozen = democlock.Now().UTC()
	frozen, err := pack(f.Dir)
	if err != nil {
		return err
	}

	// With the files packed, the station may send. What the county then gains from it is what was unsent.
	var unsent []protocol.Change
	send := func(ctx context.Context) (err error) {
		unsent, err = f.awaitUnsent(ctx)
		return err
	}
	if err := f.while(ctx, send, storeddata.Node, storeddata.Station); err != nil {
		return err
	}
	if err := addFacts(&f.manifest.County, f.county); err != nil {
		return err
	}
	if err := addFacts(&f.manifest.Unsent, unsent); err != nil {
		return err
	}
	if err := frozen.save(out+".tar.zst", f.county, unsent); err != nil {
		return err
	}
	manifest, err := json.MarshalIndent(f.manifest, "", "\t")
	if err != nil {
		return err
	}
	return os.WriteFile(out+".json", append(manifest, '\n'), 0o644)
}

// while runs some programs for the time of a step.
func (f *freezer) while(ctx context.Context, step func(context.Context) error, running ...storeddata.Program) error {
	for _, p := range running {
		stop, err := f.Start(ctx, p)
		if err != nil {
			return err
		}
		defer stop()
	}
	return step(ctx)
}

func (f *freezer) fillCounty(ctx context.Context) (err error) {
	if err := f.enrolStation(ctx); err != nil {
		return err
	}
	sendPhoto := func(ctx context.Context) error {
		photo, err := f.addPhoto(ctx, otherStation, "doctor2")
		if err != nil {
			return err
		}
		f.manifest.County.Photos = []storeddata.Photo{photo}
		return formclient.Until(ctx, func() error { return f.checkCountyHolds(ctx, photo) })
	}
	if err := f.while(ctx, sendPhoto, otherStation); err != nil {
		return err
	}
	f.county, err = f.Changes(ctx) // makes the last backup too
	return err
}

func (f *freezer) workOffline(ctx context.Context) error {
	photo, err := f.addPhoto(ctx, storeddata.Station, "doctor1")
	f.manifest.Unsent.Photos = []storeddata.Photo{photo}
	return err
}

// addPhoto has a doctor put a picture into a patient's chart.
func (f *freezer) addPhoto(ctx context.Context, at storeddata.Program, login string) (photo storeddata.Photo, err error) {
	desk, err := f.SignIn(ctx, at, login, f.manifest.Passwords[login])
	if err != nil {
		return photo, err
	}
	defer desk.Close()
	chart, err := desk.Open(ctx, "/media/person/"+string(f.patients[login]))
	if err != nil {
		return photo, err
	}
	form, err := chart.Form("/do/media.add")
	if err != nil {
		return photo, err
	}
	var picture bytes.Buffer
	size := 200 + 100*len(f.manifest.County.Photos) // so that the two photos differ
	if err := png.Encode(&picture, image.NewGray(image.Rect(0, 0, size, size))); err != nil {
		return photo, err
	}
	item, err := desk.SubmitFile(ctx, form, map[string]string{"sort": "wound", "words": "左小腿"}, "photo", picture.Bytes())
	if err != nil {
		return photo, err
	}
	if err := item.OK(); err != nil {
		return photo, err
	}
	id := path.Base(item.URL.Path)
	_, _, stored, err := desk.Bytes(ctx, "/media/picture/"+id)
	return storeddata.Photo{ID: care.ID(id), Login: login, SHA256: fmt.Sprintf("%x", sha256.Sum256(stored))}, err
}

func (f *freezer) checkCountyHolds(ctx context.Context, photo storeddata.Photo) error {
	desk, err := f.SignIn(ctx, otherStation, photo.Login, f.manifest.Passwords[photo.Login])
	if err != nil {
		return err
	}
	defer desk.Close()
	item, err := desk.Open(ctx, "/media/item/"+string(photo.ID))
	if err != nil {
		return err
	}
	if !item.Says("县中心已存好照片") {
		return errors.New("the county lacks the photo")
	}
	return nil
}

// awaitUnsent lists the station's Changes from before its present start that the frozen county lacked.
func (f *freezer) awaitUnsent(ctx context.Context) (unsent []protocol.Change, err error) {
	if err := formclient.Until(ctx, func() error { return f.CheckSynced(ctx, storeddata.Station) }); err != nil {
		return nil, err
	}
	all, err := f.Changes(ctx)
	if err != nil {
		return nil, err
	}
	for _, c := range all[len(f.county):] {
		if c.Site == frozenSite && c.HLC.Time().Before(f.manifest.Frozen) {
			unsent = append(unsent, c)
		}
	}
	return unsent, nil
}
