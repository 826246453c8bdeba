package subscribers

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// A whole return or a later protection changes a visit's records and its dispensing at the same moment. A receiver of
// both can therefore tell who prescribed a drug (统方), although the dispensing names nobody.

// GrantPrescribing entitles a receiver to that linkage. It adds no data of its own.
const GrantPrescribing = "prescribing"

var prescribing = care.Class{Name: GrantPrescribing, Title: "医生用药明细（仅限依法监管处方的部门）"}

// The grants that name the clinician or the patient of a visit. The class diseases is a count, whereas Condition is not.
var (
	visitClasses    = []string{"records", "prescriptions"}
	visitFHIRGrants = slices.Concat(visitClasses, []string{
		"diseases", GrantResults, GrantConversations, GrantRecordings, GrantAllergies, GrantMedicinesInUse,
	})
)

// linksUnentitled reports whether grants allow the linkage without an entitlement. GrantDrugs is one too, since it
// names each prescription's drug and masks its prescriber.
func linksUnentitled(grants, ofVisits []string) bool {
	granted := func(name string) bool { return slices.Contains(grants, name) }
	entitled := granted(GrantPrescribing) || granted(GrantDrugs)
	return granted("medication") && slices.ContainsFunc(ofVisits, granted) && !entitled
}

func (s *Subscriber) needsReview() bool { return s.Key != "" && linksUnentitled(s.Reads, visitClasses) }

func (c *Client) needsReview() bool { return c.Keys != "" && linksUnentitled(c.Reads, visitFHIRGrants) }

const linkageWords = "“用药”和就诊数据同时授予，对方能推知医生开了哪些药。请去掉其一；依法监管处方的部门，请加选“医生用药明细”"

func errLinkage() error { return protocol.Refuse("grants-link", linkageWords).OnField("reads") }

// checkBasis refuses GrantPrescribing to a recipient that has no statutory duty. It is asked when data leaves, because a
// recipient's legal basis is registered after its grants, and can change.
func checkBasis(r protocol.Reader, partner care.ID, grants []string) error {
	if !slices.Contains(grants, GrantPrescribing) {
		return nil
	}
	use, err := care.ReadOrNone(r, care.UseKind, partner)
	if err != nil {
		return err
	}
	if use.Ground != care.ByDuty {
		return protocol.Refuse("not-let", "“医生用药明细”只提供给依据法定职责的接收方。请修改授权范围或合作方的处理依据").Offer("/privacy/register")
	}
	return nil
}

// mayReceive refuses unless a recipient is approved, on a legal basis that covers its grants.
func mayReceive(r protocol.Reader, partner care.ID, grants []string) error {
	if err := care.MayGive(r, partner); err != nil {
		return err
	}
	return checkBasis(r, partner, grants)
}

// grantsToReview hands the security officer the stored grants that the forms refuse. They are served until then, since
// an upgrade must not cut off a regulator.
func grantsToReview(l *care.Look) ([]care.Count, error) {
	if l.Actor.Role != care.Security || l.Site() != protocol.County {
		return nil, nil
	}
	subscribers, err := All(l)
	if err != nil {
		return nil, err
	}
	clients, err := collect(l, ClientKind, AllClients)
	if err != nil {
		return nil, err
	}
	subscribers = slices.DeleteFunc(subscribers, func(s Subscriber) bool { return !s.needsReview() })
	clients = slices.DeleteFunc(clients, func(c care.Found[Client]) bool { return !c.Value.needsReview() })
	return slices.DeleteFunc([]care.Count{
		{Label: "外部订阅授权待复核", Icon: "triangle-alert", Path: subscribersPath, Count: len(subscribers)},
		{Label: "FHIR 授权待复核", Icon: "triangle-alert", Path: clientsPath, Count: len(clients)},
	}, func(c care.Count) bool { return c.Count == 0 }), nil
}
