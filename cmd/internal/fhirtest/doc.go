// Package fhirtest tests the FHIR interface over HTTP, on records that the services' own actions wrote.
package fhirtest
