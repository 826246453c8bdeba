package prescription

import (
	"bytes"
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/records/medicationrequest"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paper"
	"xiangyi/protocol/care/service/medicines/prescription/internal/paths"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
	"xiangyi/protocol/seal"
)

// Who signs a prescription, and as what. All of them sign the same bytes.
const (
	AsPrescriber = "prescriber"
	AsOver       = "over-limit"
	AsReviewer   = "reviewer"
)

// signer has the rules of a prescription's three signatures.
type signer struct{ *safety.Checker }

func (k signer) signings() []care.Signing {
	pharmacists := []care.Role{care.Pharmacist}
	return []care.Signing{
		{
			As:       AsPrescriber,
			Title:    "开方签名",
			Roles:    care.Clinicians,
			Lines:    paper.SignedLines,
			Page:     "/prescription/sheet/",
			May:      k.mayPrescribe,
			Then:     k.afterPrescriberSigns,
			Complete: k.completion,
		},
		{
			As:     AsOver,
			Title:  "再次签名",
			Roles:  care.Clinicians,
			Lines:  paper.SignedLines,
			May:    k.maySignAgain,
			Then:   signedAgain,
			Needed: k.excessToSign,
		},
		{As: AsReviewer, Title: "审核通过", Roles: pharmacists, Lines: paper.SignedLines, May: k.mayReview, Then: k.afterReviewerSigns},
	}
}

// mayPrescribe refuses whoever did not write it, and what may not be prescribed.
func (k signer) mayPrescribe(r protocol.Reader, who care.Actor, signed *protocol.Head) error {
	c, err := rx.Read(r, signed.Ref.ID)
	if err != nil {
		return err
	}
	switch {
	case c.By != who.ID:
		return rx.NotPrescriber()
	case rx.DispensedUnsigned(&c): // no alert can undo the hand-out; the medication list raises them
		return needQualified(r, who)
	case c.State != medicationrequest.Draft && c.State != medicationrequest.Returned:
		return rx.WhyUnchangeable(&c)
	case c.Rec.Conflicted():
		return editedAtTwoSites()
	case rx.DayOf(c.At) != rx.DayOf(r.Now()):
		return protocol.Refuse("day-over", "处方要在当天签名。请重新保存一次，日期会改成今天")
	}
	if err := needQualified(r, who); err != nil {
		return err
	}
	if err := rx.CheckInfusions(r, &c.Prescription); err != nil {
		return err
	}
	if err := administration.NeedNoStoppedLine(r, &c); err != nil {
		return err
	}
	if err := needPregnancyAnswered(r, c.Person); err != nil { // first, since an alert may rest on it
		return err
	}
	found, err := k.NeedSignable(r, &c)
	if err != nil {
		return err
	}
	return needAllergiesAnswered(r, who, c.Person, found)
}

func needQualified(r protocol.Reader, who care.Actor) error {
	s, err := care.ReadOrNone(r, care.StaffKind, who.ID)
	if err != nil {
		return err
	}
	return care.QualifiedPrescriber(r, who.ID, s.Organisation, r.Now())
}

// afterPrescriberSigns sends it to the pharmacists, unless a second signature has to come first.
func (k signer) afterPrescriberSigns(d *care.Deed, signed *protocol.Head) error {
	c, err := rx.Read(d, signed.Ref.ID)
	if err != nil {
		return err
	}
	if rx.DispensedUnsigned(&c) {
		c.Review = medicationrequest.Review{Person: c.Person, By: c.By, Site: c.Site, Revision: signed.String(), Signed: d.Now(), Until: c.Until()}
		return rx.WriteReview(d, &c, medicationrequest.Sent)
	}
	found, err := k.NeedSignable(d, &c)
	if err != nil {
		return err
	}
	excess, err := excessOf(d, &c, found)
	if err != nil {
		return err
	}
	c.Review = medicationrequest.Review{
		Person: c.Person, By: c.By, Site: c.Site, Revision: signed.String(), Signed: d.Now(), Until: c.Until(),
		Why: c.Review.Why, Quoted: slices.ContainsFunc(found, safety.QuotesReaction), Rest: c.Review.Rest,
		Crossed: c.Review.Crossed,
	}
	if err := k.NoteUnknownHistory(d, &c); err != nil {
		return err
	}
	if len(excess) > 0 {
		return rx.WriteReview(d, &c, medicationrequest.Second)
	}
	return rx.WriteReview(d, &c, medicationrequest.Sent)
}

