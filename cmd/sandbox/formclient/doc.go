// Package formclient acts as strangers to the product do: a browser without script that reads forms out of pages, and a
// client of small JSON doors. It knows HTTP and HTML, and nothing of what the pages are about: a form is found by where
// it leads, a link by what it says, so that a page may be reworded and moved without anybody here noticing.
// The exception is the staff sign-in with its second factor, which the sandbox, the benchmarks and the tests share.
package formclient
