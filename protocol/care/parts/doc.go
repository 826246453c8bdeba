// Package parts has the pieces of pages and papers that several services fill: a resident's to-do list and care path,
// figures on the home page, excerpts, shared documents, and the header and layout of printed papers. It is the top
// layer below the services, and may import chart, screening and billing.
package parts
