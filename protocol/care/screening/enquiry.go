package screening

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/triage"
)

// Enquiry declares a kind in which a resident describes a complaint before saying who is ill. The kind must be
// Retractable. Once a record is about somebody else, the engine refuses every resident's action that names it, unless
// the action is ForAnybody.
type Enquiry struct {
	Kind protocol.Kind
	// Resubmit gives the request that enters the record's complaint under another patient.
	Resubmit func(r protocol.Reader, id, patient care.ID) (Resubmission, error)
	// Cancel ends a record that needs a registered patient, in place of the engine's refusal. It may be nil.
	Cancel func(d *care.Deed, id care.ID) error
	// Files lists the record's photos and recordings, which are voided once it is about somebody else. It may be nil.
	Files func(r protocol.Reader, id care.ID) ([]protocol.Ref, error)
	// Unconfirmed says that the resident sends the text without confirming a patient, so who is ill has its own page.
	Unconfirmed bool
}

func (Enquiry) IsContribution() {}

// Resubmission is a resident's action with its input. Next is the page that follows; {about} is the new record.
type Resubmission struct {
	Action protocol.ActionName
	Input  any
	Next   string
	Back   string // the page of the first record
}

// Enquiry finds the declaration for the screening's record. A reply in a conversation has none: its patient is settled.
func (s *Screening) Enquiry(roster []care.Service) (Enquiry, bool) {
	for _, e := range care.Contributions[Enquiry](roster) {
		if e.Kind == s.About.Kind {
			return e, !s.Complaint.Reply
		}
	}
	return Enquiry{}, false
}

// Withdraw takes an enquiry out of the asker's records, after its Resubmission was stored. Its questions end, since
// the new record asks them again.
func (s *Screening) Withdraw(d *care.Deed, id care.ID) error {
	e, declared := s.Enquiry(d.Roster())
	if !declared {
		return protocol.Refuse("choice-unknown", "没有这个选项，请重新选择")
	}
	if err := e.voidFiles(d, s.About.ID); err != nil {
		return err
	}
	rec, err := d.Get(s.About)
	if err != nil {
		return err
	}
	mark := care.Retracting{Record: &rec, Retraction: care.Retraction{Part: true}} // nobody has an error to review
	if err := d.Retractable(s.About.Kind).Retract(d, &mark); err != nil {
		return err
	}
	s.Complaint.Answers = []Reply{{Question: otherAnswer, Value: triage.Yes, Wording: otherPersonWording}}
	s.State, s.Question, s.Task = StateSettled, "", ""
	return s.write(d, id)
}

// cancelUnregistered voids the files at once, since the questions may never be finished. It cancels the record only
// after the last question, so that an emergency still finds it open.
func (s *Screening) cancelUnregistered(d *care.Deed) error {
	e, declared := s.Enquiry(d.Roster())
	if !declared || !s.Complaint.Unregistered() {
		return nil
	}
	if err := e.voidFiles(d, s.About.ID); err != nil {
		return err
	}
	dispelled := s.Question == "" && s.Urgency != triage.Emergency
	if e.Cancel == nil || !dispelled {
		return nil
	}
	return e.Cancel(d, s.About.ID)
}

// voidFiles keeps another person's files out of the asker's copy and exports. The enquiry itself still shows them.
func (e Enquiry) voidFiles(d *care.Deed, id care.ID) error {
	if e.Files == nil {
		return nil
	}
	files, err := e.Files(d, id)
	if err != nil {
		return err
	}
	for _, k := range care.Contributions[care.Retractable](d.Roster()) {
		for _, file := range files {
			if file.Kind != k.Kind {
				continue
			}
			if err := voidOnce(d, &k, file); err != nil {
				return err
			}
		}
	}
	return nil
}

// voidOnce withdraws a record of the mode RetractSelfMarked as another patient's, unless it is void already.
func voidOnce(d *care.Deed, k *care.Retractable, ref protocol.Ref) error {
	rec, err := d.Get(ref)
	if err != nil {
		return err
	}
	voided, err := k.Voided(&rec)
	if err != nil {
		return err
	}
	if voided {
		return nil
	}
	return k.Retract(d, &care.Retracting{Record: &rec, Retraction: care.Retraction{Reason: "wrong-patient"}})
}

// needOwnEnquiries refuses a resident's action that continues from an enquiry about somebody else.
func needOwnEnquiries(r protocol.Reader, roster []care.Service, who care.Actor, a *care.Action, named []care.ID) error {
	if who.Role != care.Resident || a.ForAnybody {
		return nil
	}
	for _, enquiry := range care.Contributions[Enquiry](roster) {
		for _, id := range named {
			if enquiry.Cancel != nil || !id.Valid() {
				continue
			}
			if err := needOwnEnquiry(r, who, protocol.Ref{Kind: enquiry.Kind, ID: id}); err != nil {
				return err
			}
		}
	}
	return nil
}

func needOwnEnquiry(r protocol.Reader, who care.Actor, ref protocol.Ref) error {
	rec, err := r.Get(ref)
	if errors.Is(err, protocol.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := care.OwnLinked(r, who, rec.Head().Subject); err != nil {
		return err
	}
	screening, err := OtherPatient(r, rec.Head().Subject, ref)
	if screening != "" {
		return OtherPatientRefusal()
	}
	return err
}
