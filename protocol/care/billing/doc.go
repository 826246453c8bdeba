// Package billing has the records and rules of money that services share: charges, orders, payments, refunds, sales,
// tills and insurance claims. A service that charges for a record contributes a Billable. A balance is derived from
// these records by ReadInvoice and MoneyStep, and is never stored.
package billing
