package triage

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/riskassessment"
)

// Media connects triage to the service that keeps recordings.
type Media struct {
	// Attach files a recording and has its bytes replicated. It returns the media record's ID.
	Attach func(d *care.Deed, person care.ID, blob care.Blob) (care.ID, error)
	// Attached gives its blob, and whether the county has the bytes.
	Attached func(r protocol.Reader, id care.ID) (blob care.Blob, held bool, err error)
}

type voiceMessage struct {
	Voice care.Blob `json:"voice,omitzero"`
}

// Check implements care.Checked.
func (in voiceMessage) Check() error {
	if !strings.HasPrefix(in.Voice.Type, "audio/") {
		return protocol.Refuse("no-file", "还没有录音，请先按一下话筒说话").OnField("voice")
	}
	return nil
}

// leaveVoice starts an assessment with a recording. No rule can read it, so a doctor is asked to listen at once.
func (s service) leaveVoice(d *care.Deed, in voiceMessage) (err error) {
	if s.media.Attach == nil {
		return unknownChoice()
	}
	a := riskassessment.Assessment{Person: care.Self(d.Actor), By: d.Actor.ID, At: d.Now()}
	if err := begin(d, &a); err != nil {
		return err
	}
	if a.Voice, err = s.media.Attach(d, a.Person, in.Voice); err != nil {
		return err
	}
	return s.save(d, d.NewID(), &a)
}

func voiceFiles(r protocol.Reader, id care.ID) ([]protocol.Ref, error) {
	a, err := find(r, id)
	if a.Voice == "" {
		return nil, err
	}
	return []protocol.Ref{{Kind: "media", ID: a.Voice}}, err
}

func voicePage(l *care.Look, _ struct{}) (struct{}, error) {
	if err := care.NeedItem(l, Item); err != nil {
		return struct{}{}, err
	}
	return struct{}{}, l.NeedConsent(care.Self(l.Actor), care.ConsentHealth) // a refused form would lose its recording
}

func (s service) recording(l *care.Look, in caseInput) (care.Blob, error) {
	a, err := find(l, in.ID)
	if err != nil {
		return care.Blob{}, err
	}
	if a.Voice == "" || s.media.Attached == nil {
		return care.Blob{}, notFound()
	}
	l.Saw(a.Person, 1)
	blob, _, err := s.media.Attached(l, a.Voice)
	return blob, err
}
