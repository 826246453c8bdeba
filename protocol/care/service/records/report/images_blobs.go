package report

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

const imageSetsPerPage = 200

// ImageBlobs lists the blobs of the newest studies fetched before a time; zero is open. next continues the list, and
// is zero at its end. Stations fetch the first page, nodes all of them.
func ImageBlobs(r protocol.Reader, before time.Time) (refs []string, next time.Time, err error) {
	sets, more, err := care.First(r, ImagesKind, ImagesByState.Where(string(ImagesReady)).Before(before).NewestFirst(), imageSetsPerPage)
	for _, s := range sets {
		refs = append(refs, s.Value.Images...)
	}
	if more {
		next = sets[len(sets)-1].Value.At
		if overlap := next.Add(time.Millisecond); overlap.Before(sets[0].Value.At) { // others may have the same time
			next = overlap
		}
	}
	return refs, next, err
}

// StationMayFetch reports whether a blob is a current image of somebody whom the station follows.
func StationMayFetch(r protocol.Reader, site protocol.Site, ref string) (bool, error) {
	sets, err := care.All(r, ImagesKind, ImagesByBlob.Where(ref).NewestFirst())
	if err != nil {
		return false, err
	}
	for _, s := range sets {
		f, err := care.ReadOrNone(r, care.FollowKind, care.FollowRef(site, s.Value.Person).ID)
		if err != nil || f.Site == site && !f.Ended && (f.Until.IsZero() || f.Until.After(r.Now())) {
			return err == nil, err
		}
	}
	return false, nil
}
