// Package stock keeps each pharmacy's ledger of batches: deliveries, counts, stopped batches, traceability codes and
// the forecast. Every change of stock is a Movement; start at ledger.go.
package stock
