package media

import (
	"errors"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/attachment"
)

// Errand is a blob that has to travel.
type Errand struct {
	Ref string
	Up  bool // from the station that took the photo; else down, or to the next node
}

// lately is how far back a host looks for photos that it does not have.
const (
	lately      = 90 * 24 * time.Hour
	mostErrands = 500
)

// Errands lists what a host should have or pass on: a station what it took and
// the county does not hold yet, the oldest first; then every host the photos of
// the last months that the county holds, the newest first. Site is empty in the
// county. What is there already is the caller's to know.
func Errands(r protocol.Reader, site protocol.Site) ([]Errand, error) {
	var out []Errand
	if site != "" {
		// The next run takes the rest.
		waiting, _, err := care.First(r, UploadKind, UploadsBySite.Where(string(site), string(attachment.Waiting)), mostErrands)
		if err != nil {
			return nil, err
		}
		for _, f := range waiting {
			out = append(out, Errand{f.Value.Ref, true})
		}
	}
	held, _, err := kept(r, r.Now().Add(-lately), time.Time{})
	for _, m := range held {
		shown := m.Fault == nil || m.Sort == attachment.Attached // an enquiry about somebody else still shows its voided files
		if m.Site != site && shown {
			out = append(out, Errand{m.Blob.Ref, false})
		}
	}
	return out, err
}

// Again lists the photos that a station took and the county held before it came back from a
// backup. Which of them are to be sent again is the caller's to know.
func Again(r protocol.Reader, site protocol.Site) (refs []string, err error) {
	for f, err := range care.Each(r, UploadKind, UploadsBySite.Where(string(site), string(attachment.Held))) {
		if err != nil {
			return nil, err
		}
		refs = append(refs, f.Value.Ref)
	}
	return refs, nil
}

// Uploaded lists the blobs of all photos that a station took, whether or not the county holds them.
func Uploaded(r protocol.Reader, site protocol.Site) (refs []string, err error) {
	for _, state := range []attachment.State{attachment.Waiting, attachment.Held} {
		for f, err := range care.Each(r, UploadKind, UploadsBySite.Where(string(site), string(state))) {
			if err != nil {
				return nil, err
			}
			refs = append(refs, f.Value.Ref)
		}
	}
	return refs, nil
}

// Older lists photos that the county holds and that were taken before a time, the
// newest first, and where to go on: a node without its disk fetches all of them,
// however old. The end is a time of zero.
func Older(r protocol.Reader, before time.Time) (out []Errand, next time.Time, err error) {
	held, next, err := HeldBefore(r, before)
	for _, m := range held {
		out = append(out, Errand{m.Blob.Ref, false})
	}
	return out, next, err
}

// HeldBefore lists the records of the photos that Older lists.
func HeldBefore(r protocol.Reader, before time.Time) (out []attachment.Media, next time.Time, err error) {
	return kept(r, time.Time{}, before)
}

// kept reads the newest photos of a span that the county holds. Where there are
// more, next is just behind the last one: others may be of the same moment.
func kept(r protocol.Reader, from, to time.Time) (out []attachment.Media, next time.Time, err error) {
	q := attachment.MediaByState.Where(string(attachment.Held)).Since(from).Before(to).NewestFirst()
	found, more, err := care.First(r, attachment.MediaKind, q, mostErrands)
	for _, f := range found {
		out = append(out, f.Value)
	}
	if more {
		if next = out[len(out)-1].At.Add(time.Millisecond); !next.Before(out[0].At) {
			next = out[len(out)-1].At
		}
	}
	return out, next, err
}

// Carries finds the photos that a blob belongs to and that a station may carry:
// those that it took, and for reading also those of people whom it looks after.
// None: the station has nothing to ask.
func Carries(r protocol.Reader, site protocol.Site, ref string, reading bool) ([]care.ID, error) {
	found, err := care.All(r, attachment.MediaKind, attachment.MediaByRef.Where(ref))
	if err != nil {
		return nil, err
	}
	var out []care.ID
	for _, f := range found {
		may := f.Value.Site == site
		if !may && reading {
			if may, err = looksAfter(r, site, f.Value.Person); err != nil {
				return nil, err
			}
		}
		if may {
			out = append(out, f.Ref.ID)
		}
	}
	return out, nil
}

func looksAfter(r protocol.Reader, site protocol.Site, person care.ID) (bool, error) {
	f, _, err := care.Read(r, care.FollowKind, care.FollowRef(site, person).ID)
	if errors.Is(err, protocol.ErrNotFound) {
		return false, nil
	}
	return !f.Ended && (f.Until.IsZero() || f.Until.After(r.Now())), err
}
