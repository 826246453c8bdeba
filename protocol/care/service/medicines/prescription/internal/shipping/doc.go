// Package shipping has couriers, requests for a delivery, and tracking. A parcel leaves through the counter's
// checkout.
package shipping
