package fhir

import (
	"maps"
	"net/http"
	"slices"

	"xiangyi/cloud/connect/fhir/resource"
)

func (s *Server) smartConfiguration(r *request) error {
	return r.replyJSON(http.StatusOK, map[string]any{
		"token_endpoint":        s.tokenURL(),
		"grant_types_supported": []string{"client_credentials"},
		"scopes_supported":      []string{"system/*.rs", "system/*.read", "system/Subscription.cruds"},
		"capabilities":          []string{"client-confidential-asymmetric", "permission-v1", "permission-v2"},

		"code_challenge_methods_supported":                 []string{"S256"}, // required of every SMART server
		"token_endpoint_auth_methods_supported":            []string{"private_key_jwt"},
		"token_endpoint_auth_signing_alg_values_supported": algorithms,
	})
}

func interactions(codes ...string) (out list) {
	for _, code := range codes {
		out = append(out, object{"code", code})
	}
	return out
}

func exportOperation(definition string) list {
	return list{object{"name", "export", "definition", "http://hl7.org/fhir/uv/bulkdata/OperationDefinition/" + definition}}
}

func (s *Server) capabilities(r *request) error {
	var resources list
	for _, t := range resource.Types {
		var params list
		kinds := searchParameters(&t)
		for _, name := range slices.Sorted(maps.Keys(kinds)) {
			params = append(params, object{"name", name, "type", kinds[name]})
		}
		resources = append(resources, object{
			"type", t.Name,
			"documentation", "Needs the grant `" + t.Grant + "`.",
			"interaction", interactions("read", "vread", "search-type", "history-instance", "history-type"),
			"versioning", "versioned",
			"readHistory", resource.HasHistory(t.Name),
			"searchParam", params,
			"operation", resource.When(t.Name == "Patient", exportOperation("patient-export")),
		})
	}
	subscription := object{"type", "Subscription", "interaction", interactions("create", "read", "update", "delete", "search-type")}
	smart := object{"system", "http://terminology.hl7.org/CodeSystem/restful-security-service", "code", "SMART-on-FHIR"}
	return r.reply(http.StatusOK, object{
		"resourceType", "CapabilityStatement",
		"status", "active",
		"date", s.started,
		"kind", "instance",
		"instantiates", list{"http://hl7.org/fhir/uv/bulkdata/CapabilityStatement/bulk-data"},
		"software", object{"name", "Xiangyi"},
		"implementation", object{"description", "County records for regulators and regional platforms", "url", s.base},
		"fhirVersion", "4.0.1",
		"format", list{"json", fhirJSON},
		"rest", list{object{
			"mode", "server",
			"security", object{
				"service", list{object{"coding", list{smart}}},
				"description", "SMART Backend Services. Token endpoint: " + s.tokenURL(),
			},
			"resource", append(resources, subscription),
			"interaction", interactions("history-system"),
			"operation", exportOperation("export"),
		}},
	})
}