func (k signer) maySignAgain(r protocol.Reader, who care.Actor, signed *protocol.Head) error {
	c, err := rx.Read(r, signed.Ref.ID)
	if err != nil {
		return err
	}
	switch {
	case c.By != who.ID:
		return rx.NotPrescriber()
	case c.State == medicationrequest.Returned:
		return protocol.Refuse("no-second", "药师退回了这张处方，请修改后再签名").Offer(paths.Sheet(c.ID))
	case c.State != medicationrequest.Second:
		return protocol.Refuse("no-second", "这张处方现在不用再次签名")
	}
	return care.NeedLiving(r, c.Person)
}

func signedAgain(d *care.Deed, signed *protocol.Head) error {
	c, err := rx.Read(d, signed.Ref.ID)
	if err != nil {
		return err
	}
	c.Review.Again = d.Now()
	return rx.WriteReview(d, &c, medicationrequest.Sent)
}

// mayReview refuses who prescribed it themself, or is no pharmacist by their papers.
func (k signer) mayReview(r protocol.Reader, who care.Actor, signed *protocol.Head) error {
	c, err := rx.Read(r, signed.Ref.ID)
	if err != nil {
		return err
	}
	if err := reviewable(r, &c, who); err != nil {
		return err
	}
	if err := rx.NeedValidSignatures(r, &c); err != nil {
		return err
	}
	if rx.Unreviewed(&c) { // today's alerts are on the sheet, but cannot undo the hand-out
		x, err := readCrossing(r, &c)
		if err != nil {
			return err
		}
		if x.handed == nil || !bytes.Equal(x.handed.Value, signed.Value) {
			return protocol.Refuse("changed-since", "处方在发药后被改动过，请退回给医生")
		}
		return nil
	}
	_, err = k.NeedSignable(r, &c)
	return err
}

func reviewable(r protocol.Reader, c *rx.Case, who care.Actor) error {
	switch {
	case c.By == who.ID:
		return protocol.Refuse("own-prescription", "自己开的处方要由别人审核")
	case c.State != medicationrequest.Sent && !rx.Unreviewed(c):
		return protocol.Refuse("not-waiting", "这张处方现在不用审核：还没有签名、改过了，或已经处理")
	}
	if err := needReviewerTitle(r, who); err != nil {
		return err
	}
	return care.QualifiedPharmacist(r, who.ID, r.Now())
}

// needReviewerTitle follows 处方管理办法 art. 31, as recalled and not checked against its text.
func needReviewerTitle(r protocol.Reader, who care.Actor) error {
	member, err := care.ReadOrNone(r, care.StaffKind, who.ID)
	if member.IsAssistantPharmacist() {
		return protocol.Refuse("assistant-pharmacist", "药士可以调配发药，处方要由药师及以上职称的人员审核")
	}
	return err
}

// afterReviewerSigns makes it count. The code on paper comes of what was signed, so that another prescription has another one.
func (k signer) afterReviewerSigns(d *care.Deed, signed *protocol.Head) error {
	c, err := rx.Read(d, signed.Ref.ID)
	if err != nil {
		return err
	}
	check, err := k.Assess(d, &c)
	if err != nil {
		return err
	}
	if c.Review.ChartDigest, err = safety.ChartDigest(d, &c, &check.Course.Facts.Summary); err != nil {
		return err
	}
	c.Review.Reviewer, c.Review.Why, c.Review.Alerts = d.Actor.ID, "", safety.AlertKeys(c.ID, check.Found)
	c.Review.Code = care.PaperCode(seal.Sum([]byte("xiangyi/prescription/1\x00"), []byte(signed.String()), signed.Value))
	if err := rx.WriteReview(d, &c, medicationrequest.Good); err != nil {
		return err
	}
	if err := rx.GrantRight(d, &c); err != nil || rx.IssuedOffline(&c.Offline) {
		return err
	}
	return care.Notify(d, care.Notice{
		Person: c.Person,
		About:  chart.PrescriptionKind.Ref(c.ID),
		Reason: "ready",
		Text:   "医生给您开的药已经审核好，可以在自助机上选择到哪里取。",
		Path:   "/prescription/read/" + string(c.ID),
		Errand: care.ErrandResults,
	})
}
