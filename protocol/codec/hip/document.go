package hip

import (
	"cmp"
	"encoding/base64"

	"xiangyi/protocol/codec/cda"
	"xiangyi/protocol/codec/markup"
)

var documentCodes = cda.Table{OID: "2.5.1.23", Name: "文档类型"}

// Document writes DocumentRegister.
func (e Envelope) Document(d *cda.Document) (Request, error) {
	whole, err := d.Encode()
	if err != nil {
		return Request{}, err
	}
	return e.EncodedDocument(d, whole), nil
}

// EncodedDocument writes DocumentRegister for a finished file, of which d is the header.
func (e Envelope) EncodedDocument(d *cda.Document, whole []byte) Request {
	patient := el("recordTarget:RCT/patient:PAT",
		id(RootPatient, cmp.Or(d.Patient.ID, d.Patient.Number)).Add(instance("item", rootVisit, cmp.Or(d.VisitID, cda.None))),
		el("statusCode"), el("effectiveTime", value("low", d.Visit.In(zone).Format("20060102")), el("high")),
		el("patientPerson:PSN", id(RootIdentity, d.Patient.Number), name(d.Patient.Name)),
		organisation("providerOrganization:ORG", d.Custodian).Add(el("organizationContains:PART", id(rootDepartment, cda.None))))
	return e.request("DocumentRegister", "RCMR_IN000002UV02", el(controlAct+"/subject:SUBJ/clinicalDocument:DOCCLIN:EVN",
		id(rootDocument, d.ID), coded("code", documentCodes, d.Type.Code, d.Type.Title),
		el("statusCode"), when("effectiveTime", d.Written),
		markup.New("confidentialityCode", "code", "N", "codeSystem", "2.16.840.1.113883.5.25", "codeSystemName", "Confidentiality").
			Add(value("displayName", "正常访问保密级别")),
		value("versionNumber", d.Edition()),
		el("storageCode", value("originalText", base64.StdEncoding.EncodeToString(whole)), el("translation")),
		patient,
		el("author:AUT", el("time"),
			el("assignedAuthor:ASSIGNED", id(rootStaff, d.Author.ID), el("assignedPerson:PSN", name(d.Author.Name)))),
		organisation("custodian:CST/assignedCustodian:ASSIGNED/representedOrganization:ORG", d.Custodian)))
}

// Retrieve writes DocumentRetrieve, which asks for one document of a patient.
func (e Envelope) Retrieve(document, patient string) Request {
	return e.request("DocumentRetrieve", "RCMR_IN000031UV01", el(controlAct+"/queryByParameter",
		markup.New("queryId", "extension", e.ID), el("clinicalDocument.code/value/displayName"),
		el("clinicalDocument.id", instance("value", rootDocument, document)), el("encompassingEncounter.id/value/item"),
		el("patient.id", el("value", instance("item", RootPatient, patient)), el("semanticsText"))))
}
