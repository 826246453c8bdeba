// Package care is the engine that services run on. Its Engine is the only access to records, and enforces roles,
// consent, purposes and idempotency. It also has the records that those rules need: people, staff, tasks and notices.
// It imports no service, and its rules learn of clinical and financial kinds only from a Policy or an Extension.
// serviceregistry/testdata/kit_literals.txt lists the kinds and pages that it names, with the reasons. DESIGN.md has the rules,
// and docs/development/adding-a-service.md the steps.
//
// Files, by job:
//
//	service*, action*, view*, signing  what a service declares
//	contribution*                      what it adds to other services' pages and to the engine's rules
//	extension                          what the layers above add to every engine
//	engine*                            running actions, views, reactions and scheduled jobs
//	scope*                             the reader of a request, and its first stage
//	form*, blob, quota                 decoding and limiting input
//	list*                              complete and paged reads
//	access_*                           access policy
//	fields*, policy*                   classification and masking of stored fields
//	record_*, alarm_board              people, organisations, tasks, alarms and notices
//	summary_records                    the statements that services give the patient summary
//	display_*, menu, money             names, menu entries and amounts as pages show them
//	migrate_*                          conversions of stored data
//	export_*, print_*                  shapes of exports, and numbers on papers
//
// The layers above it are chart, screening, billing and parts, each of which imports only those before it. The
// services are in service. screen has the shared templates, roster lists the services, and caretest runs them in tests.
package care
