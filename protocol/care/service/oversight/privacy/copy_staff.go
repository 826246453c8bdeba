package privacy

import (
	"errors"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/datarequest"
)

// Staff make a copy only at the resident's request, one for each request, and the resident sees who made it.

const (
	// copyRequestFor is how long a request for a copy can be acted on.
	copyRequestFor = 30 * 24 * time.Hour
	// staffCopyFor is how long its files can be downloaded.
	staffCopyFor = 30 * time.Minute
)

// staffPurposes are those of the kinds in a copy made by staff. A kind with another purpose is left out: complaints,
// ratings, lecture posts, notices, requests and the access log.
var staffPurposes = []protocol.Purpose{
	care.ForCare, care.ForIdentity, care.ForBooking, care.ForPayment, care.ForPrint, care.ForEmergency,
}

// forStaff reports whether a kind is part of a copy made by staff. Questions to the advice service are private, and
// tasks and uploads would reveal them and complaints.
func forStaff(kind protocol.Kind) bool {
	private := strings.HasPrefix(string(kind), "advice-") || kind == care.KindTask || kind == "media-upload"
	return !private && slices.Contains(staffPurposes, care.PurposeOf(kind))
}

// needConsents refuses staff after a withdrawal or a closure. An emergency opening does not replace these.
func needConsents(r protocol.Reader, person care.ID) error {
	person, err := care.Main(r, person)
	if err != nil {
		return err
	}
	for _, purpose := range []care.ConsentPurpose{care.ConsentBasic, care.ConsentHealth} {
		given, err := care.Consented(r, person, purpose)
		if err != nil {
			return err
		}
		if !given {
			return protocol.Refuse("copy-withdrawn", "本人没有同意或已经注销，副本只能由本人在自助机或手机上获取")
		}
	}
	return nil
}

func notRequested() error {
	return protocol.Refuse("copy-not-requested", "要先有本人的请求，再生成副本")
}

// copyRequest finds the open request on which staff may make a copy: the resident's, or a relative's after their death.
func copyRequest(r protocol.Reader, person care.ID) (care.Found[datarequest.Request], error) {
	if err := needConsents(r, person); err != nil {
		return care.Found[datarequest.Request]{}, err
	}
	dead, err := care.Deceased(r, person)
	if err != nil {
		return care.Found[datarequest.Request]{}, err
	}
	recent, err := care.All(r, datarequest.RequestKind, datarequest.RequestsByPerson.For(person).Since(r.Now().Add(-copyRequestFor)))
	if err != nil {
		return care.Found[datarequest.Request]{}, err
	}
	for _, f := range recent {
		if f.Value.State == datarequest.Open && (f.Value.About == datarequest.GiveCopy || f.Value.About == datarequest.Deceased && dead) {
			return f, nil
		}
	}
	return care.Found[datarequest.Request]{}, notRequested()
}

// makeCopy answers a request for a copy, and lets its author download the files.
func makeCopy() care.Action {
	return care.Do(care.Action{
		Name: "privacy.make-copy", Title: "应本人请求生成副本", Roles: care.Clinicians,
		Purpose: care.ForRights, Lane: protocol.Administrative,
	}, func(d *care.Deed, in care.AboutPerson) error {
		asked, err := copyRequest(d, in.Person)
		if err != nil {
			return err
		}
		made := care.Reason{
			Person: in.Person,
			By:     d.Actor.ID,
			Role:   d.Actor.Role,
			Why:    "应本人请求生成副本",
			At:     d.Now(),
			Until:  d.Now().Add(staffCopyFor),
		}
		if err := care.Put(d, care.StaffCopyKind, d.NewID(), &made); err != nil {
			return err
		}
		if asked.Value.About == datarequest.Deceased {
			return nil // it may ask for more, and is answered by hand
		}
		asked.Value.State = datarequest.Granted
		return closeRequest(d, asked.Ref.ID, &asked.Value)
	})
}

// mayCopy lets the resident through in a strong session, and staff who look after them and have just run makeCopy.
func mayCopy(l *care.Look, person care.ID) error {
	if l.Actor.Role == care.Resident {
		return care.NeedStrongSignInToRead(l.Actor)
	}
	if err := needConsents(l, person); err != nil {
		return err
	}
	if err := l.NeedConsent(person, care.ConsentHealth); err != nil {
		return err
	}
	made, err := care.All(l, care.StaffCopyKind, care.StaffCopiesByPerson.For(person).Since(l.Now().Add(-staffCopyFor)))
	if err != nil && !errors.Is(err, protocol.ErrNoIndex) { // it is built just after an upgrade
		return err
	}
	if !slices.ContainsFunc(made, func(f care.Found[care.Reason]) bool { return f.Value.By == l.Actor.ID }) {
		return notRequested()
	}
	return nil
}
