// Package connecttest tests the county's connections to other systems under the whole roster: the FHIR interface over
// HTTP, on records that the services' own actions wrote, and the hospital connector against the sandbox's simulated
// hospital, which shares no code with it. Only cmd may import both.
package connecttest
