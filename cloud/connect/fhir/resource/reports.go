package resource

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"

	"xiangyi/protocol"
	"xiangyi/protocol/care/records/diagnosticreport"
	"xiangyi/protocol/care/records/servicerequest"
)

var requestStatuses = map[servicerequest.Status]string{
	servicerequest.Requested: "draft", servicerequest.InReview: "draft", servicerequest.Unpaid: "draft",
	servicerequest.Active: "active", servicerequest.Cancelling: "active", servicerequest.Collected: "active",
	servicerequest.Completed: "completed", servicerequest.Cancelled: "revoked",
}

// serviceRequest withholds an order whose report is locked, since the test's name tells as much.
func serviceRequest(v *view, q *servicerequest.ServiceRequest) Object {
	for _, id := range q.Reports {
		if v.isLocked(diagnosticreport.ReportKind.Ref(id)) {
			return nil
		}
	}
	system := local + "CodeSystem/hospital-test"
	if q.LOINC {
		system = loinc
	}
	return Object{
		"status", cmp.Or(requestStatuses[q.Status], "unknown"),
		"intent", "order",
		"code", concept(system, q.Code, q.Name),
		"subject", v.subject(),
		"occurrenceDateTime", q.Start,
		"authoredOn", q.At,
		"requester", v.clinician(q.Signer),
	}
}

var decimal = regexp.MustCompile(`^-?(0|[1-9]\d{0,9})(\.\d{1,8})?$`)

// diagnosticReport serves reviewed reports only. Their results are contained Observations.
func diagnosticReport(v *view, r *diagnosticreport.Report) Object {
	if r.Reviewer == "" || !slices.Contains([]diagnosticreport.Status{diagnosticreport.Final, diagnosticreport.Amended, diagnosticreport.Corrected}, r.Status) {
		return nil
	}
	var contained, results List
	for i, item := range r.Items {
		id, status := "r"+strconv.Itoa(i+1), cmp.Or(item.Status, r.Status)
		o := Object{
			"resourceType", "Observation", "id", id, "status", string(status),
			"code", concept(local+"CodeSystem/hospital-test", item.Code, item.Name),
		}
		if status != diagnosticreport.Preliminary && status != diagnosticreport.Cancelled {
			o = append(o, result(v, &item)...)
		}
		contained, results = append(contained, o), append(results, Object{"reference", "#" + id})
	}
	return Object{
		"contained", contained,
		"status", string(r.Status),
		"category", List{concept(local+"CodeSystem/report-category", string(r.Category), "")},
		"code", concept(local+"CodeSystem/hospital-test", r.Service, r.Title),
		"subject", v.subject(),
		"effectiveDateTime", r.Collected,
		"issued", r.Issued,
		"result", results,
		"conclusion", v.text(r.Conclusion),
	}
}

func result(v *view, item *diagnosticreport.Item) Object {
	out := Object{
		"interpretation", List{interpretation(string(item.Flag), "")},
		"referenceRange", List{Object{"text", item.Range}},
	}
	if decimal.MatchString(item.Value) {
		return append(out, "valueQuantity", Object{"value", protocol.Decimal(item.Value), "unit", item.Unit})
	}
	if text := v.text(item.Value); text != "" {
		return append(out, "valueString", text+" "+item.Unit)
	}
	return append(out, "dataAbsentReason", When(item.Value != "", concept(terminology+"data-absent-reason", "masked", "")))
}
