// Package order is self-ordered tests (自助开单) and check-ups (健康体检), on one mechanism.
//
// A hospital lists each test or package as an Offering. A resident or doctor fills in an Application, which
// is frozen on submission and later countersigned. Submission creates a ServiceRequest, which only the county changes:
// it alone allocates slots, so a station's order is a request until the county confirms it. See docs/reference/booking.md#tests-and-check-ups.
package order
